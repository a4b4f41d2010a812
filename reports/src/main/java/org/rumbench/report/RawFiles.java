package org.rumbench.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.RunFiles;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The links of a page to the files of its run. A page names no others.
record RawFiles(RunFiles files) {
  static final RawFiles NONE = new RawFiles(new RunFiles("", _ -> false, Optional.empty(), false));

  /// A link with this text; empty if the file is not there.
  Optional<String> link(String name, String text) {
    return Optional.of(name).filter(files.exists())
        .map(_ -> "<a href=\"./" + Text.escape(address(name)) + "\">" + Text.escape(text) + "</a>");
  }

  private String address(String name) {
    return EnvironmentSection.link(files.folder() + name);
  }

  /// A sentence on where to find the events that `run.json` only sums.
  String whereEventsAre() {
    return files.isSummary()
        ? "This archive has only their sums."
        : "They are too many to draw; " + link(RunStore.EVENTS_FILE, RunStore.EVENTS_FILE)
            .map(file -> file + " lists them.").orElse("the raw data have them.");
  }

  /// Links to the archive, or else to each file.
  String html(RunRecord run) {
    return files.archive().flatMap(name -> link(name, name)).map(file -> "<p>Raw data: " + file + "</p>\n")
        .orElseGet(() -> list(run))
        + Page.paragraph("note", files.isSummary() ? "This is a summary of the run, without its histograms." : "");
  }

  private String list(RunRecord run) {
    Stream<String> tables = Stream.of(RunStore.RECORD_FILE, RunStore.TIMELINE_FILE, RunStore.SUMMARY_FILE,
        RunStore.PERCENTILES_FILE, RunStore.EVENTS_FILE);
    Stream<String> settings = run.cells().stream().map(cell -> cell.id() + RunStore.SETTINGS_SUFFIX);
    Stream<LatencySummary> latencies = Stream.concat(run.floor().latencies().stream(),
        run.cells().stream().flatMap(cell -> cell.phases().stream()).flatMap(phase -> phase.latencies().stream()));
    List<String> links = Stream.concat(Stream.concat(tables, settings), latencies.map(LatencySummary::file))
        .distinct().flatMap(name -> link(name, name).stream()).toList();
    String items = links.stream().map(link -> "<li>" + link + "</li>").collect(Collectors.joining());
    return Page.folded(
        "Raw data: " + links.size() + " files", items.isEmpty() ? "" : "<ul class=\"files\">" + items + "</ul>");
  }
}
