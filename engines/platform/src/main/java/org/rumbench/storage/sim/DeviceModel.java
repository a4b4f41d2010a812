package org.rumbench.storage.sim;

/// The costs of a modelled block device. Each preset follows the ratings of one product; `docs/internals/devices.md` has the
/// sources. Its latencies are the time of a lone 4 KiB request less 1/IOPS, and its fsync time is an assumption.
///
/// @param cost                how IOPS and bandwidth combine into the time for which a request occupies the device
/// @param readBytesPerSecond  read bandwidth
/// @param writeBytesPerSecond write bandwidth
/// @param readIops            random 4 KiB reads per second
/// @param writeIops           random 4 KiB writes per second
/// @param latencyNanos        added to each read, without occupying the device
/// @param writeLatencyNanos   the same for each write
/// @param syncNanos           added to each fsync after its write-back, without occupying the device
/// @param burstNanos          above 0, IOPS and bandwidth are separate token buckets that fill in this time, and the
///                            latencies are those of a lone 4 KiB request; needs [Cost#THROTTLED]
/// @param byteBurstNanos      replaces it for the bandwidth, which a scale model shrinks with the data
public record DeviceModel(
    Cost cost, long readBytesPerSecond, long writeBytesPerSecond, long readIops, long writeIops, long latencyNanos,
    long writeLatencyNanos, long syncNanos, long burstNanos, long byteBurstNanos) {
  /// A Samsung 970 EVO Plus of 2 TB, with the write rates that it sustains beyond its SLC cache.
  public static final DeviceModel NVME =
      new DeviceModel(Cost.LINEAR, 3_500_000_000L, 1_750_000_000, 620_000, 420_000, 51_000, 13_750, 50_000);
  /// A Samsung 870 EVO of 1 TB.
  public static final DeviceModel SATA =
      new DeviceModel(Cost.LINEAR, 560_000_000, 530_000_000, 98_000, 88_000, 66_700, 16_400, 1_000_000);
  /// A Seagate Exos X24. Its data sheet has no seek times, so they are those of an Ultrastar DC HC310.
  public static final DeviceModel HDD =
      new DeviceModel(Cost.ROTATIONAL, 285_000_000, 285_000_000, 168, 550, 5_620_000, 10_560_000, 8_000_000);
  /// A single queue with the rates of [#GP3]. Unlike that volume, it queues below its limits.
  public static final DeviceModel CLOUD =
      new DeviceModel(Cost.THROTTLED, 131_072_000, 131_072_000, 3_000, 3_000, 300_000, 1_000_000);
  /// An AWS gp3 volume at its baseline. The latency and the burst are fitted to a published measurement.
  public static final DeviceModel GP3 = new DeviceModel(
      Cost.THROTTLED, 131_072_000, 131_072_000, 3_000, 3_000, 450_000, 450_000, 1_000_000, 1_000_000_000);

  /// With a burst, the latency that each page after the first adds. It is fitted with [#GP3].
  static final long PAGE_LATENCY_NANOS = 13_000;

  /// The shape of the service time.
  public enum Cost {
    /// The transfer time, plus a base cost at which 4 KiB requests reach the IOPS.
    LINEAR,
    /// As [#LINEAR], but a request that starts where the previous one ended has neither base cost nor latency.
    ROTATIONAL,
    /// The larger of the transfer time and 1/IOPS.
    THROTTLED
  }

  /// Checks the bounds.
  public DeviceModel {
    if (readBytesPerSecond < 1 || writeBytesPerSecond < 1 || readIops < 1 || writeIops < 1 || latencyNanos < 0
        || writeLatencyNanos < 0 || syncNanos < 0 || burstNanos < 0 || byteBurstNanos < 0) {
      throw new IllegalArgumentException("a device needs bandwidths and IOPS of 1 or more, and times of 0 or more");
    }
    if (burstNanos > 0 && cost != Cost.THROTTLED) {
      throw new IllegalArgumentException("a device with a burst must be THROTTLED, but is " + cost);
    }
  }

  /// A device with one burst for both limits.
  public DeviceModel(
      Cost cost, long readBytesPerSecond, long writeBytesPerSecond, long readIops, long writeIops, long latencyNanos,
      long writeLatencyNanos, long syncNanos, long burstNanos) {
    this(cost, readBytesPerSecond, writeBytesPerSecond, readIops, writeIops, latencyNanos, writeLatencyNanos,
        syncNanos, burstNanos, burstNanos);
  }

  /// A device without a burst.
  public DeviceModel(
      Cost cost, long readBytesPerSecond, long writeBytesPerSecond, long readIops, long writeIops, long latencyNanos,
      long writeLatencyNanos, long syncNanos) {
    this(cost, readBytesPerSecond, writeBytesPerSecond, readIops, writeIops, latencyNanos, writeLatencyNanos,
        syncNanos, 0);
  }

  /// A device with one latency for reads and writes.
  public DeviceModel(
      Cost cost, long readBytesPerSecond, long writeBytesPerSecond, long readIops, long writeIops, long latencyNanos,
      long syncNanos) {
    this(cost, readBytesPerSecond, writeBytesPerSecond, readIops, writeIops, latencyNanos, latencyNanos, syncNanos);
  }

  long latencyNanos(boolean isWrite, boolean isAdjacent) {
    if (cost == Cost.ROTATIONAL && isAdjacent) {
      return 0;
    }
    return isWrite ? writeLatencyNanos : latencyNanos;
  }

  /// The time of a random read on the idle device.
  public long loneReadNanos(int pages) {
    return latencyNanos + (hasBurst() ? (pages - 1) * PAGE_LATENCY_NANOS : serviceNanos(false, pages, false));
  }

  /// Whether IOPS and bandwidth are separate token buckets.
  public boolean hasBurst() {
    return burstNanos > 0;
  }

  /// The time of one page at the bandwidth limit.
  public double pageNanos(boolean isWrite) {
    return 1e9 * Device.PAGE_BYTES / (isWrite ? writeBytesPerSecond : readBytesPerSecond);
  }

  /// The time of one request at the IOPS limit.
  public double requestNanos(boolean isWrite) {
    return 1e9 / (isWrite ? writeIops : readIops);
  }

  /// For how long a request occupies a device without a burst.
  public long serviceNanos(boolean isWrite, int pages, boolean isAdjacent) {
    double pageNanos = pageNanos(isWrite);
    double requestNanos = requestNanos(isWrite);
    double baseNanos = Math.max(0, requestNanos - pageNanos);
    return Math.round(switch (cost) {
      case LINEAR -> baseNanos + pages * pageNanos;
      case ROTATIONAL -> (isAdjacent ? 0 : baseNanos) + pages * pageNanos;
      case THROTTLED -> Math.max(requestNanos, pages * pageNanos);
    });
  }
}
