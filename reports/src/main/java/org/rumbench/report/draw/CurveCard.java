package org.rumbench.report.draw;

import java.util.List;

/// A small chart of one figure over what was swept.
public record CurveCard(String title, String unit, LineChart chart) implements AnswerPicture.Card {
  private static final double HEIGHT = 190;

  @Override
  public double height() {
    return HEIGHT;
  }

  @Override
  public Svg draw(double width, double height) {
    return chart.draw(width, height);
  }

  @Override
  public Svg drawForPrint(double width) {
    return new LineChart(chart.label(), chart.x(), heading(), chart.isLogY(), chart.series()).drawForPrint(width);
  }

  @Override
  public List<PlottedValue> values() {
    return chart.values();
  }
}
