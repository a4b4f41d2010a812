package org.rumbench.study.slow;

import java.util.function.LongSupplier;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;

/// Places GC pauses on the request clock by polling the JVM's total pause time. One owner.
///
/// GC notifications arrive late and use another clock. A rise of the total between two polls is known at once.
final class GcWindows {
  private static final long POLL_NANOS = 250_000;
  private static final int CAPACITY = 1_024;

  private final LongSupplier clock;
  private final LongSupplier totalPauseNanos;
  private final long[] fromNanos = new long[CAPACITY];
  private final long[] toNanos = new long[CAPACITY];
  private final long[] pauseNanos = new long[CAPACITY];
  private final long[] windowParts = new long[LatencyCause.COUNT];
  private long count;
  private long polledNanos;
  private long polledTotalNanos;

  GcWindows(LongSupplier clock, LongSupplier totalPauseNanos) {
    this.clock = clock;
    this.totalPauseNanos = totalPauseNanos;
    polledNanos = clock.getAsLong();
    polledTotalNanos = totalPauseNanos.getAsLong();
  }

  /// Called whenever a request starts or ends.
  void poll(long nowNanos) {
    if (nowNanos - polledNanos < POLL_NANOS) {
      return;
    }
    long total = totalPauseNanos.getAsLong();
    if (total > polledTotalNanos) {
      int index = (int) (count++ % CAPACITY);
      fromNanos[index] = polledNanos;
      toNanos[index] = clock.getAsLong(); // The pause may have begun after nowNanos was read.
      pauseNanos[index] = total - polledTotalNanos;
    }
    polledNanos = nowNanos;
    polledTotalNanos = total;
  }

  /// Moves the pauses since `beginNanos` from the other parts of a path to [LatencyCause#GC_PAUSE]. No thread changes
  /// its state during a pause, so it lies within one part: the largest one in its window.
  void attribute(RequestPath path, long beginNanos, long[] partNanos) {
    for (long i = count - 1; i >= Math.max(0, count - CAPACITY); i--) {
      int index = (int) (i % CAPACITY);
      if (toNanos[index] <= beginNanos) {
        return;
      }
      path.split(fromNanos[index], toNanos[index], windowParts);
      int largest = 0;
      for (int cause = 1; cause < windowParts.length; cause++) {
        largest = windowParts[cause] > windowParts[largest] ? cause : largest;
      }
      long moved = Math.min(pauseNanos[index], Math.min(windowParts[largest], partNanos[largest]));
      partNanos[largest] -= moved;
      partNanos[LatencyCause.GC_PAUSE.ordinal()] += moved;
    }
  }
}
