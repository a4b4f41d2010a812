package org.rumbench.result;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// A run loaded from its directory; histograms are read when asked for.
///
/// @param directory run directory
/// @param record content of run.json
/// @param timeline content of timeline.csv
public record StoredRun(Path directory, RunRecord record, List<TimelineRow> timeline) {
  /// Copies the timeline.
  public StoredRun {
    timeline = List.copyOf(timeline);
  }

  /// Reads the histogram that a summary was made from.
  public Histogram histogram(LatencySummary latency) throws IOException {
    return HistogramLog.read(file(directory, latency.file()));
  }

  /// Reads the same interval by interval: response times were kept second by second.
  public List<Histogram> intervals(LatencySummary latency) throws IOException {
    return HistogramLog.intervals(file(directory, latency.file()));
  }

  /// The same without holding them all, and returns their number.
  public int forEachInterval(LatencySummary latency, Consumer<Histogram> action) throws IOException {
    return HistogramLog.forEach(file(directory, latency.file()), action);
  }

  /// Reads what a cell's external engine or store said of its settings; empty if it said nothing.
  public String settings(Cell cell) throws IOException {
    return settings(directory, cell.id());
  }

  /// Reads those settings from a run directory that need not have a record of the cell yet.
  public static String settings(Path directory, String cellId) throws IOException {
    Path file = file(directory, cellId + RunStore.SETTINGS_SUFFIX);
    return Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
  }

  /// Whether a simulated run belongs to it, which may not have started.
  public boolean expectsSimulation() {
    return Files.exists(directory.resolve(RunStore.SIMULATION_MARKER));
  }

  /// Whether that simulation replaces its latency phase. Older quickstarts have both.
  public boolean hasOnlySimulatedTails() {
    return expectsSimulation() && record.cells().stream().allMatch(cell -> cell.phase(Phase.RUN).isEmpty());
  }

  /// The simulated run that has its tails; empty unless it [#hasOnlySimulatedTails], and that run can be read. Its
  /// answer says why not.
  public Optional<StoredRun> simulatedTails() {
    try {
      return hasOnlySimulatedTails() ? simulation() : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Loads the simulated run in its directory; empty if none was published there.
  public Optional<StoredRun> simulation() throws IOException {
    Path simulated = directory.resolve(RunStore.SIMULATION_DIRECTORY);
    return Files.exists(simulated) ? Optional.of(RunStore.load(simulated)) : Optional.empty();
  }

  /// Resolves a file name from a record, which must stay inside the run directory.
  static Path file(Path directory, String name) throws IOException {
    if (name.isEmpty() || name.contains("/") || name.contains("\\") || name.startsWith(".")) {
      throw new IOException("file name leaves the run directory: " + name);
    }
    return directory.resolve(name);
  }

  /// False if all its histogram logs were removed. Such a run has percentiles, but no latency curves.
  public boolean hasHistograms() throws IOException {
    if (RunArchive.isSummary(directory)) {
      return false;
    }
    if (record.cells().stream().flatMap(cell -> cell.phases().stream()).allMatch(each -> each.latencies().isEmpty())) {
      return true;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(file -> file.toString().endsWith(".hlog"));
    }
  }
}
