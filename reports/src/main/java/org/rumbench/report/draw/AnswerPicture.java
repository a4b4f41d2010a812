package org.rumbench.report.draw;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// Cards next to and below each other, in as few rows as there is room for, evenly filled.
///
/// @param label meaning of the whole drawing
/// @param cards at least one
public record AnswerPicture(String label, List<Card> cards) implements Chart {
  private static final double LEAST_CARD = 250;
  private static final double GAP = 14;
  private static final double HEAD = 46;
  private static final double TITLE_LINE = 18;
  private static final double UNIT_LINE = 13;
  private static final double PAD = 12;
  private static final double TITLE_SCALE = 1.15;
  /// The size of a title relative to other text, in the widest of the usual fonts.
  private static final double MAX_TITLE_SCALE = 1.25;

  /// What a card shows.
  public interface Card {
    /// What it is of.
    String title();

    /// Smaller words below the title.
    String unit();

    /// The width below which it leaves something out.
    default double leastWidth() {
      return LEAST_CARD;
    }

    /// Room that it needs below both.
    double height();

    /// The same at a width.
    default double height(double width) {
      return height();
    }

    /// Draws it into that room or a higher one.
    Svg draw(double width, double height);

    /// Draws it alone for a paper: without a frame, and with its title and unit on an axis.
    Svg drawForPrint(double width);

    /// What it plots.
    List<PlottedValue> values();

    /// A sentence on its whiskers, unless they are the usual interval or range of the repeats.
    default String whiskers() {
      return "";
    }

    /// Its title and unit.
    default String heading() {
      return title() + ", " + unit();
    }
  }

  @Override
  public List<PlottedValue> values() {
    return cards.stream().flatMap(card -> card.values().stream().map(each ->
        new PlottedValue(card.title() + ": " + each.series(), each.x(), each.y(), each.low(), each.high()))).toList();
  }

  @Override
  public String whiskers() {
    return cards.stream().map(Card::whiskers).distinct().collect(Collectors.joining(" ")).strip();
  }

  @Override
  public Svg draw(double width) {
    double least = cards.stream()
        .mapToDouble(card -> Math.max(card.leastWidth(), TITLE_SCALE * Text.width(card.title()) + PAD + 1))
        .reduce(LEAST_CARD, Math::max);
    int rows = Math.ceilDiv(cards.size(), Math.max(1, (int) ((width + GAP) / (least + GAP))));
    int columns = Math.ceilDiv(cards.size(), rows);
    double cardWidth = (width - GAP * (columns - 1)) / columns;
    double[] rooms = new double[rows];
    for (int i = 0; i < cards.size(); i++) {
      rooms[i / columns] = Math.max(rooms[i / columns], cards.get(i).height(cardWidth - 2 * PAD));
    }
    List<List<String>> titles =
        cards.stream().map(card -> Text.lines(card.title(), (cardWidth - PAD) / MAX_TITLE_SCALE)).toList();
    List<List<String>> units = cards.stream().map(card -> Text.lines(card.unit(), cardWidth - PAD)).toList();
    double titleExtra = TITLE_LINE * extraLines(titles);
    double head = HEAD + titleExtra + UNIT_LINE * extraLines(units);
    Svg svg = new Svg(width, Arrays.stream(rooms).map(room -> head + room + PAD + GAP).sum() - GAP + 1, label);
    double y = 0;
    for (int i = 0; i < cards.size(); i++) {
      Card card = cards.get(i);
      double x = i % columns * (cardWidth + GAP);
      double room = rooms[i / columns];
      double cardHeight = head + room + PAD;
      svg.rectangle("card", x, y, cardWidth, cardHeight, "");
      for (int line = 0; line < titles.get(i).size(); line++) {
        svg.label("title", x + PAD, y + 20 + TITLE_LINE * line, "start", titles.get(i).get(line),
            cardWidth - PAD);
      }
      for (int line = 0; line < units.get(i).size(); line++) {
        svg.label("unit", x + PAD, y + 36 + titleExtra + UNIT_LINE * line, "start", units.get(i).get(line),
            cardWidth - PAD);
      }
      svg.with(x + PAD, y + head, card.draw(cardWidth - 2 * PAD, room));
      y += (i + 1) % columns == 0 ? cardHeight + GAP : 0;
    }
    return svg;
  }

  private static int extraLines(List<List<String>> texts) {
    return texts.stream().mapToInt(List::size).max().orElse(1) - 1;
  }

  /// A card as a figure for export.
  public record Alone(Card card) implements Chart {
    @Override
    public Svg draw(double width) {
      return card.drawForPrint(width);
    }

    @Override
    public List<PlottedValue> values() {
      return card.values();
    }

    @Override
    public String whiskers() {
      return card.whiskers();
    }
  }
}
