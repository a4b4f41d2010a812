package org.rumbench.report;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.analysis.RunComparison;
import org.rumbench.analysis.StudyView;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The index over several stored runs, newest first: each one's question, answer and chart, and whether it is worse than
/// the last run of the same experiment.
public final class IndexPage {
  private IndexPage() {}

  /// Renders the index; keys are the directories of the runs relative to the page.
  public static String render(Map<String, RunRecord> runs, Map<String, List<StudyView>> studies) {
    List<Map.Entry<String, RunRecord>> newestFirst = runs.entrySet().stream()
        .sorted(Comparator.comparing(
            (Map.Entry<String, RunRecord> entry) -> entry.getValue().provenance().startTime()).reversed())
        .toList();
    StringBuilder body = new StringBuilder("<main class=\"overview\">\n<header><p class=\"brand\">Rumbench</p><h1>Stored runs</h1>")
        .append(Page.paragraph("lead", runs.size() + (runs.size() == 1 ? " run" : " runs, newest first")))
        .append("</header>\n");
    for (int i = 0; i < newestFirst.size(); i++) {
      Map.Entry<String, RunRecord> entry = newestFirst.get(i);
      View view = new View(entry.getValue(), List.of(), Map.of(), CellSummary.of(entry.getValue()), new Figures(false, "r" + i + "f"));
      body.append(run(entry.getKey(), view, studies.getOrDefault(entry.getKey(), List.of()),
          EarlierRun.of(entry.getValue(), newestFirst.subList(i + 1, newestFirst.size()))));
    }
    return Page.html("Rumbench: stored runs", body.append("</main>\n").toString());
  }

  /// A run on a results page, under a heading that it may share with its neighbours.
  public record Result(String heading, String directory, RunRecord run, List<StudyView> studies) {}

  /// Renders a page for readers who do not know Rumbench, with the runs in the order given.
  public static String results(List<Result> results) {
    List<String> headings = results.stream().map(Result::heading).distinct().toList();
    StringBuilder contents = new StringBuilder();
    StringBuilder sections = new StringBuilder();
    for (String heading : headings) {
      String id = "result-" + (headings.indexOf(heading) + 1);
      contents.append("<li><a href=\"#" + id + "\">").append(Text.escape(heading)).append("</a></li>\n");
      sections.append("<section id=\"" + id + "\"><h2>").append(Text.escape(heading)).append("</h2>\n");
      IntStream.range(0, results.size()).filter(i -> results.get(i).heading.equals(heading))
          .forEach(i -> sections.append(result(results.get(i), "r" + i + "f")));
      sections.append("</section>\n");
    }
    return Page.html("Rumbench: results", "<main class=\"overview\">\n<header><h1>Rumbench results</h1>"
        + Page.paragraph("lead", "Rumbench is a benchmark for storage engines. It runs LSM trees, Bitcask, WiscKey "
            + "and RocksDB under the same workload, memory and durability, alone or in a Dynamo-style cluster, and "
            + "measures what each writes, reads and stores, and its tail latency.")
        + "<ol>\n" + contents + "</ol></header>\n" + sections + "</main>\n");
  }

  private static String result(Result result, String idPrefix) {
    RunRecord run = result.run;
    View view = new View(run, List.of(), Map.of(), CellSummary.of(run), new Figures(false, idPrefix));
    String question = run.experiment().question();
    String place = "./" + Text.escape(EnvironmentSection.link(result.directory));
    return (question.equals(result.heading) ? "" : "<h3>" + Text.escape(question) + "</h3>\n")
        + AnswerSection.overview(view, RunAnswer.of(run, result.studies))
        + "<p class=\"note\"><a href=\"" + place + "/" + RunStore.REPORT_FILE + "\">Full report</a> · <a href=\""
        + place
        + "/" + Text.escape(EnvironmentSection.link(result.directory)) + RunArchive.SUFFIX + "\">Raw data</a>"
        + Text.escape(origin(run)) + "</p>\n";
  }

  private static String origin(RunRecord run) {
    Provenance source = run.provenance();
    return " · " + Text.moment(source.startTime()) + " · " + source.host() + " · " + source.cpu()
        + String.format(Locale.ROOT, " · commit %.12s", source.commit())
        + (source.isDirty() ? " with uncommitted changes" : "");
  }

  private static String run(String directory, View view, List<StudyView> studies, Optional<EarlierRun> earlier) {
    RunRecord run = view.run();
    return "<section><h2>" + Text.escape(run.experiment().question()) + "</h2>\n<p class=\"note\">" + link(directory, run)
        + Text.escape(origin(run)) + "</p>\n"
        + AnswerSection.overview(view, RunAnswer.of(run, studies)) + earlier.map(IndexPage::against).orElse("") + "</section>\n";
  }

  private static String link(String directory, RunRecord run) {
    return "<a href=\"./" + Text.escape(EnvironmentSection.link(directory)) + "/" + RunStore.REPORT_FILE + "\">"
        + Text.escape(run.id()) + "</a>";
  }

  private static String against(EarlierRun earlier) {
    boolean isWorse = earlier.comparison().isWorse();
    return "<p" + (isWorse ? " class=\"bad\"" : "") + ">Against " + link(earlier.directory(), earlier.run()) + ": "
        + Text.escape(earlier.comparison().summary()) + "</p>\n" + details(earlier.comparison());
  }

  /// Names every regression and changed default.
  static String details(RunComparison comparison) {
    String regressions = Stream.concat(comparison.losses().stream(), comparison.regressions().stream()
        .map(change -> change.design() + ": " + change.metric().title())).distinct().collect(Collectors.joining("; "));
    return (regressions.isEmpty() ? "" : Page.paragraph("note", "Regressed: " + regressions))
        + comparison.changedDefaults().stream().map(each -> Page.paragraph("note", "Changed default: " + each.words()))
            .collect(Collectors.joining());
  }
}
