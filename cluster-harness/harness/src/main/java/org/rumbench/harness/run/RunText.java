package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MetricCatalogue;
import org.rumbench.analysis.PairedFinding;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.analysis.RunFinding;
import org.rumbench.analysis.StudyView;
import org.rumbench.analysis.Units;
import org.rumbench.analysis.Warnings;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The results of a run for the terminal: what `run` prints at its end, and `results show` prints again.
public final class RunText {
  static final int COLUMNS = 120;

  private RunText() {}

  /// The goals, the studies that answer the experiment's question, the finding, the summary and the other studies.
  /// Checks come last, where they stay on the screen.
  public static String render(StoredRun stored) {
    return render(stored, false);
  }

  /// If `isBrief`, what fits a screen: of the studies, only the finding and the first table of the leading ones.
  static String render(StoredRun stored, boolean isBrief) {
    StoredRun run = Studies.complete(stored);
    RunFinding finding = new RunFinding(run.record());
    List<StudyView> studies = Studies.views(run);
    List<String> parts = new ArrayList<>(List.of(GoalTable.render(run.record())));
    studies.stream().filter(StudyView::isLead).forEach(study -> parts.add(study(study, isBrief)));
    RunAnswer answer = RunAnswer.of(run.record(), studies);
    parts.add((answer.study() == null ? wrap((answer.sentence() + " " + answer.details()).strip()) : "")
        + wrap(String.join(" ", answer.warnings())) + wrap(String.join(" ", finding.conditions())));
    parts.add(RatioTable.render(new PairedFinding(run.record(), answer.metrics())));
    parts.add(SummaryTable.render(run.record(), isBrief));
    studies.stream().filter(study -> !study.isLead() && !isBrief).forEach(study -> parts.add(study(study, false)));
    parts.add(CheckTable.render(run.record()));
    parts.removeIf(String::isEmpty);
    return String.join("\n", parts);
  }

  /// Every metric that the run has, by key.
  public static String allMetrics(StoredRun stored) {
    RunRecord run = Studies.complete(stored).record();
    StudyView.MetricTable table =
        new StudyView.MetricTable("All metrics", CellSummary.of(run), MetricCatalogue.of(run));
    return table(table, metric -> metric.key() + table.heading(metric).substring(metric.title().length()));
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

  private static String study(StudyView study, boolean isBrief) {
    StringBuilder text = new StringBuilder(study.title()).append('\n').append(wrap(study.finding()));
    List<StudyView.Block> firstTable = study.blocks().stream()
        .filter(block -> block instanceof StudyView.MetricTable || block instanceof StudyView.TextRows
            || block instanceof StudyView.Grid).limit(1).toList();
    for (StudyView.Block block : isBrief ? firstTable : study.blocks()) {
      text.append(switch (block) {
        case StudyView.MetricTable table -> table(table, table::heading);
        case StudyView.Note note -> wrap(note.text());
        case StudyView.TextRows rows -> rows(rows);
        case StudyView.Grid grid -> rows(grid.asRows());
        case StudyView.Headline _, StudyView.Details _, StudyView.Curves _, StudyView.Stacks _, StudyView.Frontier _ -> "";
      });
    }
    return text.toString();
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
      table.rows().forEach(metric -> column.add(value(summary, metric)));
      if (columns.size() > 1 && columns.stream().mapToInt(RunText::width).sum() + width(column) > COLUMNS) {
        text.append(sideBySide(columns)).append('\n');
        columns.subList(1, columns.size()).clear();
      }
      columns.add(column);
    }
    String warnings = Warnings.words(table.columns().stream()
        .flatMap(summary -> table.rows().stream().filter(metric -> summary.estimate(metric).isPresent())
            .flatMap(metric -> summary.doubts(metric).stream()))
        .toList());
    return text + sideBySide(columns) + (warnings.isEmpty() ? "" : "* affected by a warning: " + warnings + "\n");
  }

  private static String value(CellSummary summary, Metric metric) {
    int repeats = summary.measured().size();
    return summary.estimate(metric)
        .map(each -> Units.number(each.median()) + (summary.doubts(metric).isEmpty() ? "" : "*")
            + (each.count() < repeats ? " (" + each.count() + " of " + repeats + ")" : ""))
        .orElse("-");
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

  /// A paragraph in lines that fit the terminal.
  static String wrap(String paragraph) {
    return paragraph.replaceAll("(.{1," + COLUMNS + "}|\\S+)(?:\\s+|$)", "$1\n");
  }
}
