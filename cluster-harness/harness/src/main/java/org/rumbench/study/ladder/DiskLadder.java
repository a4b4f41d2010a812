package org.rumbench.study.ladder;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.rumbench.analysis.Units;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.DeviceSettings;
import org.rumbench.harness.plan.Emulation;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.MemoryBudget;
import org.rumbench.harness.plan.MethodChoice;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.result.BlockInterval;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// Fits a ladder to the modelled disk: its rates, the length of its steps, the burst of a scale model, and the rate
/// limit of background work. No rule depends on a design or on a result.
final class DiskLadder {
  static final Key<Boolean> ON = Key.bool("ladder.fitDevice", false,
      "unless they are set, derive rate.base and the seconds of each step from the device and the workload, and "
          + "scale the device's burst down with data below 1 GB").with(Key.Trait.SWITCH);
  static final Key<Double> OVERWRITES = Key.decimal("ladder.overwrites", "3",
      "writes of each step, as a multiple of the records; a workload with under 25 % writes has the operations of "
          + "one with 25 %").within(0, 1_000).onlyIf(ON);
  static final Key<Double> BACKGROUND_SHARE = Key.decimal("ladder.backgroundShare", "0",
      "limit the reads of compaction, merges and value-log GC to this fraction of the device's bandwidth; 0: no "
          + "limit").within(0, 1).onlyIf(ON);

  static final String COMMON = "common";
  static final Key<String> STEPS = Key.choice("ladder.steps", "all", List.of("all", COMMON),
      "common: run only the common step, which is the phase run; the default on an emulated disk").onlyIf(ON);

  private static final double FULL_SCALE_BYTES = 1e9;
  /// The base rate is that at which a reference store uses this share of the disk. That store reads the disk once per
  /// get, and like a leveled tree writes each byte seven times and reads it six times, in requests of 128 KiB.
  private static final double BASE_UTILISATION = 2 / 3.0;
  private static final double MOVED_BYTES_PER_BYTE = 13;
  private static final double REQUEST_BYTES = 128 << 10;
  /// The simulated CPU saturates near this rate, before a fast disk does.
  private static final double MAX_OPERATIONS_PER_SECOND = 40_000;
  private static final double MIN_WRITE_SHARE = 0.25;
  /// Three overwrites of so many records give the interval of a p99 its samples.
  private static final double MIN_RECORDS = 13_600;
  private static final Pattern RATE_LIMIT = Pattern.compile("engine\\.[^.*]+\\.(compaction|merge)BytesPerSecond");

  private final Configuration settings;
  private final WorkloadSpec spec;
  private final DeviceModel device;

  private DiskLadder(Configuration settings) {
    this.settings = settings;
    this.spec = ExperimentPlan.workload(settings);
    this.device = DeviceSettings.model(settings);
  }

  /// Empty if it is off, or cannot apply.
  static Optional<DiskLadder> of(Configuration settings) {
    return ON.in(settings) && DeviceSettings.isOn(settings) ? Optional.of(new DiskLadder(settings)) : Optional.empty();
  }

  static boolean hasOnlyCommonStep(Configuration settings) {
    return ON.in(settings) && STEPS.in(settings).equals(COMMON);
  }

  Map<String, String> defaults(List<PhasePlan> phases) {
    Map<String, String> defaults = new TreeMap<>();
    double baseRate = settings.doubleOf(CommonRate.BASE) > 0 ? settings.doubleOf(CommonRate.BASE) : baseRate();
    defaults.put(CommonRate.BASE, Long.toString(Math.round(baseRate)));
    for (PhasePlan phase : phases) {
      if (CommonRate.applies(settings, phase)) {
        defaults.put(phase.name() + ".seconds", Long.toString(seconds(CommonRate.of(settings, phase, baseRate))));
      }
    }
    if (Emulation.isOn(settings)) {
      defaults.put(STEPS.name(), COMMON);
    }
    double burstMillis = DeviceSettings.BURST.in(settings) * scale();
    if (burstMillis > 0) {
      defaults.put(DeviceSettings.BURST.name(), Long.toString(Math.max(1, Math.round(burstMillis))));
    }
    if (BACKGROUND_SHARE.isOn(settings)) {
      settings.texts().keySet().stream().filter(RATE_LIMIT.asMatchPredicate())
          .forEach(key -> defaults.put(key, Long.toString(limitBytesPerSecond())));
    }
    return defaults;
  }

  /// With two significant digits.
  private double baseRate() {
    double recordBytes = spec.loadedBytes() / (double) spec.insertCount();
    double rows = (spec.minScanLength() + (double) spec.maxScanLength()) / 2;
    double writingNodeShare = 1 / MemoryBudget.nodesPerCopy(settings);
    double readingNodeShare =
        writingNodeShare * settings.doubleOf("cluster.readQuorum") / settings.doubleOf("cluster.replicas");
    double reads = readingNodeShare
        * (share(OperationType.READ) + share(OperationType.READ_MODIFY_WRITE) + share(OperationType.SCAN));
    double bytes = reads * (recordBytes + Device.PAGE_BYTES)
        + readingNodeShare * share(OperationType.SCAN) * rows * recordBytes
        + writingNodeShare * writeShare() * MOVED_BYTES_PER_BYTE * recordBytes;
    double saturation = Math.min(device.readIops() / (reads + bytes / REQUEST_BYTES), bytesPerSecond() / bytes);
    double rate = BASE_UTILISATION * Math.min(saturation, MAX_OPERATIONS_PER_SECOND);
    return Math.max(1, BigDecimal.valueOf(rate).round(new MathContext(2)).doubleValue());
  }

  /// At least two for each block of the interval, and the same for each.
  private long seconds(double rate) {
    return BlockInterval.BLOCKS * Math.max(2, (long) Math.ceil(operationsPerStep() / rate / BlockInterval.BLOCKS));
  }

  private double operationsPerStep() {
    double writes = MethodChoice.ALLOWANCE * OVERWRITES.in(settings) * Math.max(MIN_RECORDS, (double) spec.records());
    return writes / Math.max(MIN_WRITE_SHARE, writeShare());
  }

  private double writeShare() {
    return share(OperationType.UPDATE) + share(OperationType.INSERT) + share(OperationType.READ_MODIFY_WRITE);
  }

  private double share(OperationType type) {
    return spec.mix().shareOf(type);
  }

  private double bytesPerSecond() {
    return (double) Math.min(device.readBytesPerSecond(), device.writeBytesPerSecond());
  }

  private long limitBytesPerSecond() {
    return Math.max(1, Math.round(BACKGROUND_SHARE.in(settings) * bytesPerSecond()));
  }

  /// Whether the rate limit was asked for, but the design has no option for it.
  boolean cannotLimit(String design) {
    return BACKGROUND_SHARE.isOn(settings) && settings.texts().keySet().stream()
        .noneMatch(key -> key.startsWith("engine." + design + ".") && RATE_LIMIT.matcher(key).matches());
  }

  /// The data of a node over those at full scale, up to 1.
  double scale() {
    return Math.min(1, spec.loadedBytes() / MemoryBudget.nodesPerCopy(settings) / FULL_SCALE_BYTES);
  }

  /// Says how a run was scaled down; empty at full scale.
  static Optional<String> scaleModel(double scale, double burstMillis) {
    String burst = burstMillis > 0 ? " and a disk burst of " + Units.number(burstMillis) + " ms" : "";
    String fraction = "1/" + Units.number(Math.rint(10 / scale) / 10);
    return Optional.of("a scale model of 1 GB per node, with " + fraction + " of the data" + burst)
        .filter(_ -> scale < 0.95);
  }

  /// Its lines of the plan.
  Map<String, String> lines() {
    Map<String, String> lines = new TreeMap<>();
    scaleModel(scale(), DeviceSettings.BURST.in(settings))
        .ifPresent(text -> lines.put("notice", "this is " + text + "; --data 1GB is the full scale"));
    if (hasOnlyCommonStep(settings)) {
      lines.put("notice: only the common step runs", "--set " + STEPS + "=all finds each design's highest rate");
    } else {
      lines.put("notice: the time counts every step", "a saturated design skips the higher steps");
    }
    if (BACKGROUND_SHARE.isOn(settings)) {
      lines.put("rate limit", "background work reads at most " + Units.number(limitBytesPerSecond() / 1e6)
          + " MB/s, unless a design's option is set"
          + "; all but Bitcask and RocksDB lift it when they fall far behind");
    }
    if (share(OperationType.INSERT) > 0) {
      double growth = operationsPerStep() * share(OperationType.INSERT) / spec.records();
      lines.put("notice: higher steps have more data", "each inserts " + Units.number(growth) + " times the load");
    }
    if (2 * MemoryBudget.bytes(settings) > spec.loadedBytes() / MemoryBudget.nodesPerCopy(settings)) {
      lines.put("notice: the steps may not fill the disk", "their rates assume that every get reads from it");
    }
    return lines;
  }
}
