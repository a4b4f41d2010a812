package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.IntStream;

/// A grid of values, each above a remark, shaded by how much better or worse than a reference they are.
///
/// @param title   what it is
/// @param unit    its unit, and what the ratios refer to
/// @param columns their names
/// @param rows    from top to bottom
public record GridCard(String title, String unit, List<String> columns, List<Row> rows) implements AnswerPicture.Card {
  private static final double ROW = 45;
  private static final double LINE = 12;
  private static final double NAME_LINE = 16;
  private static final int MAX_NAME_LINES = 3;
  /// It holds the word "compared".
  private static final double MIN_COLUMN = 62;
  private static final double MIN_NAMES = 62;
  /// The small letters of headings and reasons, against those that [Text#width] assumes.
  private static final double SMALL_SCALE = 0.92;
  /// The ratios from which each darker shade begins.
  private static final List<Double> SHADES = List.of(1.0, 1.5, 3.0);

  /// A named row, with an entry for each column.
  public record Row(String name, List<Entry> entries) {}

  /// One value.
  ///
  /// @param design the style class by which readers hide it
  /// @param value  NaN if there is none
  /// @param text   the value as it is written, or why there is none
  /// @param remark where it stands, in brief
  /// @param tip    the value and where it stands, with their intervals
  /// @param isBest whether it is bold
  /// @param loss   above 1 where it is worse than the reference, below where better; NaN if that is not known
  public record Entry(
      String design, double value, String text, String remark, String tip, boolean isBest, double loss) {
    /// A place without a value.
    public static Entry missing(String design, String reason) {
      return new Entry(design, Double.NaN, reason, "", reason, false, Double.NaN);
    }

    private String shade() {
      return (loss < 1 ? "better" : "worse") + SHADES.stream().filter(from -> Math.max(loss, 1 / loss) >= from).count();
    }
  }

  @Override
  public double leastWidth() {
    return MIN_NAMES + MIN_COLUMN * columns.size() + 24;
  }

  private double names() {
    return rows.stream().mapToDouble(row -> 1.08 * Text.width(row.name) + 6).reduce(0, Math::max);
  }

  @Override
  public double height() {
    return ROW * (rows.size() + 1);
  }

  @Override
  public double height(double width) {
    return isStacked(width) ? bands(width).size() * (height() + NAME_LINE * rows.size()) : height();
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    List<GridCard> bands = isStacked(width) ? bands(width) : List.of(this);
    for (int i = 0; i < bands.size(); i++) {
      bands.get(i).draw(svg, i * height(width) / bands.size(), isStacked(width));
    }
    return svg;
  }

  private double namesBeside(double width) {
    return Math.min(Math.min(names(), 0.4 * width), Math.max(MIN_NAMES, width - MIN_COLUMN * columns.size()));
  }

  /// Whether the rows have their names above them, because a word would not fit otherwise.
  private boolean isStacked(double width) {
    double names = namesBeside(width);
    return width - names < MIN_COLUMN * columns.size() - 1
        || rows.stream().map(row -> Text.lines(row.name, names / SMALL_SCALE)).anyMatch(lines ->
            lines.size() > MAX_NAME_LINES || lines.stream().anyMatch(line -> Text.width(line) > names / SMALL_SCALE));
  }

  /// This grid in parts whose columns fit beside each other.
  private List<GridCard> bands(double width) {
    int count = Math.ceilDiv(columns.size(), Math.max(1, (int) (width / MIN_COLUMN)));
    return IntStream.range(0, count).mapToObj(band -> {
      int from = band * columns.size() / count;
      int to = (band + 1) * columns.size() / count;
      return new GridCard(title, unit, columns.subList(from, to),
          rows.stream().map(row -> new Row(row.name, row.entries.subList(from, to))).toList());
    }).toList();
  }

  private void draw(Svg svg, double head, boolean isStacked) {
    double width = svg.width();
    double names = isStacked ? 0 : namesBeside(width);
    double step = (width - names) / columns.size();
    for (int column = 0; column < columns.size(); column++) {
      drawSmall(svg, "unit", names + (column + 0.5) * step, head, step, columns.get(column));
    }
    double top = head + ROW;
    for (Row row : rows) {
      if (isStacked) {
        svg.label("unit entry", 0, top + LINE, "start", row.name);
        top += NAME_LINE;
      } else {
        drawName(svg, row.name, top, names);
      }
      if (hasOneReason(row)) {
        svg.rectangle("shade", names + 1, top, width - names - 2, ROW - 2, "");
        drawSmall(svg, "unit", (names + width) / 2, top, width - names, row.entries.getFirst().text);
      } else {
        drawEntries(svg, row, names, top, step);
      }
      top += ROW;
    }
  }

  /// A name that is too long takes up to three lines of small letters.
  private static void drawName(Svg svg, String name, double top, double width) {
    if (1.05 * Text.width(name) <= width) {
      svg.label("name", 0, top + 26, "start", name);
      return;
    }
    List<String> lines = Text.lines(name, width / SMALL_SCALE);
    for (int line = 0; line < lines.size(); line++) {
      svg.label("unit entry", 0, top + 14 + LINE * line, "start", lines.get(line));
    }
  }

  private static boolean hasOneReason(Row row) {
    return row.entries.stream()
        .allMatch(entry -> Double.isNaN(entry.value) && entry.text.equals(row.entries.getFirst().text));
  }

  private void drawEntries(Svg svg, Row row, double left, double top, double step) {
    for (int column = 0; column < columns.size(); column++) {
      Entry entry = row.entries.get(column);
      double middle = left + (column + 0.5) * step;
      svg.rectangle("shade " + entry.shade() + " " + entry.design, left + column * step + 1, top, step - 2, ROW - 2,
          heading() + "\n" + row.name + ", " + columns.get(column) + ": " + entry.tip);
      if (Double.isNaN(entry.value)) {
        drawSmall(svg, "unit " + entry.design, middle, top, step, entry.text);
      } else {
        svg.label("entry " + (entry.isBest ? "first " : "") + entry.design, middle, top + 14, "middle", entry.text);
        drawSmall(svg, "remark " + entry.design, middle, top + 8, step, entry.remark);
      }
    }
  }

  /// Centres a text in a row: in one line, or else in two that part at its last space or hyphen.
  private static void drawSmall(Svg svg, String style, double middle, double top, double width, String text) {
    double room = width / SMALL_SCALE;
    int split = Math.max(text.lastIndexOf(' '), text.lastIndexOf('-')) + 1;
    List<String> lines = Text.width(text) <= room || split == 0
        ? List.of(text)
        : List.of(text.substring(0, split).strip(), text.substring(split));
    for (int line = 0; line < lines.size(); line++) {
      double y = top + 25 + LINE * (line - (lines.size() - 1) / 2.0);
      svg.label(style, middle, y, "middle", lines.get(line), width);
    }
  }

  @Override
  public Svg drawForPrint(double width) {
    return Legend.above(draw(width, height(width) + 2), List.of(new Figures.Key(Legend.NOTE, heading())));
  }

  @Override
  public List<PlottedValue> values() {
    return rows.stream().flatMap(row -> IntStream.range(0, columns.size())
        .filter(column -> !Double.isNaN(row.entries.get(column).value))
        .mapToObj(column -> new PlottedValue(columns.get(column), row.name, row.entries.get(column).value))).toList();
  }
}
