package org.rumbench.report.draw;

import java.util.List;

/// Horizontal stacked bars, one per design, with the total at the end of each.
///
/// @param label meaning of the whole drawing
/// @param unit unit of the axis
/// @param bars bars from top to bottom
public record BarChart(String label, String unit, List<Bar> bars) implements Chart {
  private static final double ROW = 46;
  private static final double BAR = 22;
  private static final double TOP = 6;
  private static final double BOTTOM = 44;
  private static final double RIGHT = 64;

  /// A bar with its parts; `style` says which design it is of.
  public record Bar(String name, String style, List<Part> parts) {
    private double total() {
      return parts.stream().mapToDouble(Part::value).sum();
    }
  }

  /// A part of a bar.
  public record Part(String name, String style, double value) {}

  @Override
  public Svg draw(double width) {
    return draw(width, 1);
  }

  /// Paper has no tooltips, so long names wrap.
  @Override
  public Svg drawForPrint(double width) {
    return draw(width, bars.stream().mapToInt(bar -> nameLines(bar, width).size()).max().orElse(1));
  }

  @Override
  public List<PlottedValue> values() {
    return bars.stream()
        .flatMap(bar -> bar.parts.stream().map(part -> new PlottedValue(bar.name, part.name, part.value)))
        .toList();
  }

  private static List<String> nameLines(Bar bar, double width) {
    return Text.lines(bar.name, (width - 8) / 1.08);
  }

  private Svg draw(double width, int linesPerName) {
    double extra = (linesPerName - 1) * Svg.LINE;
    double height = TOP + (ROW + extra) * bars.size() + BOTTOM;
    double largest = bars.stream().mapToDouble(Bar::total).max().orElse(1);
    Scale x = Scale.linear(largest, 8, width - RIGHT);
    Svg svg = new Svg(width, height, label);
    x.ticks().forEach(tick -> svg.line("grid", x.at(tick.value()), TOP, x.at(tick.value()), height - BOTTOM));
    svg.shared(x, () -> {
      for (int i = 0; i < bars.size(); i++) {
        parts(svg, bars.get(i), x, TOP + i * (ROW + extra) + extra + 18);
      }
    });
    double y = TOP;
    for (Bar bar : bars) {
      y += extra;
      List<String> lines = linesPerName == 1 ? List.of(bar.name) : nameLines(bar, width).reversed();
      for (int i = 0; i < lines.size(); i++) {
        svg.label("name " + bar.style, 8, y + 13 - i * Svg.LINE, "start", lines.get(i), width - 8);
      }
      svg.label("value " + bar.style, x.at(bar.total()) + 6, y + 18 + BAR / 2 + 5, "start", Text.number(bar.total()));
      y += ROW;
    }
    return svg.horizontalAxis(x, x.ticks(), height - BOTTOM, unit);
  }

  private void parts(Svg svg, Bar bar, Scale x, double y) {
    double value = 0;
    for (Part part : bar.parts) {
      svg.rectangle("part " + part.style + " " + bar.style, x.at(value), y, x.at(value + part.value) - x.at(value), BAR,
          unit + "\n" + bar.name + ", " + part.name + ": " + Text.number(part.value));
      value += part.value;
    }
  }
}
