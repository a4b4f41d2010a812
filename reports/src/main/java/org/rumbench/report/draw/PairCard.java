package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.Stream;

/// Small bars of one figure at two points: for each design a pale one of the first, and below it one of the second.
///
/// @param title what it is
/// @param unit  its unit, and which way is better
/// @param points the names of the two points
/// @param pairs from top to bottom
public record PairCard(String title, String unit, List<String> points, List<Pair> pairs)
    implements AnswerPicture.Card {
  /// Style of what belongs to the first point.
  public static final String BEFORE = "before";
  private static final double ROW = 17;
  private static final double PAIR = 42;

  /// A design at both points. The second bar is named by its ratio to the first.
  public record Pair(BarCard.Bar before, BarCard.Bar after) {}

  @Override
  public double height() {
    return PAIR * pairs.size() - (PAIR - ROW - BarCard.BAR);
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    BarCard.Room room = room(width);
    for (int i = 0; i < pairs.size(); i++) {
      BarCard.draw(svg, pairs.get(i).before, room, PAIR * i);
      BarCard.draw(svg, pairs.get(i).after, room, PAIR * i + ROW);
    }
    return svg;
  }

  @Override
  public Svg drawForPrint(double width) {
    return room(width).withAxis(draw(width, height()), heading(), bars());
  }

  @Override
  public List<PlottedValue> values() {
    return pairs.stream().flatMap(pair -> Stream.concat(pair.before.plotted(pair.before.design(), points.getFirst()),
        pair.after.plotted(pair.before.design(), points.getLast()))).toList();
  }

  private BarCard.Room room(double width) {
    return BarCard.Room.of(width, BarCard.DESIGN, bars());
  }

  private List<BarCard.Bar> bars() {
    return pairs.stream().flatMap(pair -> Stream.of(pair.before, pair.after)).toList();
  }
}
