package org.rumbench.report.draw;

import java.util.List;

/// Names of the lines or colours of a drawing, in rows above it.
public final class Legend {
  private static final double ROW = 19;
  private static final double SAMPLE = 26;
  private static final double GAP = 18;

  private Legend() {}

  /// Returns the drawing with its legend above; without entries the drawing itself.
  public static Svg above(Svg drawing, List<Figures.Key> keys) {
    if (keys.isEmpty()) {
      return drawing;
    }
    double x = 0;
    int row = 0;
    Svg legend = new Svg(drawing.width(), 0, "");
    for (Figures.Key key : keys) {
      String name = Text.fitted(key.name(), drawing.width() - SAMPLE - 6);
      double width = SAMPLE + 6 + Text.width(name);
      if (x > 0 && x + width > drawing.width()) {
        x = 0;
        row++;
      }
      double y = row * ROW + 9;
      legend.line("key " + key.style(), x, y, x + SAMPLE, y)
          .label("keyname " + Svg.design(key.style()), x + SAMPLE + 6, y + 4, "start", name);
      x += width + GAP;
    }
    double height = (row + 1) * ROW + 6;
    return new Svg(drawing.width(), drawing.height() + height, drawing.label()).with(0, 0, legend).with(0, height, drawing);
  }
}
