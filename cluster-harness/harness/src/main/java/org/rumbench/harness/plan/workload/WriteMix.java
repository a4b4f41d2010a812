package org.rumbench.harness.plan.workload;

import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// What a workload writes, as far as the choice of a method depends on it.
public final class WriteMix {
  /// A workload with a smaller share of writes is read-heavy.
  private static final double MIN_WRITE_SHARE = 0.1;

  private WriteMix() {}

  public static boolean mostlyOverwrites(WorkloadSpec spec) {
    OperationMix mix = spec.mix();
    return mix.update() + mix.readModifyWrite() > mix.insert() + mix.delete() && !spec.hasTtls();
  }

  /// Whether blind overwrites with its key distribution write as it does. Reads take their share of sequential keys,
  /// and so leave gaps between the writes.
  public static boolean onlyOverwrites(WorkloadSpec spec) {
    return mostlyOverwrites(spec) && spec.mix().insert() + spec.mix().delete() == 0
        && spec.requests().distribution() != RequestDistribution.SEQUENTIAL;
  }

  /// Whether it hardly writes, and each write adds a permanent record, as in YCSB D and E.
  public static boolean growsSlowly(WorkloadSpec spec) {
    OperationMix mix = spec.mix();
    boolean onlyInserts = mix.insert() > 0 && mix.update() + mix.readModifyWrite() + mix.delete() == 0;
    return onlyInserts && hasFewWrites(mix) && !spec.hasTtls();
  }

  /// The fraction of the operations that write a record.
  public static double writeShare(OperationMix mix) {
    return mix.shareOf(OperationType.UPDATE) + mix.shareOf(OperationType.INSERT)
        + mix.shareOf(OperationType.READ_MODIFY_WRITE);
  }

  public static boolean hasFewWrites(OperationMix mix) {
    return writeShare(mix) < MIN_WRITE_SHARE;
  }

  /// Where deletes outnumber the writes, omitting the reads would only empty the store sooner.
  public static boolean isReadHeavy(OperationMix mix) {
    return hasFewWrites(mix) && writeShare(mix) > mix.shareOf(OperationType.DELETE);
  }

  public static OperationMix withoutReads(OperationMix mix) {
    return new OperationMix(
        0, mix.update(), mix.insert(), 0, mix.readModifyWrite(), mix.delete(), mix.isDeleteOldest());
  }
}
