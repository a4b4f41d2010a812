package org.rumbench.analysis.metric;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MemoryOverhead;
import org.rumbench.result.OperationCount;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.RunRecord;
import org.rumbench.result.TreeShape;
import org.rumbench.result.Workload;

/// The size of the data against memory. Total memory over live bytes ranks designs backwards on small data, because
/// caches and memtables do not grow; so memory is split into a fixed part and a part per key.
public final class Footprint {
  private static final List<String> GROWING_PARTS = List.of("index", "filter", "keyDirectory");
  private static final double MIB = 1 << 20;
  /// With fewer keys per node, Bitcask's first slabs add more than a tenth to its memory per key.
  private static final int MIN_KEYS = 25_000;
  private static final int PAGE_BYTES = 4096;
  /// A block index in memory has 16 B and a separator for each data block; a two-level index keeps 4 B of them.
  private static final int MIN_INDEX_BYTES_PER_BLOCK = 18;
  public static final String CACHED =
      "Reads went through the page cache, so latency and throughput leave out the disk.";

  private Footprint() {}

  static OptionalDouble fixedMebibytes(Cell cell) {
    return CellValues.memory(cell, memory -> Ratio.of((memory.totalBytes() - growingBytes(memory)) / MIB, nodes(cell)));
  }

  static OptionalDouble peakMebibytes(Cell cell) {
    return cell.memory() == null || cell.lacksMemory()
        ? OptionalDouble.empty()
        : perNode(cell, cell.memory().peakBytes() / MIB);
  }

  /// External engines report the lengths of their files, which hide a reservation.
  static OptionalDouble reservedMebibytes(Cell cell) {
    return CellValues.optional(cell.sampledSpace().filter(_ -> !cell.hasMark(MarkKind.OWN_COUNTERS))
        .map(space -> Ratio.of(space.meanReservedBytes() / MIB, nodes(cell))).orElse(null));
  }

  /// A total over all phases, divided by the most nodes that any phase had.
  static OptionalDouble perNode(Cell cell, double total) {
    long nodes = cell.phases().stream().mapToLong(phase -> nodesByWindow(cell).getOrDefault(phase.name(), 0L)).max()
        .orElse(0);
    return CellValues.optional(Ratio.of(total, (double) nodes));
  }

  /// The number of keys comes from the live bytes, which include inserts, deletes and replicas.
  static OptionalDouble bytesPerKey(Cell cell) {
    double recordBytes = cell.workload().keyBytes() + cell.workload().valueBytes();
    return CellValues.memory(cell, memory -> growingBytes(memory) == 0 && cell.hasMark(MarkKind.OWN_COUNTERS)
        ? null
        : Ratio.of(growingBytes(memory) * recordBytes, (double) memory.liveBytes()));
  }

  /// Whether the memory per key may leave out an index that lives in the cache, such as WiscKey's key tree, a B-tree
  /// or a two-level index. No run records that, so it follows from the size: an index in memory has an entry for each
  /// key, or for each 4 KiB of data. An external engine does not say where its index is.
  public static boolean hasIndexInCache(CellSummary summary) {
    return summary.source(Metric.MEMORY_PER_KEY).measured().stream().filter(cell -> bytesPerKey(cell).isPresent())
        .anyMatch(cell -> cell.hasMark(MarkKind.OWN_COUNTERS) || cachesItsTree(summary.baseDesign())
            || !hasWholeIndex(cell));
  }

  /// Whether every design with a complete cell is an LSM tree, as its flushes of memtables show.
  public static boolean areAllTrees(RunRecord run) {
    List<Cell> complete = run.cells().stream().filter(Cell::isComplete).toList();
    return Groups.grouped(complete, Cell::design).values().stream().allMatch(cells -> cells.stream()
        .flatMap(cell -> cell.ledger().stream()).flatMap(section -> section.rows().stream())
        .anyMatch(row -> row.purpose().equals("FLUSH") && row.writtenIssuedBytes() > 0));
  }

  /// Whether a design is known to read its tree of keys through the cache.
  public static boolean cachesItsTree(String design) {
    return design.equals("wisckey");
  }

  private static boolean hasWholeIndex(Cell cell) {
    Amplification engine = cell.comparable(Layer.ENGINE).orElseThrow();
    MemoryOverhead memory = Objects.requireNonNull(engine.memory());
    // Files have old versions too, but may be compressed.
    long dataBytes = cell.shapes().stream().filter(shape -> shape.point().equals(engine.point()))
        .mapToLong(TreeShape::bytes).reduce(memory.liveBytes(), Math::max);
    long blocks = dataBytes / Math.max(PAGE_BYTES, cell.workload().keyBytes() + cell.workload().valueBytes());
    return memory.bytesByPart().getOrDefault("keyDirectory", 0L) > 0
        || memory.bytesByPart().getOrDefault("index", 0L) > MIN_INDEX_BYTES_PER_BLOCK * blocks;
  }

  /// Whether some cell has too few keys per node for its memory per key to hold at other sizes.
  public static boolean hasFewKeys(RunRecord run) {
    return run.cells().stream().filter(cell -> bytesPerKey(cell).orElse(0) > 0).anyMatch(cell ->
        dataMebibytes(cell).orElse(0) * MIB / (cell.workload().keyBytes() + cell.workload().valueBytes()) < MIN_KEYS);
  }

  public static OptionalDouble dataMebibytes(Cell cell) {
    return CellValues.engine(cell, each -> Ratio.of(each.space().liveBytes() / MIB, nodes(cell)));
  }

  /// Empty for an external cluster, whose servers the kernel's count may not include.
  static OptionalDouble deviceReadMebibytes(Cell cell) {
    return cell.storage().equals(Cell.OWN_STORAGE)
        ? OptionalDouble.empty()
        : cell.phases().stream().filter(Phase::isMeasured).flatMap(phase -> Stream.ofNullable(phase.process()))
            .flatMap(use -> Stream.ofNullable(use.deviceReadBytes())).mapToDouble(bytes -> bytes / MIB)
            .reduce(Double::sum);
  }

  private static long growingBytes(MemoryOverhead memory) {
    return GROWING_PARTS.stream().mapToLong(part -> memory.bytesByPart().getOrDefault(part, 0L)).sum();
  }

  /// The members at the point where the amplifications are compared: after the warm-up, or else at the end.
  private static double nodes(Cell cell) {
    Map<String, Long> byWindow = nodesByWindow(cell);
    return (double) Stream.of(Phase.WARM_UP, LedgerSection.DRAIN, Amplification.BURST, Phase.LOAD)
        .flatMap(window -> Stream.ofNullable(byWindow.get(window))).findFirst().orElse(0L);
  }

  private static Map<String, Long> nodesByWindow(Cell cell) {
    return cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE)
        .collect(Collectors.groupingBy(LedgerSection::window, Collectors.counting()));
  }

  /// States how large the data were against memory, and how much was read from the device; empty if no cell ran.
  public static String describe(RunRecord run) {
    List<Cell> cells = run.cells().stream().filter(cell -> !cell.phases().isEmpty()).toList();
    if (cells.isEmpty()) {
      return "";
    }
    String data = sizes(cells, Metric.DATA_PER_NODE::of).map(size -> size + " per node")
        .or(() -> sizes(cells, Footprint::loadedMebibytes).map(size -> size + " loaded")).orElseThrow();
    String memory = range(cells, cell -> CellValues.memory(cell, each -> Ratio.of(each.liveBytes(), each.totalBytes())))
        .map(times -> ", " + times + " times the engine's memory").orElse(", engine memory unknown");
    String host = cells.stream().allMatch(Cell::isSimulated)
        ? "the disks are simulated."
        : "this host has " + Units.number(run.provenance().memoryBytes() / MIB / 1024) + " GiB. " + deviceReads(cells);
    boolean lacksBudget = isAutomatic(run) && "0".equals(run.provenance().configuration().get("memory.budgetMiB"));
    return "Data: " + data + memory + (lacksBudget ? ", with no common memory budget; " : "; ") + host
        + (cells.stream().anyMatch(Cell::hasEmulatedDisk)
            ? " The disks are emulated, and their byte counts stand in for the kernel's." : "")
        + (isCached(run) ? " " + CACHED : "");
  }

  /// For which data and which state of the store a run's amplification holds, as a sentence.
  public static Optional<String> scope(RunRecord run) {
    List<Cell> cells = run.cells().stream().filter(Cell::isComplete).toList();
    long fresh = cells.stream().filter(cell -> cell.steadyWindow().isEmpty() && !AgedStore.isAged(cell)).count();
    String state = fresh == 0 ? "" : (fresh == cells.size() ? "," : ", partly") + " counted from a fresh load";
    return sizes(cells, Metric.DATA_PER_NODE::of)
        .map(size -> "Data: " + size + " per node" + state + "." + growth(run).map(text -> " " + text).orElse(""));
  }

  /// Over which growth the workloads that insert were counted, as a sentence; empty without any.
  public static Optional<String> growth(RunRecord run) {
    Function<Cell, OptionalDouble> percent =
        cell -> CellValues.optional(AgedStore.countedGrowth(cell).map(share -> 100 * share).orElse(null));
    return range(run.cells(), percent, value -> Long.toString(Math.round(value)))
        .map(text -> "Inserts were counted while they grew the data by " + text + " %.");
  }

  /// Whether the experiment asked for equal memory and direct reads, which it may not have got.
  private static boolean isAutomatic(RunRecord run) {
    return !run.provenance().configuration().getOrDefault("memory.autoRatio", "0").matches("0(\\.0*)?");
  }

  public static boolean isCached(RunRecord run) {
    return isAutomatic(run)
        && run.cells().stream().allMatch(cell -> cell.phases().isEmpty() || cell.storage().matches("channel|mapped"));
  }

  private static OptionalDouble loadedMebibytes(Cell cell) {
    Workload workload = cell.workload();
    return OptionalDouble.of(workload.records() / MIB * (workload.keyBytes() + workload.valueBytes()));
  }

  private static String deviceReads(List<Cell> cells) {
    String end = cells.stream().allMatch(Footprint::hasOnlyStrayReads) ? ", so memory served nearly every read." : ".";
    return range(cells, Metric.DEVICE_READ::of)
        .map(size -> "Device reads in the measured phases: "
            + (size.equals("0") ? "none, so memory served every read." : size + " MiB per cell" + end))
        .orElse("Device reads were not measured.");
  }

  /// Under one page per 1,000 reads. The kernel also counts what the JVM reads, such as classes.
  private static boolean hasOnlyStrayReads(Cell cell) {
    long reads = cell.phases().stream().filter(Phase::isMeasured).flatMap(phase -> phase.operations().stream())
        .filter(count -> OperationGroup.READS.operations().contains(count.operation()))
        .mapToLong(OperationCount::ok).sum();
    return deviceReadMebibytes(cell).stream().anyMatch(size -> size * MIB / PAGE_BYTES < reads / 1000.0);
  }

  private static Optional<String> sizes(List<Cell> cells, Function<Cell, OptionalDouble> mebibytes) {
    return range(cells, mebibytes, size -> Units.dataSize(size * MIB));
  }

  private static Optional<String> range(List<Cell> cells, Function<Cell, OptionalDouble> value) {
    return range(cells, value, Units::number);
  }

  private static Optional<String> range(
      List<Cell> cells, Function<Cell, OptionalDouble> value, Function<Double, String> format) {
    DoubleSummaryStatistics all = cells.stream().map(value).flatMapToDouble(OptionalDouble::stream).summaryStatistics();
    return all.getCount() == 0
        ? Optional.empty()
        : Optional.of(Stream.of(all.getMin(), all.getMax()).map(format).distinct()
            .collect(Collectors.joining(" to ")));
  }
}
