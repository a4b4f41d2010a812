package org.rumbench.harness.plan.store;

import static org.rumbench.harness.plan.Key.bool;
import static org.rumbench.harness.plan.Key.choice;
import static org.rumbench.harness.plan.Key.count;
import static org.rumbench.harness.plan.Key.decimal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;

/// The hardware of a simulated cluster: device, page cache, CPU and links. [Emulation] shares the device.
public final class DeviceSettings {
  /// Key of the preset.
  public static final String KEY = "device";

  private static final String NONE = "none";
  private static final String CLOUD = "cloud";
  private static final String SINGLE_QUEUE = "single-queue";
  private static final String PRESET = "; unless set, the preset's";
  private static final Map<String, DeviceModel> PRESETS =
      Map.of("nvme", DeviceModel.NVME, "sata", DeviceModel.SATA, "hdd", DeviceModel.HDD, CLOUD, DeviceModel.GP3,
          SINGLE_QUEUE, DeviceModel.CLOUD);
  private static final long MAX_RATE = 1L << 40;

  private static final Key<String> PRESET_KEY = choice(KEY, NONE,
      List.of(NONE, "nvme", "sata", "hdd", CLOUD, SINGLE_QUEUE),
      "modelled device of each node, emulated on the real clock; gp3 is another name of cloud; unless they are set, "
          + "implies 16 threads for reads, and in a simulation " + MemoryBudget.KEY + "=16")
      .withSynonym("gp3", CLOUD);

  /// Depth of the token buckets of `cloud`. Other devices imply 0.
  public static final Key<Double> BURST = decimal("device.burstMillis", "1000",
      "depth of cloud's token buckets for IOPS and bandwidth, as time at the full rate; "
          + "0 gives the model and latencies of single-queue")
      .within(0, 3_600_000).onlyIf(DeviceSettings::isCloud, "device is not cloud");

  /// Depth of the bucket for bandwidth, if it differs.
  public static final Key<Double> BYTE_BURST = decimal("device.byteBurstMillis", "0",
      "depth of cloud's token bucket for bandwidth alone; 0: " + BURST)
      .within(0, 3_600_000).onlyIf(DeviceSettings::hasBurst, "the device has no burst");
  public static final Key<Boolean> SCALES_BURST = bool("device.scaleBurst", false,
      "shrink " + BYTE_BURST + " with the data of a node below 1 GB, unless it or " + BURST + " is set; a whole burst "
          + "would absorb every compaction of a small store").with(Key.Trait.SWITCH);
  /// The data of a node from which the disk has its whole burst.
  private static final double WHOLE_BURST_BYTES = 1e9;

  private static final String FILE_DEPTH = "device.writeBackDepth";
  /// Linux's throttle (`block/blk-wbt.c`) levels off at 3/16 of a device's queue, which has 31 requests on EBS.
  private static final int ASSUMED_DEPTH = 6;
  /// The bound on write-back for all files of a device.
  public static final Key<Long> TOTAL_DEPTH = count("device.totalWriteBackDepth", 0,
      "write-back requests in flight per device; 0: no bound; with direct reads " + ASSUMED_DEPTH + " unless it or "
          + FILE_DEPTH + " is set").within(0, 4096).with(Key.Trait.SWITCH);

  public static final Key<Boolean> DIRECT_READS = bool("device.directReads", false,
      "model storage=direct-reads: reads bypass the page cache, and the budget's read cache replaces it");

  /// What `calibrate` fits to a single queue. Its earlier files have these keys, `cloud` and no burst.
  private static final Set<String> CALIBRATED = Set.of("device.readBytesPerSecond", "device.writeBytesPerSecond",
      "device.readIops", "device.writeIops", "device.latencyMicros", "device.syncMicros");

  /// That storage starts write-back after every 128 KiB, and only the device bounds its requests.
  private static final Map<String, String> WRITE_BACK_OF_DIRECT_READS =
      Map.of("device.writeBackBytes", "131072", FILE_DEPTH, "4096");

  /// The bounds keep a simulation within its limit of virtual time.
  private static final List<Key<?>> OF_DEVICE = List.of(
      choice("device.order", "arrival", List.of("arrival", "reads-first"),
          "order of the device's queue; reads-first: reads for clients pass all other requests"),
      DIRECT_READS,
      count("device.readBytesPerSecond", 0, "read bandwidth" + PRESET).within(100_000, MAX_RATE),
      count("device.writeBytesPerSecond", 0, "write bandwidth" + PRESET).within(100_000, MAX_RATE),
      count("device.readIops", 0, "random 4 KiB reads per second" + PRESET).within(10, MAX_RATE),
      count("device.writeIops", 0, "random 4 KiB writes per second" + PRESET).within(10, MAX_RATE),
      BURST,
      BYTE_BURST,
      SCALES_BURST,
      decimal("device.latencyMicros", "0",
          "time added to each read that does not occupy the device" + PRESET).within(0, 1_000_000),
      decimal("device.writeLatencyMicros", "0",
          "the same for each write; unless set, device.latencyMicros if that is set, otherwise the preset's")
          .within(0, 1_000_000),
      decimal("device.syncMicros", "0", "time of an fsync after write-back" + PRESET).within(0, 1_000_000),
      count("device.writeBackBytes", 262144,
          "dirty bytes of a file at which its write-back starts; with direct reads also the limit of a request, "
              + "and 131072 unless set")
          .within(4096, 1 << 30),
      count(FILE_DEPTH, 2,
          "write-back requests, of up to 256 KiB each, in flight per file; with direct reads 4096 unless set")
          .within(1, 4096),
      TOTAL_DEPTH,
      decimal("device.dirtyShare", "0.5",
          "fraction of the page cache that may be dirty before writers wait").within(0, 1),
      count("cpu.cores", 4, "cores of a simulated node that has a device").within(1, 1024),
      decimal("cpu.nanosPerByte", "1",
          "CPU time per byte that background work reads or writes on a device").within(0, 1000));

  private static final List<Key<?>> OF_SIMULATION = List.of(
      decimal("cpu.taskMicros", "10", "CPU time of every simulated task").within(0, 1000),
      decimal("link.latencyMicros", "50", "minimum one-way delay of a simulated link").within(0, 100_000),
      decimal("link.jitterMicros", "50", "mean of the exponential delay added to it").within(0, 100_000),
      decimal("link.slowShare", "0.002",
          "fraction of message batches that are delayed further, as by a retransmission, which causes stale reads "
              + "at weak consistency levels; with a device 0 unless set")
          .within(0, 1),
      decimal("link.slowMillis", "3", "mean of that further delay; a longer one causes more stale reads")
          .within(0, 1000)
          .onlyIf(settings -> settings.doubleOf("link.slowShare") > 0, "link.slowShare is 0"));

  public static final List<Key<?>> SETTINGS = Stream.<Key<?>>concat(
      Stream.of(PRESET_KEY, Emulation.IF_NEEDED, Emulation.DILATION),
      Stream.concat(OF_DEVICE.stream().<Key<?>>map(key -> key.onlyIf(PRESET_KEY)), OF_SIMULATION.stream())
          .<Key<?>>map(key -> key.name().startsWith(KEY) ? key : key.onlyOn(TargetKind::hasVirtualTime))).toList();

  private DeviceSettings() {}

  /// Whether the nodes have a modelled device.
  public static boolean isOn(Configuration settings) {
    return !settings.text(KEY).equals(NONE);
  }

  /// The device of settings that have one.
  public static DeviceModel model(Configuration settings) {
    return new DeviceModel(preset(settings).cost(), settings.longOf("device.readBytesPerSecond"),
        settings.longOf("device.writeBytesPerSecond"), settings.longOf("device.readIops"),
        settings.longOf("device.writeIops"), nanos(settings, "device.latencyMicros"),
        nanos(settings, "device.writeLatencyMicros"), nanos(settings, "device.syncMicros"),
        isCloud(settings) ? (long) Math.ceil(1e6 * BURST.in(settings)) : 0,
        (long) Math.ceil(1e6 * byteBurstMillis(settings)));
  }

  /// The depth of the bucket for bandwidth; 0 without a burst.
  public static double byteBurstMillis(Configuration settings) {
    return !hasBurst(settings) ? 0 : BYTE_BURST.isOn(settings) ? BYTE_BURST.in(settings) : BURST.in(settings);
  }

  private static boolean hasBurst(Configuration settings) {
    return isCloud(settings) && BURST.isOn(settings);
  }

  /// The preset that the device follows: `cloud` without a burst is `single-queue`.
  public static String name(Configuration settings) {
    return isCloud(settings) && !BURST.isOn(settings) ? SINGLE_QUEUE : PRESET_KEY.in(settings);
  }

  /// As [#name], for the configuration of a record, which may be older than [#BURST].
  public static String recordedName(Map<String, String> recorded) {
    String device = recorded.getOrDefault(KEY, NONE);
    return device.equals(CLOUD) && Key.isOff(recorded.getOrDefault(BURST.name(), "0")) ? SINGLE_QUEUE : device;
  }

  public static boolean isCloud(Configuration settings) {
    return PRESET_KEY.in(settings).equals(CLOUD);
  }

  /// The machine of each node; null without a device.
  public static @Nullable HostModel host(Configuration settings) {
    long cacheBytes = MemoryBudget.bytes(settings) > 0 ? MemoryBudget.bytes(settings) : Emulation.DEFAULT_CACHE_BYTES;
    return !isOn(settings)
        ? null
        : new HostModel(model(settings), settings.text("device.order").equals("reads-first"),
            cacheBytes, DIRECT_READS.in(settings),
            settings.longOf("device.writeBackBytes"), settings.intOf(FILE_DEPTH),
            settings.doubleOf("device.dirtyShare"), settings.intOf("cpu.cores"), settings.doubleOf("cpu.nanosPerByte"),
            TOTAL_DEPTH.in(settings).intValue());
  }

  /// A setting in microseconds, as nanoseconds.
  public static long nanos(Configuration settings, String microsKey) {
    return Math.round(1e3 * settings.doubleOf(microsKey));
  }

  private static String micros(long nanos) {
    return BigDecimal.valueOf(nanos, 3).stripTrailingZeros().toPlainString();
  }

  private static DeviceModel preset(Configuration settings) {
    return Objects.requireNonNull(PRESETS.get(name(settings)));
  }

  /// Derives what the preset implies, so that the run records it.
  public static void derive(PointSettings point) {
    Configuration given = point.current();
    if (!isOn(given)) {
      return;
    }
    given.target().require(kind -> kind.isBare() || kind.controlsNodes(), KEY + "=" + given.text(KEY));
    if (!Emulation.isOn(given) && point.isSet(MemoryBudget.KEY) && given.longOf(MemoryBudget.KEY) == 0) {
      throw new UserException(MemoryBudget.KEY + " is 0, but a device's page cache needs a budget; set it above 0");
    }
    Map<String, String> implied = new TreeMap<>();
    if (!point.isSet(BURST.name()) && (!isCloud(given) || CALIBRATED.stream().allMatch(point::isSet))) {
      implied.put(BURST.name(), "0");
    }
    DeviceModel preset = preset(given.with(implied));
    Map.of("device.readBytesPerSecond", preset.readBytesPerSecond(), "device.readIops", preset.readIops(),
        "device.writeBytesPerSecond", preset.writeBytesPerSecond(), "device.writeIops", preset.writeIops(),
        "device.latencyMicros", micros(preset.latencyNanos()), "device.syncMicros", micros(preset.syncNanos()),
        "device.writeLatencyMicros",
        point.isSet("device.latencyMicros")
            ? given.text("device.latencyMicros")
            : micros(preset.writeLatencyNanos()))
        .forEach((key, value) -> implied.put(key, value.toString()));
    if (DIRECT_READS.in(given) || Emulation.isOn(given)) {
      implied.putAll(WRITE_BACK_OF_DIRECT_READS);
      if (!point.isSet(FILE_DEPTH)) {
        implied.put(TOTAL_DEPTH.name(), Integer.toString(ASSUMED_DEPTH));
      }
    }
    point.derive(Rule.DEVICE, implied);
    if (Emulation.isOn(given)) {
      Emulation.derive(point);
    } else {
      point.derive(Rule.DEVICE, "link.slowShare", 0);
    }
  }

  /// Derives the burst of [#SCALES_BURST], once the records are known. Compactions shrink with the data, but the reads
  /// of one request do not, so the bucket for requests keeps its depth.
  public static void deriveBurst(PointSettings point) {
    Configuration settings = point.current();
    if (SCALES_BURST.in(settings) && hasBurst(settings) && !point.isSet(BURST.name()) && scale(settings) < 1) {
      point.derive(Rule.DEVICE, BYTE_BURST.name(), Math.max(1, Math.round(BURST.in(settings) * scale(settings))));
    }
  }

  /// The data of a node as a fraction of those with a whole burst, at most 1.
  public static double scale(Configuration settings) {
    double nodeBytes = WorkloadSettings.workload(settings).loadedBytes() / MemoryBudget.nodesPerCopy(settings);
    return Math.min(1, nodeBytes / WHOLE_BURST_BYTES);
  }
}
