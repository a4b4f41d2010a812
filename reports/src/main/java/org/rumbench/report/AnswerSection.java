package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.RunFinding;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.DrainedThroughput;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.Chart;
import org.rumbench.report.draw.CurveCard;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.GridCard;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// The first screen: the answer, its warnings and its table, and the chart of a sweep or a study. The whole screen is
/// also one drawing, to be saved and passed on.
final class AnswerSection {
  /// Name of the drawing of the whole screen.
  static final String SCREEN = "first screen";
  private static final String DATA = "answer-data-table";
  private static final double WIDTH = 1148;
  /// That of a README.
  private static final double COLUMN_WIDTH = 830;
  private static final double MARGIN = 24;
  private static final double GAP = 12;
  /// A longer table is folded, below the chart.
  private static final int MAX_OPEN_ROWS = 13;
  private static final List<String> RATES = List.of("ladder.max-rate", LoadInterval.KEY);

  private record Line(String style, String text, double height) {}

  private AnswerSection() {}

  /// The first screen, and the folded sections that follow further down: pairs, and a chart of each headline metric.
  record Parts(String first, String later) {}

  /// `whole` has the variants too. `heading` is what ran. `advice` is HTML that follows the sentences.
  static Parts html(
      RunRecord whole, View view, RunAnswer answer, String heading, String advice,
      Optional<TailSimulation> simulation) {
    Optional<NextStep> step = NextStep.of(whole, answer);
    String next = simulation.map(each -> each.nextStep(whole, step, whole.id())).orElse(step)
        .map(AnswerSection::html).orElse("");
    if (view.summaries().isEmpty()) {
      String nothing = Page.paragraph("answer", "Nothing was measured.");
      String first =
          Unfinished.of(whole).map(each -> Page.paragraph("answer", each.sentence()) + nothing + next).orElse(nothing);
      return new Parts(first, "");
    }
    RunFinding finding = new RunFinding(view.run());
    boolean isByWorkload = answer.table().hasDesignsAcross();
    boolean hasChart = !isByWorkload && (view.points().size() > 1 || answer.chart() != null);
    List<Metric> charted = hasChart ? answer.metrics() : List.of();
    List<Metric> rest = Stream.concat(answer.metrics().stream(), Headlines.of(view.run()).stream()).distinct()
        .filter(metric -> !charted.contains(metric) && (view.run().experiment().showsTimings() || !metric.isTimed()))
        .toList();
    AnswerCards cards = AnswerCards.of(view, charted, answer.table());
    AnswerCards others = AnswerCards.of(view, rest, answer.table());
    AnswerCards ratios = RatioCards.ofTurns(view, answer.metrics());

    String chart = figure(view, answer, cards);
    BarTable table = new BarTable(view, answer.table());
    boolean hasCurves = answer.chart() != null || cards.cards().values().stream().anyMatch(CurveCard.class::isInstance);
    boolean isChartFirst =
        isSweep(view) && answer.chart() == null && !chart.isEmpty() && Unfinished.of(whole).isEmpty();
    boolean isTableFirst = !table.isEmpty() && !isByWorkload
        && (chart.isEmpty() || (!hasCurves && !isOfRates(answer) && answer.table().rows().size() <= MAX_OPEN_ROWS));
    if (answer.chart() != null && !chart.isEmpty()) {
      view.figures().markLastAsAnswer();
    }
    String template = "";
    if (isByWorkload) {
      template = keepWorkloads(whole, view, heading, answer);
    } else if (isTableFirst) {
      template = keepScreen(view, heading, answer, table::draw, table.caption(), isChartFirst,
          simulation.filter(TailSimulation::hasTable));
    } else if (!chart.isEmpty()) {
      template = keepScreen(view, heading, answer, answer.chart() == null
          ? width -> Legend.above(picture(cards, answer).draw(width), cards.legend())
          : view.figures().last(), String.join(" ", finding.conditions()), isChartFirst, Optional.empty());
    }
    Stream.of(cards, others).flatMap(each -> each.cards().keySet().stream())
        .forEach(metric -> keepCard(view, answer, metric));
    String question = view.run().experiment().question();
    String ofCards = view.conditionsOf(cards.cards().keySet());
    if (cards.cards().size() > 1 && isOfRates(answer)) {
      view.figures().keep("throughput and tails", question, ofCards, COLUMN_WIDTH, cards.legend(),
          picture(cards, answer), cards.table());
    }
    if (cards.cards().size() > 1 && isScoreboard(cards)) {
      List<String> notes = List.of(Ageings.sentence(view.run()).strip(), Warning.line(answer.warnings()));
      view.figures().keep("scoreboard", question, ofCards, COLUMN_WIDTH, List.of(), width -> screen(view, heading,
          part(List.of(), answer.sentences(), notes, picture(cards, answer).draw(width - 2 * MARGIN))), cards.table());
    }
    ratios.cards().forEach((metric, card) ->
        view.figures().keep(card.title(), view.conditionsOf(List.of(metric)), List.of(), card, ratios.table()));

    String conditions = finding.conditions().stream()
        .map(each -> Page.paragraph("note", each)).collect(Collectors.joining());
    // The only default of a what-if is the first row of its variants.
    boolean isTableOpen = isTableFirst && !isOneDefault(view);
    String open = isTableOpen ? table.html(DATA) : "";
    String measured = isByWorkload
        ? sentences(answer) + table(answer)
        : (isChartFirst ? chart + text(answer, advice) + open : text(answer, advice) + open + chart)
            + (isTableFirst ? "" : belowChart(answer, cards, table));
    String first = "<section id=\"answer\">\n"
        + simulation.map(each -> SimulatedSection.beside(measured, view, each)).orElse(measured)
        + next
        + "<details class=\"data conditions\"><summary>Conditions</summary>\n" + conditions + "</details>\n"
        + template + "</section>\n";
    String pairs = cards(view, answer, ratios) + RatioCards.verdicts(view);
    return new Parts(first, Page.section("pairs", "Pairs", false, pairs)
        + Page.section("metrics", "Charts by metric", false, others.cards().isEmpty() ? "" : cards(view, answer, others)
            + Page.paragraph("note", "Lower is better unless stated, and each card has its own scale. "
                + (isScoreboard(others) ? "A grid omits the rows that have no value, or repeat another. " : "")
                + Warning.line(new RunWarnings(view.run(), rest).ofMarks()))));
  }

  /// Registers the card of one metric, with the data of that metric alone.
  private static void keepCard(View view, RunAnswer answer, Metric metric) {
    AnswerCards alone = AnswerCards.of(view, List.of(metric), answer.table());
    String conditions = (answer.table().omissionsOf(metric) + " " + view.conditionsOf(List.of(metric))).strip();
    view.figures().keep("card " + metric.key(), conditions,
        WarningLegend.append(alone.legend(), view.summaries(), List.of(metric)), alone.cards().firstEntry().getValue(),
        alone.table());
    if (answer.chart() == null && answer.metrics().contains(metric)) {
      view.figures().markLastAsAnswer();
    }
  }

  private static String html(NextStep step) {
    String place = step.isResume() ? " (outside results/runs, give the run's directory instead of its name)" : "";
    return "<p class=\"note next\">%s <code>%s</code>%s</p>\n"
        .formatted(Text.escape(step.lead("")), Text.escape(step.command()), place);
  }

  /// A table of workloads above its legend, its warnings and its data table.
  static String table(RunAnswer answer) {
    ValueTable table = answer.table();
    TableFigure figure = new TableFigure(table);
    boolean isDistinct = table.rivals().run().experiment().hasDistinctRows();
    return (isDistinct && !answer.details().isEmpty() ? Page.paragraph("note", answer.details()) : "")
        + figure.html()
        + Page.paragraph("note", (table.legend(TableFigure.MARK) + " " + (isDistinct ? "" : answer.details())).strip())
        + WarningLine.html(answer.warnings())
        + Figures.data("table", figure.data());
  }

  /// Registers the table as a slide, and then does as [#keepScreen].
  private static String keepWorkloads(RunRecord whole, View view, String heading, RunAnswer answer) {
    TableFigure figure = new TableFigure(answer.table());
    String question = view.run().experiment().question();
    String legend = answer.table().legend(TableFigure.MARK);
    String caption = legend + " " + new Subtitle(view.run()).ofTable() + " " + TableExport.conditions(whole, answer);
    view.figures().keep("table", question + " " + legend, view.conditionsOfAll(), TableFigure.SLIDE, List.of(),
        width -> figure.slide(question, caption, width), null);
    view.figures().markLastAsSlide();
    return keepScreen(view, heading, answer, width -> figure.draw(width, 0), legend, false, Optional.empty());
  }

  private static String belowChart(RunAnswer answer, AnswerCards cards, BarTable table) {
    return isOfRates(answer) && !isScoreboard(cards)
        ? table.html(DATA)
        : Page.folded("Ranking", table.html(DATA));
  }

  /// Whether the answer is the highest rates of a rate sweep, whose table follows their chart.
  private static boolean isOfRates(RunAnswer answer) {
    return answer.table().metrics().stream().limit(1).anyMatch(metric -> RATES.contains(metric.key()));
  }

  /// Named points are no sweep.
  private static boolean isSweep(View view) {
    return view.points().size() > 1 && !SweptKeys.all(view.run()).contains(Goal.POINT);
  }

  private static boolean isOneDefault(View view) {
    return view.summaries().size() == 1
        && view.run().provenance().configuration().keySet().stream().anyMatch(VariantCells::isRecipeKey);
  }

  private static boolean isScoreboard(AnswerCards cards) {
    return cards.cards().values().stream().anyMatch(GridCard.class::isInstance);
  }

  /// Registers the drawing of the whole screen for export, and returns it as a template for the page's script.
  private static String keepScreen(
      View view, String heading, RunAnswer answer, Chart chart, String note, boolean isChartFirst,
      Optional<TailSimulation> simulation) {
    List<String> notes = List.of(answer.details(), Warning.line(answer.warnings()), note);
    Chart screen = width -> {
      Svg picture = chart.draw(width - 2 * MARGIN);
      Svg measured = isChartFirst
          ? picture.above(words(List.of(), answer.sentences(), notes, picture.width()), GAP)
          : part(simulation.map(_ -> TailSimulation.MEASURED).stream().toList(), answer.sentences(), notes, picture);
      return screen(view, heading,
          simulation.map(each -> measured.above(part(view, each, picture.width()), MARGIN)).orElse(measured));
    };
    view.figures().keep(
        SCREEN, view.run().experiment().question(), view.conditionsOfAll(), WIDTH, List.of(), screen, null);
    return "<template id=\"screen\">" + screen.draw(WIDTH).file() + "</template>\n";
  }

  private static String text(RunAnswer answer, String advice) {
    return sentences(answer) + advice + Page.paragraph("note", answer.details())
        + WarningLine.html(answer.warnings());
  }

  private static String sentences(RunAnswer answer) {
    return answer.sentences().stream().map(line -> Page.paragraph("answer", line)).collect(Collectors.joining());
  }

  private static String figure(View view, RunAnswer answer, AnswerCards cards) {
    StudyView.Block chart = answer.chart();
    return chart == null ? cards(view, answer, cards) : StudySection.chart(view, answer.study(), chart);
  }

  private static String cards(View view, RunAnswer answer, AnswerCards cards) {
    // The asterisk in a curve's title does not say which value it is about.
    List<Metric> curves =
        cards.cards().keySet().stream().filter(metric -> cards.cards().get(metric) instanceof CurveCard).toList();
    List<Figures.Key> legend = WarningLegend.append(cards.legend(), view.summaries(), curves);
    String title = cards.cards().values().stream().map(AnswerPicture.Card::title).collect(Collectors.joining("; "));
    return cards.cards().isEmpty()
        ? ""
        : view.figures().plain(
            title, view.conditionsOf(cards.cards().keySet()), legend, picture(cards, answer), cards.table());
  }

  private static Chart picture(AnswerCards cards, RunAnswer answer) {
    AnswerPicture picture = new AnswerPicture("Headline metrics of each design", List.copyOf(cards.cards().values()));
    if (!isScoreboard(cards)) {
      return picture;
    }
    String caption = GridCards.caption(answer.table().rivals())
        + DrainedThroughput.note(List.copyOf(cards.cards().keySet())).map(" "::concat).orElse("");
    return width -> picture.draw(width).above(words(List.of(), List.of(), List.of(caption), width), GAP);
  }

  /// The run, its question and what ran, above `content`, on paper with a margin.
  private static Svg screen(View view, String heading, Svg content) {
    List<Line> lines = new ArrayList<>();
    double width = content.width();
    String question = view.run().experiment().question();
    add(lines, "axis", "Rumbench · " + view.run().id() + " · " + Text.moment(view.run().provenance().startTime()), width, 24);
    add(lines, "question", question, width / 1.8, 27);
    add(lines, "axis", heading, width, 18);
    Svg whole = written(lines, width).above(content, GAP / 2);
    Svg screen = new Svg(width + 2 * MARGIN, whole.height() + 2 * MARGIN, "Rumbench: " + question);
    return screen.rectangle("paper", 0, 0, screen.width(), screen.height(), "").with(MARGIN, MARGIN, whole);
  }

  private static Svg part(View view, TailSimulation simulation, double width) {
    BarTable table = new BarTable(view, simulation.table());
    List<String> notes = List.of(Warning.line(simulation.warnings()), table.caption());
    return part(List.of(simulation.heading()), simulation.sentences(), notes, table.draw(width));
  }

  /// An answer above its picture. Only the two parts of a quickstart's screen have a heading.
  private static Svg part(List<String> headings, List<String> lead, List<String> notes, Svg picture) {
    return words(headings, lead, notes, picture.width()).above(picture, GAP);
  }

  static Svg words(List<String> headings, List<String> lead, List<String> notes, double width) {
    List<Line> lines = new ArrayList<>();
    headings.forEach(each -> add(lines, "question", each, width / 1.8, 27));
    lead.forEach(each -> add(lines, "answer", each, width / 1.35, 24));
    notes.forEach(each -> add(lines, "axis", each, width, 18));
    return written(lines, width);
  }

  private static Svg written(List<Line> lines, double width) {
    Svg svg = new Svg(width, lines.stream().mapToDouble(Line::height).sum(), "");
    double y = 0;
    for (Line line : lines) {
      y += line.height;
      svg.label(line.style, 0, y - 7, "start", line.text);
    }
    return svg;
  }

  /// Adds a text in as many lines as it takes; `room` is the width divided by the relative font size.
  private static void add(List<Line> lines, String style, String text, double room, double height) {
    if (!text.isEmpty()) {
      Text.lines(text, room).forEach(line -> lines.add(new Line(style, line, height)));
    }
  }
}
