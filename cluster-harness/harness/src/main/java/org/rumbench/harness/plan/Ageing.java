package org.rumbench.harness.plan;

import java.util.List;
import org.rumbench.workload.OperationMix;

/// Overwrites that end the load and are the same for every workload. They give a store the garbage and the sorted runs
/// of long use, which a workload that mostly reads would never produce.
public final class Ageing {
  static final Key<Double> OVERWRITES = Key.decimal("workload.ageing", "0",
          "overwrites that end the load, as a multiple of the records: blind, Zipfian, and the same for every "
              + "workload; their I/O counts towards the load")
      .within(0, 1_000_000)
      .onlyIf(Ageing::isPossible, "a trace and several drivers cannot age a store");

  private static final OperationMix UPDATES = new OperationMix(0, 1, 0, 0, 0, 0, false);

  private Ageing() {}

  private static boolean isPossible(Configuration settings) {
    return !TraceSettings.isOn(settings) && !Share.of(settings).isPart();
  }

  /// The number of overwrites; 0 if the store is not aged.
  public static long operations(Configuration settings) {
    double overwrites = OVERWRITES.in(settings);
    return overwrites > 0 && isPossible(settings)
        ? (long) Math.ceil(overwrites * (double) ExperimentPlan.workload(settings).insertCount())
        : 0;
  }

  /// The overwrites between one wait for background work and the next.
  public static List<WarmUp.Slice> slices(Configuration settings) {
    return WarmUp.slices(UPDATES, operations(settings));
  }

  /// Whether the store is aged for a workload that hardly writes, so that only the ageing has compaction cycles.
  public static boolean replacesWrites(Configuration settings) {
    return operations(settings) > 0 && WarmUp.hasFewWrites(ExperimentPlan.workload(settings).mix());
  }
}
