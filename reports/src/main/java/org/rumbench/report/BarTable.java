package org.rumbench.report;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.AnswerTable;
import org.rumbench.analysis.answer.AnswerTable.Column;
import org.rumbench.analysis.answer.AnswerTable.Entry;
import org.rumbench.analysis.answer.AnswerTable.Row;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;

/// The table of the first screen with a bar below each value: as HTML for the page, and as a drawing for export.
/// A cell has the value and its ratio. The numbers of their intervals are in its tooltip and in the data table.
record BarTable(View view, AnswerTable table) {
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
    return table.columns().isEmpty();
  }

  /// The legend of the cells, and the table's notes.
  String caption() {
    boolean hasRatioWhisker = entries().anyMatch(entry -> !entry.estimate().hasEnds() && whisker(entry).isPresent());
    boolean hasTies = entries().anyMatch(entry -> entry.placing().kind() == Placing.Kind.NO_DIFFERENCE);
    boolean hasRatios =
        entries().anyMatch(entry -> entry.placing().hasRatio() && entry.placing().kind() != Placing.Kind.NO_DIFFERENCE);
    String ratios = table.isOfBaselines() ? "Ratios are to the baseline." : "2× means twice as bad as the best.";
    String whiskers = whiskers() + (hasRatioWhisker ? ". Those of a timing belong to its ratio." : ".");
    return Stream.of(
            hasRatios ? ratios : "",
            hasTies ? Placing.LEGEND : "",
            entries().anyMatch(entry -> whisker(entry).isPresent()) ? whiskers : "",
            table.remarks())
        .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
  }

  private String whiskers() {
    return entries().map(Entry::estimate).filter(each -> each.hasEnds() && each.count() > 1).findFirst()
        .map(each -> "Values are medians, and whiskers the " + each.kind())
        .orElse("Whiskers are 99 % confidence intervals");
  }

  private Stream<Entry> entries() {
    return table.rows().stream().flatMap(row -> row.entries().stream());
  }

  /// Where a value stands: `best`, `1.61×` or `~`. A ratio to a baseline can go either way, and says which.
  static String remark(Placing placing, boolean isOfBaseline) {
    if (!placing.hasRatio() || placing.kind() == Placing.Kind.NO_DIFFERENCE) {
      return placing.kind().brief();
    }
    return isOfBaseline ? placing.brief() : placing.ratioText();
  }

  private String remark(Entry entry) {
    return remark(entry.placing(), table.isOfBaselines());
  }

  /// A value and where it stands, each with its interval.
  static String tip(String value, Placing placing) {
    return placing.lines().isEmpty() ? value : value + ", " + String.join(", ", placing.lines());
  }

  /// Empty without columns.
  String html() {
    if (isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<div class=\"scroll\" tabindex=\"0\" role=\"region\" ")
        .append("aria-label=\"Headline metrics\"><table class=\"bars\">\n<thead><tr><th scope=\"col\">design</th>");
    for (Column column : table.columns()) {
      html.append("<th scope=\"col\">%s<small>%s</small></th>"
          .formatted(Text.escape(column.name()), Text.escape(unit(column))));
      if (hasLabels() && column.equals(table.columns().getFirst())) {
        html.append("<th scope=\"col\">").append(Text.escape(table.labelTitle())).append("</th>");
      }
    }
    html.append("</tr></thead>\n<tbody>\n");
    String point = "";
    for (Row row : table.rows()) {
      if (!row.point().equals(point)) {
        point = row.point();
        html.append("<tr class=\"point\"><th colspan=\"%s\">%s</th></tr>\n"
            .formatted(table.columns().size() + (hasLabels() ? 2 : 1), Text.escape(point)));
      }
      html.append("<tr><th scope=\"row\">").append(Text.escape(row.name())).append("</th>");
      for (int column = 0; column < row.entries().size(); column++) {
        html.append(cell(row, column));
        html.append(hasLabels() && column == 0 ? "<td>" + Text.escape(row.label()) + "</td>" : "");
      }
      html.append("</tr>\n");
    }
    return html + "</tbody></table></div>\n" + Page.paragraph("note", caption())
        + "<details class=\"data\"><summary>Data table</summary>\n" + data().unfolded() + "</details>\n";
  }

  private Table data() {
    Table data = new Table(table.caption(), Stream.concat(Stream.of("design"),
        table.columns().stream().map(column -> column.name() + (column.unit().isEmpty() ? "" : ", " + column.unit())))
        .toList());
    for (Row row : table.rows()) {
      data.rowOf(Table.Value.of(row.fullName()), row.entries().stream()
          .map(entry -> Double.isNaN(entry.value())
              ? Table.Value.of("–")
              : new Table.Value(entry.text(), String.join(", ", entry.placing().lines()), ""))
          .toList());
    }
    return data;
  }

  private boolean hasLabels() {
    return !table.labelTitle().isEmpty();
  }

  private String cell(Row row, int column) {
    Entry entry = row.entries().get(column);
    if (Double.isNaN(entry.value())) {
      return "<td>–</td>";
    }
    String number = entry.placing().isLeading() ? "<b>" + entry.number() + "</b>" : entry.number();
    String whisker = whisker(entry).map(ends -> "<u style=\"left:%s%%;width:%s%%\"></u>".formatted(
        percent(ends.low(), column), percent(ends.high(), column) - percent(ends.low(), column))).orElse("");
    return "<td title=\"%s\">%s <span>%s</span><div><i class=\"%s\" style=\"width:%s%%\"></i>%s</div></td>".formatted(
        Text.escape(tip(entry.text(), entry.placing())), number, Text.escape(remark(entry)), style(row, entry),
        percent(entry.value(), column), whisker);
  }

  /// Turns measure only ratios, so there the whisker is that of the ratio.
  private static Optional<Ends> whisker(Entry entry) {
    Double low = entry.estimate().low();
    Double high = entry.estimate().high();
    if (low != null && high != null) {
      return Optional.of(new Ends(low, high));
    }
    PairVerdict pair = entry.placing().toBest();
    return pair == null || pair.isTooWide() ? Optional.empty() : Optional.ofNullable(pair.interval())
        .map(ends -> new Ends(entry.value() * ends.low() / pair.ratio(), entry.value() * ends.high() / pair.ratio()));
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
        .filter(row -> !row.design().equals(AnswerTable.FLOOR)
            || row.entries().subList(first, end).stream().anyMatch(entry -> !Double.isNaN(entry.value())))
        .toList();
    List<Column> columns = table.columns().subList(first, end);
    double room = step - GAP;
    List<List<String>> titles = columns.stream().map(each -> Text.lines(each.name(), room)).toList();
    List<List<String>> units = columns.stream().map(each -> Text.lines(unit(each), room)).toList();
    List<List<String>> rowNames = rows.stream().map(row -> Text.lines(row.fullName(), names / 1.08)).toList();
    boolean isStacked = rows.stream().flatMap(row -> row.entries().subList(first, end).stream())
        .anyMatch(entry -> valueWidth(entry) + Text.width(remark(entry)) > room);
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
  private static double valueWidth(Entry entry) {
    return 1.2 * Text.width(entry.number()) + 6;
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
    Entry entry = row.entries().get(column);
    cell.label(entry.placing().isLeading() ? "value first" : "plainvalue", 0, 17, "start", entry.number());
    if (Double.isNaN(entry.value())) {
      return;
    }
    if (!remark(entry).isEmpty()) {
      cell.label("axis", isStacked ? 0 : valueWidth(entry), isStacked ? 45 : 17, "start", remark(entry));
    }
    DoubleUnaryOperator length = value -> cell.width() * percent(value, column) / 100;
    cell.rectangle("small " + style(row, entry), 0, 23, Math.max(1, length.applyAsDouble(entry.value())), BAR,
        tip(entry.text(), entry.placing()));
    double middle = 23 + BAR / 2;
    whisker(entry).ifPresent(ends ->
        cell.line("ends", length.applyAsDouble(ends.low), middle, length.applyAsDouble(ends.high), middle));
  }

  private static String unit(Column column) {
    return column.unit() + (column.metric().isMoreBetter() ? ", more is better" : "");
  }

  /// The colour of the design alone, so that the choice of designs for the charts leaves the table whole.
  private String style(Row row, Entry entry) {
    return view.style(row.design()).replaceFirst(" d[0-9]+$", "") + (entry.hasWarning() ? " " + BarCard.DOUBTFUL : "");
  }

  /// The place of a value in the width of its column.
  private int percent(double value, int column) {
    double largest = table.rows().stream().mapToDouble(row -> row.entries().get(column).value())
        .filter(Double::isFinite).max().orElse(0);
    return largest > 0 ? Math.clamp(Math.round(100 * value / largest / SCALE), 0, 100) : 0;
  }
}
