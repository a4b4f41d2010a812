package org.rumbench.analysis.verdict;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.result.RunRecord;

/// Whom the first screen holds each design against: its baseline, or else the other designs at its point. The points
/// of a single design are each other's rivals, unless a study holds each design against itself at a reference point.
/// The ageing of a prepared store is not a point: its clones have its values. One owner.
public final class Rivals {
  private final RunRecord run;
  private final Kind kind;
  private final List<CellSummary> summaries;
  private final List<List<CellSummary>> points;
  private final Map<String, String> baselines;
  private final boolean isOfOneDesign;
  private final String referencePoint;
  /// An answer asks for the same verdicts many times.
  private final Map<CellSummary, Map<Metric, List<PairVerdict>>> knownVerdicts = new HashMap<>();

  /// What is compared.
  public enum Kind {
    /// The designs with each other, at each point.
    DESIGNS,
    /// Each design with its baseline.
    BASELINE,
    /// The points with each other.
    SWEEP,
    /// Nothing, as for the workloads of a single design.
    NONE
  }

  /// The rivals in this kind of comparison.
  public Rivals(RunRecord run, Kind kind) {
    this(run, kind, "");
  }

  public Rivals(RunRecord run, Kind kind, String referencePoint) {
    this.run = run;
    this.kind = kind;
    this.referencePoint = referencePoint;
    summaries = CellSummary.of(run);
    points = List.copyOf(workloads().stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
    baselines = kind == Kind.BASELINE ? Baselines.of(run) : Map.of();
    isOfOneDesign = summaries.stream().map(CellSummary::design).distinct().count() == 1;
  }

  public RunRecord run() {
    return run;
  }

  public Kind kind() {
    return kind;
  }

  /// All of the run, with the ageings.
  public List<CellSummary> summaries() {
    return summaries;
  }

  /// The designs at all points.
  public List<CellSummary> workloads() {
    return summaries.stream().filter(each -> !each.isAgeing()).toList();
  }

  /// The designs at each point.
  public List<List<CellSummary>> points() {
    return points;
  }

  /// The designs at all points that have a value of a metric.
  public List<CellSummary> measured(Metric metric) {
    return workloads().stream().filter(each -> each.estimate(metric).isPresent()).toList();
  }

  public boolean isOfOneDesign() {
    return isOfOneDesign;
  }

  public boolean isBaseline(CellSummary summary) {
    return referencePoint.isEmpty()
        ? baselines.containsValue(summary.design())
        : summary.pointName().equals(referencePoint);
  }

  /// Where a value stands among its rivals.
  public Placing placing(Metric metric, CellSummary own) {
    // A rival whose disk is no limit has no value, but is faster than all that have one.
    boolean isBeaten = !hasBaselines() && summaries.stream()
        .anyMatch(other -> isRival(own, other) && Saturation.isUnlimited(metric, other.source(metric).shown()));
    return isBeaten ? Placing.NONE : Placing.of(verdicts(metric, own), hasBaselines());
  }

  public boolean hasBaselines() {
    return !baselines.isEmpty() || !referencePoint.isEmpty();
  }

  /// The verdicts with `own` as their subject, as far as both sides have a value.
  public List<PairVerdict> verdicts(Metric metric, CellSummary own) {
    return knownVerdicts.computeIfAbsent(own, _ -> new HashMap<>())
        .computeIfAbsent(metric, _ -> decide(metric, own));
  }

  private List<PairVerdict> decide(Metric metric, CellSummary own) {
    return summaries.stream()
        .filter(other -> isRival(own, other) && own.estimate(metric).isPresent() && other.estimate(metric).isPresent())
        .map(other -> new PairEvidence(metric, own, other, referencePoint.isEmpty()).verdict()).toList();
  }

  private boolean isRival(CellSummary own, CellSummary other) {
    if (kind == Kind.NONE || own.isAgeing() != other.isAgeing()) {
      return false;
    }
    boolean isAtSamePoint = own.sweep().equals(other.sweep());
    if (!referencePoint.isEmpty()) {
      return !isAtSamePoint && isBaseline(other) && other.design().equals(own.design());
    }
    if (isOfOneDesign) {
      return !isAtSamePoint;
    }
    return isAtSamePoint && (baselines.isEmpty()
        ? !other.design().equals(own.design())
        : other.design().equals(baselines.get(own.design())));
  }
}
