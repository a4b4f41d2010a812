package org.rumbench.runtime.sim;

/// The CPU cores of one machine: first come, first served, without preemption.
final class SimCores {
  private final long[] busyUntilNanos;
  private long usedNanos;

  SimCores(int count) {
    busyUntilNanos = new long[count];
  }

  /// Occupies the core that is free first; returns when the work ends.
  long occupy(long nowNanos, long workNanos) {
    int first = 0;
    for (int i = 1; i < busyUntilNanos.length && busyUntilNanos[first] > nowNanos; i++) {
      if (busyUntilNanos[i] < busyUntilNanos[first]) {
        first = i;
      }
    }
    busyUntilNanos[first] = Math.max(nowNanos, busyUntilNanos[first]) + workNanos;
    usedNanos += workNanos;
    return busyUntilNanos[first];
  }

  /// The CPU time of the mean core so far.
  long meanUsedNanos() {
    return usedNanos / busyUntilNanos.length;
  }
}
