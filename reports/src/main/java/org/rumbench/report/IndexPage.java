package org.rumbench.report;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The index over several runs: each one's question and finding, with a link to its report.
public final class IndexPage {
  private IndexPage() {}

  /// Renders the index, newest run first, and says whether a run is worse than the last one of the same experiment.
  /// Keys are the directories of the runs relative to the page.
  public static String render(Map<String, RunRecord> runs, Map<String, List<StudyView>> studies) {
    List<Map.Entry<String, RunRecord>> newestFirst = runs.entrySet().stream()
        .sorted(Comparator.comparing(
            (Map.Entry<String, RunRecord> entry) -> entry.getValue().provenance().startTime()).reversed())
        .toList();
    StringBuilder sections = new StringBuilder();
    for (int i = 0; i < newestFirst.size(); i++) {
      String directory = newestFirst.get(i).getKey();
      RunRecord run = newestFirst.get(i).getValue();
      Optional<EarlierRun> earlier = EarlierRun.of(run, newestFirst.subList(i + 1, newestFirst.size()));
      sections.append(section(run, studies.getOrDefault(directory, List.of()), link(directory, run),
          earlier.map(IndexPage::against).orElse("")));
    }
    return page("Stored runs", runs.size() + (runs.size() == 1 ? " run" : " runs, newest first"), sections);
  }

  /// Renders the index of a site, in the order given. Each run's directory holds its report and its archive.
  public static String site(SequencedMap<String, RunRecord> runs, Map<String, List<StudyView>> studies) {
    StringBuilder sections = new StringBuilder();
    runs.forEach((directory, run) -> sections.append(
        section(run, studies.getOrDefault(directory, List.of()), reportAndData(directory), "")));
    return page("Results", "", sections);
  }

  /// The address of a run's report; `root` leads to the directory that holds the runs.
  static String report(String root, String directory) {
    return root + EnvironmentSection.link(directory) + "/" + RunStore.REPORT_FILE;
  }

  private static String reportAndData(String directory) {
    String name = Text.escape(EnvironmentSection.link(directory));
    String archive = name.replace('/', '-') + RunArchive.SUFFIX;
    return "<a href=\"" + Text.escape(report("./", directory)) + "\">Full report</a> · "
        + "<a href=\"./" + name + "/" + archive + "\">Raw data</a>";
  }

  private static String page(String title, String lead, CharSequence sections) {
    return Page.html("Rumbench: " + title.toLowerCase(Locale.ROOT),
        "<main class=\"overview\">\n<header><p class=\"brand\">Rumbench</p><h1>" + title + "</h1>"
            + Page.paragraph("lead", lead) + "</header>\n" + sections + "</main>\n");
  }

  private static String section(RunRecord run, List<StudyView> studies, String links, String comparison) {
    RunAnswer answer = WhatIf.answer(run, studies);
    return "<section><h2>" + Text.escape(run.experiment().question()) + "</h2>\n"
        + "<p class=\"note\">" + links + Text.escape(origin(run)) + "</p>\n"
        + Page.paragraph("answer", answer.sentence().isEmpty() ? "Nothing was measured." : answer.sentence())
        + Page.paragraph("note", answer.details()) + WarningLine.html(answer.warnings())
        + comparison + "</section>\n";
  }

  private static String origin(RunRecord run) {
    Provenance source = run.provenance();
    return " · " + Text.moment(source.startTime()) + " · " + source.host() + " · " + source.cpu()
        + String.format(Locale.ROOT, " · commit %.12s", source.commit())
        + (source.isDirty() ? " with uncommitted changes" : "");
  }

  private static String link(String directory, RunRecord run) {
    return "<a href=\"" + Text.escape(report("./", directory)) + "\">" + Text.escape(run.id()) + "</a>";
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
