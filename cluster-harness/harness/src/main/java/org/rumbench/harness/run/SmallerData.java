package org.rumbench.harness.run;

import java.util.Map;
import java.util.Optional;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Finds a size at which a run that was meant for prepared stores is short without them.
final class SmallerData {
  private static final double WANTED_SECONDS = 600;
  private static final double LONG_SECONDS = 900;
  /// A part of the time does not shrink with the data, so the size is corrected a few times.
  private static final int TRIALS = 3;
  /// Less would hardly fill ten memtables.
  private static final long MIN_MEGABYTES = 20;

  private SmallerData() {}

  /// A line of the plan; empty if the run has prepared stores, did not ask for them, or is short.
  static Optional<String> notice(PlannedRun run, int cores) {
    ExperimentPlan plan = run.plan();
    boolean lacksStores = MethodKeys.PREPARED.in(plan.base()).equals("on")
        && WorkloadSettings.DATA_BYTES.isOn(plan.base())
        && plan.cells().stream().noneMatch(cell -> cell.script().startsPrepared());
    if (!lacksStores || seconds(plan, cores) <= LONG_SECONDS) {
      return Optional.empty();
    }
    PlannedCell first = plan.cells().getFirst();
    double nodeBytes = (double) WorkloadSettings.workload(first.configuration()).loadedBytes()
        / MemoryBudget.nodesPerCopy(first.configuration());
    long megabytes = Math.round(nodeBytes / 1e6);
    double seconds = seconds(plan, cores);
    try {
      for (int trial = 0; trial < TRIALS; trial++) {
        megabytes = Math.max(MIN_MEGABYTES, Math.round((double) megabytes * WANTED_SECONDS / seconds));
        seconds = seconds(run.with(Map.of(WorkloadSettings.DATA_BYTES.name(), megabytes + "MB")).plan(), cores);
      }
    } catch (UserException _) {
      return Optional.empty(); // Other settings rule that size out.
    }
    return seconds >= seconds(plan, cores) ? Optional.empty() : Optional.of("notice: without prepared stores, --data "
        + megabytes + "MB would take about " + TimeForecast.text(seconds));
  }

  private static double seconds(ExperimentPlan plan, int cores) {
    return TimeForecast.seconds(plan, Batch.of(plan, cores));
  }
}
