package org.rumbench.harness.plan.sizing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Gives all designs one memory budget well below their data, and direct reads, wherever a run allows it. Unlike
/// [MemoryBudget#KEY] and `storage`, which it sets, it never refuses a run.
public final class AutoMemory {
  /// Its setting.
  public static final String KEY = "memory.autoRatio";
  private static final String STORAGE = "storage";
  /// Below this, fixed allocations decide whether a design fits.
  private static final long MIN_MIB = 4;
  private static final String DEVICE_CACHE_MIB = "16";
  private static final double MIB = 1 << 20;

  public static final Key<Double> SETTING = Key.decimal(KEY, "0",
      "live data of each node over its memory; chooses " + MemoryBudget.KEY + ", direct reads and storage threads, "
          + "unless they are set or cannot apply; 0: off");

  public static final Key<Boolean> DEEP_TREE = Key.bool("memory.deepTree", false,
      "with workload.dataBytes, make the data eight times the memory and about 128 memtables, unless --set or a "
          + "point sets a memory key").with(Key.Trait.SWITCH);
  private static final int DEEP_RATIO = 8;

  private AutoMemory() {}

  /// A tree's depth follows the data over the memtable, so this keeps the size options at those for half the budget.
  public static void deriveDeepTree(PointSettings point) {
    Configuration settings = point.current();
    if (!DEEP_TREE.in(settings)) {
      return;
    }
    if (!WorkloadSettings.DATA_BYTES.isOn(settings) || TraceSettings.isOn(settings)
        || Stream.of(KEY, MemoryBudget.KEY, MemoryBudget.SIZES).anyMatch(key -> point.isSet(key, Layer.POINT))) {
      point.replace(Rule.DEEP_TREE, Map.of(DEEP_TREE.name(), "false"));
    } else {
      long sizesMib = Math.max(MIN_MIB, Math.round(nodeBytes(settings) / MIB / DEEP_RATIO / 2));
      point.replace(Rule.DEEP_TREE, Map.of(MemoryBudget.SIZES, Long.toString(sizesMib)));
    }
  }

  static boolean applies(Configuration settings) {
    return ratio(settings) > 0 && !settings.target().isExternal();
  }

  public static boolean choosesBudget(PointSettings point) {
    return applies(point.current()) && !point.isSet(MemoryBudget.KEY);
  }

  /// Derives the budget, and the storage if the point `needsDirectReads`. If it [#choosesBudget], `keys` must know the
  /// point.
  public static void derive(
      PointSettings point, KeyMemory keys, List<EngineFactory> designs, boolean needsDirectReads) {
    Configuration settings = point.current();
    if (applies(settings)) {
      if (choosesBudget(point)) {
        deriveBudget(point, keys, designs);
      }
      if (needsDirectReads && point.isOpen(STORAGE) && DirectReads.arePossible(settings)) {
        point.derive(Rule.AUTO_MEMORY, STORAGE, StoreKeys.DIRECT_READS);
      }
    }
    if (DeviceSettings.isOn(settings) && !Emulation.isOn(settings)) {
      point.deriveOpen(Rule.DEVICE_CACHE, Map.of(MemoryBudget.KEY, DEVICE_CACHE_MIB));
    }
  }

  private static void deriveBudget(PointSettings point, KeyMemory keys, List<EngineFactory> designs) {
    Configuration settings = point.current();
    long maxMib = maxMib(point);
    long wantedMib = Math.min(wantedMib(settings), maxMib);
    long givenSizesMib = settings.longOf(MemoryBudget.SIZES);
    long keysMib = keys.leastMib(point, givenSizesMib > 0 ? givenSizesMib : wantedMib, designs);
    if (Math.max(keysMib, givenSizesMib) <= maxMib) {
      point.derive(Rule.AUTO_MEMORY, MemoryBudget.KEY, Math.max(wantedMib, keysMib));
      if (keysMib > wantedMib && givenSizesMib == 0) {
        // The depth of a tree, and so its amplification, then follows the data as it does with large values.
        point.derive(Rule.AUTO_MEMORY, MemoryBudget.SIZES, wantedMib);
      }
    }
  }

  /// The budget that the ratio asks for. That of a deep tree is a whole number of bytes for each record.
  private static long wantedMib(Configuration settings) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    long mib = DEEP_TREE.in(settings)
        ? ofEachRecordMib(settings, Math.ceilDiv(spec.meanRecordBytes(), DEEP_RATIO))
        : Math.round(nodeBytes(settings) / MIB / ratio(settings));
    return Math.max(mib, Math.max(MIN_MIB, settings.longOf(MemoryBudget.SIZES)));
  }

  private static long ofEachRecordMib(Configuration settings, long bytes) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    long records = spec.replay() == null ? spec.insertCount() : spec.records();
    return (long) Math.ceil(records / MemoryBudget.nodesPerCopy(settings) * bytes / MIB);
  }

  /// Says so if keys have raised the budget of a point, and how to avoid that.
  public static Optional<String> keyNotice(PlannedPoint point, KeyMemory keys) {
    Configuration settings = point.configuration();
    long budgetMib = settings.longOf(MemoryBudget.KEY);
    if (!choosesBudget(point.settings()) || !keys.knows(settings) || budgetMib <= wantedMib(settings)) {
      return Optional.empty();
    }
    boolean hasDirectory = keys.hasDirectory(settings);
    String holders = point.designs().contains("memory") ? "bitcask and memory" : "bitcask";
    return Optional.of(String.format(Locale.ROOT,
        "%s for up to %,.0f keys per node, so every design gets %d MiB of memory instead of %d, with the same write "
            + "buffers; to keep the ratio to the data, %sset %s=%d and accept OVER_BUDGET",
        hasDirectory ? "Bitcask's key directory needs room" : "Bloom filters need room", keys.keysPerNode(settings),
        budgetMib, wantedMib(settings), hasDirectory ? "leave " + holders + " out of --engines, or " : "",
        MemoryBudget.KEY, wantedMib(settings)));
  }

  private static double ratio(Configuration settings) {
    return DEEP_TREE.in(settings) ? DEEP_RATIO : settings.doubleOf(KEY);
  }

  private static double nodeBytes(Configuration settings) {
    return WorkloadSettings.workload(settings).loadedBytes() / MemoryBudget.nodesPerCopy(settings);
  }

  /// The engines of one JVM may take half of it. Its memory grows with the budget, unless it is set.
  private static long maxMib(PointSettings point) {
    Configuration settings = point.current();
    long engines = settings.target().controlsNodes() ? settings.longOf("cluster.nodes") : 1;
    long jvmMib = Stream.of(JvmMemory.HEAP, JvmMemory.DIRECT).filter(point::isSet).mapToLong(settings::longOf)
        .min().orElse(Long.MAX_VALUE);
    return Math.clamp(jvmMib / 2 / engines, MIN_MIB, MemoryBudget.MAX_MIB);
  }

  /// Where a cell differs from what the setting asks for, and what that means for its results.
  public static List<String> notices(Configuration settings, boolean showsTimings) {
    List<String> notices = new ArrayList<>();
    double ratio = ratio(settings);
    if (ratio == 0) {
      return notices;
    }
    long budgetBytes = MemoryBudget.bytes(settings);
    if (budgetBytes > 0 && nodeBytes(settings) > 0 && nodeBytes(settings) / budgetBytes < ratio / 2) {
      notices.add("the data are only " + Units.number(nodeBytes(settings) / budgetBytes)
          + " times the memory budget, so caches serve many reads"
          + (budgetBytes == MIN_MIB << 20 && !TraceSettings.isOn(settings) ? "; raise --data" : ""));
    }
    boolean hasScans = WorkloadSettings.workload(settings).mix().scan() > 0;
    if ((showsTimings || hasScans) && settings.text(STORAGE).matches("channel|mapped")
        && !settings.target().isExternal()) {
      notices.add("reads go through the page cache, so "
          + (showsTimings ? "latency and throughput leave out the disk" : "scans make more and smaller file reads")
          + (DirectReads.arePossible(settings) ? "" : "; direct reads need Linux, and data.dir on a disk"));
    }
    return notices;
  }
}
