package org.rumbench.report;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.PairedFinding;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFiles;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// The page of one run: self-contained, readable without a network, a pure function of what was stored.
public final class ReportPage {
  /// Begins a line of a plan that says what was assumed or ignored.
  private static final String NOTICE = "notice";

  /// What a page gets from beside the record: the tails over time, finished HTML, and a quickstart's simulation.
  ///
  /// @param simulated the view of that simulation, if it has the run's only tails
  private record Extras(
      Map<String, SortedMap<Double, Double>> tails, String departures, RawFiles files, String siteLinks,
      Optional<TailSimulation> simulation, Optional<View> simulated) {
    static final Extras NONE = new Extras(Map.of(), "", RawFiles.NONE, "", Optional.empty(), Optional.empty());

    static Extras of(StoredRun run, View view, String departures, RawFiles files, String siteLinks) throws IOException {
      StoredRun other = run.simulatedTails().orElse(null);
      Optional<View> simulated = other == null ? Optional.empty() : Optional.of(view.ofOther(other, histograms(other)));
      return new Extras(TailOverTime.of(other == null ? run : other), departures, files, siteLinks,
          TailSimulation.of(run), simulated);
    }
  }

  private ReportPage() {}

  /// Renders a stored run, reading its histograms.
  public static String render(StoredRun run) throws IOException {
    return render(run, List.of());
  }

  /// Renders a stored run with a section for each study, for a page in the run's directory.
  public static String render(StoredRun run, List<StudyView> studies) throws IOException {
    return render(run, studies, RunFiles.of(run.directory(), run.directory()));
  }

  /// The same for a page in another directory, whose links lead to the run's.
  public static String render(StoredRun run, List<StudyView> studies, RunFiles files) throws IOException {
    return render(run, studies, new RawFiles(files), "");
  }

  /// The same for a page of a site, which has its raw data in one archive beside it.
  public static String renderBeside(RunFiles files, StoredRun run, List<StudyView> studies, SiteNavigation site)
      throws IOException {
    return render(run, studies, new RawFiles(files), site.html());
  }

  private static String render(StoredRun run, List<StudyView> studies, RawFiles files, String siteLinks)
      throws IOException {
    View view = View.of(run.record(), run.timeline(), histograms(run));
    return render(run.record(), view, studies, Extras.of(run, view, DepartureSection.html(run), files, siteLinks));
  }

  private static Map<String, Histogram> histograms(StoredRun run) throws IOException {
    if (!run.hasHistograms()) {
      return Map.of();
    }
    Map<String, Histogram> histograms = new LinkedHashMap<>();
    for (Cell cell : run.record().cells()) {
      for (Phase phase : cell.phases()) {
        for (LatencySummary latency : phase.latencies()) {
          histograms.put(latency.file(), run.histogram(latency));
        }
      }
    }
    for (Phase phase : Objects.requireNonNullElse(run.record().floor().phases(), List.<Phase>of())) {
      for (LatencySummary latency : phase.latencies()) {
        histograms.put(latency.file(), run.histogram(latency));
      }
    }
    return Collections.unmodifiableMap(histograms);
  }

  /// Renders a run from its parts.
  ///
  /// @param histograms histograms by the file name that latency summaries give; missing ones are left out of curves
  public static String render(RunRecord run, List<TimelineRow> timeline, Map<String, Histogram> histograms) {
    View view = View.of(run, timeline, histograms);
    return render(run, view, List.of(), Extras.NONE);
  }

  /// Draws every figure of a stored run as an SVG file of its own, by file name in the order of the page.
  public static SequencedMap<String, String> figures(StoredRun run, List<StudyView> studies) throws IOException {
    return figures(run, studies, null);
  }

  /// As [#figures(StoredRun, List)], laid out for a printed column if one is given.
  public static SequencedMap<String, String> figures(
      StoredRun run, List<StudyView> studies, @Nullable ColumnWidth column) throws IOException {
    return drawn(run, studies).files(column);
  }

  /// The files of a run's figures by name, and the names of the few that answer its question.
  public record Export(SequencedMap<String, String> files, List<String> answer) {}

  /// Those files, and for each figure its values as CSV and its caption as text.
  public static Export figuresWithData(StoredRun run, List<StudyView> studies, @Nullable ColumnWidth column)
      throws IOException {
    Figures figures = drawn(run, studies);
    SequencedMap<String, String> files = figures.files(column);
    files.putAll(figures.companions());
    return new Export(files, figures.answer(column));
  }

  /// The wanted figures as HTML for a [ManualPage], by file name.
  public static SequencedMap<String, String> embeddedFigures(
      StoredRun run, List<StudyView> studies, Predicate<String> isWanted) throws IOException {
    return drawn(run, studies).embedded(isWanted);
  }

  private static Figures drawn(StoredRun run, List<StudyView> studies) throws IOException {
    View view = View.of(run.record(), run.timeline(), histograms(run));
    String ignored = render(run.record(), view, studies, Extras.of(run, view, "", RawFiles.NONE, ""));
    return view.figures();
  }

  /// `whole` has the variants too, which `view` leaves out.
  private static String render(RunRecord whole, View view, List<StudyView> studies, Extras extras) {
    RunRecord run = view.run();
    RunAnswer answer = WhatIf.answer(whole, studies);
    Optional<WhatIf> whatIf = WhatIf.of(whole);
    String subtitle = new Subtitle(run).line();
    AnswerSection.Parts parts = AnswerSection.html(
        whole, view, answer, subtitle, whatIf.map(WhatIfSection::advisedLines).orElse(""), extras.simulation);
    StringBuilder body = new StringBuilder(header(run, subtitle)).append(parts.first());
    whatIf.ifPresent(each -> body.append(WhatIfSection.html(each)));
    boolean showsTimings = run.experiment().showsTimings();
    studies.stream().filter(StudyView::isLead).forEach(study -> body.append(StudySection.html(view, study, answer)));
    body.append(CheckSection.html(run)).append(GoalSection.html(run));
    body.append(amplification(view)).append(showsTimings ? timings(view, extras) : "");
    body.append(designs(view)).append(parts.later());
    // A ladder's first screen and section already have its tables, and a first screen of two parts is long enough.
    boolean isLadder = studies.stream().anyMatch(study -> study.isLead() && study.name().equals("ladder"));
    boolean isSummaryOpen = !isLadder && extras.simulation.filter(TailSimulation::hasTable).isEmpty();
    body.append(Page.section("summary", "Summary", isSummaryOpen, DetailSection.html(view, answer.table().rivals())
        + Page.folded("Operations and resource use by phase", PhaseTables.html(view))));
    for (StudyView study : studies.stream().filter(each -> !each.isLead()).toList()) {
      View own = extras.simulated.filter(_ -> study.name().equals(TailSimulation.STUDY)).orElse(view);
      body.append(StudySection.html(own, study, answer));
    }
    body.append(DriversSection.html(run));
    View swept = view.ofWorkloads();
    boolean hasSweep = swept.points().equals(view.points()) || !SweptKeys.ofSweeps(view.run()).isEmpty();
    if (!run.experiment().sweepKeys().isEmpty() && hasSweep) {
      body.append(Page.section("sweep", "Sweep", false, SweepSection.html(swept)
          + (swept.points().size() > 1 ? TradeSection.html(swept) : "")));
    }
    body.append(FlameSection.html(run, extras.files));
    body.append(Page.section("outcomes", "Errors", false, PhaseTables.errors(view)));
    body.append(Page.section("floor", "No-op engine", false, showsTimings ? EnvironmentSection.floor(view) : ""));
    boolean hasNotice = Objects.requireNonNullElse(run.experiment().plan(), List.<String>of()).stream()
        .anyMatch(line -> line.startsWith(NOTICE + ": "));
    // The set-up also describes the points that were not chosen.
    boolean isSetUpShort =
        view.points().size() <= 1 && run.provenance().configuration().getOrDefault("points", "").isBlank();
    body.append(extras.departures).append(Page.section("environment", "Set-up", hasNotice && isSetUpShort,
        reading(run) + EnvironmentSection.environment(view) + extras.files.html(run)));
    body.append(Page.section("method", "Method", false, method()));
    return Page.html("Rumbench: " + run.experiment().name() + " on " + run.provenance().host(),
        extras.siteLinks + Page.navigation(body.toString()) + "<main>\n" + body + "</main>\n");
  }

  private static String timings(View measured, Extras extras) {
    View view = extras.simulated.orElse(measured);
    String source = extras.simulated.flatMap(_ -> extras.simulation)
        .map(simulation -> Page.paragraph("note", simulation.heading() + ". These times are modelled.")).orElse("");
    RawFiles files = extras.simulated.isPresent() ? RawFiles.NONE : extras.files;
    String latency = LatencySection.html(view);
    return Page.section("latency", "Latency", latency.isEmpty() ? "" : source + latency + Page.paragraph("note",
            "Curves come from merged histograms of the complete repeats and end at the last percentile with ten "
                + "samples beyond it; the data table has the maximum. " + PairedFinding.droppedRounds(view.run())))
        + Page.section("time", "Over time", view.points().size() == 1,
            source + new TimeOverlay(view, extras.tails).html()
                + Page.folded("Flushes and compactions of each design", TimeSection.html(view, files)));
  }

  private static String amplification(View view) {
    return Page.section(
        "amplification", "Amplification", view.ofWorkloads().points().size() == 1, AmplificationSection.html(view));
  }

  private static String header(RunRecord run, String subtitle) {
    StringBuilder html = new StringBuilder("<header>\n<p class=\"brand\">Rumbench · run ")
        .append(Text.escape(run.id())).append(" · ").append(Text.escape(Text.moment(run.provenance().startTime())))
        .append("</p>\n<h1>")
        .append(Text.escape(run.experiment().question())).append("</h1>\n");
    html.append(Page.paragraph("note", subtitle));
    if (hasSharedLoops(run)) {
      html.append(Page.paragraph("lead",
          "Nodes share event loops here: a slow replica slows the others too, so quorums cannot hide it."));
    }
    return html.append("</header>\n").toString();
  }

  /// Checkboxes for the designs that the charts show; hidden, because they only work with a script.
  private static String designs(View view) {
    List<String> designs = view.designs();
    if (designs.size() < 2) {
      return "";
    }
    StringBuilder html = new StringBuilder("<fieldset class=\"designs\" hidden><legend>Shown in the charts</legend>");
    for (String design : designs) {
      html.append("<label><input type=\"checkbox\" checked value=\"").append(Svg.design(view.style(design)))
          .append("\" name=\"").append(Text.escape(design)).append("\"> ")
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
        .append(term("Throughput", "Successful operations per second, in the throughput phase (max), which is a "
            + "closed loop; without that phase, the saturation throughput. The latency phase (run) offers a "
            + "fixed rate."))
        .append(term("Saturation throughput", "The request rate that would keep the disk fully busy."))
        .append(term("Latency", "Response time from the intended start of an operation, so queueing counts and there "
            + "is no coordinated omission. A percentile with fewer than ten samples beyond it is omitted."))
        .append(term("Update latency", "Of updates, or else of other writes. By default an update reads the record "
            + "first, and put p99 covers the put alone; workload.update=whole-record makes it a blind write."))
        .append(term("Write amplification", "Bytes written to files per key and value byte that clients wrote; "
            + "repairs count in the numerator only. Engine: per replica. Cluster: all replicas per client byte."))
        .append(term("Read amplification", "File reads and file bytes per get, including value logs and blobs. The "
            + "page cache may serve them; disk or device reads are those that it did not."))
        .append(term("Read before write", "File bytes that a replica reads to merge a write with its siblings; 0 for "
            + "blind writes."))
        .append(term("Space amplification", "Disk bytes per live key and value byte. The mean covers the same writes as "
            + "the write amplification and omits preallocated space; the peak includes it, and is that of "
            + (run.cells().stream().anyMatch(cell -> cell.space() != null && cell.space().replicaPeak() != null)
                ? "the fullest replica over those writes"
                : "all nodes together, usually over all phases after loading")
            + ". A final value can be anywhere in a compaction cycle."))
        .append(term("Memory", "A node needs about its peak memory plus any further keys times the memory per key. "
            + "The value per key depends on the number and size of the records, and leaves out an index in the cache, "
            + "such as WiscKey's key tree."))
        .append(term("Burst and settled", "At the end of the last phase, and after all background work has finished. "
            + "The compaction backlog is what was written in between."))
        .append(term("Point, cell and repeat", "A point is one combination of settings. A cell is one measurement of "
            + "one design at one point. A repeat measures all designs once."))
        .append(term("Ageing", "Overwrites that bring a loaded store to a steady state before bytes are counted."))
        .append(term("Turns", "Alternating slices of 250 ms in which the designs run, so that machine noise affects "
            + "all alike."))
        .append(term("* and –", "A warning affects the value; it is missing, for the reason to its left if one "
            + "stands there."))
        .append("</dl></details>\n").toString();
  }

  /// What the run was to do, in the lines that its terminal showed. Notices of what was assumed or ignored come
  /// first, the rest is folded.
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
      Map<String, String> configuration = run.provenance().configurationAt(cell.sweep());
      String loops = configuration.getOrDefault("cluster.eventLoops", "0");
      String nodes = configuration.getOrDefault("cluster.nodes", "1");
      return loops.matches("[1-9][0-9]{0,8}") && nodes.matches("[0-9]{1,9}")
          && Integer.parseInt(loops) < Integer.parseInt(nodes);
    });
  }

  private static Set<String> badges(RunRecord run) {
    Set<String> badges = new TreeSet<>();
    badges.add("page cache " + run.provenance().cache().name().toLowerCase(Locale.ROOT));
    badges.add("repeats " + Conditions.repeats(run));
    for (Cell cell : run.cells()) {
      badges.add("target " + cell.target());
      badges.add("durability " + cell.durability());
      if (!cell.storage().equals(Cell.OWN_STORAGE)) {
        badges.add("storage " + cell.storage());
      }
      badges.add("workload " + cell.workload().spec());
      badges.add("update " + cell.workload().updateMode());
      badges.add(cell.isSimulated() ? "modelled time" : "wall-clock time");
      if (cell.hasEmulatedDisk()) {
        badges.add("emulated disk");
      }
    }
    if (run.provenance().isDirty()) {
      badges.add("source tree had uncommitted changes");
    }
    return badges;
  }

  private static String term(String name, String meaning) {
    return "<dt>" + Text.escape(name) + "</dt><dd>" + Text.escape(meaning) + "</dd>\n";
  }

  private static String method() {
    return Page.paragraph("",
        "Percentiles are read from HdrHistogram logs with three significant digits (error at most "
        + "0.1 %), one per cell, phase, operation type and kind of latency. Histograms of repeats are merged before a "
        + "curve is drawn; percentiles are never averaged. In the summary table each repeat gives one value, and the "
        + "table shows their median. With " + MedianInterval.FEWEST + " or more repeats it has a distribution-free "
        + "confidence interval of at least 95 %, from order statistics; with fewer, only the range. Incomplete repeats "
        + "are excluded, as are the latencies of overloaded phases.")
        + Page.paragraph("", "Written bytes are counted by purpose in the storage layer, accepted bytes at the engine "
            + "interface and at the client. An external cluster reports its own counters. rumbench verify checks the "
            + "sums by purpose, node and second.");
  }
}
