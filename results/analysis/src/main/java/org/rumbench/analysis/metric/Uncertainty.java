package org.rumbench.analysis.metric;

import java.util.Locale;
import java.util.Optional;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;

/// The interval of a value, and how it is written.
public final class Uncertainty {
  /// An interval whose longer side is at most this share of its value is written as symmetric.
  private static final double MAX_SYMMETRIC_SHARE = 0.15;

  private Uncertainty() {}

  /// The value with the ends of its repeats, or for one repeat with the interval that its cell has stored, if any.
  public static Optional<Estimate> of(Metric metric, CellSummary summary) {
    return summary.estimate(metric).map(estimate -> Intervals.of(metric, summary.source(metric).shown())
        .filter(_ -> summary.cells().size() == 1)
        .map(own -> new Estimate(estimate.median(), own.low(), own.high(), 1))
        .or(() -> RateBounds.of(metric, summary)
            .filter(bounds -> summary.cells().size() == 1 && Double.isFinite(bounds.high()))
            .map(bounds -> new Estimate(estimate.median(), bounds.low(), bounds.high(), 1)))
        .orElse(estimate));
  }

  /// `1.20 to 1.45`, or `±0` if the ends are equal; empty without ends.
  public static String ends(Estimate estimate) {
    Double low = estimate.low();
    Double high = estimate.high();
    if (low == null || high == null) {
      return "";
    }
    return low.equals(high) ? "±0" : Units.number(low) + " to " + Units.number(high);
  }

  /// `±0.03` if that gives both ends to the last digit of the value, or else `(2.90 to 5.80)`; empty without ends.
  public static String text(Estimate estimate) {
    Double low = estimate.low();
    Double high = estimate.high();
    if (low == null || high == null || low.equals(high)) {
      return "";
    }
    double value = estimate.median();
    double side = Math.max(high - value, value - low);
    int decimals = Math.max(0, 2 - (int) Math.floor(Math.log10(value)));
    double step = Math.pow(10, -decimals);
    if (estimate.count() > 1 || side > MAX_SYMMETRIC_SHARE * value || 2 * side - (high - low) > step) {
      return "(" + Units.number(low) + " to " + Units.number(high) + ")";
    }
    return String.format(Locale.ROOT, "±%,." + decimals + "f", Math.ceil(side / step) * step);
  }
}
