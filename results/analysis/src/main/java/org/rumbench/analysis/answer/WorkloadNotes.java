package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.RunRecord;

/// The conditions below a [WorkloadTable].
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
      notes.add("With under 10 % writes, the tails of gets depend on which compactions they happen to meet, and peak "
          + "space omits the timed phases.");
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && cells.stream().anyMatch(WorkloadTable::isLoadAlone)) {
      notes.add("The load's throughput omits the compactions that it leaves pending.");
    }
    general.stream().filter(note -> !List.of(AnswerTable.MODELLED, AnswerTable.NEEDS_REPEATS).contains(note))
        .forEach(notes::add);
    notes.add(departures(cells));
    notes.add(Headlines.hasBinding(CellSummary.of(run), metrics) ? Headlines.BINDING : "");
    return notes.stream().filter(note -> !note.isEmpty()).toList();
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

  /// Where the run is not what YCSB's own client would do.
  private static String departures(List<Cell> cells) {
    List<String> clauses = new ArrayList<>();
    if (cells.stream().allMatch(cell -> cell.workload().updateMode().equals("whole-record"))) {
      clauses.add("an update writes the whole record without reading it");
    }
    if (cells.stream().anyMatch(AgedStore::isAged)) {
      clauses.add("each store is first aged by overwrites");
    }
    return clauses.isEmpty() ? "" : "Unlike in YCSB, " + String.join(", and ", clauses) + ".";
  }
}
