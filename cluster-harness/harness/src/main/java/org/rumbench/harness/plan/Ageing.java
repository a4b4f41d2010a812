package org.rumbench.harness.plan;

import java.util.List;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.WorkloadSpec;

/// Overwrites that end the load and are the same for every workload. They give a store the garbage and the sorted runs
/// of long use, which a workload that mostly reads would never produce.
final class Ageing {
  static final Key<Double> OVERWRITES = Key.decimal("workload.ageing", "0",
          "overwrites that end the load, as a multiple of the records: blind, Zipfian, and the same for every "
              + "workload; their I/O counts towards the load")
      .within(0, 1_000_000)
      .onlyIf(Ageing::isPossible, "a trace and several drivers cannot age a store");

  static final OperationMix UPDATES = new OperationMix(0, 1, 0, 0, 0, 0, false);

  private Ageing() {}

  private static boolean isPossible(Configuration settings) {
    return !TraceSettings.isOn(settings) && !Share.of(settings).isPart();
  }

  /// None if the store is not aged.
  static List<CellScript.Step> steps(Configuration settings, WorkloadSpec spec) {
    double overwrites = isPossible(settings) ? OVERWRITES.in(settings) : 0;
    return WarmUp.slices(CellScript.Kind.AGEING, UPDATES, (long) Math.ceil(overwrites * (double) spec.insertCount()));
  }
}
