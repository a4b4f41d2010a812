package org.rumbench.harness.calibrate;

import java.util.List;
import org.HdrHistogram.Histogram;

/// A real or modelled disk under closed-loop load.
interface Disk {
  int SMALL_BYTES = 4 << 10;
  int LARGE_BYTES = 256 << 10;

  enum Access {
    SEQUENTIAL_READ(LARGE_BYTES),
    SEQUENTIAL_WRITE(LARGE_BYTES),
    RANDOM_READ(SMALL_BYTES),
    MEDIUM_RANDOM_READ(32 << 10),
    RANDOM_WRITE(SMALL_BYTES),
    /// The fsync after a small append; the append is not part of its latency.
    FSYNC(SMALL_BYTES);

    final int bytes;

    Access(int bytes) {
      this.bytes = bytes;
    }

    boolean isRead() {
      return this == SEQUENTIAL_READ || this == RANDOM_READ || this == MEDIUM_RANDOM_READ;
    }
  }

  /// Keeps `depth` requests in flight.
  record Load(Access access, int depth) {}

  /// The requests of one load, at least one.
  record Result(Histogram latencyNanos, long elapsedNanos) {
    double iops() {
      return latencyNanos.getTotalCount() * 1e9 / elapsedNanos;
    }

    /// The bandwidth of a sequential load.
    double megabytesPerSecond() {
      return iops() * LARGE_BYTES / 1e6;
    }

    double meanMicros() {
      return latencyNanos.getMean() / 1e3;
    }

    double percentileMicros(double percentile) {
      return latencyNanos.getValueAtPercentile(percentile) / 1e3;
    }
  }

  /// Runs the loads concurrently, starting requests for `nanos`. Returns a result for each.
  List<Result> run(List<Load> loads, long nanos);
}
