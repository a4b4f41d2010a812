package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.DroppedRounds;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.report.draw.TimeChart;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;

/// Throughput and latency over time, one figure per design and sweep point, with the events that explain them.
final class TimeSection {
  private static final List<Figures.Key> LEGEND = List.of(new Figures.Key("s0", "answered"), new Figures.Key("s2 solid",
      "p50"),
      new Figures.Key("s6 solid", "p99"), new Figures.Key("s11 solid thin", "max"), new Figures.Key("errorkey", "unsuccessful"),
      new Figures.Key("paused", "amplification: dips are deliberate pauses"));
  private static final List<String> MORE_COLUMNS = List.of("written, MiB", "read, MiB", "space, MiB", "memory, MiB",
      "backlog, MiB", "stalled, ms", "GC, ms", "events started");
  private static final int MAX_POINTS = 8;
  private static final String ONLY_ENDS =
      "Of so many points, only the first and the last have charts. The raw data has every second of the others.";

  /// Seconds by which a phase may end early and its last second still count as whole.
  private static final double TOLERANCE = 0.05;

  private TimeSection() {}

  static String html(View view, RawFiles files) {
    List<TimelineRow> wholes = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    for (CellSummary summary : timed(view.summaries())) {
      wholes.addAll(whole(summary.shown(), rows(view, summary.shown())));
      events.addAll(summary.shown().events());
    }
    TimeChart.Axes axes = TimeChart.Axes.of(wholes, events);
    Choice choice = new Choice("time", "Point");
    view.points().stream().filter(point -> !timed(view.at(point)).isEmpty())
        .forEach(point -> choice.add(view.label(point), html(view, timed(view.at(point)), axes)));
    return unlisted(view, files) + choice.html();
  }

  /// Says once why charts lack the lanes of their events.
  private static String unlisted(View view, RawFiles files) {
    List<Cell> cells = timed(view.summaries()).stream().map(CellSummary::shown).toList();
    long count = cells.stream().filter(cell -> cell.eventSums() != null).count();
    return count == 0 ? "" : "<p class=\"note\">" + (count == cells.size() ? "These" : "Some of these")
        + " charts omit the events, such as flushes and compactions. " + files.whereEventsAre() + "</p>\n";
  }

  private static List<CellSummary> timed(List<CellSummary> summaries) {
    return summaries.stream().filter(summary -> !summary.shown().ranSideBySide()).toList();
  }

  private static String html(View view, List<CellSummary> summaries, TimeChart.Axes axes) {
    StringBuilder html = new StringBuilder("<div class=\"pair\">\n");
    boolean hasCharts = hasCharts(view, summaries.getFirst().sweep());
    for (CellSummary summary : summaries) {
      Cell cell = summary.shown();
      List<TimelineRow> rows = rows(view, cell);
      if (rows.isEmpty() || !hasCharts) {
        continue;
      }
      List<TimelineRow> whole = whole(cell, rows);
      List<DroppedRounds> dropped =
          cell.phases().stream().flatMap(phase -> DroppedRounds.of(phase, phase.beginSeconds()).stream()).toList();
      TimeChart chart = new TimeChart("Request rate, latency and events over time of " + summary.name(), rows,
          cell.events(), whole,
          cell.phases().stream().collect(Collectors.toMap(Phase::name, Phase::beginSeconds)), axes, dropped);
      List<Figures.Key> keys =
          new ArrayList<>(cell.phase(Phase.WARM_UP).isPresent() ? LEGEND : LEGEND.subList(0, LEGEND.size() - 1));
      if (!dropped.isEmpty()) {
        keys.add(DroppedRounds.KEY);
      }
      List<Figures.Key> legend = WarningLegend.append(keys,
          List.of(summary.shownRepeat()), WarningLegend.timedMetrics(view));
      html.append(view.figures().half(
          summary.name() + ", repeat " + cell.repeat() + ". Request rate"
              + (cell.events().isEmpty() ? " and latency" : ", latency and background work") + " over time",
          view.conditions().of(List.of(summary)), Svg.design(view.style(summary.design())), legend, chart,
          table(whole, cell, view.isLarge())));
    }
    html.append("</div>\n").append(Page.paragraph("note", hasCharts ? "" : ONLY_ENDS));
    for (CellSummary summary : summaries) {
      Cell cell = summary.shown();
      html.append(CompactionTable.html(summary.name() + ", repeat " + cell.repeat(), cell.eventTotals()));
    }
    return html.toString();
  }

  /// A chart with its data takes 20 kB, so a large sweep has them only at its ends.
  private static boolean hasCharts(View view, SortedMap<String, String> point) {
    List<SortedMap<String, String>> points =
        view.points().stream().filter(each -> !timed(view.at(each)).isEmpty()).toList();
    return !view.isLarge() || points.size() <= MAX_POINTS || point.equals(points.getFirst())
        || point.equals(points.getLast());
  }

  /// A row that precedes its phase holds only the background work of the pause before it.
  private static List<TimelineRow> rows(View view, Cell cell) {
    return view.timeline().stream().filter(row -> row.cell().equals(cell.id()))
        .filter(row -> cell.phase(row.phase()).filter(phase -> row.second() + 1 <= phase.beginSeconds()).isEmpty())
        .toList();
  }

  /// The last second of a phase is rarely a whole one, and holds little more than what was still in flight; when
  /// nothing was, it is none of the load.
  private static List<TimelineRow> whole(Cell cell, List<TimelineRow> rows) {
    List<TimelineRow> whole = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      TimelineRow row = rows.get(i);
      boolean isLast = i + 1 == rows.size() || !rows.get(i + 1).phase().equals(row.phase());
      boolean isWhole = cell.phase(row.phase())
          .map(phase -> row.second() - Math.floor(phase.beginSeconds()) + 1 <= phase.durationSeconds() + TOLERANCE)
          .orElse(true);
      if (isWhole && !(isLast && row.okOperations() + row.notOkOperations() == 0)) {
        whole.add(row);
      }
    }
    return whole;
  }

  /// With `isBrief` it has only what the chart draws.
  private static Table table(List<TimelineRow> rows, Cell cell, boolean isBrief) {
    Table table = new Table("Per second",
        isBrief ? TimeChart.COLUMNS : Stream.concat(TimeChart.COLUMNS.stream(), MORE_COLUMNS.stream()).toList());
    for (TimelineRow row : rows) {
      long begun = cell.events().stream().map(Event::beginSeconds)
          .filter(begin -> begin >= row.second() && begin < row.second() + 1).count();
      table.row(Long.toString(row.second()), List.of(name(cell, row), Text.count(row.okOperations()),
          Text.count(row.notOkOperations()), Text.percentile(row.okOperations(), 0.5, row.p50Nanos()),
          Text.percentile(row.okOperations(), 0.99, row.p99Nanos()),
          Text.millis(row.maxNanos()), mebibytes(row.writtenIssuedBytes()), mebibytes(row.readTransferredBytes()),
          mebibytes(row.spaceAllocatedBytes()), mebibytes(row.memoryBytes()), mebibytes(row.debtBytes()),
          row.stallMillis() == null ? "–" : Text.number(row.stallMillis()), Text.number(row.gcPauseMillis()),
          cell.eventSums() == null ? Long.toString(begun) : "–"));
    }
    return table;
  }

  private static String name(Cell cell, TimelineRow row) {
    return cell.phase(row.phase()).map(PhaseNames::of).orElse(row.phase());
  }

  private static String mebibytes(@Nullable Long count) {
    return Text.number(TimeCurves.mebibytes(count));
  }
}
