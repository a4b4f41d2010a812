package org.rumbench.report;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;

/// The table of the first screen with a bar below each value: as HTML for the page, and as a drawing for export.
/// A cell has the value and its ratio. The numbers of their intervals are in its tooltip and in the data table.
record BarTable(View view, ValueTable table) {
  private static final double HEAD_LINE = 16;
  private static final double HEAD_PADDING = 8;
  private static final double ROW = 40;
  /// Added to a row whose ratios stand below their values.
  private static final double REMARK_LINE = 14;
  /// It holds the word "amplification".
  private static final double MIN_COLUMN = 96;
  private static final double BAR = 7;
  private static final double GAP = 12;
  /// Room for whiskers, as a multiple of the longest bar.
  private static final double SCALE = 1.15;

  private record Ends(double low, double high) {}

  boolean isEmpty() {
    return table.isEmpty();
  }

  /// The legend of the cells, and the table's notes.
  String caption() {
    boolean hasRatioWhisker =
        table.ranked().anyMatch(value -> !value.estimate().hasEnds() && whisker(value).isPresent());
    boolean hasTies = table.ranked().anyMatch(value -> value.placing().kind() == Placing.Kind.NO_DIFFERENCE);
    boolean hasRatios = table.ranked().map(Value::placing)
        .anyMatch(each -> each.hasRatio() && each.kind() != Placing.Kind.NO_DIFFERENCE);
    String ratios = table.isOfBaselines() ? "Ratios are to the baseline." : "2× means twice as bad as the best.";
    String whiskers = whiskers() + (hasRatioWhisker ? ". For a timing, they show how certain its ratio is." : ".");
    return Stream.of(
            table.leadingNote(TableFigure.MARK),
            hasRatios ? ratios : "",
            hasTies ? Placing.LEGEND : "",
            table.ranked().anyMatch(value -> whisker(value).isPresent()) ? whiskers : "",
            table.remarks())
        .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
  }

  private String whiskers() {
    return table.ranked().map(Value::estimate).filter(each -> each.hasEnds() && each.count() > 1).findFirst()
        .map(each -> "Values are medians, and whiskers the " + each.kind())
        .orElse("Whiskers are 99 % confidence intervals");
  }

  /// A value and where it stands, each with its interval.
  static String tip(Value value) {
    return Stream.concat(Stream.of(value.withInterval()), value.placing().lines().stream())
        .collect(Collectors.joining(", "));
  }

  /// The same for each value of a field.
  static String tip(Field field) {
    return field.values().stream().filter(Value::isPresent).map(BarTable::tip).collect(Collectors.joining("; "));
  }

  /// Empty without columns. Its data table is saved under `name`.
  String html(String name) {
    if (isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<div class=\"scroll\" tabindex=\"0\" role=\"region\" ")
        .append("aria-label=\"Headline metrics\"><table class=\"bars\">\n<thead><tr><th scope=\"col\">design</th>");
    for (int column = 0; column < table.columns().size(); column++) {
      html.append("<th scope=\"col\">%s<small>%s</small></th>"
          .formatted(Text.escape(table.columns().get(column).name()), Text.escape(unit(column))));
      if (hasLabels() && column == 0) {
        html.append("<th scope=\"col\">").append(Text.escape(table.labelTitle())).append("</th>");
      }
    }
    html.append("</tr></thead>\n<tbody>\n");
    String point = "";
    for (Row row : table.rows()) {
      if (!row.group().equals(point)) {
        point = row.group();
        html.append("<tr class=\"point\"><th colspan=\"%s\">%s</th></tr>\n"
            .formatted(table.columns().size() + (hasLabels() ? 2 : 1), Text.escape(point)));
      }
      html.append("<tr><th scope=\"row\">").append(Text.escape(row.name())).append("</th>");
      for (int column = 0; column < row.fields().size(); column++) {
        html.append(cell(row, column));
        html.append(hasLabels() && column == 0 ? "<td>" + Text.escape(row.label()) + "</td>" : "");
      }
      html.append("</tr>\n");
    }
    return html + "</tbody></table></div>\n" + Page.paragraph("note", caption())
        + Figures.data(name, data());
  }

  private Table data() {
    Table data = new Table(table.caption(),
        Stream.concat(Stream.of("design"), table.columns().stream().map(Column::heading)).toList());
    for (Row row : table.rows()) {
      data.rowOf(Table.Value.of(row.fullName()), row.fields().stream()
          .map(field -> field.isEmpty()
              ? Table.Value.of(missing(field))
              : new Table.Value(field.withInterval(), String.join(", ", field.first().placing().lines()), ""))
          .toList());
    }
    return data;
  }

  private boolean hasLabels() {
    return !table.labelTitle().isEmpty();
  }

  private static String missing(Field field) {
    return field.values().isEmpty() ? "–" : field.first().number();
  }

  private String cell(Row row, int column) {
    Field field = row.fields().get(column);
    if (field.isEmpty()) {
      return "<td>" + missing(field) + "</td>";
    }
    Value value = field.first();
    String number = field.text(each -> each.isLeading() ? "<b>" + each.number() + "</b>" : field.numberOf(each));
    String whisker = whisker(value).map(ends -> "<u style=\"left:%s%%;width:%s%%\"></u>".formatted(
        percent(ends.low(), column), percent(ends.high(), column) - percent(ends.low(), column))).orElse("");
    return "<td title=\"%s\">%s <span>%s</span><div><i class=\"%s\" style=\"width:%s%%\"></i>%s</div></td>".formatted(
        Text.escape(tip(field)), number, Text.escape(value.remark()), style(row, value),
        percent(value.median(), column), whisker);
  }

  /// Turns measure only ratios, so there the whisker is that of the ratio.
  private static Optional<Ends> whisker(Value value) {
    Double low = value.estimate().low();
    Double high = value.estimate().high();
    if (low != null && high != null) {
      return Optional.of(new Ends(low, high));
    }
    PairVerdict pair = value.placing().toBest();
    return pair == null || pair.isTooWide() ? Optional.empty() : Optional.ofNullable(pair.interval())
        .map(ends -> new Ends(value.median() * ends.low() / pair.ratio(), value.median() * ends.high() / pair.ratio()));
  }

  /// Columns that do not fit beside each other go into further tables below.
  Svg draw(double width) {
    double names = Math.min(width / 3,
        table.rows().stream().mapToDouble(row -> 1.1 * Text.width(row.fullName())).max().orElse(0));
    int count = table.columns().size();
    int bands = Math.ceilDiv(count, Math.max(1, (int) ((width - names) / MIN_COLUMN)));
    int perBand = Math.ceilDiv(count, bands);
    return IntStream.iterate(0, first -> first < count, first -> first + perBand)
        .mapToObj(first -> draw(width, names, (width - names) / perBand, first, Math.min(count, first + perBand)))
        .reduce((upper, lower) -> upper.above(lower, GAP)).orElseThrow();
  }

  /// Draws the columns from `first` up to `end`, each `step` wide.
  private Svg draw(double width, double names, double step, int first, int end) {
    List<Row> rows = table.rows().stream()
        .filter(row -> !row.design().equals(ValueTable.FLOOR)
            || row.fields().subList(first, end).stream().anyMatch(field -> !field.isEmpty()))
        .toList();
    List<Column> columns = table.columns().subList(first, end);
    double room = step - GAP;
    List<List<String>> titles = columns.stream().map(each -> Text.lines(each.name(), room)).toList();
    List<List<String>> units =
        IntStream.range(first, end).mapToObj(each -> Text.lines(unit(each), room)).toList();
    List<List<String>> rowNames = rows.stream().map(row -> Text.lines(row.fullName(), names / 1.08)).toList();
    boolean isStacked = rows.stream().flatMap(row -> row.fields().subList(first, end).stream())
        .anyMatch(field -> !field.isEmpty() && valueWidth(field) + Text.width(field.first().remark()) > room);
    double rowHeight = Math.max(ROW + (isStacked ? REMARK_LINE : 0), heightOf(rowNames) + HEAD_PADDING);
    double unitTop = heightOf(titles);
    double head = unitTop + heightOf(units) + HEAD_PADDING;
    Svg svg = new Svg(width, head + rowHeight * rows.size(), "Headline metrics of each design");
    for (int i = 0; i < rows.size(); i++) {
      svg.line("grid", 0, head + rowHeight * i, width, head + rowHeight * i);
      write(svg, "name", 0, head + rowHeight * i + 1, rowNames.get(i), names);
    }
    for (int column = 0; column < columns.size(); column++) {
      double x = names + GAP + step * column;
      write(svg, "entry", x, 0, titles.get(column), room);
      write(svg, "unit", x, unitTop, units.get(column), room);
      for (int i = 0; i < rows.size(); i++) {
        Svg cell = new Svg(room, rowHeight, "");
        draw(cell, rows.get(i), first + column, isStacked);
        svg.with(x, head + rowHeight * i, cell);
      }
    }
    return svg;
  }

  /// In bold, with the space after it.
  private static double valueWidth(Field field) {
    return 1.2 * Text.width(field.numbers()) + 6;
  }

  private static double heightOf(List<List<String>> headings) {
    return HEAD_LINE * headings.stream().mapToInt(List::size).max().orElse(0);
  }

  private static void write(Svg svg, String style, double x, double top, List<String> lines, double room) {
    for (int line = 0; line < lines.size(); line++) {
      svg.label(style, x, top + HEAD_LINE * (line + 1), "start", lines.get(line), room);
    }
  }

  /// With `isStacked` the ratio stands below the bar, and else beside the value.
  private void draw(Svg cell, Row row, int column, boolean isStacked) {
    Field field = row.fields().get(column);
    if (field.isEmpty()) {
      cell.label("axis", 0, 17, "start", missing(field), cell.width());
      return;
    }
    Value value = field.first();
    cell.mixedLabel("plainvalue", 0, 17, "start", TableFigure.parts(field, field::numberOf), cell.width() + GAP);
    if (!value.remark().isEmpty()) {
      cell.label("axis", isStacked ? 0 : valueWidth(field), isStacked ? 45 : 17, "start", value.remark());
    }
    DoubleUnaryOperator length = number -> cell.width() * percent(number, column) / 100;
    cell.rectangle("small " + style(row, value), 0, 23, Math.max(1, length.applyAsDouble(value.median())), BAR,
        tip(field));
    double middle = 23 + BAR / 2;
    whisker(value).ifPresent(ends ->
        cell.line("ends", length.applyAsDouble(ends.low), middle, length.applyAsDouble(ends.high), middle));
  }

  private String unit(int column) {
    return table.columns().get(column).unit() + (table.metrics().get(column).isMoreBetter() ? ", more is better" : "");
  }

  /// The colour of the design alone, so that the choice of designs for the charts leaves the table whole.
  private String style(Row row, Value value) {
    return view.style(row.design()).replaceFirst(" d[0-9]+$", "") + (value.hasWarning() ? " " + BarCard.DOUBTFUL : "");
  }

  /// The place of a value in the width of its column.
  private int percent(double value, int column) {
    double largest = table.rows().stream().map(row -> row.fields().get(column)).filter(field -> !field.isEmpty())
        .mapToDouble(field -> field.first().median()).filter(Double::isFinite).max().orElse(0);
    return largest > 0 ? Math.clamp(Math.round(100 * value / largest / SCALE), 0, 100) : 0;
  }
}
