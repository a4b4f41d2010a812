package org.rumbench.harness.run;

import java.nio.file.Path;
import java.util.List;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.planner.ExperimentPlan;

/// Narrows the batches of a plan to what a machine can hold.
///
/// @param freeDiskBytes  in `data.dir`
/// @param isDiskInMemory whether the files there take memory
record Batches(int cores, long memoryMib, long freeDiskBytes, boolean isDiskInMemory) {
  /// The rest is for the page cache, and for what a JVM needs beside its heap.
  private static final double MAX_MEMORY_FRACTION = 0.6;
  /// Simulations need no page cache, but their JVM and this one take so much beside the heaps.
  private static final double MAX_SIMULATED_FRACTION = 0.9;
  private static final double JVM_MIB = 1024;
  /// The forecast of the peak space may be too low.
  private static final double MAX_DISK_FRACTION = 0.8;

  static List<Batch> onThisMachine(ExperimentPlan plan) {
    return onThisMachine(plan, Runtime.getRuntime().availableProcessors());
  }

  static List<Batch> onThisMachine(ExperimentPlan plan, int cores) {
    Path data = RunDirectories.nearestExisting(RunDirectories.plannedData(plan));
    return new Batches(cores, Machine.physicalMemoryBytes() >> 20,
        data.toFile().getUsableSpace(), Machine.isInMemory(data)).of(plan);
  }

  List<Batch> of(ExperimentPlan plan) {
    return Batch.of(plan, cores).stream().map(batch -> narrowed(plan, batch)).filter(Batch::isWorthwhile).toList();
  }

  private Batch narrowed(ExperimentPlan plan, Batch widest) {
    Batch batch = widest;
    while (batch.width() > 1 && !fits(plan, batch)) {
      batch = batch.narrower();
    }
    return batch;
  }

  private boolean fits(ExperimentPlan plan, Batch batch) {
    double diskBytes = DiskForecast.during(plan, batch);
    double neededMib = (double) batch.memoryMib() + (isDiskInMemory ? diskBytes / (1 << 20) : 0);
    double usableMib = batch.isSimulated()
        ? MAX_SIMULATED_FRACTION * (double) memoryMib - JVM_MIB
        : MAX_MEMORY_FRACTION * (double) memoryMib;
    return neededMib <= usableMib && diskBytes <= MAX_DISK_FRACTION * (double) freeDiskBytes;
  }
}
