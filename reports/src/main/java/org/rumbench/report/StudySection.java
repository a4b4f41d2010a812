package org.rumbench.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.report.draw.BarChart;
import org.rumbench.report.draw.Chart;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.DroppedRounds;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.LineChart;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Palette;
import org.rumbench.report.draw.Scale;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;

/// Renders a [StudyView] as a section of the report.
final class StudySection {
  private static final int MOST_COLUMNS = 8;
  private static final int MOST_MARKERS = 12;
  private static final double LEAST_GOOD_PERCENT = 50;

  private StudySection() {}

  /// The section, without what the first screen has. Unless the study is open, only its finding shows.
  static String html(View view, StudyView study, RunAnswer answer) {
    List<StudyView.Block> blocks = study.blocks().stream().filter(block -> !block.equals(answer.chart())).toList();
    List<StudyView.Block> charts = blocks.stream().filter(block -> !title(block).isEmpty() && !isTable(block)).toList();
    List<StudyView.Block> tables = blocks.stream().filter(StudySection::isTable).toList();
    String id = "study-" + Text.escape(study.name());
    String content = choice(view, study, id + "-chart", "Chart", charts) + choice(view, study, id + "-table", "Table", tables)
        + blocks.stream().filter(block -> title(block).isEmpty()).map(block -> block(view, block, metrics(view, study)))
            .collect(Collectors.joining());
    String finding = study.equals(answer.study()) ? "" : Page.paragraph("finding", study.finding());
    boolean isOpen = study.isLead() || study.isOpen() || finding.isEmpty();
    // That every design fits its memory needs no attention.
    boolean isRoutine = study.name().equals("memory")
        && view.run().cells().stream().noneMatch(cell -> cell.hasMark(MarkKind.OVER_BUDGET));
    return Page.section(id, study.title(), study.isLead() || (!finding.isEmpty() && !isRoutine),
        finding + (isOpen ? content : Page.folded("Charts and tables", content)));
  }

  /// One chart of a study, or of none.
  static String chart(View view, @Nullable StudyView study, StudyView.Block chart) {
    String html = block(view, chart, study == null ? List.of() : metrics(view, study));
    return html.isEmpty() || isWide(chart) ? html : "<div class=\"half\">" + html + "</div>\n";
  }

  private static boolean isWide(StudyView.Block chart) {
    return chart instanceof StudyView.Stacks || chart instanceof StudyView.Grid;
  }

  /// Up to two blocks show together; more go behind one selector.
  private static String choice(View view, StudyView study, String id, String label, List<StudyView.Block> blocks) {
    if (blocks.size() <= 2) {
      String html = blocks.stream().map(block -> block(view, block, metrics(view, study))).collect(Collectors.joining());
      return blocks.size() == 2 && blocks.stream().noneMatch(block -> isTable(block) || isWide(block))
          ? "<div class=\"pair\">\n" + html + "</div>\n"
          : html;
    }
    Choice choice = new Choice(id, label);
    blocks.forEach(block -> choice.add(title(block), isTable(block) ? block(view, block, List.of()) : chart(view, study, block)));
    return choice.html();
  }

  private static boolean isTable(StudyView.Block block) {
    return block instanceof StudyView.MetricTable || block instanceof StudyView.TextRows;
  }

  /// Empty unless it is a chart or a table.
  private static String title(StudyView.Block block) {
    return switch (block) {
      case StudyView.MetricTable table -> table.caption();
      case StudyView.TextRows rows -> rows.caption();
      case StudyView.Curves curves -> curves.title();
      case StudyView.Frontier frontier -> frontier.title();
      case StudyView.Grid grid -> grid.title();
      case StudyView.Stacks stacks -> stacks.title();
      case StudyView.Note _, StudyView.Details _, StudyView.Headline _, StudyView.Labels _ -> "";
    };
  }

  /// A study's charts name no metric: they carry the warnings of its tables, or else those of throughput and latency.
  private static List<Metric> metrics(View view, StudyView study) {
    List<Metric> tabulated = study.blocks().stream().flatMap(StudySection::metrics).toList();
    return tabulated.isEmpty() ? WarningLegend.timedMetrics(view) : tabulated;
  }

  /// The quantity of a chart's values, which its title begins with, and their unit.
  private static String axis(String title, String unit) {
    return title.split("[,:]| \\(", 2)[0] + (unit.isEmpty() ? "" : ", " + unit);
  }

  private static Stream<Metric> metrics(StudyView.Block block) {
    return switch (block) {
      case StudyView.MetricTable table -> table.rows().stream();
      case StudyView.Details details -> metrics(details.content());
      default -> Stream.empty();
    };
  }

  private static String block(View view, StudyView.Block block, List<Metric> metrics) {
    return switch (block) {
      case StudyView.Note note -> Page.paragraph("note", note.text());
      case StudyView.Headline _, StudyView.Labels _ -> "";
      case StudyView.Details details -> Page.folded(details.title(), block(view, details.content(), metrics));
      case StudyView.MetricTable table -> table.columns().stream().gather(Gatherers.windowFixed(MOST_COLUMNS))
          .map(columns -> table(table, columns)).collect(Collectors.joining());
      case StudyView.Curves curves -> curves(view, curves, metrics, false, List.of());
      case StudyView.Frontier frontier -> FrontierFigure.html(view, frontier);
      case StudyView.Grid grid -> GridFigure.html(view, grid);
      case StudyView.TextRows rows -> {
        Table table = new Table(rows.caption(), rows.headings());
        rows.rows().forEach(row -> table.rowOf(Table.Value.of(row.getFirst()), IntStream.range(1, row.size())
            .mapToObj(i -> new Table.Value(row.get(i), "", i == row.size() - 1 ? "prose" : "")).toList()));
        yield rows.isLog() ? table.folded("<div class=\"log\">" + table.unfolded() + "</div>\n") : table.html();
      }
      case StudyView.Stacks stacks -> stacks(view, stacks, metrics);
    };
  }

  private static String table(StudyView.MetricTable metrics, List<CellSummary> columns) {
    Table table = new Table(metrics.caption() + "; " + metrics.rule(),
        Stream.concat(Stream.of("metric"), columns.stream().map(CellSummary::design)).toList());
    List<String> points = new ArrayList<>(List.of(""));
    List<Integer> spans = new ArrayList<>(List.of(1));
    for (CellSummary column : columns) {
      if (points.getLast().equals(column.pointName())) {
        spans.add(spans.removeLast() + 1);
      } else {
        points.add(column.pointName());
        spans.add(1);
      }
    }
    if (points.size() > 1) {
      table.groups(points, spans);
    }
    for (Metric metric : metrics.rows()) {
      table.rowOf(Table.Value.of(metrics.heading(metric)), columns.stream().map(each -> value(each, metric)).toList());
    }
    return table.isEmpty() ? "" : table.html();
  }

  private static Table.Value value(CellSummary summary, Metric metric) {
    Value value = Value.alone(metric, summary);
    Table.Value plain = DetailSection.cell(value);
    boolean isBad = (metric.spec().direction() == Direction.ZERO && value.median() > 0)
        || (metric.isMoreBetter() && metric.unit().equals("%") && value.median() < LEAST_GOOD_PERCENT);
    return isBad ? new Table.Value(plain.text(), plain.detail(), "bad") : plain;
  }

  /// Curves in front of the dropped rounds, if they are over time. The legend has the warnings on `metrics`.
  static String curves(
      View view, StudyView.Curves curves, List<Metric> metrics, boolean isWide, List<DroppedRounds> dropped) {
    List<CellSummary> drawn = curves.drawn();
    CurveTable data = new CurveTable(curves);
    boolean hasMarkers = curves.lines().stream().allMatch(line -> line.isForecast() || line.points().size() <= MOST_MARKERS);
    List<String> designs = curves.lines().stream().filter(line -> !line.isForecast()).map(StudyView.Line::design).toList();
    List<LineChart.Series> series = new ArrayList<>();
    SequencedMap<String, LineChart.End> ends = new LinkedHashMap<>();
    for (StudyView.Line line : curves.lines()) {
      List<LineChart.Point> points = new ArrayList<>();
      line.points().forEach((x, y) -> {
        if (!curves.isLogY() || y.median() > 0) {
          points.add(new LineChart.Point(x, y.median(), y.low(), y.high(), "", data.row(x)));
        }
      });
      if (!points.isEmpty()) {
        String style =
            line.isForecast() ? view.style(line.design()) + " forecast" : style(view, designs, curves.lines().indexOf(line));
        boolean isMeasured = !line.isForecast() && !line.design().equals(StudyView.Line.TARGET);
        series.add(new LineChart.Series(line.name(), style, hasMarkers && isMeasured, points, data.column(line)));
        if (line.isForecast()) {
          ends.put(line.design(), new LineChart.End(line.design(), series.getLast()));
        }
      }
    }
    double largest = series.stream().flatMap(each -> each.points().stream()).mapToDouble(LineChart.Point::x)
        .reduce(0, Math::max);
    List<Scale.Tick> ticks = curves.xTicks().isEmpty()
        ? Scale.linear(largest, 0, 1).ticks()
        : curves.xTicks().entrySet().stream().map(tick -> new Scale.Tick(tick.getKey(), tick.getValue())).toList();
    boolean ticksHaveUnits = ticks.stream().allMatch(tick -> tick.label().matches("[\\d.]+ \\p{L}+"));
    String xTitle = ticksHaveUnits ? curves.xTitle().replaceFirst(", [^,]*$", "") : curves.xTitle();
    LineChart chart = new LineChart(curves.title(),
        new LineChart.Axis(xTitle, ticks, curves.isLogX(), LineChart.Points.EXACT),
        axis(curves.title(), curves.yUnit()) + (curves.isLogY() ? " (log)" : ""), curves.isLogY(), series,
        List.copyOf(ends.values()), dropped);
    if (series.isEmpty()) {
      return "";
    }
    List<Figures.Key> keys = new ArrayList<>(series.stream().map(StudySection::key).distinct().toList());
    if (!dropped.isEmpty()) {
      keys.add(DroppedRounds.KEY);
      keys.add(new Figures.Key(Legend.NOTE, "A point covers the time before it, so a spike can follow its band."));
    }
    List<Figures.Key> legend = WarningLegend.append(keys, drawn, metrics);
    return isWide
        ? view.figures().wide(curves.title(), view.conditions().of(drawn), legend, chart, data.table())
        : view.figures().half(curves.title(), view.conditions().of(drawn), "", legend, chart, data.table());
  }

  /// A single point has no line, so neither has its key.
  private static Figures.Key key(LineChart.Series series) {
    if (series.style().endsWith(" forecast")) {
      return new Figures.Key("ends forecast", "forecast");
    }
    return new Figures.Key(series.style() + (series.points().size() == 1 ? " point" : ""), series.name());
  }

  /// The style of a line, given the design of each line.
  private static String style(View view, List<String> designs, int line) {
    String design = designs.get(line);
    if (designs.stream().distinct().count() == designs.size()) {
      return view.style(design);
    }
    return Palette.variant(view.style(design), Collections.frequency(designs.subList(0, line), design),
        designs.stream().distinct().filter(view.designs()::contains).count() == 1);
  }

  private static String stacks(View view, StudyView.Stacks stacks, List<Metric> metrics) {
    List<String> parts = stacks.bars().stream().flatMap(bar -> bar.parts().keySet().stream()).distinct().toList();
    Function<String, String> style = part -> "solid " + Palette.spare(parts.indexOf(part));
    Table data =
        new Table(stacks.title() + ", " + stacks.unit(), Stream.concat(Stream.of("design"), parts.stream()).toList());
    List<BarChart.Bar> bars = new ArrayList<>();
    for (StudyView.Bar bar : stacks.bars()) {
      data.row(bar.name(), parts.stream().map(part -> Text.number(bar.parts().getOrDefault(part, 0.0))).toList());
      bars.add(new BarChart.Bar(bar.name(), Svg.design(view.style(bar.design())), parts.stream()
          .map(part -> new BarChart.Part(part, style.apply(part), bar.parts().getOrDefault(part, 0.0)))
          .filter(part -> part.value() > 0).toList()));
    }
    List<Figures.Key> legend = parts.stream().map(part -> new Figures.Key("bar " + style.apply(part), part)).toList();
    return parts.isEmpty()
        ? ""
        : view.figures().wide(stacks.title(), view.conditions().of(stacks.drawn()),
            WarningLegend.append(legend, stacks.drawn(), metrics),
            new BarChart(stacks.title(), stacks.unit().matches("[^ ]{1,5}") ? axis(stacks.title(), stacks.unit()) : stacks.unit(), bars), data);
  }
}
