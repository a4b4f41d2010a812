package org.rumbench.analysis.csv;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Cell;
import org.rumbench.result.Compaction;
import org.rumbench.result.CsvText;
import org.rumbench.result.Event;
import org.rumbench.result.EventFile;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Latency distributions and events as tables for other tools.
public final class DetailCsv {
  private static final String CELL_COLUMNS = "cell,design,point,repeat,phase,";
  private static final List<Double> PERCENTILES =
      List.of(1.0, 5.0, 10.0, 25.0, 50.0, 75.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.8, 99.9, 99.95, 99.99, 99.999, 100.0);

  private DetailCsv() {}

  /// A row for each percentile of each histogram that has ten samples beyond it, and one for the maximum. A cell
  /// that ran side by side has none. `latencyNanos` includes the `disturbedRounds`; `keptLatencyNanos` is without them,
  /// as in the tables, and empty where that is not known. A quickstart's simulated latency phase follows.
  public static String percentiles(StoredRun run) throws IOException {
    StringBuilder csv = new StringBuilder(
        CELL_COLUMNS + "operation,kind,count,percentile,latencyNanos,disturbedRounds,keptLatencyNanos\n");
    for (Cell cell : run.record().cells()) {
      appendPhases(csv, "", run, cell, cell.ranSideBySide() ? List.of() : cell.phases());
    }
    StoredRun simulated = run.simulatedTails().orElse(null);
    if (simulated != null && simulated.hasHistograms()) {
      for (Cell cell : simulated.record().cells()) {
        List<Phase> phases = cell.phase(Phase.RUN).stream().toList();
        appendPhases(csv, RunStore.SIMULATION_DIRECTORY + "/", simulated, cell, phases);
      }
    }
    return csv.toString();
  }

  /// `folder` precedes the id of the cell.
  private static void appendPhases(StringBuilder csv, String folder, StoredRun run, Cell cell, List<Phase> phases)
      throws IOException {
    for (Phase phase : phases) {
      for (LatencySummary latency : phase.latencies().stream().filter(each -> each.count() > 0).toList()) {
        appendRows(csv, folder, cell, phase, latency, run.histogram(latency));
      }
    }
  }

  private static void appendRows(
      StringBuilder csv, String folder, Cell cell, Phase phase, LatencySummary latency, Histogram all) {
    int dropped = phase.turns() == null ? 0 : phase.turns().droppedRounds().size();
    Optional<PhaseTurns> turns = Optional.ofNullable(phase.turns()).filter(_ -> latency.kind() == LatencyKind.RESPONSE);
    Optional<Histogram> kept =
        dropped == 0 ? Optional.of(all) : turns.flatMap(each -> each.keptResponse(latency.operation()));
    for (double percentile : PERCENTILES) {
      if (supports(latency.count(), percentile)) {
        Optional<Long> keptNanos = kept.filter(each -> supports(each.getTotalCount(), percentile))
            .map(each -> each.getValueAtPercentile(percentile))
            .or(() -> turns.flatMap(each -> storedNanos(each, latency.operation(), percentile)));
        csv.append(folder).append(row(cell, phase.name(), latency.operation(), latency.kind(), latency.count(),
            percentile, all.getValueAtPercentile(percentile), dropped, keptNanos.orElse(null)));
      }
    }
  }

  private static boolean supports(long samples, double percentile) {
    return percentile == 100 || LatencySummary.supports(samples, percentile / 100);
  }

  /// Older runs have only a few percentiles of the kept rounds.
  private static Optional<Long> storedNanos(PhaseTurns turns, String operation, double percentile) {
    return turns.values().stream()
        .filter(each -> operation.equals(each.operation()) && supports(each.samples(), percentile))
        .filter(each -> Math.abs(100 * each.statistic().fraction() - percentile) < 1e-6)
        .map(each -> Math.round(each.value())).findFirst();
  }

  /// Writes a row for each flush, compaction, pause, stall and fault.
  public static void events(StoredRun run, Appendable csv) throws IOException {
    csv.append(CELL_COLUMNS + "node,kind,beginSeconds,endSeconds,readBytes,writtenBytes,")
        .append("action,fromLevel,toLevel,inputBytes,reason\n");
    for (Cell cell : run.record().cells()) {
      for (Event event : cell.events()) {
        csv.append(eventRow(cell, event));
      }
      EventFile.of(run.directory(), cell).forEach(event -> csv.append(eventRow(cell, event)));
    }
  }

  private static String eventRow(Cell cell, Event event) {
    Optional<Compaction> work = Optional.ofNullable(event.compaction());
    return row(cell, event.phase(), event.node(), event.kind(), event.beginSeconds(), event.endSeconds(),
        event.readBytes(), event.writtenBytes(), work.map(Compaction::action).orElse(null),
        work.map(Compaction::fromLevel).orElse(null), work.map(Compaction::toLevel).orElse(null),
        work.map(Compaction::inputBytes).orElse(null), work.map(Compaction::reason).orElse(null));
  }

  private static String row(Cell cell, @Nullable Object... fields) {
    return CsvText.line(Stream.concat(Stream.of(cell.id(), cell.design(), cell.pointName(), cell.repeat()), Stream.of(fields)));
  }
}
