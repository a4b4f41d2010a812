package org.rumbench.report.draw;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Two figures against each other, a third as the size of the dots.
///
/// @param x    name of the horizontal figure
/// @param y    name of the vertical one
/// @param size what the dots grow with
/// @param dots one per design
public record TradeCard(String title, String x, String y, String size, List<Dot> dots) implements AnswerPicture.Card {
  private static final double HEIGHT = 92;
  private static final double LARGEST_DOT = 9;
  private static final double LETTER = 12;
  private static final double ROOM_FOR_NAMES = 60;
  private static final double SMALLEST_DOT = 3;

  /// One design; its size is NaN when that was not measured.
  public record Dot(String design, String style, double x, double y, double size) {}

  @Override
  public String unit() {
    return "↑ " + y + ", " + size;
  }

  @Override
  public double height() {
    return HEIGHT;
  }

  @Override
  public Svg draw(double width, double height) {
    double bottom = height - 14;
    double largestSize = dots.stream().mapToDouble(Dot::size).filter(size -> !Double.isNaN(size)).max().orElse(0);
    Scale across = Scale.linear(dots.stream().mapToDouble(Dot::x).max().orElse(1), 0, width - ROOM_FOR_NAMES);
    Scale up = Scale.linear(dots.stream().mapToDouble(Dot::y).max().orElse(1), bottom, 0);
    Svg svg = new Svg(width, height, title).line("base", 0, bottom, width, bottom).line("base", 0, bottom, 0, -8)
        .label("unit", width, bottom + 15, "end", x + " →");
    for (Dot dot : dots) {
      double radius = SMALLEST_DOT + (LARGEST_DOT - SMALLEST_DOT) * (largestSize <= 0 || Double.isNaN(dot.size) ? 0.5 : dot.size / largestSize);
      svg.circle("dot " + dot.style, across.at(dot.x), up.at(dot.y), radius, String.format(Locale.ROOT,
          "%s: %s %s, %s %s", dot.design, x, Text.number(dot.x), y, Text.number(dot.y)));
    }
    double free = Double.NEGATIVE_INFINITY;
    for (Dot dot : dots.stream().sorted(Comparator.comparingDouble(Dot::y).reversed()).toList()) {
      double base = Math.max(up.at(dot.y) + 4, free);
      svg.label("lane " + Svg.design(dot.style), across.at(dot.x) + LARGEST_DOT + 2, base, "start", dot.design);
      free = base + LETTER;
    }
    return svg;
  }
}
