package org.rumbench.cluster.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.storage.IoPurpose;

/// The latest slow file calls of all nodes, and the background calls in progress. Any thread.
///
/// A request's own call takes the lock only if it was slow. A background call is listed from its start, because a
/// request that it delayed may end before it does.
final class FileCallLog {
  static final long MIN_NANOS = 400_000;
  static final int CAPACITY = 4_096;
  /// The name of the job whose slice this thread runs.
  static final ThreadLocal<@Nullable String> JOB = new ThreadLocal<>();

  /// A pooled background call. Running it ends it.
  final class OpenCall implements Runnable {
    private final FileCall call = new FileCall();

    @Override
    public void run() {
      end(this);
    }
  }

  private final LongSupplier clock;
  /// In the order of their ends.
  private final FileCall[] ring = new FileCall[CAPACITY];
  private final List<OpenCall> open = new ArrayList<>();
  private final ArrayDeque<OpenCall> free = new ArrayDeque<>();
  private long count;

  FileCallLog(LongSupplier clock) {
    this.clock = clock;
    Arrays.setAll(ring, _ -> new FileCall());
  }

  synchronized OpenCall begin(FileCall.Kind kind, int node, String file, @Nullable IoPurpose purpose) {
    OpenCall begun = free.isEmpty() ? new OpenCall() : free.removeLast();
    begun.call.describe(kind, node, file, purpose);
    begun.call.job = JOB.get();
    begun.call.beginNanos = clock.getAsLong();
    begun.call.endNanos = FileCall.IN_PROGRESS;
    open.add(begun);
    return begun;
  }

  private synchronized void end(OpenCall ended) {
    if (open.remove(ended)) {
      if (clock.getAsLong() - ended.call.beginNanos >= MIN_NANOS) {
        add(ended.call);
      }
      free.addLast(ended);
    }
  }

  /// Copies a slow call that ends now.
  synchronized void add(FileCall call) {
    FileCall entry = ring[(int) (count++ % CAPACITY)];
    entry.copyFrom(call);
    entry.endNanos = clock.getAsLong();
  }

  /// Forgets the calls of a node that has stopped: its fsyncs may never report their end.
  synchronized void abandon(int node) {
    open.removeIf(each -> each.call.node == node);
  }

  /// Copies the slow calls that overlap an interval to `target`, the longest if not all fit. Returns their number.
  synchronized int copyOverlapping(long fromNanos, long toNanos, FileCall[] target) {
    int size = 0;
    for (int i = 0; i < open.size(); i++) {
      FileCall call = open.get(i).call;
      if (toNanos - call.beginNanos >= MIN_NANOS) {
        size = copy(call, target, size);
      }
    }
    for (long index = count - 1; index >= Math.max(0, count - CAPACITY); index--) {
      FileCall call = ring[(int) (index % CAPACITY)];
      if (call.endNanos <= fromNanos) {
        break;
      }
      if (call.beginNanos < toNanos) {
        size = copy(call, target, size);
      }
    }
    return size;
  }

  /// Inserts a copy so that `target` stays sorted by falling length.
  private static int copy(FileCall call, FileCall[] target, int size) {
    if (size == target.length && !isLonger(call, target[size - 1])) {
      return size;
    }
    int last = Math.min(size, target.length - 1);
    FileCall spare = target[last];
    int index = last;
    for (; index > 0 && isLonger(call, target[index - 1]); index--) {
      target[index] = target[index - 1];
    }
    spare.copyFrom(call);
    target[index] = spare;
    return last + 1;
  }

  private static boolean isLonger(FileCall call, FileCall other) {
    return other.endNanos != FileCall.IN_PROGRESS
        && (call.endNanos == FileCall.IN_PROGRESS
            || call.endNanos - call.beginNanos > other.endNanos - other.beginNanos);
  }
}
