package org.rumbench.analysis.compare;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.RatioInterval;

/// How one metric of a design at one sweep point changed between two runs.
///
/// @param design    engine design
/// @param sweep     sweep point
/// @param metric    the metric
/// @param base      its estimate in the first run; null when it has none
/// @param candidate its estimate in the second run; null when it has none
/// @param ratio     candidate over base; null if they are not comparable
/// @param interval  interval of the ratio; null without a ratio or with too few repeats
/// @param verdict   the verdict
/// @param note      reasons and caveats; may be empty
public record FigureChange(
    String design, SortedMap<String, String> sweep, Metric metric, @Nullable Estimate base,
    @Nullable Estimate candidate, @Nullable Double ratio, @Nullable RatioInterval interval, Verdict verdict,
    String note) {

  /// The smallest relative change that counts. Runs of one build drift by some of it, and so do simulated runs after a
  /// change that only reorders events.
  public static final double LEAST = 0.05;

  /// Copies the map.
  public FigureChange {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
  }

  /// The conclusion about a metric.
  public enum Verdict {
    /// Significantly worse, by at least [FigureChange#LEAST].
    REGRESSION("REGRESSION"),
    /// Significantly better, by at least as much.
    IMPROVEMENT("better"),
    /// A loss is excluded; the apparent gain is not significant.
    NOT_WORSE("not worse"),
    /// A loss is excluded, and the ratio is close to 1.
    NO_CHANGE("no change"),
    /// A loss is neither shown nor excluded.
    CANNOT_DECIDE("cannot decide"),
    /// Only the base has the metric.
    MISSING("MISSING"),
    /// The values are not comparable.
    NONE("not compared");

    private final String words;

    Verdict(String words) {
      this.words = words;
    }

    /// The name in outputs.
    public String words() {
      return words;
    }
  }

  /// The same change at another point.
  FigureChange at(SortedMap<String, String> point) {
    return new FigureChange(design, point, metric, base, candidate, ratio, interval, verdict, note);
  }
}
