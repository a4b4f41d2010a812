package org.rumbench.analysis.answer;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.result.Floor;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

/// One metric of a design at a point, as every table and chart shows it. Only this type decides a value's estimate,
/// placing and warnings, or why it is missing.
///
/// @param point    the point in words; empty without a sweep
/// @param estimate its median is NaN if the value is missing
/// @param verdicts those against its rivals
/// @param warnings those that cast doubt on it
/// @param absence  why it is missing; null if it is not
/// @param repeats  how many repeats the design has at the point; the estimate may rest on fewer
/// @param isOfBaseline whether its rival is a baseline
public record Value(
    Metric metric, String point, String design, Estimate estimate, Placing placing, List<PairVerdict> verdicts,
    List<MarkKind> warnings, @Nullable Absence absence, int repeats, boolean isOfBaseline) {
  private static final Estimate NO_ESTIMATE = new Estimate(Double.NaN, null, null, 1);

  /// The value of a design among its rivals.
  public static Value of(Rivals rivals, Metric metric, CellSummary own) {
    Value alone = alone(metric, own);
    return new Value(metric, own.pointName(), own.design(), alone.estimate, rivals.placing(metric, own),
        rivals.verdicts(metric, own), alone.warnings, alone.absence, alone.repeats, rivals.hasBaselines());
  }

  /// The same among the summaries of a point, which has this `name`.
  public static Value of(Rivals rivals, Metric metric, String design, List<CellSummary> point, String name) {
    return point.stream().filter(each -> each.design().equals(design)).findFirst()
        .map(own -> of(rivals, metric, own).at(name)).orElse(notRun(metric, name, design));
  }

  /// The value for a place that shows no verdict.
  public static Value alone(Metric metric, CellSummary own) {
    Optional<Estimate> estimate = Uncertainty.of(metric, own);
    return new Value(metric, own.pointName(), own.design(), estimate.orElse(NO_ESTIMATE), Placing.NONE, List.of(),
        own.doubts(metric), estimate.isPresent() ? null : MissingValue.reason(metric, own),
        own.cells().size(), false);
  }

  /// That of a design which has no cell at a point.
  public static Value notRun(Metric metric, String point, String design) {
    return absent(metric, point, design, Absence.NOT_RUN);
  }

  static Value absent(Metric metric, String point, String design, Absence absence) {
    return new Value(metric, point, design, NO_ESTIMATE, Placing.NONE, List.of(), List.of(), absence, 0, false);
  }

  /// The no-op engine's latency, if it ran at the point and the rate of these designs.
  public static Optional<Value> ofFloor(Floor floor, Metric metric, List<CellSummary> designs) {
    return OfferedRate.floor(floor, designs, OfferedRate.phaseOf(metric)).filter(_ -> metric.isLatency())
        .flatMap(phase -> ofFloor(floor, metric, designs.getFirst().pointName(), metric.ofPhase(phase)));
  }

  static Optional<Value> ofFloor(Floor floor, Metric metric, String point, OptionalDouble measured) {
    List<MarkKind> warnings =
        floor.warnings(OfferedRate.phaseOf(metric)).stream().map(Mark::kind).filter(Warnings::isDoubt).toList();
    return measured.stream().mapToObj(value -> new Value(metric, point, ValueTable.FLOOR_NAME,
        new Estimate(value, null, null, 1), Placing.NONE, List.of(), warnings, null, 1, false)).findFirst();
  }

  /// The verdict on how a design's value changes from one point to another.
  public static PairVerdict change(Metric metric, CellSummary before, CellSummary after) {
    return PairVerdict.of(metric, after, before);
  }

  /// Whether `own` only repeats the value of `other`, which has the same design and workload without fsyncs.
  public static boolean isSyncedTwin(Metric metric, CellSummary own, CellSummary other) {
    return own.design().equals(other.design()) && other.estimate(metric).isPresent()
        && own.shown().durability().equals("SYNCED") && !other.shown().durability().equals("SYNCED")
        && own.shown().workload().spec().equals(other.shown().workload().spec())
        && !change(metric, other, own).isDecided();
  }

  /// The same value under another name of its point.
  Value at(String name) {
    return new Value(metric, name, design, estimate, placing, verdicts, warnings, absence, repeats, isOfBaseline);
  }

  public boolean isPresent() {
    return absence == null;
  }

  /// The median of the repeats; NaN if it is missing.
  public double median() {
    return estimate.median();
  }

  public boolean hasWarning() {
    return isPresent() && !warnings.isEmpty();
  }

  /// Whether it is bold.
  public boolean isLeading() {
    return placing.isLeading();
  }

  public boolean isUncompared() {
    return placing.kind() == Placing.Kind.NOT_COMPARED;
  }

  /// Its verdict in words, or why it is missing.
  public String verdict() {
    return absence == null ? placing.kind().words() : absence.words();
  }

  /// The median, with an asterisk if a warning affects it; or why it is missing.
  public String number() {
    return absence == null ? Units.number(median()) + (hasWarning() ? "*" : "") : absence.words();
  }

  /// The same with its interval.
  public String withInterval() {
    return (number() + " " + Uncertainty.text(estimate)).strip();
  }

  /// What its repeats say beside the median: `1.20 to 1.45`, and `6 of 7 repeats` if not all count. Empty for one.
  public String spread() {
    if (!isPresent() || repeats == 1) {
      return "";
    }
    String count = estimate.count() < repeats ? estimate.count() + " of " + repeats + " repeats" : "";
    return Stream.of(Uncertainty.ends(estimate), count).filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /// The number, flagged if it is not compared.
  public String marked() {
    return number() + (isUncompared() ? "?" : "");
  }

  /// Where it stands, for a narrow place: `best`, `1.61×` or `~`. A ratio to a baseline says which way it goes.
  public String remark() {
    if (!placing.hasRatio() || placing.kind() == Placing.Kind.NO_DIFFERENCE) {
      return placing.kind().brief();
    }
    return isOfBaseline ? placing.brief() : placing.ratioText();
  }

  /// The number for a table that has no room for verdicts: flagged if it is not compared, and with its ratio to a
  /// baseline.
  public String flagged() {
    String ratio = isOfBaseline && !isUncompared() ? placing.brief() : "";
    return ratio.isEmpty() ? marked() : number() + " (" + ratio + ")";
  }
}
