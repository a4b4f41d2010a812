package org.rumbench.analysis.answer;

import org.rumbench.analysis.metric.PointSettingTexts;
import org.rumbench.result.RunRecord;

/// What a reader must know before crediting a design with the cost of its scans.
final class ScanRemarks {
  private ScanRemarks() {}

  /// Sentences, each after a space; empty for most workloads.
  static String sentences(RunRecord run) {
    String ofCaches = " A scan reads no file while the deleted records fit in the cache, whose size differs by design.";
    return has(run, "workload.ycsb.scanstart", "head") && hasCaches(run) ? ofCaches : "";
  }

  private static boolean hasCaches(RunRecord run) {
    return !isZero(run, "memory.budgetMiB")
        || run.cells().stream().anyMatch(cell -> !isZero(run, "engine." + cell.design() + ".blockCacheBytes"));
  }

  /// Whether the run has the setting, and it is 0 at every point.
  private static boolean isZero(RunRecord run, String key) {
    return has(run, key, "0") && PointSettingTexts.of(run, key).allMatch("0"::equals);
  }

  /// Whether the run, or one of its points, has a value.
  private static boolean has(RunRecord run, String key, String value) {
    return PointSettingTexts.of(run, key).anyMatch(value::equalsIgnoreCase);
  }
}
