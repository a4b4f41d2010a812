package org.rumbench.harness.plan.sizing;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.workload.MeasuredPhase;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The heap and the direct memory that the records and the requests of a cell need. What is chosen has room to spare;
/// what is refused cannot be enough.
public final class JvmMemory {
  public static final String HEAP = "jvm.heapMiB";
  public static final String DIRECT = "jvm.directMiB";
  public static final Key<Long> MIN_HEAP = Key.count("jvm.minHeapMiB", 0,
      "heap from which " + HEAP + " grows with the records, unless that is set; 0: its default")
      .atMost(Integer.MAX_VALUE).with(Key.Trait.SWITCH);

  private static final double MIB = 1 << 20;
  private static final long BASE_MIB = 256;
  /// Requests in flight first use half of the base, and this fraction of what is chosen for the records.
  private static final double SPARE_FRACTION = 0.25;
  /// The driver's size and version of each record. Its arrays grow with inserts, and TTLs add two more.
  private static final int DRIVER_BYTES = 16;
  private static final int GROWING_DRIVER_BYTES = 48;
  /// Filters and indexes of an LSM tree with records of 1 KB; a full compaction holds them twice.
  private static final int INDEX_BYTES_PER_RECORD = 17;
  /// Bitcask's key directory, without the key. It doubles for a moment when it grows.
  static final int DIRECTORY_BYTES = 40;
  private static final int SHORT_YCSB_KEY_BYTES = 14;
  /// The read cache's pages are off the heap, but its index is not.
  private static final double HEAP_PER_CACHED_BYTE = 0.05;
  /// The peak space amplification of files in memory.
  private static final int MAX_SPACE = 5;

  /// The same without a closed loop, and so without a backlog. The fraction for zero values has room to spare.
  private static final int MAX_SPACE_IF_KEEPING_UP = 3;
  /// The histograms of a client thread: those of failures and of all operations, and four for each kind of operation.
  /// A kind that reads before it writes has two more.
  private static final double CLIENT_BYTES = 0.5 * MIB;
  private static final double CLIENT_BYTES_PER_KIND = 1.8 * MIB;
  /// The latencies of one second of one client.
  private static final int CLIENT_BYTES_PER_SECOND = 4_000;
  /// The latest write of a record, which the clients share.
  private static final int SHARED_BYTES = 8;
  private static final int LONGEST_FORESEEN_SECONDS = 3_600;

  private JvmMemory() {}

  public static void derive(PointSettings point, List<PhasePlan> phases, List<EngineFactory> designs) {
    point.derive(Rule.JVM_MEMORY, chosen(point, point.current(), phases, designs));
  }

  /// The two settings, unless they are set, for a point that starts from a prepared store, and so counts no inserts.
  public static Map<String, String> ofClones(PlannedPoint point, List<EngineFactory> designs) {
    Configuration withoutInserts = point.configuration().with(Map.of(MethodKeys.OVERWRITES.name(), "0"));
    Map<String, String> chosen = chosen(point.settings(), withoutInserts, point.phases(), designs);
    chosen.keySet().removeIf(point.settings()::isSet);
    return chosen;
  }

  private static Map<String, String> chosen(
      PointSettings point, Configuration settings, List<PhasePlan> phases, List<EngineFactory> designs) {
    String heapMib = MIN_HEAP.isOn(settings) ? MIN_HEAP.in(settings).toString() : point.stated().text(HEAP);
    return needed(settings.with(Map.of(HEAP, heapMib, DIRECT, point.stated().text(DIRECT))), phases, designs);
  }

  /// The two settings, raised as far as needed.
  public static Map<String, String> needed(
      Configuration settings, List<PhasePlan> phases, List<EngineFactory> designs) {
    double records = records(settings, phases);
    boolean isTight = CommonRate.SATURATION.in(settings) && heapFraction(settings, designs) < 1;
    double space = isTight ? MAX_SPACE_IF_KEEPING_UP : MAX_SPACE;
    double fileBytes = space * storedBytes(settings, records);
    double budgetBytes = (double) MemoryBudget.bytes(settings) * engines(settings);
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    boolean isGrowing = spec.hasTtls() || spec.mix().of(OperationType.INSERT) > 0;
    double heapBytes = 1.5 * records * (isGrowing ? GROWING_DRIVER_BYTES : DRIVER_BYTES)
        + 4 * INDEX_BYTES_PER_RECORD * storedRecords(settings, records)
        + HEAP_PER_CACHED_BYTE * Math.min(budgetBytes, fileBytes)
        + Math.min(memtableBytes(settings, designs) * engines(settings), fileBytes)
        + (hasFilesInHeap(settings) ? fileBytes * heapFraction(settings, designs) : 0)
        + 1.25 * clientBytes(settings, phases, records);
    double spareBytes = BASE_MIB * MIB / 2 + SPARE_FRACTION * heapBytes;
    heapBytes += Math.max(0, RequestMemory.bytes(settings, phases) - spareBytes);
    double directBytes = 3 * directoryBytes(settings, records) + Math.min(budgetBytes, fileBytes);
    Map<String, String> chosen = new TreeMap<>();
    Map.of(HEAP, heapBytes, DIRECT, directBytes).forEach((key, bytes) -> {
      long mib = BASE_MIB * (1 + (long) Math.ceil(bytes / MIB / BASE_MIB));
      chosen.put(key, Long.toString(Math.max(mib, settings.longOf(key))));
    });
    return chosen;
  }

  /// What client threads add to the heap in their most demanding phase.
  private static double clientBytes(Configuration settings, List<PhasePlan> phases, double records) {
    if (!ClientThreadSettings.areOn(settings)) {
      return 0;
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double eachBytes = 0;
    for (MeasuredPhase step : MeasuredPhase.of(settings, phases)) {
      OperationMix mix = step.ownMix().orElse(spec.mix());
      long kinds = Stream.of(OperationType.values()).filter(type -> mix.of(type) > 0).count();
      long seconds = Math.min(LONGEST_FORESEEN_SECONDS, settings.longOf(step.plan().name() + ".seconds"));
      // An operation has two buffers, and one more operation is drawn ahead.
      double bufferBytes = 2.0 * spec.greatestRecordBytes() * (1 + Concurrency.inFlight(settings, step.plan()));
      eachBytes = Math.max(eachBytes,
          CLIENT_BYTES + kinds * (CLIENT_BYTES_PER_KIND + (double) seconds * CLIENT_BYTES_PER_SECOND) + bufferBytes);
    }
    return ClientThreadSettings.COUNT.in(settings) * eachBytes + SHARED_BYTES * records;
  }

  /// The largest values of the points, for the record of the run.
  public static Map<String, String> largest(List<PlannedPoint> points) {
    Map<String, String> largest = new TreeMap<>();
    for (String key : List.of(HEAP, DIRECT)) {
      points.stream().mapToLong(point -> point.configuration().longOf(key)).max()
          .ifPresent(mib -> largest.put(key, Long.toString(mib)));
    }
    return largest;
  }

  public static void check(Configuration settings, List<PhasePlan> phases, List<EngineFactory> designs) {
    double records = records(settings, phases);
    boolean hasTree = designs.stream().anyMatch(design -> !design.isOutside() && has(design, DataSize.WRITE_BUFFER));
    // Smaller records share the index entry of a block.
    double indexBytes =
        INDEX_BYTES_PER_RECORD * Math.min(storedRecords(settings, records), storedBytes(settings, records) / 1_000);
    require(settings, records, HEAP, records * DRIVER_BYTES + (hasTree ? indexBytes : 0));
    checkFilesInHeap(settings, records, designs);
    long clients = ClientThreadSettings.areOn(settings) ? ClientThreadSettings.COUNT.in(settings) : 0;
    UserException.require(clients * (CLIENT_BYTES + MIB) <= heapBytes(settings), String.format(Locale.ROOT,
        "%s is %,d, but the histograms of %,d client threads need more; leave it out, or use fewer threads",
        HEAP, settings.longOf(HEAP), clients));
    if (designs.stream().anyMatch(design -> hasDirectory(settings.baseOf(design.name())))) {
      require(settings, records, DIRECT, directoryBytes(settings, records));
    }
  }

  /// The loaded records alone must fit, as far as they cannot be compressed.
  private static void checkFilesInHeap(Configuration settings, double records, List<EngineFactory> designs) {
    if (!hasFilesInHeap(settings)) {
      return;
    }
    double incompressible = 1 - WorkloadSettings.workload(settings).reachedCompressibility();
    double bytes = storedBytes(settings, records) * Math.min(incompressible, heapFraction(settings, designs));
    UserException.require(bytes <= heapBytes(settings), String.format(Locale.ROOT,
        "%s is %,d, but the files are in the heap and need over %,.0f MiB; leave it out, or %s", HEAP,
        settings.longOf(HEAP), bytes / MIB, TraceSettings.isOn(settings) ? TraceSettings.SHRINK : "lower --data"));
  }

  private static void require(Configuration settings, double records, String key, double bytes) {
    UserException.require(bytes <= settings.longOf(key) * MIB, String.format(Locale.ROOT,
        "%s is %,d, but %,.0f records need over %,.0f MiB; set it to %.0f, or %s",
        key, settings.longOf(key), records, bytes / MIB, BASE_MIB + 3 * bytes / MIB,
        TraceSettings.isOn(settings) ? TraceSettings.SHRINK : "lower workload.records"));
  }

  /// What the JVM of a cell takes of the machine's memory: its heap, the engines' budgets or key directories.
  private static long residentMib(String design, Configuration settings, double records) {
    double budgetBytes =
        Math.min((double) MemoryBudget.bytes(settings) * engines(settings), storedBytes(settings, records));
    double directoryBytes = hasDirectory(settings.baseOf(design)) ? directoryBytes(settings, records) : 0;
    return settings.longOf(HEAP) + Math.round(Math.max(budgetBytes, directoryBytes) / MIB);
  }

  public static long heapBytes(Configuration settings) {
    return settings.longOf(HEAP) << 20;
  }

  /// The peak size of the files of a cell's loaded records, with room to spare.
  public static double fileBytes(Configuration settings) {
    return MAX_SPACE * storedBytes(settings, (double) WorkloadSettings.workload(settings).records());
  }

  /// What all processes of a cell take of this machine's memory: its own JVM, and those of its local nodes.
  public static long localMib(PlannedCell cell) {
    Configuration settings = cell.configuration();
    long heapMib = settings.longOf(HEAP);
    if (NodeHosts.isOn(settings)) {
      return heapMib;
    }
    // The floor stores nothing, so its caches stay empty.
    long engineJvmMib = cell.role() == PlannedCell.Role.FLOOR
        ? heapMib
        : residentMib(cell.design(), settings, records(settings, cell.phases()));
    return settings.target().hasNodeProcesses()
        ? heapMib + settings.longOf("cluster.nodes") * engineJvmMib
        : engineJvmMib;
  }

  static boolean hasDirectory(String design) {
    return design.equals("bitcask");
  }

  private static double heapFraction(Configuration settings, List<EngineFactory> designs) {
    return designs.stream().mapToDouble(design -> ZeroValues.heapFraction(design, settings)).max().orElse(1);
  }

  private static boolean hasFilesInHeap(Configuration settings) {
    return settings.text("storage").equals("memory");
  }

  private static boolean has(EngineFactory design, String option) {
    return design.options().stream().anyMatch(spec -> spec.name().equals(option));
  }

  private static double memtableBytes(Configuration settings, List<EngineFactory> designs) {
    return designs.stream().filter(design -> !design.isOutside()).mapToDouble(design -> {
      EngineOptions options = new EngineOptions(settings.under(KeyNames.ENGINE_PREFIX + design.name() + "."));
      double memtables = 2 + DataSize.bytesOf(options, "maxImmutableMemtables");
      return memtables * DataSize.bytesOf(options, DataSize.WRITE_BUFFER);
    }).max().orElse(0);
  }

  private static double directoryBytes(Configuration settings, double records) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double keyBytes = spec.replay() != null
        ? spec.replay().trace().summary().keys().mean()
        : spec.keyBytes() > 0 ? spec.keyBytes() : Math.max(spec.zeroPadding(), SHORT_YCSB_KEY_BYTES);
    return storedRecords(settings, records) * (DIRECTORY_BYTES + keyBytes);
  }

  /// With those that the warm-up inserts, and the phases that no time limits.
  private static double records(Configuration settings, List<PhasePlan> phases) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    if (spec.replay() != null || spec.mix().insert() == 0) {
      return (double) spec.records();
    }
    CellScript script = new MethodChoice(settings, phases).script();
    double inserts = script.inWarmUp(OperationType.INSERT);
    for (MeasuredPhase step : MeasuredPhase.of(settings, phases)) {
      String name = step.plan().name();
      if (settings.longOf(name + ".seconds") == TraceSettings.UNLIMITED_SECONDS) {
        double share = step.ownMix().orElse(spec.mix()).shareOf(OperationType.INSERT);
        inserts += share * settings.doubleOf(name + ".operations");
      }
    }
    return spec.records() + inserts;
  }

  private static long engines(Configuration settings) {
    return settings.target().controlsNodes() ? settings.longOf("cluster.nodes") : 1;
  }

  /// How many copies of a record one JVM holds.
  private static double copies(Configuration settings) {
    return settings.target().isExternal() ? 0 : engines(settings) / MemoryBudget.nodesPerCopy(settings);
  }

  private static double storedRecords(Configuration settings, double records) {
    return records * copies(settings);
  }

  private static double storedBytes(Configuration settings, double records) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double withValues = spec.replay() == null ? records : (double) spec.storedRecords();
    return storedRecords(settings, withValues) * spec.meanRecordBytes();
  }
}
