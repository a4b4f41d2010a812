package org.rumbench.harness.cell;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.result.DiskReads;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.Device;

/// Counts the reads of gets and scans that reach simulated disks. The ledger lies above the page cache, so it also
/// counts those of a log's unwritten tail. One owner.
final class DiskReadCounter {
  private final MeasuredTarget target;
  /// All that were seen, so that the sums keep the reads of a disk that is lost.
  private final Set<Device> disks = new HashSet<>();
  private DiskReads atStart = new DiskReads(0, 0);
  private @Nullable Long ofScanCycles;

  DiskReadCounter(MeasuredTarget target) {
    this.target = target;
  }

  /// Leaves out the reads so far.
  void start() {
    atStart = total();
  }

  /// Runs a stretch of scans. From then on, only the scans of such stretches count.
  <T> T countScans(Supplier<T> stretch) {
    DiskReads before = total();
    T result = stretch.get();
    ofScanCycles = (ofScanCycles == null ? 0 : ofScanCycles) + total().since(before).ofScans();
    return result;
  }

  /// Since the start; empty without simulated disks.
  Optional<DiskReads> counted() {
    DiskReads all = total().since(atStart);
    return Optional.of(ofScanCycles == null ? all : new DiskReads(all.ofGets(), ofScanCycles))
        .filter(_ -> !disks.isEmpty());
  }

  private DiskReads total() {
    target.pageCaches().forEach(cache -> disks.add(cache.device()));
    return new DiskReads(sum(IoPurpose.USER_READ), sum(IoPurpose.SCAN));
  }

  private long sum(IoPurpose purpose) {
    return disks.stream().mapToLong(disk -> disk.reads(purpose)).sum();
  }
}
