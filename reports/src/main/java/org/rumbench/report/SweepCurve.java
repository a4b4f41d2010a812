package org.rumbench.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.SweepAxis;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.LineChart;
import org.rumbench.report.draw.Palette;
import org.rumbench.report.draw.Panels;
import org.rumbench.report.draw.Scale;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Goal;
import org.rumbench.result.MarkKind;

/// One metric over one swept option: a line for each design. If more options are swept, each point of the others has a
/// panel; with a single design or very many points it has a line instead. Only the table has the forecast of a design's
/// own cost model.
///
/// @param metric what is drawn
/// @param axis   the option's values
/// @param panels the lines, by the name of their panel
/// @param legend their names
/// @param table  the same in figures
record SweepCurve(
    Metric metric, LineChart.Axis axis, SequencedMap<String, List<LineChart.Series>> panels, List<Figures.Key> legend,
    Table table) {
  private static final String FORECAST = " forecast";
  /// From this ratio of the greatest to the smallest number, the axis is logarithmic.
  private static final double FAR = 8;
  /// Beyond this ratio of the greatest to the smallest value, the vertical axis is logarithmic.
  private static final double MAX_LINEAR_RANGE = 100;
  private static final int MAX_PANELS = 8;
  private static final double MARGIN = 0.08;

  /// The curve of a metric; empty if nothing was measured.
  static Optional<SweepCurve> of(View view, String key, Metric metric) {
    Optional<SweepAxis> quantities = SweepAxis.of(view.run(), key);
    List<String> values = quantities.map(axis -> List.copyOf(axis.values().values()))
        .orElse(view.points().stream().map(point -> point.getOrDefault(key, "")).distinct().toList());
    SequencedMap<String, List<LineChart.Series>> panels = new LinkedHashMap<>();
    List<Figures.Key> legend = new ArrayList<>();
    Table table = new Table("Median of the repeats",
        List.of("design", Units.plain(key), metric.spec().heading(), "low", "high", "basis"));
    List<SortedMap<String, String>> variants = others(view, key);
    boolean hasPanels = variants.size() > 1 && variants.size() <= MAX_PANELS && view.designs().size() > 1;
    variants.forEach(others -> panels.put(hasPanels ? label(view, others) : "", new ArrayList<>()));
    for (String design : view.designs()) {
      for (SortedMap<String, String> others : variants) {
        String name = design + (others.isEmpty() ? "" : " (" + words(others) + ")");
        List<LineChart.Point> points = new ArrayList<>();
        for (String value : values) {
          SortedMap<String, String> point = new TreeMap<>(others);
          point.put(key, value);
          Optional<CellSummary> summary = view.summaries().stream()
              .filter(each -> each.design().equals(design) && each.sweep().equals(point)).findFirst();
          double x = quantities.map(axis -> axis.at(value)).orElse((double) values.indexOf(value));
          OptionalDouble forecast =
            summary.map(each -> metric.forecast(each.source(metric).shown())).orElse(OptionalDouble.empty());
          if (forecast.isPresent()) {
            table.row(name + FORECAST, List.of(value, Text.number(forecast.getAsDouble()), "–", "–", "–"));
          }
          Optional<Estimate> estimate = summary.filter(each -> !each.warnings(metric).contains(MarkKind.OVERLOADED))
              .flatMap(each -> Uncertainty.of(metric, each));
          if (estimate.isPresent()) {
            Estimate found = estimate.get();
            table.row(name, Stream.of(List.of(value), AnswerCards.withEnds(estimate), List.of(found.kind()))
                .flatMap(List::stream).toList());
            points.add(new LineChart.Point(x, found.median(), found.low(), found.high(), "", table.lastRow()));
          }
        }
        String style = variants.size() == 1 || hasPanels
            ? view.style(design)
            : Palette.variant(view.style(design), variants.indexOf(others), view.designs().size() == 1);
        if (!points.isEmpty()) {
          panels.computeIfAbsent(hasPanels ? label(view, others) : "", _ -> new ArrayList<>())
              .add(new LineChart.Series(name, style, true, points));
          // Names have no line between them.
          legend.add(new Figures.Key(style + (quantities.isPresent() ? "" : " point"), hasPanels ? design : name));
        }
      }
    }
    LineChart.Axis axis = quantities.map(SweepCurve::axis).orElseGet(() -> axis(Units.plain(key), values));
    panels.values().removeIf(List::isEmpty);
    return Optional.of(new SweepCurve(metric, axis, panels, legend.stream().distinct().toList(), table))
        .filter(_ -> !panels.isEmpty());
  }

  private static String label(View view, SortedMap<String, String> settings) {
    return settings.entrySet().stream().map(each -> PointLabels.label(view.run(), each.getKey(), each.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String words(SortedMap<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> (each.getKey().equals(Goal.POINT) ? "" : Units.plain(each.getKey()) + " ") + each.getValue())
        .collect(Collectors.joining(", "));
  }

  /// The text of a value of the option.
  String valueAt(double x) {
    return axis.ticks().stream().filter(tick -> tick.value() == x).map(Scale.Tick::label).findFirst().orElse("");
  }

  /// The lines of all panels.
  private List<LineChart.Series> series() {
    return panels.values().stream().flatMap(List::stream).toList();
  }

  /// A logarithmic axis has no place for 0, so a curve that reaches 0 keeps a linear one.
  private boolean isLog() {
    DoubleSummaryStatistics values =
        series().stream().flatMap(line -> line.points().stream()).mapToDouble(LineChart.Point::y).summaryStatistics();
    return values.getMin() > 0 && values.getMax() > MAX_LINEAR_RANGE * values.getMin();
  }

  /// What to add to its unit.
  String scale() {
    return isLog() ? " (log scale)" : "";
  }

  /// The curve as a small chart, whose unit is shown elsewhere. `row` enters each point in another table.
  Panels small(ToIntBiFunction<LineChart.Series, LineChart.Point> row) {
    return chart("", line -> new LineChart.Series(line.name(), line.style(), line.hasMarkers(), line.points().stream()
        .map(each -> new LineChart.Point(each.x(), each.y(), each.low(), each.high(), "", row.applyAsInt(line, each)))
        .toList()));
  }

  /// The curve as a chart.
  Panels chart() {
    return chart(Headlines.title(metric) + (metric.unit().isEmpty() ? "" : ", " + metric.unit()) + scale(),
        UnaryOperator.identity());
  }

  private Panels chart(String yTitle, UnaryOperator<LineChart.Series> line) {
    String label = metric.title() + " over " + axis.title();
    return new Panels(panels.entrySet().stream()
        .map(each -> new Panels.Panel(each.getKey(),
            new LineChart(label, axis, yTitle, isLog(), each.getValue().stream().map(line).toList())))
        .toList());
  }

  /// The swept values are the ticks.
  private static LineChart.Axis axis(SweepAxis swept) {
    double low = swept.values().firstKey();
    double high = swept.values().lastKey();
    boolean isLog = low > 0 && high / low >= FAR;
    double ratio = Math.pow(high / low, MARGIN);
    double margin = MARGIN * (high - low);
    List<Scale.Tick> ticks = new ArrayList<>(List.of(new Scale.Tick(isLog ? low / ratio : low - margin, "")));
    swept.values().keySet().forEach(value -> ticks.add(new Scale.Tick(value, SweepAxis.label(value))));
    ticks.add(new Scale.Tick(isLog ? high * ratio : high + margin, ""));
    return new LineChart.Axis(swept.title(), ticks, isLog, LineChart.Points.SPREAD);
  }

  /// Names lie side by side.
  private static LineChart.Axis axis(String title, List<String> names) {
    List<Scale.Tick> ticks = new ArrayList<>(List.of(new Scale.Tick(-0.5, "")));
    for (int i = 0; i < names.size(); i++) {
      ticks.add(new Scale.Tick(i, names.get(i)));
    }
    ticks.add(new Scale.Tick(names.size() - 0.5, ""));
    return new LineChart.Axis(title, ticks, false, LineChart.Points.APART);
  }

  private static List<SortedMap<String, String>> others(View view, String key) {
    LinkedHashSet<SortedMap<String, String>> others = new LinkedHashSet<>();
    for (SortedMap<String, String> point : view.points()) {
      SortedMap<String, String> rest = new TreeMap<>(point);
      rest.remove(key);
      others.add(rest);
    }
    return List.copyOf(others);
  }
}
