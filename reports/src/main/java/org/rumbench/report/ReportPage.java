package org.rumbench.report;

import java.io.IOException;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.GoalRow;
import org.rumbench.analysis.MedianInterval;
import org.rumbench.analysis.StudyView;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// The page of one run: self-contained, readable without a network, a pure function of what was stored.
public final class ReportPage {
  /// Begins a line of a plan that says what was assumed or ignored.
  private static final String NOTICE = "notice";

  private ReportPage() {}

  /// Renders a stored run, reading its histograms.
  public static String render(StoredRun run) throws IOException {
    return render(run, List.of());
  }

  /// Renders a stored run with a section for each study.
  public static String render(StoredRun run, List<StudyView> studies) throws IOException {
    return render(View.of(run.record(), run.timeline(), histograms(run)), studies);
  }

  private static Map<String, Histogram> histograms(StoredRun run) throws IOException {
    Map<String, Histogram> histograms = new LinkedHashMap<>();
    for (Cell cell : run.record().cells()) {
      for (Phase phase : cell.phases()) {
        for (LatencySummary latency : phase.latencies()) {
          histograms.put(latency.file(), run.histogram(latency));
        }
      }
    }
    return histograms;
  }

  /// Renders a run from its parts.
  ///
  /// @param histograms histograms by the file name that latency summaries give; missing ones are left out of curves
  public static String render(RunRecord run, List<TimelineRow> timeline, Map<String, Histogram> histograms) {
    return render(View.of(run, timeline, histograms), List.of());
  }

  /// Draws every figure of a stored run as an SVG file of its own, by file name in the order of the page.
  public static SequencedMap<String, String> figures(StoredRun run, List<StudyView> studies) throws IOException {
    View view = View.of(run.record(), run.timeline(), histograms(run));
    String ignored = render(view, studies);
    return view.figures().files();
  }

  private static String render(View view, List<StudyView> studies) {
    RunRecord run = view.run();
    StringBuilder body = new StringBuilder("<main>\n").append(header(run));
    studies.stream().filter(StudyView::isLead).forEach(study -> body.append(StudySection.html(view, study)));
    body.append(AnswerSection.html(view, headlines(run)));
    body.append(designs(view)).append(reading(run));
    studies.stream().filter(study -> !study.isLead()).forEach(study -> body.append(StudySection.html(view, study)));
    List<GoalRow> goals = GoalRow.of(run);
    if (!goals.isEmpty()) {
      body.append(Page.section("goals", "Goals", GoalSection.html(goals)));
    }
    body.append(Page.section("summary", "Summary", SummarySection.html(view)));
    body.append(DriversSection.html(run));
    if (!run.experiment().sweepKeys().isEmpty()) {
      body.append(Page.section("sweep", "Sweep", SweepSection.html(view) + TradeSection.html(view)));
    }
    body.append(Page.section("latency", "Latency", Page.paragraph("note",
        "Each further nine of the percentile has equal room. Curves come from merged histograms of the complete repeats "
            + "and end where the number of operations ends; the last point is the maximum.") + LatencySection.html(view)));
    body.append(Page.section("amplification", "Amplification", AmplificationSection.html(view)));
    body.append(Page.section("time", "Over time", TimeSection.html(view)));
    body.append(FlameSection.html(run));
    body.append(Page.section("outcomes", "Operations and errors", PhaseTables.html(view)));
    body.append(Page.section("floor", "Floor", Page.paragraph("note",
        "What driver, network and machine cost without an engine. No figure below these can be believed.")
        + EnvironmentSection.floor(view)));
    body.append(Page.section("environment", "Environment and configuration",
        EnvironmentSection.environment(view) + EnvironmentSection.files(view)));
    body.append(Page.section("method", "How the figures were made", method()));
    return Page.html("Rumbench: " + run.experiment().name() + " on " + run.provenance().host(),
        body.append("</main>\n").toString());
  }

  private static String header(RunRecord run) {
    StringBuilder html = new StringBuilder("<header>\n<p class=\"brand\">Rumbench · run ")
        .append(Text.escape(run.id())).append(" · ").append(Text.escape(Text.moment(run.provenance().startTime())))
        .append("</p>\n<h1>")
        .append(Text.escape(run.experiment().question())).append("</h1>\n");
    headlines(run).forEach(line -> html.append(Page.paragraph("note", line)));
    if (hasSharedLoops(run)) {
      html.append(Page.paragraph("lead",
          "Nodes share event loops here: a slow replica slows the others too, so quorums cannot hide it."));
    }
    return html.append("</header>\n").toString();
  }

  /// What ran in one line, where the plan was recorded.
  private static List<String> headlines(RunRecord run) {
    List<String> plan = run.experiment().plan();
    return plan == null
        ? List.of()
        : List.of(plan.stream().filter(line -> line.matches("(workload|records|target): .*"))
            .map(line -> line.substring(line.indexOf(": ") + 2).replaceAll("; records chosen [a-z-]+|, storage [a-z]+|; [0-9,]+ .?B with keys", ""))
            .collect(Collectors.joining(" · ")));
  }

  /// Checkboxes for the designs that the charts show; hidden, because they only work with a script.
  private static String designs(View view) {
    List<String> designs = view.designs();
    if (designs.size() < 2) {
      return "";
    }
    StringBuilder html = new StringBuilder("<fieldset class=\"designs\" hidden><legend>Shown in the charts</legend>");
    for (String design : designs) {
      html.append("<label><input type=\"checkbox\" checked value=\"").append(Svg.design(view.style(design))).append("\"> ")
          .append(Text.escape(design)).append("</label> ");
    }
    return html.append("</fieldset>\n").toString();
  }

  /// What ran and what the words mean, for readers who want to know.
  private static String reading(RunRecord run) {
    StringBuilder html = new StringBuilder("<ul class=\"badges\">");
    for (String badge : badges(run)) {
      html.append("<li>").append(Text.escape(badge)).append("</li>");
    }
    html.append("</ul>\n");
    if (!run.experiment().description().isEmpty()) {
      html.append(Page.paragraph("lead", run.experiment().description()));
    }
    html.append(plan(run.experiment().plan()));
    return html.append("<details class=\"list\"><summary>How to read this page</summary>\n<dl>")
        .append(term("Throughput",
            "operations that ended ok per second: max phase as fast as the system goes, run phase at a "
            + "stated rate. Errors are never counted as throughput."))
        .append(term("Response",
            "time from the intended start of an operation to its end, so waiting behind a slow one "
            + "counts. Lower is better; look at p99 and p99.9, not only at the median."))
        .append(term("Update response",
            "of updates, else of inserts or other writes. An update of one field reads the record first; its put alone has a "
            + "column of its own."))
        .append(term("Write amplification",
            "bytes handed to write() per key and value byte of accepted client writes; repairs count as work, not as "
            + "data. The engine row counts one engine's work; the cluster row counts all replicas over the client's "
            + "bytes."))
        .append(term("Read amplification",
            "file reads and file bytes per get, value logs and blobs included; what memory answers costs none. Sources, "
            + "filters and blocks consulted are in the section on amplification."))
        .append(term("Read before a write",
            "file bytes that a replica reads to merge a write with what it has, where keys can have siblings; 0 where "
            + "writes are blind. Reads for users are none of it."))
        .append(term("Space amplification",
            "allocated bytes per live key and value byte; in the cluster row, replicas count."))
        .append(term("Burst and settled",
            "at the end of the last phase, and after all owed background work was done; the debt is what that wrote."))
        .append(term("Grey",
            "the target rate was not met, or nothing was measured: not to be compared. n/a: the design "
            + "cannot do this workload; nothing was emulated."))
        .append("</dl></details>\n").toString();
  }

  /// What the run was to do, in the lines that its terminal showed. Notices of what was assumed or ignored are always
  /// visible, the rest is folded.
  private static String plan(@Nullable List<String> lines) {
    if (lines == null) {
      return "";
    }
    StringBuilder notices = new StringBuilder();
    StringBuilder terms = new StringBuilder();
    for (String line : lines) {
      int colon = line.indexOf(": ");
      String name = colon < 0 ? "" : line.substring(0, colon);
      String text = line.substring(colon < 0 ? 0 : colon + 2);
      if (name.equals(NOTICE)) {
        notices.append(Page.paragraph("note", "Notice: " + text));
      } else {
        terms.append(term(name, text));
      }
    }
    return notices + "<details class=\"list\"><summary>What ran</summary>\n<dl>" + terms + "</dl></details>\n";
  }

  private static boolean hasSharedLoops(RunRecord run) {
    return run.cells().stream().filter(cell -> cell.target().equals("embedded")).anyMatch(cell -> {
      Map<String, String> configuration = new HashMap<>(run.provenance().configuration());
      configuration.putAll(cell.sweep());
      String loops = configuration.getOrDefault("cluster.eventLoops", "0");
      String nodes = configuration.getOrDefault("cluster.nodes", "1");
      return loops.matches("[1-9][0-9]{0,8}") && nodes.matches("[0-9]{1,9}")
          && Integer.parseInt(loops) < Integer.parseInt(nodes);
    });
  }

  private static Set<String> badges(RunRecord run) {
    Set<String> badges = new TreeSet<>();
    badges.add("page cache " + run.provenance().cache().name().toLowerCase(Locale.ROOT));
    badges.add("repeats " + repeats(run));
    for (Cell cell : run.cells()) {
      badges.add("target " + cell.target());
      badges.add("durability " + cell.durability());
      if (!cell.storage().equals(Cell.OWN_STORAGE)) {
        badges.add("storage " + cell.storage());
      }
      badges.add("workload " + cell.workload().spec());
      badges.add("update " + cell.workload().updateMode());
      badges.add(cell.isSimulated() ? "virtual time" : "wall-clock time");
    }
    if (run.provenance().isDirty()) {
      badges.add("source tree had uncommitted changes");
    }
    return badges;
  }

  /// Repeats as measured; where some are missing, out of how many.
  private static String repeats(RunRecord run) {
    IntSummaryStatistics measured = CellSummary.of(run).stream()
        .filter(summary -> !summary.marks().contains(MarkKind.NOT_APPLICABLE))
        .mapToInt(summary -> summary.measured().size())
        .summaryStatistics();
    int planned = run.experiment().repeats();
    if (measured.getCount() == 0 || measured.getMin() == planned) {
      return Integer.toString(planned);
    }
    return (measured.getMin() == measured.getMax() ? "" : measured.getMin() + " to ") + measured.getMax() + " of "
        + planned;
  }

  private static String term(String name, String meaning) {
    return "<dt>" + Text.escape(name) + "</dt><dd>" + Text.escape(meaning) + "</dd>\n";
  }

  private static String method() {
    return Page.paragraph("",
        "Percentiles are read from HdrHistogram logs with three significant digits (error at most "
        + "0.1 %), one per cell, phase, operation type and kind of latency. Histograms of repeats are merged before a "
        + "curve is drawn; percentiles are never averaged. In the summary table each repeat gives one value, and the "
        + "table shows their median. From " + MedianInterval.FEWEST + " repeats on an interval stands below it that holds "
        + "the true median at least 95 times in 100, whatever the distribution: the k-th smallest to the k-th largest "
        + "value, with its exact coverage. Fewer repeats have only their range. Incomplete repeats count nowhere, overloaded "
        + "ones in no latency.")
        + Page.paragraph("",
            "Bytes are counted at the storage boundary by purpose; accepted bytes at the engine interface and "
            + "at the client. A store with servers of its own counts for itself. Sums by purpose, by node and over time are checked by rumbench verify. All raw files lie "
            + "next to this page.");
  }
}
