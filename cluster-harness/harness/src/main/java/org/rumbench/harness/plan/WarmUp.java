package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.harness.plan.CellScript.Kind;
import org.rumbench.harness.plan.CellScript.Step;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The amount of work between loading and the measured phases: the same for every design, so that their amplifications
/// are comparable, and enough for the virtual machine to have compiled the code paths.
///
/// A read-heavy workload would read for very long before it has written enough. The first half of its warm-up therefore
/// omits the reads. The second half has the workload's own mix, so read amplification is measured under that mix.
/// After [Ageing], all of it has that mix.
public final class WarmUp {
  /// Its length.
  public static final Key<Double> OVERWRITES = Key.decimal("workload.overwrites", "3",
      "warm-up writes, as a multiple of the data set; equal for every design, and the basis of amplification; "
          + "0: no warm-up. Skipped if the first phase is limited by operations");

  /// A workload with a smaller share of writes is read-heavy.
  private static final double MIN_WRITE_SHARE = 0.1;
  /// Random draws may yield slightly fewer writes than their share.
  private static final double ALLOWANCE = 1.02;

  /// The warm-up waits for background work this many times: otherwise a fast design would fall behind, merge later, and
  /// so copy less.
  private static final int SLICES = 10;

  private WarmUp() {}

  /// None if the first phase is limited by operations, which is equal work of its own.
  static List<Step> steps(Configuration settings, List<PhasePlan> phases, WorkloadSpec spec) {
    OperationMix mix = spec.mix();
    double perRecord = OVERWRITES.in(settings) / (hasFewWrites(mix) ? 0.5 : writeShare(mix));
    long operations = (long) Math.ceil(ALLOWANCE * perRecord * spec.records());
    if (operations == 0 || (!phases.isEmpty() && settings.longOf(phases.getFirst().name() + ".operations") > 0)) {
      return List.of();
    }
    if (operations >= SLICES && hasFewWrites(mix) && !Ageing.steps(settings, spec).isEmpty()) {
      // The first slice gives the rate at which the rest is paced.
      long first = operations / SLICES;
      return List.of(new Step(Kind.READS, mix, first), new Step(Kind.READS, mix, operations - first));
    }
    // Drivers that share a load cannot change its mix.
    if (!isReadHeavy(mix) || Share.of(settings).isPart()) {
      return slices(Kind.COUNTED, mix, operations);
    }
    List<Step> steps = slices(Kind.COUNTED, withoutReads(mix), operations / 2);
    steps.add(new Step(Kind.READS, mix, operations - operations / 2));
    return steps;
  }

  static List<Step> slices(Kind kind, OperationMix mix, long operations) {
    List<Step> slices = new ArrayList<>();
    for (long done = 0; done < operations; done += slices.getLast().operations()) {
      slices.add(new Step(kind, mix, Math.min(operations - done, operations / SLICES + 1)));
    }
    return slices;
  }

  /// The fraction of the operations that write a record.
  static double writeShare(OperationMix mix) {
    return mix.shareOf(OperationType.UPDATE) + mix.shareOf(OperationType.INSERT)
        + mix.shareOf(OperationType.READ_MODIFY_WRITE);
  }

  static boolean hasFewWrites(OperationMix mix) {
    return writeShare(mix) < MIN_WRITE_SHARE;
  }

  /// Where deletes outnumber the writes, omitting the reads would only empty the store sooner.
  private static boolean isReadHeavy(OperationMix mix) {
    return hasFewWrites(mix) && writeShare(mix) > mix.shareOf(OperationType.DELETE);
  }

  private static OperationMix withoutReads(OperationMix mix) {
    return new OperationMix(
        0, mix.update(), mix.insert(), 0, mix.readModifyWrite(), mix.delete(), mix.isDeleteOldest());
  }
}
