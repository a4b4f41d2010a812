package org.rumbench.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.LineChart;
import org.rumbench.report.draw.Scale;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Floor;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;

/// Percentile curves with a log-nines axis: every further nine has equal room, so tails are not squeezed.
final class LatencySection {
  private static final int MAX_NINES = 5;
  /// The percentiles of a curve. Each nine has the same round steps: 90, 92, 94 and so on, then 99, 99.2, 99.4.
  private static final List<BigDecimal> PERCENTILES = IntStream.rangeClosed(0, MAX_NINES).boxed()
      .flatMap(nine -> IntStream.of(100, 80, 60, 50, 40, 30, 25, 20, 15, 12).limit(nine < MAX_NINES ? 10 : 1)
          .mapToObj(beyond -> BigDecimal.valueOf(100).subtract(BigDecimal.valueOf(beyond, nine)).stripTrailingZeros()))
      .toList();
  /// The rows of the data table above those of the percentiles: count, mean and max.
  private static final int FIRST_PERCENTILE_ROW = 3;
  private static final List<LatencyKind> KINDS = List.of(LatencyKind.RESPONSE, LatencyKind.SERVICE, LatencyKind.WAIT);

  private LatencySection() {}

  static String html(View view) {
    Choice choice = new Choice("latency", "Operation, phase and kind of latency");
    List<String> phases = new ArrayList<>(view.phases());
    // The latency phase comes first, and the throughput phase last.
    phases.sort(Comparator.comparingInt(phase -> phase.equals(Phase.RUN) ? -1 : phase.equals(Phase.MAX) ? 1 : 0));
    for (String phase : phases) {
      for (SortedMap<String, String> point : view.points()) {
        for (String operation : view.operations(phase)) {
          for (LatencyKind kind : view.isLarge() ? KINDS.subList(0, 1) : KINDS) {
            // In a closed loop no request waits for its start.
            if (kind != LatencyKind.WAIT || !isClosedLoop(view, phase)) {
              figure(view, choice, phase, point, operation, kind);
            }
          }
        }
        for (String operation : List.of(Phase.REPLICA_READ, Phase.REPLICA_WRITE, Phase.REPLICA_SCAN)) {
          figure(view, choice, phase, point, operation, LatencyKind.PROBE);
        }
      }
    }
    return choice.html();
  }

  private static boolean isClosedLoop(View view, String phase) {
    return view.run().cells().stream().flatMap(cell -> cell.phase(phase).stream()).allMatch(Phase::isClosedLoop);
  }

  private static void figure(
      View view, Choice choice, String phase, SortedMap<String, String> point, String operation, LatencyKind kind) {
    List<LineChart.Series> series = new ArrayList<>();
    List<Figures.Key> legend = new ArrayList<>();
    SequencedMap<String, Histogram> columns = new LinkedHashMap<>();
    for (CellSummary summary : view.at(point)) {
      List<MarkKind> doubts = Value.alone(Metric.READ_P99.in(phase), summary).warnings();
      // If a run was interrupted early, the incomplete cells are all there is.
      List<Phase> repeats = (summary.measured().isEmpty() ? summary.cells() : summary.measured()).stream()
          .flatMap(cell -> cell.phase(phase).stream()).toList();
      String name = Headlines.timed(summary.design()) + (doubts.isEmpty() ? "" : ", " + Warnings.words(doubts))
          + summary.estimate(Metric.MAX_THROUGHPUT, phase).map(rate -> at(rate.median())).orElse("");
      add(series, columns, name,
          view.style(summary.design()) + (doubts.contains(MarkKind.OVERLOADED) ? " overloaded" : ""),
          new LatencyCurve(view.histograms(), repeats, operation, kind));
    }
    Floor floor = view.run().floor();
    String warnings = Warnings.words(floor.warnings(phase).stream().map(Mark::kind).toList());
    OfferedRate.floor(floor, view.at(point), phase).ifPresent(open -> add(series, columns,
        ValueTable.FLOOR_NAME + (warnings.isEmpty() ? "" : ", " + warnings)
              + at(open.answeredOperationsPerSecond()),
        View.FLOOR, new LatencyCurve(view.histograms(), List.of(open), operation, kind)));
    series.forEach(each -> legend.add(new Figures.Key(each.style(), each.name())));
    if (series.isEmpty()) {
      return;
    }
    String quantity = kind == LatencyKind.PROBE
        ? operation.replace("REPLICA_", "") + " at the replica"
        : operation + ", " + kind.name().toLowerCase(Locale.ROOT) + " time";
    String place = point.isEmpty() ? "" : ", " + view.label(point);
    String what = quantity + ", " + PhaseNames.of(phase) + " phase" + place;
    LineChart chart = new LineChart("Percentile curves of " + what, new LineChart.Axis("percentile, %", nines(series), false,
        LineChart.Points.NINES), quantity + ", ms (log)", true, series);
    choice.add(what, view.figures().wide("Percentiles of " + quantity + ", phase " + phase + place,
        "Percentiles of " + what, view.conditions().of(view.at(point)), legend, chart, table(columns)));
  }

  private static String at(double rate) {
    return " at " + Text.number(rate) + " op/s";
  }

  private static void add(
      List<LineChart.Series> series, Map<String, Histogram> columns, String name, String style, LatencyCurve source) {
    Histogram all = source.allRounds();
    Optional<Histogram> kept = source.keptRounds().filter(_ -> all.getTotalCount() > 0);
    Histogram drawn = kept.orElse(all);
    String label = name + source.remark();
    if (LatencySummary.supports(drawn.getTotalCount(), 0.5)) {
      series.add(new LineChart.Series(label, style, false, curve(drawn), label));
    }
    if (drawn.getTotalCount() > 0) {
      columns.put(label, drawn);
    }
    kept.ifPresent(_ -> columns.put(label + LatencyCurve.ALL_ROUNDS, all));
  }

  /// A column for each histogram, and a row for each point of the longest curve.
  private static Table table(SequencedMap<String, Histogram> columns) {
    Collection<Histogram> all = columns.values();
    Table table = new Table("Latency", Stream.concat(Stream.of("statistic"), columns.keySet().stream()).toList())
        .row("count", all.stream().map(each -> Text.count(each.getTotalCount())).toList())
        .row("mean, ms", all.stream().map(each -> Text.millis(each.getMean())).toList())
        .row("max, ms", all.stream().map(each -> Text.millis(each.getMaxValue())).toList());
    for (BigDecimal percentile : supported(all.stream().mapToLong(Histogram::getTotalCount).max().orElse(0))) {
      table.row("p" + percentile.toPlainString() + ", ms",
          all.stream().map(each -> percentile(each, percentile.doubleValue())).toList());
    }
    return table;
  }

  /// The percentiles that have ten of so many samples beyond them.
  private static List<BigDecimal> supported(long count) {
    return PERCENTILES.stream().filter(each -> LatencySummary.supports(count, each.doubleValue() / 100)).toList();
  }

  private static List<LineChart.Point> curve(Histogram histogram) {
    List<LineChart.Point> points = new ArrayList<>();
    for (BigDecimal percentile : supported(histogram.getTotalCount())) {
      double nines = 2 - Math.log10(BigDecimal.valueOf(100).subtract(percentile).doubleValue());
      double millis = Math.max(1e-6, histogram.getValueAtPercentile(percentile.doubleValue()) / 1e6);
      points.add(LineChart.Point.of(nines, millis, FIRST_PERCENTILE_ROW + points.size()));
    }
    return points;
  }

  private static List<Scale.Tick> nines(List<LineChart.Series> series) {
    double longest = series.stream().mapToDouble(each -> each.points().getLast().x()).max().orElse(1);
    List<Scale.Tick> ticks = new ArrayList<>(List.of(new Scale.Tick(0, "0"), new Scale.Tick(Math.log10(2), "50")));
    for (int nine = 1; nine < Math.ceil(longest) + 1; nine++) {
      ticks.add(new Scale.Tick(nine,
          switch (nine) {
            case 1 -> "90";
            case 2 -> "99";
            default -> "99." + "9".repeat(nine - 2);
          }));
    }
    return ticks;
  }

  private static String percentile(Histogram histogram, double percentile) {
    return Text.percentile(histogram.getTotalCount(), percentile / 100, histogram.getValueAtPercentile(percentile));
  }
}
