package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.DroppedRounds;
import org.rumbench.report.draw.Page;
import org.rumbench.result.Cell;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;

/// All designs of a point in one chart over time, for a metric of the reader's choice.
///
/// @param view  the run
/// @param tails see [TailOverTime#of]
record TimeOverlay(View view, Map<String, SortedMap<Double, Double>> tails) {
  /// A larger sweep gets it for its first point alone, to keep the page small.
  private static final int MAX_POINTS = 8;

  /// Throughput is drawn for the closed loops, and the rest for the open loops, where the load is equal.
  private record Column(
      String title, String unit, Metric metric, BiFunction<Cell, List<Phase>, Map<Double, Double>> values) {
    boolean isThroughput() {
      return metric.equals(Metric.MAX_THROUGHPUT);
    }
  }

  String html() {
    List<Column> columns = List.of(
        new Column("Read p99", "ms", Metric.READ_P99, (_, phases) -> tail(phases, OperationGroup.READS)),
        new Column("Update p99", "ms", Metric.WRITE_P99, (_, phases) -> tail(phases, OperationGroup.WRITES)),
        ofTimeline("Throughput", "op/s", Metric.MAX_THROUGHPUT, row -> (double) row.okOperations()),
        ofTimeline("Space of all nodes", "MiB", Metric.ENGINE_SPACE_PEAK,
            row -> TimeCurves.mebibytes(row.spaceAllocatedBytes())),
        ofTimeline("Backlog of all nodes", "MiB", Metric.DEBT, row -> TimeCurves.mebibytes(row.debtBytes())));
    Choice choice = new Choice("overlay", "Metric");
    view.points().stream().limit(view.points().size() > MAX_POINTS ? 1 : MAX_POINTS)
        .forEach(point -> columns.forEach(column -> add(choice, point, column)));
    return choice.html() + Page.paragraph("note",
        view.points().size() > MAX_POINTS ? "Of so many points, only the first has all designs in one chart." : "");
  }

  /// The measured phases of one kind, or all if there is none of it.
  static List<Phase> phases(Cell cell, boolean isClosedLoop) {
    List<Phase> measured = cell.phases().stream().filter(Phase::isMeasured).toList();
    List<Phase> wanted = measured.stream().filter(phase -> phase.isClosedLoop() == isClosedLoop).toList();
    return wanted.isEmpty() ? measured : wanted;
  }

  private Column ofTimeline(String title, String unit, Metric metric, ToDoubleFunction<TimelineRow> value) {
    return new Column(title, unit, metric, (cell, phases) -> cell.hasUncountedFiles() && !metric.isTimed()
        ? Map.of()
        : TimeCurves.of(view.timeline(), cell, phases, value));
  }

  private Map<Double, Double> tail(List<Phase> phases, OperationGroup group) {
    Map<Double, Double> all = new TreeMap<>();
    double endSeconds = 0;
    for (Phase phase : phases) {
      double startSeconds = endSeconds;
      phase.response(group.operations(), 0.99).map(latency -> tails.get(latency.file()))
          .ifPresent(own -> own.forEach((second, millis) -> all.put(startSeconds + second, millis)));
      endSeconds += Math.rint(phase.durationSeconds());
    }
    return all;
  }

  private static List<DroppedRounds> droppedRounds(List<Phase> phases) {
    List<DroppedRounds> all = new ArrayList<>();
    double startSeconds = 0;
    for (Phase phase : phases) {
      all.addAll(DroppedRounds.of(phase, startSeconds));
      startSeconds += Math.rint(phase.durationSeconds());
    }
    return all;
  }

  private void add(Choice choice, SortedMap<String, String> point, Column column) {
    TimeCurves curves = new TimeCurves(view.at(point).stream().map(CellSummary::shownRepeat).toList());
    Set<String> names = new LinkedHashSet<>();
    Set<DroppedRounds> dropped = new LinkedHashSet<>();
    for (CellSummary summary : view.at(point)) {
      List<Phase> phases = phases(summary.shown(), column.isThroughput());
      phases.forEach(phase -> names.add(phase.name()));
      dropped.addAll(droppedRounds(phases));
      curves.add(summary.design(), summary.design(), column.values.apply(summary.shown(), phases));
    }
    if (curves.isEmpty()) {
      return;
    }
    boolean isOffered = column.isThroughput() && view.at(point).stream()
        .flatMap(summary -> phases(summary.shown(), true).stream()).noneMatch(Phase::isClosedLoop);
    String title = (isOffered ? "Offered rate" : column.title) + ", over time"
        + (point.isEmpty() ? "" : ": " + view.label(point));
    String words = Names.list(names.stream().map(PhaseNames::of).toList());
    String xTitle = "seconds of "
        + (names.size() > 2 ? names.size() + " phases" : "the " + words + (names.size() > 1 ? " phases" : " phase"))
        + (view.run().experiment().repeats() > 1 ? ", one repeat" : "");
    List<Metric> metrics =
        column.metric.isTimed() ? names.stream().map(column.metric::in).toList() : List.of(column.metric);
    choice.add(title, StudySection.curves(view, curves.chart(title, xTitle, column.unit, column.metric.isLatency()),
        metrics, true, List.copyOf(dropped)));
  }
}
