package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.DoubleStream;

/// Ratios with their intervals on a logarithmic axis around 1, as in a forest plot.
///
/// @param title what they are ratios of
/// @param unit  which way is better
/// @param whiskers a sentence on what the intervals are
/// @param rows  from top to bottom; at least one
public record RatioCard(String title, String unit, String whiskers, List<Row> rows) implements AnswerPicture.Card {
  private static final double LINE = 20;
  private static final double AXIS = 12;
  private static final double GAP = 10;
  private static final double BOLD_FACTOR = 1.08;
  /// A wider name gets a line of its own.
  private static final double MAX_NAME_WIDTH = 150;
  /// An interval that reaches further is cut at the edge.
  private static final double MAX_RATIO = 20;

  /// One ratio.
  ///
  /// @param ratio     NaN if there is none
  /// @param low       lower end of its interval; the ratio itself without one
  /// @param text      the three numbers as they are written
  /// @param isDecided whether it is drawn solid
  public record Row(String name, double ratio, double low, double high, String text, boolean isDecided) {}

  @Override
  public double leastWidth() {
    return 360;
  }

  @Override
  public double height() {
    return rows.size() * rowHeight() + AXIS;
  }

  private double nameWidth() {
    return rows.stream().mapToDouble(row -> BOLD_FACTOR * Text.width(row.name)).max().orElseThrow();
  }

  private double rowHeight() {
    return nameWidth() > MAX_NAME_WIDTH ? 2 * LINE - 4 : LINE;
  }

  @Override
  public Svg draw(double width, double height) {
    return plot(width, height).label("unit", axis(width).x(1), height() - 2, "middle", "1");
  }

  @Override
  public Svg drawForPrint(double width) {
    Axis axis = axis(width);
    List<Scale.Tick> ticks = DoubleStream.of(0.05, 0.1, 0.2, 0.5, 0.7, 0.9, 1, 1.2, 1.5, 2, 3, 5, 10, 20)
        .filter(ratio -> ratio >= axis.least && ratio <= axis.most)
        .filter(ratio -> ratio == 1 || Math.abs(axis.x(ratio) - axis.x(1)) > 2 * LINE)
        .mapToObj(ratio -> new Scale.Tick(ratio, Double.toString(ratio).replaceFirst("\\.0$", ""))).toList();
    return plot(width, height() - AXIS)
        .aboveAxis(new Scale(axis.least, axis.most, axis.left, axis.right, true), ticks, heading());
  }

  @Override
  public List<PlottedValue> values() {
    return rows.stream().map(row -> row.low == row.high
        ? new PlottedValue(row.name, "", row.ratio)
        : new PlottedValue(row.name, "", row.ratio, row.low, row.high)).toList();
  }

  private Axis axis(double width) {
    double left = rowHeight() > LINE ? GAP : nameWidth() + GAP / 2;
    double textWidth = rows.stream().mapToDouble(row -> BOLD_FACTOR * Text.width(row.text)).max().orElseThrow();
    double right = width - GAP - textWidth;
    double least = Math.max(1 / MAX_RATIO, rows.stream().mapToDouble(Row::low).reduce(1, Math::min));
    double most = Math.min(MAX_RATIO, rows.stream().mapToDouble(Row::high).reduce(1.01, Math::max));
    return new Axis(left, right, least, most);
  }

  private Svg plot(double width, double height) {
    Axis axis = axis(width);
    Svg svg = new Svg(width, height, title);
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      double y = (i + 1) * rowHeight() - LINE + 7;
      String style = row.isDecided ? "ratio decided" : "ratio";
      svg.label("name", 0, i * rowHeight() + 11, "start", row.name)
          .line("base", axis.x(1), y - LINE / 2, axis.x(1), y + LINE / 2)
          .label(row.isDecided ? "entry" : "axis", width, y + 4, "end", row.text);
      if (!Double.isNaN(row.ratio)) {
        svg.line(style, axis.x(row.low), y, axis.x(row.high), y)
            .circle(style, axis.x(row.ratio), y, 3.5, title + "\n" + row.name + ": " + row.text);
      }
    }
    return svg;
  }

  private record Axis(double left, double right, double least, double most) {
    double x(double ratio) {
      return left + (right - left) * Math.log(Math.clamp(ratio, least, most) / least) / Math.log(most / least);
    }
  }
}
