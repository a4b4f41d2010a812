package org.rumbench.study.device;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.machine.EmulatedDisks.Counter;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.Device;
import org.rumbench.study.StudyContext;

/// How much of its two limits a device has used, each as time at the full rate.
public record DeviceUsage(long iopsNanos, long bandwidthNanos) {
  public static final DeviceUsage NONE = new DeviceUsage(0, 0);

  /// That of each disk of a cell so far, simulated or emulated.
  public static List<DeviceUsage> of(StudyContext context) {
    Optional<EmulatedDisks> emulated = EmulatedDisks.present().filter(_ -> Emulation.isOn(context.settings()));
    return emulated.map(DeviceUsage::of)
        .orElseGet(() -> context.target().pageCaches().stream().map(cache -> of(cache.device())).toList());
  }

  static List<DeviceUsage> of(EmulatedDisks disks) {
    long[] iopsNanos = disks.values(Counter.IOPS_NANOS);
    long[] bandwidthNanos = disks.values(Counter.BANDWIDTH_NANOS);
    return IntStream.range(0, iopsNanos.length)
        .mapToObj(disk -> new DeviceUsage(iopsNanos[disk], bandwidthNanos[disk])).toList();
  }

  static DeviceUsage of(Device device) {
    return sum(device, _ -> true);
  }

  static DeviceUsage withoutClientReads(Device device) {
    return sum(device, purpose -> purpose.kind() != IoPurpose.Kind.READ);
  }

  private static DeviceUsage sum(Device device, Predicate<IoPurpose> isCounted) {
    return new DeviceUsage(
        Stream.of(IoPurpose.values()).filter(isCounted).mapToLong(device::usedIopsNanos).sum(),
        Stream.of(IoPurpose.values()).filter(isCounted).mapToLong(device::usedBandwidthNanos).sum());
  }

  /// The use of whichever limit was tighter since `earlier`.
  public long nanosSince(DeviceUsage earlier) {
    return Math.max(iopsNanos - earlier.iopsNanos, bandwidthNanos - earlier.bandwidthNanos);
  }
}
