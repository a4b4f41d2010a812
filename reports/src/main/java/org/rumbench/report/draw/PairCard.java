package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.Stream;

/// Small bars of one figure at two points: below the name of each design, a bar named after each point.
///
/// @param title what it is
/// @param unit  its unit, and which way is better
/// @param points the names of the two points
/// @param pairs from top to bottom
public record PairCard(String title, String unit, List<String> points, List<Pair> pairs)
    implements AnswerPicture.Card {
  /// Style of what belongs to the first point.
  public static final String BEFORE = "before";
  /// The size of names relative to other text.
  private static final double NAME_SIZE = 1.08;
  private static final double ROW = 17;
  private static final double PAIR = 3 * ROW + 8;

  /// A design at both points. Each bar has the name of its point.
  public record Pair(String design, BarCard.Bar before, BarCard.Bar after) {}

  @Override
  public double height() {
    return PAIR * pairs.size() - (PAIR - 2 * ROW - BarCard.BAR);
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    BarCard.Room room = room(width);
    String shared = sharedWords();
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = pairs.get(i);
      String name = pair.design + (shared.isEmpty() ? "" : ", " + shared.strip());
      svg.label("value " + Svg.design(pair.after.style()), 0, PAIR * i + BarCard.BAR - 2, "start", name);
      BarCard.draw(svg, heading() + "\n" + name, without(shared, pair.before), room, PAIR * i + ROW);
      BarCard.draw(svg, heading() + "\n" + name, without(shared, pair.after), room, PAIR * i + 2 * ROW);
    }
    return svg;
  }

  @Override
  public Svg drawForPrint(double width) {
    return room(width).withAxis(draw(width, height()), heading(), bars());
  }

  @Override
  public List<PlottedValue> values() {
    return pairs.stream().flatMap(pair -> Stream.concat(pair.before.plotted(pair.design, points.getFirst()),
        pair.after.plotted(pair.design, points.getLast()))).toList();
  }

  private BarCard.Room room(double width) {
    int shared = sharedWords().length();
    double names = points.stream().mapToDouble(point -> Text.width(point.substring(shared))).max().orElse(0);
    return BarCard.Room.of(width, NAME_SIZE * names + 10, bars());
  }

  /// The words that both points begin with, such as a setting's name. They follow the design, so that a narrow card
  /// does not cut off what tells the bars apart.
  private String sharedWords() {
    String first = points.getFirst();
    int space = first.lastIndexOf(' ');
    while (space >= 0 && !points.getLast().startsWith(first.substring(0, space + 1))) {
      space = first.lastIndexOf(' ', space - 1);
    }
    return first.substring(0, space + 1);
  }

  private static BarCard.Bar without(String words, BarCard.Bar bar) {
    return new BarCard.Bar(bar.design().substring(words.length()), bar.style(), bar.value(), bar.text(), bar.low(),
        bar.high(), bar.isFirst());
  }

  private List<BarCard.Bar> bars() {
    return pairs.stream().flatMap(pair -> Stream.of(pair.before, pair.after)).toList();
  }
}
