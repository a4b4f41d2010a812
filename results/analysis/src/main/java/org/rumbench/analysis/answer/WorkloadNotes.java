package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.recorded.RecordedPlan;
import org.rumbench.analysis.text.Names;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The conditions below a [WorkloadTable], and that on updates below any table.
final class WorkloadNotes {
  private WorkloadNotes() {}

  /// The `general` notes are those of any answer.
  static List<String> of(RunRecord run, List<Metric> metrics, List<String> general) {
    List<Cell> cells = run.cells().stream().filter(Cell::isComplete).toList();
    List<String> notes = new ArrayList<>(List.of("Lower is better unless stated.", target(run, cells)));
    if (cells.stream().anyMatch(AgedStore::isPrepared)) {
      boolean hasLoad = cells.stream().anyMatch(WorkloadTable::isLoadAlone);
      notes.add("The amplification of " + (hasLoad ? "" : "the load and of ") + "overwrites comes from the prepared "
          + "stores: one engine per design, without the cluster. It does not hold for inserts into an aged store.");
    }
    if (metrics.stream().anyMatch(Metric::isLatency) && cells.stream().anyMatch(AgedStore::hardlyWritesInRun)) {
      notes.add("With under 10 % writes, peak space omits the timed phases.");
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && cells.stream().anyMatch(WorkloadTable::isLoadAlone)) {
      notes.add("The load's throughput omits the compactions that it leaves pending.");
    }
    notes.add(metrics.stream().anyMatch(Metric::isLatency) ? withoutLatency(run) : "");
    List<String> replaced = List.of(AnswerTable.MODELLED, blindUpdates(run).orElse(""));
    general.stream().filter(note -> !replaced.contains(note)).forEach(notes::add);
    notes.add(departures(cells));
    notes.add(Headlines.hasBinding(CellSummary.of(run), metrics) ? Headlines.BINDING : "");
    return notes.stream().filter(note -> !note.isEmpty()).toList();
  }

  /// Names the workloads that have no row of latencies for lack of that phase.
  private static String withoutLatency(RunRecord run) {
    List<String> points = CellSummary.of(run).stream()
        .filter(each -> each.shown().isComplete() && each.shown().phase(Phase.MAX).isPresent())
        .filter(each -> each.shown().phase(Phase.RUN).isEmpty())
        .map(CellSummary::pointName).distinct().toList();
    return points.isEmpty() ? "" : "No latency phase ran for " + Names.list(points) + ".";
  }

  private static String target(RunRecord run, List<Cell> cells) {
    Map<String, String> settings = run.provenance().configuration();
    String store = cells.stream().allMatch(cell -> cell.topLayer() == Layer.ENGINE)
        ? "one engine without a cluster"
        : "replication factor %s, R=%s, W=%s".formatted(settings.getOrDefault("cluster.replicas", "unknown"),
            settings.getOrDefault("cluster.readQuorum", "unknown"),
            settings.getOrDefault("cluster.writeQuorum", "unknown"));
    if (cells.stream().noneMatch(Cell::isSimulated)) {
      return "Measured: " + store + ".";
    }
    String device = settings.getOrDefault("device", "none");
    return "Simulated" + (device.equals("none") ? "" : " on " + device + " disks") + ", so times are modelled: "
        + store + ".";
  }

  /// Empty without blind updates. The puts of a trace have no other meaning.
  static Optional<String> blindUpdates(RunRecord run) {
    boolean isBlind =
        RecordedPlan.facts(run).traces().isEmpty() && run.cells().stream().anyMatch(WorkloadNotes::hasBlindUpdates);
    return Optional.of("Results are for blind updates" + extent(run.cells()) + ".").filter(_ -> isBlind);
  }

  private static String extent(List<Cell> cells) {
    return cells.stream().filter(WorkloadNotes::hasUpdates).allMatch(WorkloadNotes::hasBlindUpdates)
        ? ""
        : " at some points";
  }

  private static boolean hasBlindUpdates(Cell cell) {
    return hasUpdates(cell) && cell.workload().updateMode().equals("whole-record");
  }

  /// The overwrites that age a store are not the workload's.
  private static boolean hasUpdates(Cell cell) {
    return !AgedStore.isAgeing(cell) && cell.phases().stream().filter(Phase::isMeasured)
        .flatMap(phase -> phase.operations().stream())
        .anyMatch(count -> count.operation().equals("UPDATE") && count.ok() > 0);
  }

  /// Where the run is not what YCSB's own client would do.
  private static String departures(List<Cell> cells) {
    List<String> clauses = new ArrayList<>();
    if (cells.stream().anyMatch(WorkloadNotes::hasBlindUpdates)) {
      clauses.add("blind updates write the whole record without reading it" + extent(cells));
    }
    if (cells.stream().anyMatch(AgedStore::isAged)) {
      clauses.add("each store is first aged by overwrites");
    }
    return clauses.isEmpty() ? "" : "Unlike in YCSB, " + String.join(", and ", clauses) + ".";
  }
}
