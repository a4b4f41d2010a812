package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.IntStream;

/// A grid of ratios, shaded by how much better or worse than 1 they are.
///
/// @param title   what it is
/// @param unit    its unit, and what the ratios refer to
/// @param columns their names
/// @param rows    from top to bottom
public record GridCard(String title, String unit, List<String> columns, List<Row> rows) implements AnswerPicture.Card {
  private static final double ROW = 20;
  private static final double FULL_COLUMN = 96;
  /// The ratios from which each darker shade begins.
  private static final List<Double> SHADES = List.of(1.05, 1.5, 3.0);

  /// A named row, with an entry for each column.
  public record Row(String name, List<Entry> entries) {}

  /// One value.
  ///
  /// @param design the style class by which readers hide it
  /// @param value  NaN if there is none
  /// @param text   the value as it is written
  /// @param ratio  its ratio to the reference; not finite if there is none
  /// @param loss   above 1 where it is worse than the reference, below where better; NaN if that is not known
  public record Entry(String design, double value, String text, double ratio, double loss) {}

  @Override
  public double leastWidth() {
    return names() + columns.stream().mapToDouble(Text::width).reduce(FULL_COLUMN, Math::max) * columns.size() + 24;
  }

  private double names() {
    return rows.stream().mapToDouble(row -> 1.08 * Text.width(row.name) + 6).reduce(0, Math::max);
  }

  @Override
  public double height() {
    return ROW * (rows.size() + 1) - 6;
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    double names = Math.min(names(), 0.4 * width);
    double step = (width - names) / columns.size();
    for (int column = 0; column < columns.size(); column++) {
      svg.label("axis", names + (column + 0.5) * step, 9, "middle", Text.fitted(columns.get(column), 1.08 * step));
    }
    double top = ROW - 6;
    for (Row row : rows) {
      svg.label("name", 0, top + 14, "start", Text.fitted(row.name, names / 1.05));
      for (int column = 0; column < columns.size(); column++) {
        Entry entry = row.entries.get(column);
        String ratio = Double.isFinite(entry.ratio) ? Text.number(entry.ratio) + "×" : "";
        String full = ratio.isEmpty() ? entry.text : entry.text + " · " + ratio;
        long shade = SHADES.stream().filter(from -> Math.max(entry.loss, 1 / entry.loss) >= from).count();
        svg.rectangle("shade " + (entry.loss < 1 ? "better" : "worse") + shade + " " + entry.design, names + column * step + 1, top,
            step - 2, ROW - 2, row.name + ", " + columns.get(column) + ": " + full);
        svg.label("entry " + entry.design, names + (column + 0.5) * step, top + 13, "middle", step >= FULL_COLUMN || ratio.isEmpty()
            ? full
            : ratio + (entry.text.endsWith("*") ? "*" : ""));
      }
      top += ROW;
    }
    return svg;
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
