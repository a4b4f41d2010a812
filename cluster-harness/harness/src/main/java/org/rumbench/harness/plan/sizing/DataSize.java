package org.rumbench.harness.plan.sizing;

import static org.rumbench.harness.plan.workload.WorkloadSettings.DATA_BYTES;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Chooses the number of records from a size, or from the sizes of the designs' trees.
public final class DataSize {
  /// The option that gives the size of a design's write buffer.
  public static final String WRITE_BUFFER = "memtableBytes";
  public static final Key<Boolean> FILL_TREE = Key.bool("workload.fillTree", false,
      "choose workload.records so that the data of each node are twice the base level, eight write buffers and four "
          + "times the cache of every design at every point, unless records or " + DATA_BYTES + " are set");
  static final Key<Long> MAX_RECORDS = Key.count("workload.maxRecords", 0,
      "most records of each node that an experiment's own " + DATA_BYTES + " makes; --data has no such bound; 0: none")
      .with(Key.Trait.SWITCH);

  public static final List<Key<?>> SETTINGS = List.of(DATA_BYTES, FILL_TREE, MAX_RECORDS);

  /// Then a slice of the usual warm-up fills a write buffer more than twice.
  private static final int WRITE_BUFFERS = 8;
  /// Then a tree has two levels below level 0.
  private static final int BASE_LEVELS = 2;
  /// Then most uniform reads miss the cache.
  private static final int CACHES = 4;
  private static final double MAX_CACHED_SHARE = 0.5;
  /// RocksDB runs a write buffer without a limit as one of 64 GiB.
  private static final double UNLIMITED_TREE_BYTES = WRITE_BUFFERS * 0x1p36;

  /// Data sizes that differ by more are worth a notice.
  private static final double MAX_SIZE_RATIO = 1.5;

  private DataSize() {}

  /// Derives the records of [WorkloadSettings#DATA_BYTES]. Refuses less than one.
  public static void deriveFromBytes(PointSettings point) {
    Configuration settings = point.current();
    if (!DATA_BYTES.isOn(settings) || hasRecordsAboveBytes(point) || TraceSettings.isOn(settings)) {
      return;
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    long recordBytes = spec.meanRecordBytes();
    DATA_BYTES.require(DATA_BYTES.in(settings) >= recordBytes, settings,
        String.format(Locale.ROOT, "one record has %,d bytes; give more, with a unit, such as 20MB", recordBytes));
    boolean isBounded = MAX_RECORDS.isOn(settings) && !point.isSet(DATA_BYTES.name(), Layer.POINT);
    double maxBytes = isBounded ? (double) MAX_RECORDS.in(settings) * recordBytes : Double.POSITIVE_INFINITY;
    deriveRecords(point, Rule.DATA_BYTES, Math.min((double) DATA_BYTES.in(settings), maxBytes));
  }

  /// Whether the number of records is set in the layer of [WorkloadSettings#DATA_BYTES], or in a higher one.
  public static boolean hasRecordsAboveBytes(PointSettings point) {
    return Stream.of(Layer.values())
        .allMatch(layer -> !point.isSet(DATA_BYTES.name(), layer) || point.isSet(WorkloadSettings.RECORDS, layer));
  }

  /// Derives the records of [#FILL_TREE]: those of `commonBytes`, or if that is 0, those that fill the tree of each
  /// design that has one. Refuses sizes without a limit.
  public static void deriveFromTrees(PointSettings point, double commonBytes, List<EngineFactory> designs) {
    if (!FILL_TREE.in(point.current()) || !point.isOpen(WorkloadSettings.RECORDS)) {
      return;
    }
    double nodeBytes = commonBytes > 0 ? commonBytes : treeBytes(point.current(), designs);
    UserException.require(commonBytes > 0 || nodeBytes < UNLIMITED_TREE_BYTES,
        FILL_TREE + " cannot fill a write buffer, base level or cache this large; give the size, such as --data 2GB");
    if (nodeBytes > 0) {
      deriveRecords(point, Rule.FULL_TREE, nodeBytes);
    }
  }

  /// Derives the records of [MemoryBudget#RATIO].
  public static void deriveFromBudget(PointSettings point) {
    Configuration settings = point.current();
    if (MemoryBudget.RATIO.isOn(settings) && point.isOpen(WorkloadSettings.RECORDS)) {
      MemoryBudget.RATIO.needs(MemoryBudget.bytes(settings) > 0,
          "a budget; set " + MemoryBudget.KEY + " above 0, or set " + WorkloadSettings.RECORDS);
      deriveRecords(point, Rule.DATA_RATIO, MemoryBudget.RATIO.in(settings) * MemoryBudget.bytes(settings));
    }
  }

  private static void deriveRecords(PointSettings point, Rule rule, double nodeBytes) {
    WorkloadSpec spec = WorkloadSettings.workload(point.current());
    double recordBytes = (double) spec.meanRecordBytes();
    long records = (long) Math.ceil(nodeBytes * MemoryBudget.nodesPerCopy(point.current()) / recordBytes);
    point.dropFromWorkloadFile(WorkloadSettings.PARTIAL_LOAD);
    point.replace(rule, Map.of(WorkloadSettings.RECORDS, Long.toString(records)));
  }

  /// The settings with so many records, all of them loaded.
  public static Configuration withRecords(Configuration settings, long records) {
    SortedMap<String, String> texts = new TreeMap<>(settings.texts());
    texts.keySet().removeAll(WorkloadSettings.PARTIAL_LOAD);
    texts.put(WorkloadSettings.RECORDS, Long.toString(records));
    return new Configuration(texts);
  }

  /// The live bytes of a node that fill the tree of each design; 0 if none has a tree.
  public static double treeBytes(Configuration settings, List<EngineFactory> designs) {
    return designs.stream().map(design -> StoreSettings.effectiveOptions(design, settings))
        .flatMapToDouble(options -> DoubleStream.of(WRITE_BUFFERS * flushBytes(options), CACHES * cacheBytes(options),
            BASE_LEVELS * bytesOf(new EngineOptions(options.texts()), "baseLevelBytes")))
        .max().orElse(0);
  }

  private static double cacheBytes(EffectiveOptions effective) {
    EngineOptions options = new EngineOptions(effective.texts());
    return bytesOf(options, "blockCacheBytes") + bytesOf(options, "blobCacheBytes");
  }

  /// Says so if a run that gives advice on an external engine's options has data that its cache can mostly hold.
  public static Optional<String> cachedData(String name, Configuration settings) {
    if (!(FILL_TREE.in(settings) || MethodKeys.WHAT_IF.in(settings)) || settings.target().isExternal()) {
      return Optional.empty();
    }
    EngineFactory design = Engines.named(name, settings);
    double cacheBytes = design.isOutside() ? cacheBytes(StoreSettings.effectiveOptions(design, settings)) : 0;
    double nodeBytes = WorkloadSettings.workload(settings).loadedBytes() / MemoryBudget.nodesPerCopy(settings);
    return cacheBytes <= MAX_CACHED_SHARE * nodeBytes ? Optional.empty() : Optional.of(String.format(Locale.ROOT,
        "its cache has %,.1f MB for %,.1f MB of data, so its reads hold only for a cached database; "
            + "set --data %.0fMB, or lower blockCacheBytes",
        cacheBytes / 1e6, nodeBytes / 1e6, Math.ceil(CACHES * cacheBytes / 1e6)));
  }

  /// The size of the write buffers that one flush waits for; 0 if the design has none.
  public static double flushBytes(EffectiveOptions options) {
    return options.memtablesPerFlush() * bytesOf(new EngineOptions(options.texts()), WRITE_BUFFER);
  }

  /// Says where the data grow or differ unasked, because amplification grows with them.
  public static List<String> notices(ExperimentFile experiment, List<PlannedPoint> points) {
    Set<String> notices = new LinkedHashSet<>();
    for (PlannedPoint point : points) {
      point.designs().forEach(design ->
          cachedData(design, point.configuration()).ifPresent(reason -> notices.add(design + ": " + reason)));
      WorkloadSpec spec = point.workload();
      double growth = point.script().growth(spec);
      // The plan states a counted growth with the amplification phase.
      if (1 + growth > MAX_SIZE_RATIO && !spec.hasTtls() && point.script().countedGrowth() == 0) {
        notices.add(String.format(Locale.ROOT,
            "the counted inserts grow the data to %.1f times the loaded size; %s lowers that",
            1 + growth, MethodKeys.OVERWRITES));
      }
    }
    sweepNotice(points.stream().map(PlannedPoint::workload).toList(), experiment.sweep().keySet())
        .ifPresent(notices::add);
    return List.copyOf(notices);
  }

  /// For a sweep of the value size over equal records.
  public static Optional<String> sweepNotice(List<WorkloadSpec> points, Set<String> swept) {
    DoubleSummaryStatistics bytes = points.stream().mapToDouble(WorkloadSpec::loadedBytes).summaryStatistics();
    boolean isOfValues = swept.stream().anyMatch(key -> key.matches(".*field(length|count)|value-bytes"));
    return Optional.of("the sweep of the value size also changes the size of the data; --data keeps that equal")
        .filter(_ -> isOfValues && points.stream().map(WorkloadSpec::records).distinct().count() == 1
            && bytes.getMax() > MAX_SIZE_RATIO * bytes.getMin());
  }

  /// 0 if the design has no such option.
  public static double bytesOf(EngineOptions options, String name) {
    try {
      return options.texts().containsKey(name) ? (double) options.longOf(name) : 0;
    } catch (NumberFormatException | ArithmeticException beyondLong) {
      // RocksDB's sizes are unsigned, and the highest stands for no limit.
      return (double) Long.MAX_VALUE;
    }
  }
}
