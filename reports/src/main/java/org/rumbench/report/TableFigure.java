package org.rumbench.report;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;

/// A table with the designs across, as HTML and as a drawing. Its groups stand side by side where there is room.
record TableFigure(ValueTable table) {
  /// The width of a slide.
  static final double SLIDE = 1280;
  static final String MARK = "Bold";

  private static final String LABEL = "The costs of each design under each workload";
  /// Letters that are narrower than this share of their width are hard to read.
  private static final double MIN_SCALE = 0.87;
  private static final double MARGIN = 24;
  private static final double GAP = 28;
  private static final double MIN_TWO_PANELS = 1000;
  private static final double MIN_ROW = 17;
  private static final double MAX_ROW = 30;
  private static final double PADDING = 5;
  /// The share of a panel that the names of its rows take.
  private static final double NAMES = 0.29;
  /// Stands on both sides of a leading value, and cannot be part of a number.
  private static final String BOLD = "\t";

  private record Group(String title, List<Row> rows) {}

  private List<Group> groups() {
    return table.groups().entrySet().stream().map(each -> new Group(each.getKey(), each.getValue())).toList();
  }

  /// The text of a field in parts, of which every second one is bold.
  static List<String> parts(Field field, Function<Value, String> text) {
    return List.of(field.text(value -> value.isLeading() ? BOLD + text.apply(value) + BOLD : text.apply(value))
        .split(BOLD, -1));
  }

  String html() {
    StringBuilder html = new StringBuilder("<div class=\"values\">\n");
    for (Group group : groups()) {
      html.append("<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"%1$s\"><table><caption>%1$s"
          .formatted(Text.escape(group.title()))).append("</caption>\n<thead><tr><th scope=\"col\">workload");
      table.columns().forEach(column -> html.append("<th scope=\"col\">").append(Text.escape(column.name())));
      html.append("</thead>\n<tbody>\n");
      for (Row row : group.rows()) {
        html.append("<tr><th scope=\"row\">").append(Text.escape(row.name()));
        row.fields().forEach(field -> html.append("<td title=\"").append(Text.escape(BarTable.tip(field))).append("\">")
            .append(field.text(Text::escape, value -> "<b>" + value + "</b>")));
      }
      html.append("</tbody></table></div>\n");
    }
    return html + "</div>\n";
  }

  /// A row for each value, because a field of the table can hold two.
  Table data() {
    Table data = new Table(LABEL, List.of("workload", "design", "metric", "value", "verdict", "warning"));
    for (Row row : table.rows()) {
      row.fields().stream().flatMap(field -> field.values().stream())
          .forEach(value -> data.row(row.name(), List.of(value.design(), heading(value.metric()),
              Text.number(value.median()), value.verdict(), value.hasWarning() ? "yes" : "")));
    }
    return data;
  }

  /// A saved file has no caption to say that a time is modelled.
  private String heading(Metric metric) {
    boolean isModelled = metric.isTimed() && table.rivals().run().cells().stream().anyMatch(Cell::isSimulated);
    return metric.spec().heading() + (isModelled ? ", modelled" : "");
  }

  /// The table between a title and a caption, in the proportions 16:9 unless it needs more height.
  Svg slide(String title, String caption, double width) {
    double inner = width - 2 * MARGIN;
    Svg head = AnswerSection.words(List.of(title), List.of(), List.of(), inner);
    Svg foot = AnswerSection.words(List.of(), List.of(), List.of(caption), inner);
    double room = width * 9 / 16 - 2 * MARGIN - head.height() - foot.height() - 2 * PADDING;
    Svg content = head.above(draw(inner, room), PADDING).above(foot, PADDING);
    Svg slide = new Svg(width, Math.max(width * 9 / 16, Math.floor(content.height() + 2 * MARGIN)), title);
    return slide.rectangle("paper", 0, 0, width, slide.height(), "").with(MARGIN, MARGIN, content);
  }

  /// The table alone, whose rows fill `height` as far as they stay legible.
  Svg draw(double width, double height) {
    if (width < MIN_TWO_PANELS) {
      return groups().stream().flatMap(group -> bands(group, width))
          .reduce(new Svg(width, 0, LABEL), (upper, lower) -> upper.above(lower, PADDING));
    }
    List<List<Group>> panels = halves();
    int lines = panels.stream().mapToInt(TableFigure::lines).max().orElseThrow();
    double row = Math.clamp(height / lines, MIN_ROW, MAX_ROW);
    double panelWidth = (width + GAP) / panels.size() - GAP;
    Svg svg = new Svg(width, lines * row, LABEL);
    for (int index = 0; index < panels.size(); index++) {
      svg.with(index * (panelWidth + GAP), 0, panel(panels.get(index), panelWidth, NAMES * panelWidth, row));
    }
    return svg;
  }

  /// A group in as many panels below each other as its columns need.
  private Stream<Svg> bands(Group group, double width) {
    double names = Math.min(0.6 * width, room(group.rows().stream().map(Row::name)));
    double column = room(Stream.concat(table.columns().stream().map(ValueTable.Column::name), group.rows().stream()
        .flatMap(row -> row.fields().stream()).map(field -> field.text(Value::flagged))));
    int count = table.columns().size();
    int bands = Math.ceilDiv(count, Math.max(1, (int) ((width - names) / column)));
    return IntStream.range(0, bands).mapToObj(band -> {
      ValueTable part = table.withColumns(band * count / bands, (band + 1) * count / bands);
      List<Row> rows = part.rows().stream().filter(row -> row.group().equals(group.title())).toList();
      Svg title = AnswerSection.words(List.of(), List.of(group.title()), List.of(), width);
      Svg panel = new TableFigure(part).panel(List.of(new Group("", rows)), width, names, MIN_ROW);
      return band == 0 ? title.above(panel, 0) : panel;
    });
  }

  private static double room(Stream<String> texts) {
    return MIN_SCALE * texts.mapToDouble(Text::width).max().orElse(0) + 2 * PADDING;
  }

  /// The most even split of the groups.
  private List<List<Group>> halves() {
    List<Group> groups = groups();
    return IntStream.range(1, groups.size())
        .mapToObj(cut -> List.of(groups.subList(0, cut), groups.subList(cut, groups.size())))
        .min(Comparator.comparingInt(halves -> Math.max(lines(halves.getFirst()), lines(halves.getLast()))))
        .orElse(List.of(groups));
  }

  private static int lines(List<Group> groups) {
    return 1 + groups.stream().mapToInt(group -> (group.title().isEmpty() ? 0 : 1) + group.rows().size()).sum();
  }

  private Svg panel(List<Group> groups, double width, double names, double row) {
    Svg svg = new Svg(width, lines(groups) * row, "");
    double column = (width - names) / table.columns().size();
    double baseline = row / 2 + 4.5;
    for (int index = 0; index < table.columns().size(); index++) {
      svg.label("value", names + (index + 0.5) * column, baseline, "middle", table.columns().get(index).name(),
          column - PADDING);
    }
    double top = row;
    for (Group group : groups) {
      svg.line("grid", 0, top, width, top);
      if (!group.title().isEmpty()) {
        svg.rectangle("band", 0, top, width, row, "");
        svg.label("value", PADDING, top + baseline, "start", group.title(), width - PADDING);
        top += row;
      }
      for (Row each : group.rows()) {
        svg.label("name", PADDING, top + baseline, "start", each.name(), names - PADDING);
        for (int index = 0; index < each.fields().size(); index++) {
          svg.mixedLabel("plainvalue", names + (index + 0.5) * column, top + baseline, "middle",
              parts(each.fields().get(index), Value::flagged), column - 2 * PADDING);
        }
        top += row;
      }
    }
    return svg;
  }
}
