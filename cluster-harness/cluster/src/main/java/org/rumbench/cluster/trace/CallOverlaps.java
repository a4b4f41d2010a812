package org.rumbench.cluster.trace;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Relates a request's wait for storage to the slow file calls of the same time. One owner; allocates nothing.
///
/// A real disk does not say what it serves, so a wait counts for the background call that overlaps it, on any node.
public final class CallOverlaps {
  private static final int MAX_CALLS = 32;
  /// A read or write has a bounded size. One that takes longer waits for the disk itself, and explains no more.
  private static final long MAX_TRANSFER_NANOS = 10_000_000;
  private static final LatencyCause[] WAITS =
      {LatencyCause.STORAGE_READ, LatencyCause.STORAGE_WRITE, LatencyCause.FSYNC};

  private final FileCallLog log;
  private final boolean hasRealDisk;
  private final FileCall[] calls = new FileCall[MAX_CALLS];
  private final long[] explainedNanos = new long[MAX_CALLS];
  private final long[] windowParts = new long[LatencyCause.COUNT];
  private int size;
  private long beginNanos;
  private long endNanos;

  /// Without a real disk no time is moved: a modelled device reports what it serves.
  public CallOverlaps(Tracer tracer, boolean hasRealDisk) {
    this.log = tracer.calls;
    this.hasRealDisk = hasRealDisk;
    Arrays.setAll(calls, _ -> new FileCall());
  }

  /// Moves the storage time of a request that overlaps background calls to their `BEHIND_` causes.
  public void attribute(RequestPath path, long fromNanos, long toNanos, long[] partNanos) {
    beginNanos = fromNanos;
    endNanos = toNanos;
    long waitNanos = 0;
    for (LatencyCause wait : WAITS) {
      waitNanos += partNanos[wait.ordinal()];
    }
    size = waitNanos < FileCallLog.MIN_NANOS ? 0 : log.copyOverlapping(fromNanos, toNanos, calls);
    Arrays.fill(explainedNanos, 0, size, 0);
    for (long from = fromNanos; hasRealDisk && from < toNanos; ) {
      long to = toNanos;
      int chosen = -1;
      for (int i = 0; i < size; i++) {
        FileCall call = calls[i];
        if ((call.isOfRequest && call.kind.isTransfer()) || explainsUntilNanos(call) <= from) {
          continue;
        }
        to = Math.min(to, call.beginNanos > from ? call.beginNanos : explainsUntilNanos(call));
        if (call.beginNanos <= from && (chosen < 0 || precedes(call, calls[chosen]))) {
          chosen = i;
        }
      }
      if (chosen >= 0) {
        explainedNanos[chosen] += move(path, from, to, calls[chosen], partNanos);
      }
      from = to;
    }
  }

  private static long explainsUntilNanos(FileCall call) {
    return call.kind.isTransfer() ? Math.min(call.endNanos, call.beginNanos + MAX_TRANSFER_NANOS) : call.endNanos;
  }

  /// Of two fsyncs, the later one may wait for the earlier one.
  private static boolean precedes(FileCall call, FileCall other) {
    return call.kind == other.kind ? call.beginNanos < other.beginNanos : call.kind.compareTo(other.kind) < 0;
  }

  private long move(RequestPath path, long fromNanos, long toNanos, FileCall call, long[] partNanos) {
    LatencyCause behind = call.behind();
    path.split(fromNanos, toNanos, windowParts);
    long totalNanos = 0;
    for (LatencyCause wait : WAITS) {
      // A request's call may be this request's own storage write, and writing the log is the fsync's own work.
      boolean isBehind = call.isOfRequest
          ? wait == LatencyCause.STORAGE_READ
          : wait != LatencyCause.FSYNC || behind != LatencyCause.BEHIND_LOG;
      if (isBehind) {
        long movedNanos = Math.min(windowParts[wait.ordinal()], partNanos[wait.ordinal()]);
        partNanos[wait.ordinal()] -= movedNanos;
        totalNanos += movedNanos;
      }
    }
    partNanos[behind.ordinal()] += totalNanos;
    return totalNanos;
  }

  /// The call that accounts for most of a cause of the latest request; null if none does for `minNanos`. It is valid
  /// until the next request.
  public @Nullable FileCall largest(LatencyCause cause, long minNanos) {
    FileCall largest = null;
    long largestNanos = Math.max(0, minNanos - 1);
    for (int i = 0; i < size; i++) {
      long nanos = nanosOf(i, cause);
      if (nanos > largestNanos) {
        largest = calls[i];
        largestNanos = nanos;
      }
    }
    return largest;
  }

  private long nanosOf(int index, LatencyCause cause) {
    FileCall call = calls[index];
    if (call.behind() == cause) {
      return explainedNanos[index];
    }
    boolean isAwaited = cause == LatencyCause.FSYNC ? call.behind() == LatencyCause.BEHIND_LOG : call.isOfRequest;
    // A call that is still in progress is not one that the request waited for.
    return isAwaited && FileCall.ownCause(call.kind) == cause && call.endNanos <= endNanos
        ? call.overlapNanos(beginNanos, endNanos)
        : 0;
  }
}
