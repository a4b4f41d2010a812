package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.analysis.RunComparison;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Text;

/// The first screen: what may be said in a sentence, and small pictures of each figure. The whole screen is also one
/// drawing, to be saved and passed on.
final class AnswerSection {
  /// Name of the drawing of the whole screen.
  static final String SCREEN = "first screen";
  private static final double WIDTH = 1100;
  private static final double MARGIN = 24;

  private record Line(String style, String text, double height) {}

  private AnswerSection() {}

  /// `heading` is what ran, a line each, below the question. Empty when there is no figure to show.
  static String html(View view, List<String> heading) {
    if (view.summaries().isEmpty()) {
      return Page.paragraph("answer", "Nothing was measured.");
    }
    AnswerCards cards = AnswerCards.of(view);
    if (cards.cards().isEmpty()) {
      return "";
    }
    AnswerWords words = AnswerWords.of(view, RunComparison.headlines(view.run()));
    AnswerPicture picture = new AnswerPicture("What each design did and cost", cards.cards());
    Svg screen = screen(view, heading, words, Legend.above(picture.draw(WIDTH), cards.legend()));
    view.figures().keep(SCREEN, screen);
    StringBuilder html = new StringBuilder("<section id=\"answer\">\n");
    if (!words.answer().isEmpty()) {
      html.append(Page.paragraph("answer", words.answer()));
    }
    if (!words.notes().isEmpty()) {
      html.append(Page.paragraph("note", String.join(". ", words.notes())));
    }
    return html.append(view.figures().plain(cards.legend(), picture::draw, cards.table()))
        .append("<template id=\"screen\">").append(screen.file()).append("</template>\n</section>\n").toString();
  }

  private static Svg screen(View view, List<String> heading, AnswerWords words, Svg picture) {
    List<Line> lines = new ArrayList<>();
    add(lines, "axis", "Rumbench · " + view.run().id() + " · " + Text.moment(view.run().provenance().startTime()), 1, 24);
    add(lines, "question", view.run().experiment().question(), 1.8, 27);
    heading.forEach(each -> add(lines, "axis", each, 1, 18));
    add(lines, "answer", words.answer(), 1.35, 24);
    words.notes().forEach(each -> add(lines, "axis", each, 1, 18));
    double height = MARGIN + lines.stream().mapToDouble(Line::height).sum() + 12;
    Svg screen = new Svg(WIDTH + 2 * MARGIN, height + picture.height() + MARGIN, "Rumbench: " + view.run().experiment().question());
    screen.rectangle("paper", 0, 0, screen.width(), screen.height(), "");
    double y = MARGIN;
    for (Line line : lines) {
      y += line.height;
      screen.label(line.style, MARGIN, y - 7, "start", line.text);
    }
    return screen.with(MARGIN, height, picture);
  }

  /// Adds a text in as many lines as it takes, with letters so much larger than the usual ones.
  private static void add(List<Line> lines, String style, String text, double size, double height) {
    if (!text.isEmpty()) {
      Text.lines(text, WIDTH / size).forEach(line -> lines.add(new Line(style, line, height)));
    }
  }
}
