package org.rumbench.result;

/// What is compared between cells that took turns.
public enum PairedStatistic {
  /// Successful operations per second of a closed loop.
  THROUGHPUT(0),
  /// Median response time of an open loop, in nanoseconds.
  P50(0.5),
  /// Its 95th percentile, which only turns measure.
  P95(0.95),
  /// Its 99th percentile.
  P99(0.99),
  /// Its 99.9th percentile.
  P999(0.999);

  private final double fraction;

  PairedStatistic(double fraction) {
    this.fraction = fraction;
  }

  /// The fraction of the samples below the percentile; 0 for the throughput.
  public double fraction() {
    return fraction;
  }
}
