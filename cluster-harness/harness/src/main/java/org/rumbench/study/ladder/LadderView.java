package org.rumbench.study.ladder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.Floor;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;

/// The section of the ladder: the highest rates, and latency over the offered rate for each sweep point.
final class LadderView {
  static final String TITLE = "Latency over load";
  static final String BYPASSED = "bypassed the disk";
  static final String NOTE = "A step is sustained if it is not overloaded, no replica misses a write and the "
      + "compaction backlog does not grow. It meets the target if every operation type does too. Rates between the "
      + "steps are not measured; 0 means that every step missed. Curves omit steps that were not sustained, and "
      + "percentiles with fewer than ten samples beyond them.";


  record Chart(Metric metric, OperationGroup group, double percentile) {
    Optional<Estimate> of(Phase phase) {
      return phase.response(group.operations(), percentile / 100)
          .map(latency -> new Estimate(Ladder.nanosAt(latency, percentile) / 1e6, null, null, 1));
    }
  }

  static final List<Chart> CHARTS = List.of(
      new Chart(Metric.READ_P99, OperationGroup.READS, 99), new Chart(Metric.WRITE_P99, OperationGroup.WRITES, 99),
      new Chart(Metric.READ_P50, OperationGroup.READS, 50), new Chart(Metric.WRITE_P50, OperationGroup.WRITES, 50),
      new Chart(Metric.READ_P999, OperationGroup.READS, 99.9),
      new Chart(Metric.WRITE_P999, OperationGroup.WRITES, 99.9));

  private LadderView() {}

  static StudyView of(Floor floor, List<CellSummary> summaries) {
    List<StudyView.Block> blocks = new ArrayList<>(List.of(StudyView.MetricTable.of(
        "Offered rates", summaries, List.of(LadderStudy.RATE_AT_TARGET, LadderStudy.SUSTAINED_RATE))));
    List<CellSummary> measured = summaries.stream().filter(summary -> ladders(summary).findAny().isPresent()).toList();
    List<String> findings = new ArrayList<>();
    for (List<CellSummary> point : measured.stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values()) {
      findings.add(finding(point));
      boolean hasFloor = point.getFirst().sweep().equals(Objects.requireNonNullElse(floor.sweep(), Map.of()));
      CHARTS.forEach(chart -> blocks.add(curves(chart, point, hasFloor ? floor : Floor.none())));
    }
    blocks.add(steps(measured));
    blocks.add(new StudyView.Note(NOTE));
    boolean isOfOneRepeat = measured.stream().anyMatch(each -> each.measured().size() == 1);
    String finding = String.join(" ", findings)
        + (measured.isEmpty() ? "" : " Reads and writes must each meet the target.")
        + caveats(measured)
        + (isOfOneRepeat ? " One repeat is indicative only." : "");
    return new StudyView(LadderStudy.NAME, TITLE, finding, true, blocks);
  }

  /// A row for each step of each design's first repeat.
  static StudyView.TextRows steps(List<CellSummary> summaries) {
    List<List<String>> rows = new ArrayList<>();
    for (CellSummary summary : summaries) {
      Ladder ladder = ladders(summary).findFirst().orElseThrow();
      for (Ladder.Step step : ladder.ascending().toList()) {
        rows.add(List.of(Headlines.timed(summary.name()), number(step.rate()),
            number(Metric.READ_P99.ofPhase(step.phase()).orElse(Double.NaN)),
            number(Metric.WRITE_P99.ofPhase(step.phase()).orElse(Double.NaN)),
            number(100 * step.load().utilisation()), number(step.load().space()),
            number(step.load().largestCompactions()),
            summary.shown().hasBypassedDisk() ? BYPASSED : result(ladder, step)));
      }
    }
    boolean hasRepeats = summaries.stream().anyMatch(each -> each.cells().size() > 1);
    return new StudyView.TextRows(hasRepeats ? "Steps of the first repeat" : "Steps of the rate sweep",
        List.of("design", "op/s", "read p99, ms", "update p99, ms", "disk, %", "space amp.", "largest compactions",
            "result"), rows);
  }

  private static String number(double value) {
    return Double.isNaN(value) ? "-" : Units.number(value);
  }

  private static String result(Ladder ladder, Ladder.Step step) {
    if (step.isSustained()) {
      return ladder.judge(step).name().toLowerCase(Locale.ROOT).replace('_', ' ')
          + (step.isAtBacklogLimit() ? ", backlog at its limit" : "");
    }
    if (step.phase().isOverloaded()) {
      return "overloaded";
    }
    return step.load().missedWrites() > 0 ? "missed writes" : "growing backlog";
  }

  static Stream<Ladder> ladders(CellSummary summary) {
    return summary.measured().stream().flatMap(cell -> Stream.ofNullable(cell.studyResults().get(LadderStudy.NAME))
        .map(result -> Ladder.of(cell, result.observations())));
  }

  private static String finding(List<CellSummary> point) {
    Metric metric = Metric.stored(LadderStudy.RATE_AT_TARGET);
    List<PairVerdict> pairs = point.stream()
        .flatMap(own -> point.stream().filter(other -> !other.equals(own))
            .map(other -> PairVerdict.of(metric, own, other)))
        .toList();
    boolean isOpen = !pairs.isEmpty() && pairs.stream().noneMatch(PairVerdict::isDecided);
    return point.stream()
        .map(summary -> Headlines.timed(summary.name()) + " " + summary.estimate(LadderStudy.RATE_AT_TARGET)
            .map(rate -> rate.median() == 0 ? "none" : Units.number(rate.median()) + " op/s")
            .orElse("unknown (too few samples)"))
        .collect(Collectors.joining(", ",
            "Highest offered rate with a " + ladders(point.getFirst()).findFirst().orElseThrow().target() + ": ",
            isOpen ? "; " + Placing.wordsOf(pairs) + "." : "."));
  }

  static String caveats(List<CellSummary> summaries) {
    return caveat(summaries, "Missed the target at a lower rate", each -> ladders(each).anyMatch(Ladder::hasLowerMiss))
        + caveat(summaries, "Too few samples to judge a higher rate",
            each -> ladders(each).anyMatch(Ladder::hasHigherUnjudged))
        + caveat(summaries, "Never overloaded, so the limit may be higher",
            each -> !DiskLadderView.hasOnlyCommonStep(each) && each.estimate(LadderStudy.DISK_LOAD).isEmpty()
                && ladders(each).flatMap(ladder -> ladder.steps().stream()).allMatch(Ladder.Step::isSustained))
        + caveat(summaries, "A step missed the largest compactions, so a longer one may have a worse tail",
            each -> ladders(each).anyMatch(Ladder::missesLargestCompactions))
        + caveat(summaries, "Too many events to count a step's largest compactions", each ->
            each.shown().eventSums() != null && ladders(each).anyMatch(own -> own.lacks(StepLoad::largestCompactions)))
        + caveat(summaries, "A step could not show a growing backlog",
            each -> ladders(each).anyMatch(own -> own.lacks(StepLoad::backlogGrowth)))
        + (summaries.stream().flatMap(LadderView::ladders).anyMatch(Ladder::hasShortSteps)
            ? " These rates may be too low: steps should last 100 times the target." : "");
  }

  static String caveat(List<CellSummary> summaries, String text, Predicate<CellSummary> applies) {
    List<String> names = summaries.stream().filter(applies).map(CellSummary::name).toList();
    return names.isEmpty() ? "" : " " + text + ": " + String.join(", ", names) + ".";
  }

  static StudyView.Curves curves(Chart chart, List<CellSummary> point, Floor floor) {
    SortedMap<Double, String> phases = new TreeMap<>();
    point.stream().flatMap(LadderView::ladders).flatMap(ladder -> ladder.steps().stream())
        .filter(Ladder.Step::isSustained).forEach(step -> phases.put(step.rate(), step.phase().name()));
    List<StudyView.Line> lines = new ArrayList<>();
    point.forEach(summary -> lines.add(new StudyView.Line(summary.name(), summary.design(), points(chart, summary))));
    SortedMap<Double, Estimate> noop = new TreeMap<>();
    phases.forEach((rate, name) -> floor.openLoop(name).flatMap(chart::of).ifPresent(value -> noop.put(rate, value)));
    boolean isDisturbed = phases.values().stream().flatMap(name -> floor.warnings(name).stream())
        .anyMatch(mark -> mark.kind() == MarkKind.DISTURBED);
    if (!noop.isEmpty()) {
      lines.add(new StudyView.Line(ValueTable.FLOOR_NAME + (isDisturbed ? ", disturbed" : ""), "floor", noop));
    }
    Ladder ladder = ladders(point.getFirst()).findFirst().orElseThrow();
    if (ladder.percentile() == chart.percentile && lines.stream().anyMatch(line -> !line.points().isEmpty())) {
      Estimate target = new Estimate(ladder.targetNanos() / 1e6, null, null, 1);
      lines.add(new StudyView.Line("target, " + Units.format(ladder.targetNanos(), "ns", Units::number),
          StudyView.Line.TARGET, new TreeMap<>(Map.of(0.0, target, phases.lastKey(), target))));
    }
    String title = chart.metric.title() + (point.getFirst().shown().isSimulated() ? " (modelled)" : "")
        + (point.getFirst().shown().hasEmulatedDisk() ? " (emulated)" : "");
    return new StudyView.Curves(title, "offered rate, op/s", new TreeMap<>(), "ms", true, lines, point);
  }

  /// A point for each step that all repeats sustained: the median of only those that kept up would flatter the design.
  private static SortedMap<Double, Estimate> points(Chart chart, CellSummary summary) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    for (List<Ladder.Step> repeats : ladders(summary).flatMap(ladder -> ladder.steps().stream())
        .filter(Ladder.Step::isSustained).collect(Collectors.groupingBy(step -> step.phase().name())).values()) {
      double[] values = repeats.stream().flatMap(step -> chart.of(step.phase()).stream())
          .mapToDouble(Estimate::median).toArray();
      if (values.length == summary.measured().size()) {
        Estimate value = chart.metric.aggregate(values);
        // The table has the interval of the common step.
        boolean isCommon = repeats.getFirst().phase().name().equals(Phase.RUN);
        points.put(repeats.stream().mapToDouble(Ladder.Step::rate).average().orElseThrow(),
            Uncertainty.of(chart.metric, summary).filter(_ -> isCommon).orElse(value));
      }
    }
    return points;
  }
}
