package org.rumbench.cluster.trace;

/// When any node ran a flush, compaction, merge or value-log collection. Keeps the latest 32,768 periods. Any thread.
public final class BackgroundHistory {
  private static final int CAPACITY = 1 << 16;

  /// Periods begin at even indexes and end at odd ones.
  private final long[] changeNanos = new long[CAPACITY];
  private volatile long count;
  private int running;

  BackgroundHistory() {}

  synchronized void add(int jobs, long nanos) {
    boolean wasRunning = running > 0;
    running += jobs;
    if (wasRunning != (running > 0)) {
      long index = count;
      changeNanos[(int) (index % CAPACITY)] = index == 0 ? nanos : Math.max(nanos, nanosAt(index - 1));
      count = index + 1;
    }
  }

  /// Whether background work was running at a time in the past.
  public boolean wasRunningAt(long nanos) {
    long high = count;
    long low = high > 0 && nanosAt(high - 1) <= nanos ? high : Math.max(0, high - CAPACITY);
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (nanosAt(middle) <= nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low % 2 == 1;
  }

  private long nanosAt(long index) {
    return changeNanos[(int) (index % CAPACITY)];
  }
}
