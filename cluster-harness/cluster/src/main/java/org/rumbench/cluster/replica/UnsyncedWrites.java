package org.rumbench.cluster.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.LatencyCause;

/// The writes that a replica's engine has and has not ended, and the reads that wait for some of them.
///
/// Engines show a write before it is on the device, and go on showing it when that fails. A read that promises to last
/// is answered only when the writes of its key that were under way have ended. Once a write was lost, all such reads
/// fail, until the node opens its engine again and has a new replica. Belongs to the node's loop. Writes are linked
/// through their tasks, so that only reads that wait allocate anything.
final class UnsyncedWrites {
  private static final String LOST = "the replica may show a write that did not reach its device; start its node again";

  private record Waiting(ReadTask read, AnswerSink sink, Set<WriteTask> writes) {}

  private final Replica replica;
  private final List<Waiting> waiting = new ArrayList<>();
  private @Nullable WriteTask newest;
  /// Whether the engine has shown a write that is not on the device and will not get there.
  private boolean hasLost;

  UnsyncedWrites(Replica replica) {
    this.replica = replica;
  }

  void begun(WriteTask task) {
    task.older = newest;
    task.newer = null;
    if (newest != null) {
      newest.newer = task;
    }
    newest = task;
  }

  /// A write has ended; `isLost` if the engine has shown it, and it is not known to be on the device.
  void ended(WriteTask task, boolean isLost) {
    if (task.newer == null) {
      newest = task.older;
    } else {
      task.newer.older = task.older;
    }
    if (task.older != null) {
      task.older.newer = task.newer;
    }
    task.older = null;
    task.newer = null;
    hasLost |= isLost;
    if (!waiting.isEmpty()) {
      release(task);
    }
  }

  private void release(WriteTask task) {
    List<Waiting> due = new ArrayList<>();
    for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
      Waiting read = each.next();
      if (read.writes.remove(task) && read.writes.isEmpty()) {
        each.remove();
        read.read.trace.onWaited(LatencyCause.FSYNC);
        due.add(read);
      }
    }
    due.forEach(read -> answer(read.read, read.sink));
  }

  /// Answers a read that promises to last, now or when it may be answered.
  void answerWhenSafe(ReadTask read, AnswerSink sink) {
    Set<WriteTask> writes = null;
    for (WriteTask task = newest; task != null; task = task.older) {
      if (task.keyHash() == read.keyHash()) {
        writes = writes == null ? new HashSet<>() : writes;
        writes.add(task);
      }
    }
    if (writes == null) {
      answer(read, sink);
    } else {
      waiting.add(new Waiting(read, sink, writes));
    }
  }

  /// Reads that are not answered yet.
  int waitingReads() {
    return waiting.size();
  }

  private void answer(ReadTask read, AnswerSink sink) {
    if (hasLost) {
      read.fail(LOST);
    }
    replica.answerRead(read, sink);
  }
}
