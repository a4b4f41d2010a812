package org.rumbench.study;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.workload.Driver;

/// What a probe may use of its cell.
///
/// @param cell       design, settings and phases
/// @param cellId     prefix for the names of the cell's files
/// @param output     the run directory
/// @param target     counters, events, replicas and fault injection
/// @param driver     the load generator
/// @param time       the cell's clock, real or simulated
/// @param startNanos the start of the cell on that clock
/// @param isStopped  whether the user has interrupted the cell
/// @param onIdle     tells the cell that the probe waits on purpose, which is no hang
/// @param probes     the cell's probes
public record StudyContext(
    PlannedCell cell, String cellId, Path output, MeasuredTarget target, Driver driver, CellTime time, long startNanos,
    BooleanSupplier isStopped, Runnable onIdle, Probes probes) {

  /// The cell's settings.
  public Configuration settings() {
    return cell.configuration();
  }
}
