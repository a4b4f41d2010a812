package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.IntStream;

/// A grid of values with their ratios, shaded by how much better or worse than 1 these are.
///
/// @param title       what it is
/// @param unit        its unit, and what the ratios refer to
/// @param columns     their names
/// @param rows        from top to bottom
/// @param keepsRatios whether a narrow grid shows the ratios, and not the values
public record GridCard(String title, String unit, List<String> columns, List<Row> rows, boolean keepsRatios)
    implements AnswerPicture.Card {
  /// Explains the shades and signs of a grid that compares with the best of each row.
  public static final Figures.Key LEGEND = new Figures.Key(Legend.NOTE, "Blue: best and decidedly beats some, or = "
      + "tied. Orange: decidedly worse, darker from 1.5 and 3 times the best. ? undecided. * warning.");

  private static final double ROW = 26;
  private static final double LINE = 12;
  private static final double MIN_COLUMN = 52;
  private static final double FULL_COLUMN = 96;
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
  /// @param ratio  its ratio to the reference; not finite if there is none
  /// @param loss   above 1 where it is worse than the reference, below where better; NaN if that is not known
  public record Entry(String design, double value, String text, double ratio, double loss) {
    /// A place without a value.
    public static Entry missing(String design, String reason) {
      return new Entry(design, Double.NaN, reason, Double.NaN, Double.NaN);
    }

    private String withRatio() {
      return Double.isFinite(ratio) ? text + " · " + Text.number(ratio) + "×" : text;
    }

    private String shade() {
      return (loss < 1 ? "better" : "worse") + SHADES.stream().filter(from -> Math.max(loss, 1 / loss) >= from).count();
    }

    private String ratioAlone() {
      return Double.isFinite(ratio) ? Text.number(ratio) + "×" + (text.endsWith("*") ? "*" : "") : text;
    }
  }

  @Override
  public double leastWidth() {
    return names() + (keepsRatios ? FULL_COLUMN : MIN_COLUMN) * columns.size() + 24;
  }

  private double names() {
    return rows.stream().mapToDouble(row -> 1.08 * Text.width(row.name) + 6).reduce(0, Math::max);
  }

  @Override
  public double height() {
    return ROW * (rows.size() + 1);
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    double names = Math.min(names(), 0.4 * width);
    double step = (width - names) / columns.size();
    boolean showsBoth = (keepsRatios && step >= FULL_COLUMN) || rows.stream().flatMap(row -> row.entries.stream())
        .allMatch(entry -> Double.isNaN(entry.value) || Text.width(entry.withRatio()) <= step);
    for (int column = 0; column < columns.size(); column++) {
      drawSmall(svg, "", names + (column + 0.5) * step, 0, step, columns.get(column));
    }
    double top = ROW;
    for (Row row : rows) {
      svg.label("name", 0, top + 17, "start", Text.fitted(row.name, names / 1.05));
      if (hasOneReason(row)) {
        svg.rectangle("shade", names + 1, top, width - names - 2, ROW - 2, "");
        drawSmall(svg, "", (names + width) / 2, top, width - names, row.entries.getFirst().text);
      } else {
        drawEntries(svg, row, names, top, step, showsBoth);
      }
      top += ROW;
    }
    return svg;
  }

  private static boolean hasOneReason(Row row) {
    return row.entries.stream()
        .allMatch(entry -> Double.isNaN(entry.value) && entry.text.equals(row.entries.getFirst().text));
  }

  private void drawEntries(Svg svg, Row row, double left, double top, double step, boolean showsBoth) {
    for (int column = 0; column < columns.size(); column++) {
      Entry entry = row.entries.get(column);
      double middle = left + (column + 0.5) * step;
      svg.rectangle("shade " + entry.shade() + " " + entry.design, left + column * step + 1, top, step - 2, ROW - 2,
          row.name + ", " + columns.get(column) + ": " + entry.withRatio());
      if (Double.isNaN(entry.value)) {
        drawSmall(svg, entry.design, middle, top, step, entry.text);
      } else {
        svg.label("entry " + entry.design, middle, top + 16, "middle",
            showsBoth ? entry.withRatio() : keepsRatios ? entry.ratioAlone() : entry.text);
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
      double y = top + 16 + LINE * (line - (lines.size() - 1) / 2.0);
      svg.label("unit " + style, middle, y, "middle", Text.fitted(lines.get(line), room));
    }
  }

  @Override
  public Svg drawForPrint(double width) {
    return Legend.above(draw(width, height() + 2), List.of(new Figures.Key(Legend.NOTE, heading())));
  }

  @Override
  public List<PlottedValue> values() {
    return rows.stream().flatMap(row -> IntStream.range(0, columns.size())
        .filter(column -> !Double.isNaN(row.entries.get(column).value))
        .mapToObj(column -> new PlottedValue(columns.get(column), row.name, row.entries.get(column).value))).toList();
  }
}
