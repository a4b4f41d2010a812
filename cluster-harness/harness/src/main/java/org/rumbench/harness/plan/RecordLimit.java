package org.rumbench.harness.plan;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.rumbench.harness.UserException;
import org.rumbench.workload.WorkloadSpec;

/// Fits a cluster's limit on the size of a record to the workload or the trace.
final class RecordLimit {
  private static final String KEY = "cluster.maxRecordBytes";
  /// The highest limit of our own nodes.
  private static final int MAX_BYTES = 1 << 20;

  private RecordLimit() {}

  /// Raises the limit to the largest record, unless it is set (`explicit`).
  static Configuration effective(Configuration settings, Set<String> explicit) {
    if (settings.target().isBare() || explicit.contains(KEY)) {
      return settings;
    }
    long neededBytes = ExperimentPlan.workload(settings).greatestRecordBytes();
    return neededBytes > settings.longOf(KEY) && isPossible(settings, neededBytes)
        ? settings.with(Map.of(KEY, Long.toString(neededBytes)))
        : settings;
  }

  /// Refuses a workload whose largest record the cluster would reject.
  static void check(Configuration settings, WorkloadSpec workload) {
    long neededBytes = workload.greatestRecordBytes();
    String record = String.format(Locale.ROOT, "workload %s: a record of %,d bytes, with its key, is over ",
        workload.name(), neededBytes);
    UserException.require(isPossible(settings, neededBytes),
        record + "the 1 MiB that a cluster accepts; set target=engine");
    UserException.require(neededBytes <= settings.longOf(KEY), record + String.format(Locale.ROOT,
        "%s %,d; leave that out, or set it to %d", KEY, settings.longOf(KEY), neededBytes));
  }

  private static boolean isPossible(Configuration settings, long recordBytes) {
    return recordBytes <= MAX_BYTES || settings.target().isExternal();
  }
}
