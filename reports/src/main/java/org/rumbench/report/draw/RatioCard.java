package org.rumbench.report.draw;

import java.util.List;

/// Ratios with their intervals on a logarithmic axis around 1, as in a forest plot.
///
/// @param title what they are ratios of
/// @param unit  which way is better
/// @param rows  from top to bottom; at least one
public record RatioCard(String title, String unit, List<Row> rows) implements AnswerPicture.Card {
  private static final double LINE = 20;
  private static final double AXIS = 12;
  private static final double GAP = 10;
  /// A wider name gets a line of its own.
  private static final double MAX_NAME_WIDTH = 150;
  /// An interval that reaches further is cut at the edge.
  private static final double MAX_RATIO = 20;

  /// One ratio.
  ///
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
    return rows.stream().mapToDouble(row -> 1.08 * Text.width(row.name)).max().orElseThrow();
  }

  private double rowHeight() {
    return nameWidth() > MAX_NAME_WIDTH ? 2 * LINE - 4 : LINE;
  }

  @Override
  public Svg draw(double width, double height) {
    boolean isStacked = rowHeight() > LINE;
    double left = isStacked ? GAP : nameWidth() + GAP / 2;
    double right = width - GAP - rows.stream().mapToDouble(row -> Text.width(row.text)).max().orElseThrow();
    double least = Math.max(1 / MAX_RATIO, rows.stream().mapToDouble(Row::low).reduce(1, Math::min));
    double most = Math.min(MAX_RATIO, rows.stream().mapToDouble(Row::high).reduce(1, Math::max));
    Axis axis = new Axis(left, right, least, most);
    Svg svg = new Svg(width, height, title);
    svg.label("unit", axis.x(1), rows.size() * rowHeight() + AXIS - 2, "middle", "1");
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      double y = (i + 1) * rowHeight() - LINE + 7;
      String weight = row.isDecided ? " first" : "";
      String style = row.isDecided ? "ratio decided" : "ratio";
      svg.label("name" + weight, 0, i * rowHeight() + 11, "start", Text.fitted(row.name, width))
          .line("base", axis.x(1), y - LINE / 2, axis.x(1), y + LINE / 2)
          .line(style, axis.x(row.low), y, axis.x(row.high), y)
          .circle(style, axis.x(row.ratio), y, 3.5, row.name + ": " + row.text)
          .label(row.isDecided ? "entry first" : "axis", width, y + 4, "end", row.text);
    }
    return svg;
  }

  private record Axis(double left, double right, double least, double most) {
    double x(double ratio) {
      return left + (right - left) * Math.log(Math.clamp(ratio, least, most) / least) / Math.log(most / least);
    }
  }
}
