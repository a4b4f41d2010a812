package org.rumbench.analysis;

import java.util.Set;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// Divides the metrics between the cell that ages a store and the cells that start from it.
final class PreparedMetrics {
  private static final Set<String> OF_AGEING = Set.of("load-throughput", "engine-write", "engine-write-burst",
      "engine-write-load", "cluster-write", "storage-write", "background-read", "engine-space", "engine-space-mean",
      "engine-space-peak", "engine-space-reserved", "cluster-space");

  private PreparedMetrics() {}

  /// Whether the cell is too short for the metric, which its ageing measured.
  static boolean isLeftToAgeing(Metric metric, Cell cell) {
    return AgedStore.isPrepared(cell) && OF_AGEING.contains(metric.key());
  }

  /// Says where the numbers of a run come from; empty without a prepared store.
  static String sentence(RunRecord run) {
    return run.cells().stream().noneMatch(AgedStore::isPrepared)
        ? ""
        : " Write and space amplification are one replica's, under the unsynced overwrites that aged its store."
            + " Reads, throughput and latency are those of a cluster whose replicas started from that store.";
  }
}
