package org.rumbench.analysis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.result.RunRecord;

/// Whom the first screen holds each design against: its baseline, or else the other designs at its point. The points
/// of a single design are each other's rivals.
final class Rivals {
  private final List<CellSummary> summaries;
  private final List<List<CellSummary>> points;
  private final Map<String, String> baselines;
  private final boolean isOfOneDesign;

  Rivals(RunRecord run, RunAnswer.Kind kind) {
    summaries = CellSummary.of(run);
    points = List.copyOf(summaries.stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
    baselines = kind == RunAnswer.Kind.BASELINE ? RunAnswer.baselines(run) : Map.of();
    isOfOneDesign = summaries.stream().map(CellSummary::design).distinct().count() == 1;
  }

  List<CellSummary> summaries() {
    return summaries;
  }

  List<List<CellSummary>> points() {
    return points;
  }

  boolean isOfOneDesign() {
    return isOfOneDesign;
  }

  boolean isBaseline(CellSummary summary) {
    return baselines.containsValue(summary.design());
  }

  /// The verdicts with `own` as their subject, as far as both sides have a value.
  List<PairVerdict> verdicts(Metric metric, CellSummary own) {
    return summaries.stream()
        .filter(other -> isRival(own, other) && own.estimate(metric).isPresent() && other.estimate(metric).isPresent())
        .map(other -> PairVerdict.of(metric, own, other)).toList();
  }

  private boolean isRival(CellSummary own, CellSummary other) {
    boolean isAtSamePoint = own.sweep().equals(other.sweep());
    if (isOfOneDesign) {
      return !isAtSamePoint;
    }
    return isAtSamePoint && (baselines.isEmpty()
        ? !other.design().equals(own.design())
        : other.design().equals(baselines.get(own.design())));
  }
}
