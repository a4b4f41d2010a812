package org.rumbench.workload;

/// The shape of the response times of one second, to three significant digits; never to be averaged.
///
/// @param count     operations
/// @param p50Nanos  median
/// @param p90Nanos  90th percentile
/// @param p99Nanos  99th percentile
/// @param p999Nanos 99.9th percentile
/// @param maxNanos  greatest
public record SecondLatency(
    long count, long p50Nanos, long p90Nanos, long p99Nanos, long p999Nanos, long maxNanos) {
  /// No operation in that second.
  public static final SecondLatency NONE = new SecondLatency(0, 0, 0, 0, 0, 0);
}
