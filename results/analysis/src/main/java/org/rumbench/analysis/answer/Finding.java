package org.rumbench.analysis.answer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.CurveTrend;
import org.rumbench.analysis.verdict.CurveTrend.Course;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.SweepCurves;
import org.rumbench.analysis.warning.Overloads;

/// One statement above the table of an answer. [Findings] and [SweepFindings] choose them from the verdicts, and
/// [FindingText] words them.
public sealed interface Finding {
  /// The most findings that an answer has.
  int MAX = 3;

  /// The best designs in a metric.
  ///
  /// @param leads one for a single point, and several if the best design changes or a second key has several values
  record Best(Metric metric, List<Lead> leads) implements Finding {}

  /// The designs that no rival beats at some points.
  ///
  /// @param designs    none if no pair is decided there
  /// @param uncompared the designs without a verdict at one of the points
  /// @param hasTie     whether a further design is unbeaten at one of the points
  /// @param widest     the verdict of the worst design against the only best one, if there is only one point
  /// @param values     those of all designs at the points
  record Lead(
      List<String> designs, List<String> uncompared, boolean hasTie, @Nullable PairVerdict widest,
      List<CellSummary> values) {}

  /// The decided verdicts of designs against their baselines.
  record AgainstBaseline(Metric metric, List<PairVerdict> pairs) implements Finding {}

  /// The values of a metric without rivals.
  record Alone(Metric metric, List<CellSummary> values) implements Finding {}

  /// The metrics in which no pair is decided.
  ///
  /// @param sweep the key whose values were compared; null if designs were
  /// @param pairs those of all these metrics
  record Undecided(@Nullable SweepCurves sweep, boolean isOfBaselines, List<PairVerdict> pairs) implements Finding {
    /// The metrics with a compared pair.
    public List<Metric> compared() {
      return pairs.stream().filter(PairVerdict::isCompared).map(PairVerdict::metric).distinct().toList();
    }

    public List<Metric> uncompared() {
      return pairs.stream().map(PairVerdict::metric).distinct().filter(each -> !compared().contains(each)).toList();
    }
  }

  /// The metrics that change along a swept key.
  ///
  /// @param hasValues whether it has one curve of one metric, and quotes its values
  record Trend(SweepCurves sweep, List<Change> changes, boolean hasValues) implements Finding {}

  /// The curves of a metric that take one course.
  ///
  /// @param all all curves of the metric
  record Change(Metric metric, Course course, List<CurveTrend> curves, List<CurveTrend> all) {
    /// Whether no verdict decides it for any of the curves.
    public boolean isTentative() {
      return curves.stream().allMatch(CurveTrend::isTentative);
    }
  }

  /// The points of a sweep that have stale reads, where the others have none.
  ///
  /// @param points the designs at each of them, the stalest point first
  record Stale(List<List<CellSummary>> points) implements Finding {}

  /// What the points without stale reads pay in one metric.
  ///
  /// @param points for each that pays, the verdicts of its designs against the stalest point
  record CostOfFreshReads(Metric metric, List<List<PairVerdict>> points) implements Finding {}

  /// The offered rate is not sustained at some points.
  record Overload(Overloads overloads) implements Finding {}
}
