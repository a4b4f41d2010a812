package org.rumbench.workload;

import java.util.Arrays;
import java.util.function.LongSupplier;

/// When each record of a workload with a TTL expires, on the driver's clock. The store stamps a write at some time
/// between its start and its end, so the expiry is an interval. Costs 16 bytes a record; guarded by its [LiveBytes].
final class ExpiryBounds {
  /// Stores count in whole milliseconds, and a burst of versions can run into the next one.
  private static final long RESOLUTION_NANOS = 2_000_000;

  private final LongSupplier clock;
  private long[] earliest;
  private long[] latest;

  ExpiryBounds(int capacity, LongSupplier clock) {
    this.clock = clock;
    this.earliest = new long[capacity];
    this.latest = new long[capacity];
  }

  void grow(int capacity) {
    earliest = Arrays.copyOf(earliest, capacity);
    latest = Arrays.copyOf(latest, capacity);
  }

  long nowNanos() {
    return clock.getAsLong();
  }

  /// A write that started no earlier than `startNanos` has replaced the record.
  void onApplied(int record, long startNanos, long ttlMillis) {
    earliest[record] = expiryNanos(startNanos - RESOLUTION_NANOS, ttlMillis);
  }

  /// A write that has just ended has taken effect or, unless `isCertain`, may have. A TTL of 0 never ends.
  void onPossiblyApplied(int record, long startNanos, long ttlMillis, boolean isCertain) {
    long nanos = expiryNanos(nowNanos() + RESOLUTION_NANOS, ttlMillis);
    earliest[record] = Math.min(earliest[record], expiryNanos(startNanos - RESOLUTION_NANOS, ttlMillis));
    latest[record] = isCertain ? nanos : Math.max(latest[record], nanos);
  }

  private static long expiryNanos(long fromNanos, long ttlMillis) {
    return ttlMillis == 0 ? Long.MAX_VALUE : fromNanos + ttlMillis * 1_000_000;
  }

  long earliestNanos(int record) {
    return earliest[record];
  }

  long latestNanos(int record) {
    return latest[record];
  }
}
