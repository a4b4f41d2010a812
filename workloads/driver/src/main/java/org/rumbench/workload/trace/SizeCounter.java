package org.rumbench.workload.trace;

import org.HdrHistogram.Histogram;

/// Accumulates a [TraceSummary.Sizes].
final class SizeCounter {
  private final Histogram histogram = new Histogram(3);
  private long total;
  private int min = Integer.MAX_VALUE;
  private int max;

  void add(int size) {
    histogram.recordValue(size);
    total += size;
    min = Math.min(min, size);
    max = Math.max(max, size);
  }

  long count() {
    return histogram.getTotalCount();
  }

  long total() {
    return total;
  }

  TraceSummary.Sizes sizes() {
    return new TraceSummary.Sizes(count(), total, Math.min(min, max), percentile(50), percentile(99), max);
  }

  private int percentile(double percent) {
    return (int) Math.min(max, histogram.getValueAtPercentile(percent));
  }
}
