package org.rumbench.storage.sim;

/// The costs of a modelled block device. The presets are those of Linux's `blk-iocost.c` and of an AWS gp3 volume at
/// its baseline; their latencies and fsync times are assumptions.
///
/// @param cost                how IOPS and bandwidth combine into the time for which a request occupies the device
/// @param readBytesPerSecond  read bandwidth
/// @param writeBytesPerSecond write bandwidth
/// @param readIops            random 4 KiB reads per second
/// @param writeIops           random 4 KiB writes per second
/// @param latencyNanos        added to each request, without occupying the device
/// @param syncNanos           added to each fsync after its write-back, without occupying the device
public record DeviceModel(
    Cost cost, long readBytesPerSecond, long writeBytesPerSecond, long readIops, long writeIops, long latencyNanos,
    long syncNanos) {
  /// A fast NVMe SSD.
  public static final DeviceModel NVME =
      new DeviceModel(Cost.LINEAR, 3_103_000_000L, 1_743_000_000, 778_122, 443_193, 80_000, 50_000);
  /// A SATA SSD.
  public static final DeviceModel SATA =
      new DeviceModel(Cost.LINEAR, 489_000_000, 428_000_000, 8_518, 21_940, 0, 1_000_000);
  /// A hard disk.
  public static final DeviceModel HDD =
      new DeviceModel(Cost.ROTATIONAL, 174_000_000, 178_000_000, 370, 378, 0, 8_000_000);
  /// A cloud volume.
  public static final DeviceModel CLOUD =
      new DeviceModel(Cost.THROTTLED, 131_072_000, 131_072_000, 3_000, 3_000, 300_000, 1_000_000);

  /// The shape of the service time.
  public enum Cost {
    /// The transfer time, plus a base cost at which 4 KiB requests reach the IOPS.
    LINEAR,
    /// As [#LINEAR], but a request that starts where the previous one ended has no base cost.
    ROTATIONAL,
    /// The larger of the transfer time and 1/IOPS.
    THROTTLED
  }

  /// Checks the bounds.
  public DeviceModel {
    if (readBytesPerSecond < 1 || writeBytesPerSecond < 1 || readIops < 1 || writeIops < 1 || latencyNanos < 0
        || syncNanos < 0) {
      throw new IllegalArgumentException("a device needs bandwidths and IOPS of 1 or more, and times of 0 or more");
    }
  }

  long serviceNanos(boolean isWrite, int pages, boolean isAdjacent) {
    double pageNanos = 1e9 * Device.PAGE_BYTES / (isWrite ? writeBytesPerSecond : readBytesPerSecond);
    double requestNanos = 1e9 / (isWrite ? writeIops : readIops);
    double baseNanos = Math.max(0, requestNanos - pageNanos);
    return Math.round(switch (cost) {
      case LINEAR -> baseNanos + pages * pageNanos;
      case ROTATIONAL -> (isAdjacent ? 0 : baseNanos) + pages * pageNanos;
      case THROTTLED -> Math.max(requestNanos, pages * pageNanos);
    });
  }
}
