package org.rumbench.harness.plan.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.storage.sim.DeviceModel;

/// Plans a modelled device on the real clock, where a preloaded library emulates it.
public final class Emulation {
  static final Key<Boolean> IF_NEEDED = Key.bool("emulateIfNeeded", false,
      "if engines names an external design, run the experiment's simulated cluster as target=embedded instead, on "
          + "emulated disks").perRun("move it to settings").with(Key.Trait.SWITCH);
  /// How many times slower an emulated disk and everything beside it runs in the measured phases.
  public static final Key<Long> DILATION = Key.positive("device.dilation", 1,
      "slow an emulated disk, the load and the rate limits down by this factor in the measured phases, and divide all "
          + "times by it; hides CPU time, locks and pauses").atMost(1_000)
      .onlyIf(Emulation::isOn, "no disk is emulated");
  /// The page cache of a node without a memory budget. It only bounds the dirty pages.
  static final long DEFAULT_CACHE_BYTES = 256 << 20;

  /// A thread wakes tens of microseconds late, and the host must copy every byte.
  private static final long MIN_LATENCY_MICROS = 200;
  private static final long MAX_IOPS = 20_000;
  private static final long MAX_BYTES_PER_SECOND = 1_100_000_000;
  /// The share of the bandwidth that `tail-latency` gives to background work.
  private static final double RATE_LIMIT_SHARE = 0.4;
  /// What the library cannot vary.
  private static final SortedMap<String, String> FIXED = new TreeMap<>(
      Map.of("storage", StoreKeys.DIRECT_READS, "device.directReads", "true", "device.order", "arrival"));

  private Emulation() {}

  public static boolean isOn(Configuration settings) {
    return DeviceSettings.isOn(settings) && !settings.target().hasVirtualTime();
  }

  /// The [#DILATION] that applies; 1 without an emulated disk.
  public static int dilation(Configuration settings) {
    return isOn(settings) ? DILATION.in(settings).intValue() : 1;
  }

  /// The design for whose sake a simulated experiment runs on the real clock, if any.
  public static Optional<String> neededBy(
      List<Assignment> inFile, List<Assignment> given, List<EngineFactory> installed) {
    SortedMap<String, String> texts = Assignment.texts(Stream.concat(inFile.stream(), given.stream()).toList());
    if (!IF_NEEDED.in(new Configuration(texts)) || !"simulated".equals(texts.get(KeyNames.TARGET))
        || Assignment.texts(given).containsKey(KeyNames.TARGET)) {
      return Optional.empty();
    }
    List<String> names = KeyNames.listed(texts.getOrDefault("engines", ""));
    return installed.stream().filter(EngineFactory::isOutside).map(EngineFactory::name).filter(names::contains)
        .findFirst();
  }

  /// Derives what the library cannot vary. Refuses another value, unless it is the storage of an
  /// experiment that a point or the command line gives a device.
  static void derive(PointSettings point) {
    Configuration settings = point.current();
    FIXED.forEach((key, text) -> {
      Layer kept = key.equals("storage") && point.isSet(DeviceSettings.KEY, Layer.POINT) ? Layer.POINT : Layer.SETTINGS;
      UserException.require(!point.isSet(key, kept) || settings.text(key).equals(text),
          key + " is " + settings.text(key) + ", but an emulated disk needs " + key + "=" + text);
    });
    point.replace(Rule.DEVICE, FIXED);
  }

  public static void check(Configuration settings) {
    if (!isOn(settings)) {
      return;
    }
    DeviceModel device = DeviceSettings.model(settings);
    String name = DeviceSettings.KEY + "=" + DeviceSettings.name(settings);
    String remedy = "use the defaults of --device cloud, or target=simulated with built-in designs";
    boolean isSlowEnough = Math.max(device.readIops(), device.writeIops()) <= MAX_IOPS
        && Math.max(device.readBytesPerSecond(), device.writeBytesPerSecond()) <= MAX_BYTES_PER_SECOND
        && Math.min(device.latencyNanos(), device.writeLatencyNanos()) >= 1_000 * MIN_LATENCY_MICROS;
    UserException.require(isSlowEnough, String.format(Locale.ROOT,
        "%s is too fast to emulate, with over %,d IOPS, over %,d MB/s or under %d us; %s",
        name, MAX_IOPS, MAX_BYTES_PER_SECOND / 1_000_000, MIN_LATENCY_MICROS, remedy));
    UserException.require(device.cost() == DeviceModel.Cost.THROTTLED,
        name + ": only cloud and single-queue can be emulated; " + remedy);
    UserException.require(!PlannedChanges.mayChange(settings),
        name + " needs target=simulated for membership changes: only the first nodes get emulated disks");
  }

  /// The directory of each disk, for the cell whose directory below `data.dir` is `cellData`.
  public static List<Path> directories(Configuration settings, Path cellData) {
    boolean isBare = settings.target().isBare();
    return IntStream.range(0, isBare ? 1 : settings.intOf("cluster.nodes"))
        .mapToObj(id -> NodeDirectories.parentOf(settings, cellData, id).resolve(isBare ? "engine" : "node-" + id))
        .toList();
  }

  /// Names the I/O sizes of a RocksDB design, which decide how long a get waits behind its compactions.
  public static Optional<String> ioSizes(EngineFactory design, Configuration settings) {
    if (!isRocksdbOnDisk(design, settings)) {
      return Optional.empty();
    }
    Map<String, String> options = StoreSettings.effectiveOptions(design, settings).texts();
    String form = "compaction_readahead_size=%s;writable_file_max_buffer_size=%s";
    String own =
        form.formatted(options.getOrDefault("readAheadBytes", "2m"), options.getOrDefault("fileBufferBytes", "1m"));
    String builtIn = form.formatted("128k", "64k");
    return Optional.of("unequal I/O sizes: " + design.name() + " has " + own + "; for those of leveled, --set 'engine."
        + design.name() + ".extra=" + builtIn + "'").filter(_ -> !own.equals(builtIn));
  }

  /// The variants of a RocksDB design that concern the disk; none for other designs, and without emulation.
  public static List<DesignVariant> variants(EngineFactory design, Configuration settings) {
    if (!isRocksdbOnDisk(design, settings)) {
      return List.of();
    }
    EngineOptions options = StoreSettings.options(design, settings);
    String earlier = options.text(ExternalModule.OWN_LINES);
    long limit = Math.round(RATE_LIMIT_SHARE * DeviceSettings.model(settings).writeBytesPerSecond());
    DesignVariant readAhead = variant("128 KiB read-ahead", earlier, "compaction_readahead_size=131072");
    return options.longOf("compactionBytesPerSecond") > 0
        ? List.of(readAhead)
        : List.of(variant("rate limiter", earlier, "rate_limiter_bytes_per_sec=" + limit), readAhead);
  }

  private static DesignVariant variant(String label, String earlierLines, String line) {
    String lines = earlierLines.equals("-") ? line : earlierLines + ";" + line;
    return new DesignVariant(label, Map.of(ExternalModule.OWN_LINES, lines), List.of("# in [DBOptions]", line));
  }

  private static boolean isRocksdbOnDisk(EngineFactory design, Configuration settings) {
    return isOn(settings) && settings.baseOf(design.name()).matches("rocksdb-(leveled|universal|blobdb)");
  }
}
