package org.rumbench.runtime;

/// The two clocks a node may read. Any thread.
public interface Clock {
  /// Monotonic time in nanoseconds from an arbitrary origin; only differences mean anything.
  long nanos();

  /// Wall time in milliseconds since the Unix epoch; may step in either direction, so it is never used for a deadline.
  long wallMillis();

  /// [#wallMillis] in microseconds. The default has only millisecond resolution, which cannot order the writes of
  /// different clients within one millisecond.
  default long wallMicros() {
    return Math.clamp(wallMillis(), Long.MIN_VALUE / 1_000, Long.MAX_VALUE / 1_000) * 1_000;
  }
}
