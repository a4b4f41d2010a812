package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.List;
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
  /// A workload with a smaller share of writes is read-heavy.
  private static final double MIN_WRITE_SHARE = 0.1;
  /// Random draws may yield slightly fewer writes than their share.
  private static final double ALLOWANCE = 1.02;

  /// The warm-up waits for background work this many times: otherwise a fast design would fall behind, merge later, and
  /// so copy less.
  private static final int SLICES = 10;

  /// The operations between one wait for background work and the next.
  public record Slice(OperationMix mix, long operations) {}

  private WarmUp() {}

  /// Operations to do; 0 for no warm-up. An experiment whose first phase is limited by operations has equal work of its
  /// own.
  public static long operations(Configuration settings, List<PhasePlan> phases, WorkloadSpec spec) {
    if (!phases.isEmpty() && settings.longOf(phases.getFirst().name() + ".operations") > 0) {
      return 0;
    }
    return operations(settings.doubleOf("workload.overwrites"), spec.mix(), spec.records());
  }

  /// Operations of a warm-up that is to write `overwrites` times the records.
  public static long operations(double overwrites, OperationMix mix, long records) {
    double writeShare = writeShare(mix);
    double perRecord = overwrites / (writeShare < MIN_WRITE_SHARE ? 0.5 : writeShare);
    return (long) Math.ceil(ALLOWANCE * perRecord * records);
  }

  /// About how many records are written between one wait for background work and the next.
  public static double writesPerSlice(Configuration settings, List<PhasePlan> phases, WorkloadSpec spec) {
    return (Ageing.replacesWrites(settings) ? Ageing.slices(settings) : slices(settings, phases, spec)).stream()
        .mapToDouble(slice -> (double) slice.operations() * writeShare(slice.mix())).sum() / SLICES;
  }

  /// The fraction of the operations that write a record.
  public static double writeShare(OperationMix mix) {
    return mix.shareOf(OperationType.UPDATE) + mix.shareOf(OperationType.INSERT)
        + mix.shareOf(OperationType.READ_MODIFY_WRITE);
  }

  /// The mix of a whole warm-up for a workload with this one.
  public static OperationMix meanMix(OperationMix mix) {
    if (!isReadHeavy(mix)) {
      return mix;
    }
    double nonReadShare = 1 - mix.shareOf(OperationType.READ) - mix.shareOf(OperationType.SCAN);
    double readScale = nonReadShare / (1 + nonReadShare);
    return withReads(mix, readScale);
  }

  /// The slices of a cell's warm-up. Drivers that share a load cannot change its mix.
  public static List<Slice> slices(Configuration settings, List<PhasePlan> phases, WorkloadSpec spec) {
    long operations = operations(settings, phases, spec);
    if (operations >= SLICES && Ageing.replacesWrites(settings)) {
      // Each wait would flush a nearly empty memtable. The first slice gives the rate at which the rest is paced.
      long first = operations / SLICES;
      return List.of(new Slice(spec.mix(), first), new Slice(spec.mix(), operations - first));
    }
    return Share.of(settings).isPart() ? equalSlices(spec.mix(), operations) : slices(spec.mix(), operations);
  }

  /// The slices of a warm-up of this length.
  public static List<Slice> slices(OperationMix mix, long operations) {
    if (operations == 0 || !isReadHeavy(mix)) {
      return equalSlices(mix, operations);
    }
    List<Slice> slices = equalSlices(withReads(mix, 0), operations / 2);
    slices.add(new Slice(mix, operations - operations / 2));
    return slices;
  }

  private static List<Slice> equalSlices(OperationMix mix, long operations) {
    List<Slice> slices = new ArrayList<>();
    for (long done = 0; done < operations; done += slices.getLast().operations()) {
      slices.add(new Slice(mix, Math.min(operations - done, operations / SLICES + 1)));
    }
    return slices;
  }

  static boolean hasFewWrites(OperationMix mix) {
    return writeShare(mix) < MIN_WRITE_SHARE;
  }

  /// Where deletes outnumber the writes, omitting the reads would only empty the store sooner.
  private static boolean isReadHeavy(OperationMix mix) {
    return hasFewWrites(mix) && writeShare(mix) > mix.shareOf(OperationType.DELETE);
  }

  private static OperationMix withReads(OperationMix mix, double scale) {
    return new OperationMix(scale * mix.read(), mix.update(), mix.insert(), scale * mix.scan(), mix.readModifyWrite(),
        mix.delete(), mix.isDeleteOldest());
  }
}
