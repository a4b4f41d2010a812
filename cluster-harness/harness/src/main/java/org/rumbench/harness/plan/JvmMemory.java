package org.rumbench.harness.plan;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The heap and the direct memory that the records of a cell need. What is chosen has room to spare; what is refused
/// cannot be enough.
public final class JvmMemory {
  static final String HEAP = "jvm.heapMiB";
  static final String DIRECT = "jvm.directMiB";

  private static final double MIB = 1 << 20;
  private static final long BASE_MIB = 256;
  /// The driver's size and version of each record. Its arrays grow with inserts, and TTLs add two more.
  private static final int DRIVER_BYTES = 16;
  private static final int GROWING_DRIVER_BYTES = 48;
  /// Filters and indexes of an LSM tree with records of 1 KB; a full compaction holds them twice.
  private static final int INDEX_BYTES_PER_RECORD = 17;
  /// Bitcask's key directory, without the key. It doubles for a moment when it grows.
  private static final int DIRECTORY_BYTES = 40;
  /// The read cache's pages are off the heap, but its index is not.
  private static final double HEAP_PER_CACHED_BYTE = 0.05;
  /// The peak space amplification of files in memory.
  private static final int MAX_SPACE = 5;

  private JvmMemory() {}

  /// Raises the two settings as far as needed, except those that the experiment or the user set (`explicit`).
  static Configuration effective(Configuration settings, Set<String> explicit, List<EngineFactory> designs) {
    double budgetBytes = (double) MemoryBudget.bytes(settings) * engines(settings);
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    boolean isGrowing = spec.hasTtls() || spec.mix().of(OperationType.INSERT) > 0;
    double heapBytes = 1.5 * records(settings) * (isGrowing ? GROWING_DRIVER_BYTES : DRIVER_BYTES)
        + 4 * INDEX_BYTES_PER_RECORD * storedRecords(settings)
        + HEAP_PER_CACHED_BYTE * Math.min(budgetBytes, MAX_SPACE * storedBytes(settings))
        + Math.min(memtableBytes(settings, designs) * engines(settings), MAX_SPACE * storedBytes(settings))
        + (hasFilesInHeap(settings) ? MAX_SPACE * storedBytes(settings) : 0);
    double directBytes = 3 * directoryBytes(settings) + Math.min(budgetBytes, MAX_SPACE * storedBytes(settings));
    Map<String, String> chosen = new TreeMap<>();
    Map.of(HEAP, heapBytes, DIRECT, directBytes).forEach((key, bytes) -> {
      long mib = BASE_MIB * (1 + (long) Math.ceil(bytes / MIB / BASE_MIB));
      if (!explicit.contains(key) && mib > settings.longOf(key)) {
        chosen.put(key, Long.toString(mib));
      }
    });
    return settings.with(chosen);
  }

  /// The largest values of the points, for the record of the run.
  static Map<String, String> largest(List<PlannedPoint> points) {
    Map<String, String> largest = new TreeMap<>();
    for (String key : List.of(HEAP, DIRECT)) {
      points.stream().mapToLong(point -> point.configuration().longOf(key)).max()
          .ifPresent(mib -> largest.put(key, Long.toString(mib)));
    }
    return largest;
  }

  static void check(Configuration settings, List<EngineFactory> designs) {
    boolean hasTree = designs.stream().anyMatch(design -> !design.isOutside() && has(design, DataSize.WRITE_BUFFER));
    // Smaller records share the index entry of a block.
    double indexBytes = INDEX_BYTES_PER_RECORD * Math.min(storedRecords(settings), storedBytes(settings) / 1_000);
    require(settings, HEAP, records(settings) * DRIVER_BYTES + (hasTree ? indexBytes : 0));
    if (designs.stream().anyMatch(design -> hasDirectory(design.name()))) {
      require(settings, DIRECT, directoryBytes(settings));
    }
  }

  private static void require(Configuration settings, String key, double bytes) {
    UserException.require(bytes <= settings.longOf(key) * MIB, String.format(Locale.ROOT,
        "%s is %,d, but %,.0f records need over %,.0f MiB; set it to %.0f, or lower workload.records",
        key, settings.longOf(key), records(settings), bytes / MIB, BASE_MIB + 3 * bytes / MIB));
  }

  /// What the JVM of a cell takes of the machine's memory: its heap, the engines' budgets or key directories.
  public static long residentMib(String design, Configuration settings) {
    double budgetBytes = Math.min((double) MemoryBudget.bytes(settings) * engines(settings), storedBytes(settings));
    return settings.longOf(HEAP)
        + Math.round(Math.max(budgetBytes, hasDirectory(design) ? directoryBytes(settings) : 0) / MIB);
  }

  /// What all processes of a cell take of this machine's memory: its own JVM, and those of its local nodes.
  public static long localMib(PlannedCell cell) {
    Configuration settings = cell.configuration();
    long heapMib = settings.longOf(HEAP);
    if (NodeHosts.isOn(settings)) {
      return heapMib;
    }
    // The floor stores nothing, so its caches stay empty.
    long engineJvmMib = cell.role() == PlannedCell.Role.FLOOR ? heapMib : residentMib(cell.design(), settings);
    return settings.target().hasNodeProcesses()
        ? heapMib + settings.longOf("cluster.nodes") * engineJvmMib
        : engineJvmMib;
  }

  private static boolean hasDirectory(String design) {
    return design.equals("bitcask");
  }

  private static boolean hasFilesInHeap(Configuration settings) {
    return settings.text("storage").equals("memory");
  }

  private static boolean has(EngineFactory design, String option) {
    return design.options().stream().anyMatch(spec -> spec.name().equals(option));
  }

  private static double memtableBytes(Configuration settings, List<EngineFactory> designs) {
    return designs.stream().filter(design -> !design.isOutside()).mapToDouble(design -> {
      EngineOptions options = new EngineOptions(settings.under(Settings.ENGINE_PREFIX + design.name() + "."));
      double memtables = 2 + DataSize.bytesOf(options, "maxImmutableMemtables");
      return memtables * DataSize.bytesOf(options, DataSize.WRITE_BUFFER);
    }).max().orElse(0);
  }

  private static double directoryBytes(Configuration settings) {
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    double keyBytes = spec.replay() != null
        ? spec.replay().trace().summary().keys().mean()
        : Math.max(spec.keyBytes(), Math.max(spec.zeroPadding(), WorkloadSpec.MIN_KEY_BYTES));
    return storedRecords(settings) * (DIRECTORY_BYTES + keyBytes);
  }

  /// With those that the warm-up inserts.
  private static double records(Configuration settings) {
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    return spec.records() + (spec.replay() != null ? 0 : WarmUp.meanMix(spec.mix()).shareOf(OperationType.INSERT)
        * WarmUp.operations(settings.doubleOf(DataSize.OVERWRITES), spec.mix(), spec.records()));
  }

  private static long engines(Configuration settings) {
    return settings.target().controlsNodes() ? settings.longOf("cluster.nodes") : 1;
  }

  /// How many copies of a record one JVM holds.
  private static double copies(Configuration settings) {
    return settings.target().isExternal() ? 0 : engines(settings) / MemoryBudget.nodesPerCopy(settings);
  }

  private static double storedRecords(Configuration settings) {
    return records(settings) * copies(settings);
  }

  private static double storedBytes(Configuration settings) {
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    return storedRecords(settings) * spec.loadedBytes() / Math.max(1, spec.insertCount());
  }
}
