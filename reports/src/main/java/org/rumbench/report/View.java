package org.rumbench.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Palette;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;
import org.rumbench.result.VariantCells;

/// What the sections of a page share: the run, its summaries and the colours of its designs.
///
/// @param run the record, without variants
/// @param timeline rows of all cells
/// @param histograms histograms by file name
/// @param summaries one per design and sweep point
/// @param figures   what was drawn so far
/// @param conditions for the captions of charts
record View(
    RunRecord run, List<TimelineRow> timeline, Map<String, Histogram> histograms, List<CellSummary> summaries,
    Figures figures, Conditions conditions) {
  /// Name and style of the floor in charts.
  static final String FLOOR = "floor";
  private static final int MANY = 24;

  static View of(RunRecord whole, List<TimelineRow> timeline, Map<String, Histogram> histograms) {
    RunRecord run = VariantCells.defaults(whole);
    List<CellSummary> summaries = CellSummary.of(run);
    return new View(run, timeline, histograms, summaries, new Figures(Conditions.whiskers(run)), new Conditions(run));
  }

  /// The view of another run on the same page.
  View ofOther(StoredRun other, Map<String, Histogram> itsHistograms) {
    RunRecord record = other.record();
    return new View(record, other.timeline(), itsHistograms, CellSummary.of(record), figures, new Conditions(record));
  }

  /// This view without the points that only aged a store for the others.
  View ofWorkloads() {
    return new View(run, timeline, histograms, CellSummary.ofWorkloads(run), figures, conditions);
  }

  /// The conditions of a chart that draws the whole run.
  String conditionsOfAll() {
    return conditions.of(summaries);
  }

  /// The conditions of a chart that draws every value of these metrics: those of the cells that measured them.
  String conditionsOf(Collection<Metric> metrics) {
    return conditions.of(summaries.stream().flatMap(summary -> metrics.stream()
        .filter(metric -> summary.estimate(metric).isPresent()).map(summary::source)).distinct().toList());
  }

  /// Style classes of a design, the same in every chart: one for its colour, and one for the design itself, by which
  /// readers select it. Anything else, such as the floor, is grey.
  String style(String design) {
    int index = designs().indexOf(design);
    return index < 0 ? FLOOR : Palette.of(design, designs()) + " d" + index;
  }

  /// Figures that the experiment asks for.
  List<Metric> asked() {
    return MetricCatalogue.requested(run).stream().map(metric -> MetricChoice.of(run, metric)).toList();
  }

  /// Measured phases in order of appearance.
  List<String> phases() {
    return run.cells().stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured).map(Phase::name)
        .distinct().toList();
  }

  /// Designs in order of display.
  List<String> designs() {
    Set<String> designs = new LinkedHashSet<>(run.experiment().designs());
    summaries.forEach(summary -> designs.add(summary.design()));
    return List.copyOf(designs);
  }

  /// Whether there are so many lines and charts that each shows only what matters most.
  boolean isLarge() {
    return summaries.size() > MANY;
  }

  /// Sweep points in order of appearance; one empty point without a sweep.
  List<SortedMap<String, String>> points() {
    return List.copyOf(new LinkedHashSet<>(summaries.stream().map(CellSummary::sweep).toList()));
  }

  /// Summaries at a sweep point.
  List<CellSummary> at(SortedMap<String, String> point) {
    return summaries.stream().filter(summary -> summary.sweep().equals(point)).toList();
  }

  /// A sweep point in words; empty without a sweep.
  String label(SortedMap<String, String> point) {
    return at(point).getFirst().pointName();
  }

  /// The settings of a sweep point; empty without a sweep.
  static String name(SortedMap<String, String> point) {
    return point.entrySet().stream().map(entry -> entry.getKey() + " = " + entry.getValue())
        .collect(Collectors.joining(", "));
  }

  /// Operation types with latencies in any phase of that name, in order of appearance.
  List<String> operations(String phase) {
    Set<String> operations = new LinkedHashSet<>();
    for (Cell cell : run.cells()) {
      cell.phase(phase).ifPresent(each -> each.latencies().stream()
          .filter(latency -> latency.kind() != LatencyKind.PROBE && latency.count() > 0)
          .forEach(latency -> operations.add(latency.operation())));
    }
    return new ArrayList<>(operations);
  }
}
