package org.rumbench.analysis;

import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// What a reader must know before crediting a design with the cost of its scans over deleted records.
final class QueueRemarks {
  private QueueRemarks() {}

  /// Sentences, each after a space; empty for other workloads.
  static String sentences(RunRecord run) {
    boolean hasOwnScans = run.cells().stream()
        .anyMatch(cell -> !cell.hasMark(MarkKind.OWN_COUNTERS) && Metric.SCAN_FILE_READS.of(cell).isPresent());
    String ofRanges = " Our designs step over every key that a range delete covers, whereas RocksDB seeks past them;"
        + " that cost belongs to our implementation, not to the designs.";
    String ofCaches = " A scan reads no file while the deleted records fit in the cache, whose size differs by design.";
    return (hasOwnScans && has(run, "workload.ycsb.deletemethod", "range") ? ofRanges : "")
        + (has(run, "workload.ycsb.scanstart", "head") ? ofCaches : "");
  }

  /// Whether the run, or one of its points, has a value.
  private static boolean has(RunRecord run, String key, String value) {
    return PointSettingTexts.of(run, key).anyMatch(value::equalsIgnoreCase);
  }
}
