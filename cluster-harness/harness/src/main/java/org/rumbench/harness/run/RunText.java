package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.DetailTables;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.PairedFinding;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.RunFinding;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.VariantCells;
import org.rumbench.study.Studies;

/// The results of a run for the terminal: what `run` prints at its end, and what `results show` prints.
public final class RunText {
  static final int COLUMNS = 120;
  /// The width of the first screen.
  static final int TABLE_COLUMNS = 100;
  /// A longer amplification table is left to the details.
  private static final int MAX_SUMMARY_ROWS = 24;
  private static final Pattern PASTED = Pattern.compile("add --[^()]+(?=\\))|\\./rumbench (run )?\\S+");
  private static final char GLUE = '\u00a0';

  private RunText() {}

  /// The first screen, then the goals, the conditions and all tables. Checks come last, where they stay on the screen.
  public static String render(AnsweredRun answered) {
    StoredRun run = answered.completed();
    RunRecord record = VariantCells.defaults(run.record());
    List<StudyView> studies = answered.studies();
    RunAnswer answer = answered.answer();
    List<String> parts = new ArrayList<>(answer(run.record(), answer, false));
    parts.add(wrapEach(NextStep.alternatives(record, answer).stream()));
    parts.add(wrapEach(Warning.details(answer.warnings()).stream()));
    parts.add(WhatIfText.render(run.record()));
    parts.add(GoalTable.render(record));
    studies.stream().filter(StudyView::isLead).forEach(study -> parts.add(study(study, answer)));
    parts.add(wrap(String.join(" ", new RunFinding(record).conditions())));
    parts.add(RatioTable.render(new PairedFinding(record, answer.metrics())));
    parts.add(DetailText.render(record));
    studies.stream().filter(study -> !study.isLead()).forEach(study -> parts.add(study(study, answer)));
    parts.add(CheckTable.render(record));
    return withSimulation(answered, paragraphs(parts));
  }

  /// The answer, the findings of the leading studies, and the goals and checks.
  public static String firstScreen(AnsweredRun answered) {
    return brief(answered, false);
  }

  /// The first screen with the amplification table, and with the remedies and causes of its warnings.
  public static String summary(AnsweredRun answered) {
    return brief(answered, true);
  }

  private static String brief(AnsweredRun answered, boolean isSummary) {
    StoredRun run = answered.completed();
    List<StudyView> studies = answered.studies();
    RunAnswer answer = answered.briefAnswer();
    List<String> parts = new ArrayList<>(answer(run.record(), answer, true));
    if (!isSummary) {
      parts.add(wrapEach(Stream.of(Warning.line(answer.warnings()))));
    }
    StudyView answering = answer.study();
    if (answering != null && answer.table().isEmpty()) {
      answering.blocks().stream().filter(block -> !(block instanceof StudyView.Note)).map(RunText::block)
          .filter(text -> !text.isEmpty()).findFirst().ifPresent(parts::add);
    }
    studies.stream().filter(study -> study.isLead() && !study.equals(answering))
        .forEach(study -> parts.add(wrap(study.finding())));
    parts.add(WhatIfText.firstScreen(run.record()));
    if (isSummary && answer.table().hasDesignsAcross()) {
      parts.add(wrapEach(Warning.lines(answer.warnings()).stream()));
    } else if (isSummary) {
      Rivals rivals = answer.table().rivals();
      boolean isLong = rivals.summaries().size() > MAX_SUMMARY_ROWS;
      parts.add(isLong ? "" : DetailText.render(new DetailTables(rivals).amplification()));
      parts.add(wrapEach(Warning.lines(answer.warnings()).stream()));
      parts.add(wrapEach(Warning.details(answer.warnings()).stream()));
    }
    parts.add(GoalTable.render(run.record()));
    parts.add(CheckTable.render(run.record()));
    return answered.simulation().filter(TailSimulation::hasTable)
        .map(simulation -> headed(answered, QuickstartTable.heading(simulation), paragraphs(parts)))
        .orElseGet(() -> withSimulation(answered, paragraphs(parts)));
  }

  /// Adds the simulated answer of a quickstart to the `measured` one, or says why there is none.
  private static String withSimulation(AnsweredRun run, String measured) {
    TailSimulation simulation = run.simulation().orElse(null);
    if (simulation == null) {
      return measured;
    }
    String sentences = wrapEach(simulation.sentences().stream());
    if (!simulation.hasTable()) {
      return paragraphs(List.of(measured, sentences));
    }
    return paragraphs(List.of(headed(run, TailSimulation.MEASURED, measured),
        underlined(simulation.heading()) + sentences, AnswerText.full(simulation.table()),
        wrapEach(Stream.of(Warning.line(simulation.warnings())))));
  }

  /// That a run is unfinished comes before any heading.
  private static String headed(AnsweredRun run, String heading, String text) {
    return Unfinished.of(run.stored().record()).isEmpty() ? underlined(heading) + text : text;
  }

  private static String underlined(String heading) {
    return heading + "\n" + "-".repeat(heading.length()) + "\n";
  }

  private static List<String> answer(RunRecord run, RunAnswer answer, boolean isBrief) {
    ValueTable table = answer.table();
    String lead = wrapEach(answer.sentences().stream()) + WhatIfText.advisedLines(run);
    if (isBrief && table.hasDesignsAcross()) {
      if (run.experiment().hasDistinctRows()) {
        String setup = new Subtitle(table.rivals().run()).ofTable() + " " + answer.details();
        return List.of(lead, wrap(setup.strip()), AnswerText.byWorkload(table), wrap(table.legend("[ ]")));
      }
      String system = new Subtitle(table.rivals().run()).ofSystem();
      String caption = (table.legend("[ ]") + " " + system + " " + answer.details()).strip();
      return List.of(lead, AnswerText.byWorkload(table), wrapEach(Stream.of(caption)));
    }
    return List.of(
        lead + wrapEach(answer.details().lines()), isBrief ? AnswerText.brief(table) : AnswerText.full(table));
  }

  /// The next step in two lines, if there is one. `duration` plans it, and may return an empty text.
  public static Optional<String> nextStep(AnsweredRun run, boolean isResumable, Function<NextStep, String> duration) {
    RunRecord record = run.completed().record();
    String directory = isResumable ? run.stored().directory().toString() : null;
    Optional<NextStep> own = NextStep.of(record, run.answer(), directory);
    return run.simulation().map(simulation -> simulation.nextStep(record, own, directory)).orElse(own)
        .map(step -> wrap(step.lead(duration.apply(step)), TABLE_COLUMNS) + "  " + step.command() + "\n");
  }

  private static String wrapEach(Stream<String> paragraphs) {
    return paragraphs.map(each -> wrap(ascii(each), TABLE_COLUMNS)).collect(Collectors.joining());
  }

  private static String paragraphs(List<String> parts) {
    return String.join("\n", parts.stream().filter(part -> !part.isEmpty()).toList());
  }

  /// For terminals of any encoding.
  static String ascii(String text) {
    return text.replace("±", "+/-").replace('×', 'x');
  }

  /// Every metric that the run has, by key.
  public static String allMetrics(StoredRun stored) {
    RunRecord run = Studies.complete(stored).record();
    StudyView.MetricTable table =
        new StudyView.MetricTable("All metrics", CellSummary.of(run), MetricCatalogue.of(run));
    return Unfinished.of(run).map(unfinished -> unfinished.sentence() + "\n").orElse("")
        + table(table, metric -> metric.key() + table.heading(metric).substring(metric.title().length()));
  }

  /// The definitions of metrics.
  public static String definitions(List<Metric> metrics) {
    List<List<String>> rows = new ArrayList<>(List.of(List.of("key", "unit", "better", "repeats", "metric")));
    for (Metric metric : metrics) {
      rows.add(List.of(metric.key(), metric.unit(), metric.spec().direction().name().toLowerCase(Locale.ROOT),
          metric.spec().aggregation().name().toLowerCase(Locale.ROOT), metric.title()));
    }
    return TextTable.render(rows, 4);
  }

  private static String rows(StudyView.TextRows table) {
    List<List<String>> lines = Stream.concat(Stream.of(table.headings()), table.rows().stream()).toList();
    return wrap(table.caption()) + TextTable.renderWrapped(COLUMNS, lines);
  }

  /// Without the finding if the answer has stated it.
  private static String study(StudyView study, RunAnswer answer) {
    return study.title() + "\n" + (study.equals(answer.study()) ? "" : wrap(study.finding()))
        + study.blocks().stream().map(RunText::block).collect(Collectors.joining());
  }

  private static String block(StudyView.Block block) {
    return switch (block) {
      case StudyView.MetricTable table -> table(table, table::heading);
      case StudyView.Note note -> wrap(note.text());
      case StudyView.TextRows rows -> rows(rows);
      case StudyView.Grid grid -> rows(grid.asRows());
      case StudyView.Headline _, StudyView.Details _, StudyView.Curves _, StudyView.Stacks _, StudyView.Frontier _,
          StudyView.Labels _ -> "";
    };
  }

  /// Columns that do not fit continue in another table below.
  private static String table(StudyView.MetricTable table, Function<Metric, String> heading) {
    if (table.rows().isEmpty()) {
      return "";
    }
    List<String> headings = Stream.concat(Stream.of("", ""), table.rows().stream().map(heading)).toList();
    StringBuilder text = new StringBuilder(wrap(table.caption() + "; " + table.rule()));
    List<List<String>> columns = new ArrayList<>(List.of(headings));
    for (CellSummary summary : table.columns()) {
      List<String> column = new ArrayList<>(List.of(summary.pointName(), summary.design()));
      table.rows().forEach(metric -> column.add(ascii(DetailText.text(Value.alone(metric, summary))).strip()));
      if (columns.size() > 1 && columns.stream().mapToInt(RunText::width).sum() + width(column) > COLUMNS) {
        text.append(sideBySide(columns)).append('\n');
        columns.subList(1, columns.size()).clear();
      }
      columns.add(column);
    }
    String warnings = Warnings.words(table.columns().stream()
        .flatMap(summary -> table.rows().stream().map(metric -> Value.alone(metric, summary)))
        .filter(Value::hasWarning).flatMap(value -> value.warnings().stream())
        .toList());
    return text + sideBySide(columns) + (warnings.isEmpty() ? "" : "* affected by a warning: " + warnings + "\n");
  }

  private static int width(List<String> column) {
    return column.stream().mapToInt(String::length).max().orElse(0) + 2;
  }

  private static String sideBySide(List<List<String>> columns) {
    // TextTable aligns its last column to the left, so that one stays empty.
    return TextTable.render(IntStream.range(0, columns.getFirst().size())
        .mapToObj(row -> Stream.concat(columns.stream().map(column -> column.get(row)), Stream.of("")).toList())
        .filter(row -> !String.join("", row).isEmpty()).toList(), 1);
  }

  /// A response time with its unit.
  static String time(long nanos) {
    if (nanos < 1_000_000) {
      return String.format(Locale.ROOT, "%.0f us", nanos / 1e3);
    }
    return nanos < 1_000_000_000
        ? String.format(Locale.ROOT, "%.1f ms", nanos / 1e6)
        : String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }

  /// A paragraph in lines that fit the terminal.
  static String wrap(String paragraph) {
    return wrap(paragraph, COLUMNS);
  }

  /// Words that [#wrap] keeps on one line.
  static String unbroken(String words) {
    return words.replace(' ', GLUE);
  }

  /// Commands and the options of a remedy stay on one line, so that they can be pasted.
  static String wrap(String paragraph, int width) {
    return PASTED.matcher(paragraph).replaceAll(found -> Matcher.quoteReplacement(unbroken(found.group())))
        .replaceAll("(.{1," + width + "}|\\S+)(?:\\s+|$)", "$1\n").replace(GLUE, ' ');
  }
}
