package org.rumbench.report.draw;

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
}
