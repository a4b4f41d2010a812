package org.rumbench.study.saturation;

import java.util.List;
import java.util.Set;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.targets.DiskTime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.SimPageCache;

/// The disk time of a number of operations, by what caused it.
///
/// @param writes that of logs, flushes, compaction and all else that is no read of a client or the harness
record DiskWork(double operations, DiskTime gets, DiskTime scans, DiskTime writes) {
  static final DiskWork NONE = new DiskWork(0, DiskTime.NONE, DiskTime.NONE, DiskTime.NONE);

  private static final Set<IoPurpose> READS = Set.of(IoPurpose.USER_READ, IoPurpose.SCAN, IoPurpose.PRELOAD);

  /// All that the disks have done so far, for so many operations.
  static DiskWork of(List<SimPageCache> disks, double operations) {
    return new DiskWork(operations,
        DiskTime.of(disks, purpose -> purpose == IoPurpose.USER_READ),
        DiskTime.of(disks, purpose -> purpose == IoPurpose.SCAN),
        DiskTime.of(disks, purpose -> !READS.contains(purpose)));
  }

  /// The same for emulated disks, which do not know the purpose of a request.
  static DiskWork of(EmulatedDisks disks, double operations) {
    return new DiskWork(operations, DiskTime.NONE, DiskTime.NONE, DiskTime.of(disks));
  }

  DiskWork plus(DiskWork other) {
    return new DiskWork(
        operations + other.operations, gets.plus(other.gets), scans.plus(other.scans), writes.plus(other.writes));
  }

  DiskWork since(DiskWork earlier) {
    return new DiskWork(operations - earlier.operations, gets.since(earlier.gets), scans.since(earlier.scans),
        writes.since(earlier.writes));
  }

  /// The same time, for another number of operations.
  DiskWork over(double count) {
    return new DiskWork(count, gets, scans, writes);
  }

  /// The mean of one operation.
  DiskWork each() {
    return new DiskWork(1, gets.times(1 / operations), scans.times(1 / operations), writes.times(1 / operations));
  }

  DiskTime all() {
    return gets.plus(scans).plus(writes);
  }

  /// The rate of such operations that keeps the busiest disk fully busy; infinite if they take no disk time.
  double operationsPerSecond() {
    return operations * (1e9 / all().busiestNanos());
  }
}
