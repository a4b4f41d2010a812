package org.rumbench.analysis.metric;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;

/// Between which steps of a simulated ladder the highest rate within its target lies.
///
/// @param low  a rate that clearly met the target; 0 if none did
/// @param high a rate that clearly missed it; infinite if none did
public record RateBounds(double low, double high) {
  public static final MetricSpec LOW = spec("ladder.max-rate-low", "Rate clearly within target");
  public static final MetricSpec HIGH = spec("ladder.max-rate-high", "Rate clearly beyond target");
  public static final String NOTE = "A rate's bounds are steps that clearly met and clearly missed the target or fell "
      + "behind; its ratio is as coarse as these steps.";

  private static final Set<String> BOUNDED = Set.of("ladder.rate-at-target", "ladder.max-rate");

  private static MetricSpec spec(String key, String title) {
    return MetricSpec.of(key, title, "op/s", Direction.NONE, MetricKind.TIMED);
  }

  /// The widest of the repeats. Empty for other metrics, and on the real clock, where one run bounds nothing.
  public static Optional<RateBounds> of(Metric metric, CellSummary summary) {
    if (!BOUNDED.contains(metric.key()) || !summary.shown().isSimulated() || summary.estimate(metric).isEmpty()) {
      return Optional.empty();
    }
    double[] lows = summary.values(Metric.stored(LOW));
    double[] highs = summary.values(Metric.stored(HIGH));
    if (lows.length == 0) {
      return Optional.empty();
    }
    double high = highs.length < lows.length ? Double.POSITIVE_INFINITY : Arrays.stream(highs).max().orElseThrow();
    return Optional.of(new RateBounds(Arrays.stream(lows).min().orElseThrow(), high));
  }

  /// The ratios that both bounds allow; empty if one of them is open.
  public Optional<RatioInterval> over(RateBounds other) {
    return low > 0 && other.low > 0 && Double.isFinite(high + other.high)
        ? Optional.of(new RatioInterval(low / other.high, high / other.low))
        : Optional.empty();
  }

  /// Whether it met the target at a rate at which the other missed it.
  public boolean isAbove(RateBounds other) {
    return low >= other.high;
  }
}
