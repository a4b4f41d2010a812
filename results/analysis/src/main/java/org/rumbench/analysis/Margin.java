package org.rumbench.analysis;

import java.util.List;
import java.util.Optional;

/// The least difference between two values of a metric that counts.
///
/// @param fraction        by how much the larger value must exceed the smaller one
/// @param leastDifference in the metric's unit, since any ratio is possible close to 0
record Margin(double fraction, double leastDifference) {
  /// For a difference that a test has shown.
  static Margin ofTests(Metric metric) {
    return new Margin(metric.unit().equals("op/s") ? 0.05 : 0.1, 0);
  }

  /// A margin that exceeds the spread between seeds, so that one repeat decides; empty if only a test can.
  static Optional<Margin> ofSeeds(Metric metric, List<CellSummary> pair) {
    boolean isSimulated = pair.stream().allMatch(each -> each.shown().isSimulated());
    if (metric.isTimed()) {
      return Optional.of(new Margin(metric.isLatency() ? 0.25 : 0.1, 0)).filter(_ -> isSimulated);
    }
    return Optional.of(new Margin(isSimulated ? 0.05 : 0.1, metric.unit().equals("per read") ? 0.05 : 0));
  }
}
