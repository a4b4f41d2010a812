package org.rumbench.harness.plan.sizing;

import java.util.Locale;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Fits a cluster's limit on the size of a record to the workload or the trace.
public final class RecordLimit {
  private static final String KEY = "cluster.maxRecordBytes";
  /// The highest limit of our own nodes.
  private static final int MAX_BYTES = 1 << 20;

  private RecordLimit() {}

  /// Raises the limit to the largest record.
  public static void derive(PointSettings point) {
    Configuration settings = point.current();
    long neededBytes = WorkloadSettings.workload(settings).greatestRecordBytes();
    if (!settings.target().isBare() && neededBytes > settings.longOf(KEY) && isPossible(settings, neededBytes)) {
      point.derive(Rule.RECORD_LIMIT, KEY, neededBytes);
    }
  }

  /// Refuses a workload whose largest record the cluster would reject.
  public static void check(Configuration settings, WorkloadSpec workload) {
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
