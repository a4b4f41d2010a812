package org.rumbench.harness.run;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.WorkloadSpec;

/// The lines of a plan on the details of its operations; each is empty where there is nothing to say.
final class OperationText {
  private OperationText() {}

  static String updates(PlannedCell cell) {
    WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
    if (spec.replay() != null || spec.mix().update() == 0) {
      return "";
    }
    return spec.isUpdateReading()
        ? "each reads its record first; --set workload.update=whole-record makes them blind writes"
        : "blind writes of the whole record";
  }

  static String scans(PlannedCell cell) {
    WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
    if (spec.replay() != null || !PhaseWork.hasScans(cell.configuration(), cell.phases())) {
      return "";
    }
    String lengths = spec.minScanLength() == spec.maxScanLength()
        ? "of length " + spec.maxScanLength()
        : "of length " + spec.minScanLength() + " to " + spec.maxScanLength()
            + (spec.isScanZipfian() ? ", mostly short" : "");
    return lengths + (spec.queue().isScanFromHead() ? ", from the first key" : "");
  }

  static String deletes(PlannedCell cell) {
    WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
    OperationMix mix = spec.mix();
    if (spec.replay() != null || mix.delete() == 0) {
      return "";
    }
    if (mix.isDeleteOldest()) {
      int batch = spec.queue().deleteBatch();
      return (batch == 1 ? "the oldest record first" : "the " + batch + " oldest records at a time")
          + (spec.queue().isRangeDelete() ? ", as one range" : "")
          + (mix.netInserts(batch) < 0 ? "; once past the newest, by the key distribution" : "");
    }
    return mix.update() == 0 || spec.isUpdateReading()
        ? "by the key distribution; nothing recreates a deleted record, so more and more find none"
        : String.format(Locale.ROOT, "by the key distribution; in the long run %.0f %% of those records are live",
            100 * mix.update() / (mix.update() + mix.delete()));
  }

  static String keys(PlannedCell cell) {
    WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
    return spec.replay() != null || spec.keyBytes() == 0
        ? ""
        : spec.keyBytes() + " bytes, loaded in " + (spec.isOrdered() ? "key order" : "random order");
  }

  /// The YCSB properties that are set for a cell and have an effect on it.
  static Stream<String> usedProperties(PlannedCell cell) {
    List<String> ignored = WorkloadSettings.workload(cell.configuration()).ignored();
    return cell.configuration().under(KeyNames.YCSB_PREFIX).keySet().stream().filter(name -> !ignored.contains(name));
  }
}
