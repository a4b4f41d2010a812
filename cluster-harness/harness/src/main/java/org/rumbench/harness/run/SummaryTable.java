package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.FileReads;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Floor;
import org.rumbench.result.Layer;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The core metrics of a run as tables for the terminal, one line per design and point: speed, other phases, and cost.
/// A column that no cell has a value for is omitted.
public final class SummaryTable {
  /// `meaning` may be empty.
  private record Column(String name, Metric metric, String meaning) {}

  private static final List<Column> SPEED = List.of(
      new Column("max op/s", Metric.MAX_THROUGHPUT, "closed loop"),
      new Column("with backlog", Metric.DRAINED_THROUGHPUT, "throughput including pending compaction"),
      new Column("CPU per op", Metric.CPU_PER_OPERATION, "in that loop, the driver's included"),
      new Column("run op/s", Metric.RUN_THROUGHPUT, "the load at which latency is measured, from the intended start"),
      new Column("read p50", Metric.READ_P50, ""),
      new Column("read p99", Metric.READ_P99, ""),
      new Column("read p99.9", Metric.READ_P999, ""),
      new Column("update p99", Metric.WRITE_P99, ""),
      new Column("put p99", Metric.PUT_P99, "an update without its read (workload.update=whole-record skips the read)"),
      new Column("stale reads", Metric.STALE_READS, "reads that missed a write acknowledged before they started"));
  private static final List<Column> AT_REPLICA = List.of(
      new Column("replica read p50", Metric.REPLICA_READ_P50,
          "from a request's arrival at a replica to its reply, without network and quorum"),
      new Column("read p99", Metric.REPLICA_READ_P99, ""),
      new Column("read p99.9", Metric.REPLICA_READ_P999, ""),
      new Column("write p99", Metric.REPLICA_WRITE_P99, ""),
      new Column("write p99.9", Metric.REPLICA_WRITE_P999, ""),
      new Column("replica scan p99", Metric.REPLICA_SCAN_P99, ""));
  private static final List<Column> COST = List.of(
      new Column("write amp", Metric.ENGINE_WRITE, "bytes written per byte that an engine accepted"),
      new Column("device", Metric.STORAGE_WRITE, "upper bound by the kernel's count, where an fsync costs whole pages"),
      new Column("cluster", Metric.CLUSTER_WRITE, "all replicas, per client byte"),
      new Column("without WAL", Metric.TABLE_WRITE, "flushes and compactions only, not comparable with write amp"),
      new Column("read amp", Metric.FILE_READS, "file reads per get"),
      new Column("scan reads", Metric.SCAN_FILE_READS, "file reads per scan"),
      new Column("read/write", Metric.READ_BEFORE_WRITE, "file bytes read before a write, to merge versions"),
      new Column("space amp", Metric.ENGINE_SPACE_MEAN, "mean disk bytes per live byte, without preallocated space"),
      new Column("final space amp", Metric.ENGINE_SPACE,
          "disk bytes per live byte at the end, one point of a compaction cycle"),
      new Column("peak", Metric.ENGINE_SPACE_PEAK, "the most, with preallocated space"),
      new Column("memory", Metric.MEMORY_PEAK_PER_NODE, "peak of a node"),
      new Column("per key", Metric.MEMORY_PER_KEY, "indexes, filters and key directory, outside caches"));
  private static final List<Metric> OMITTED_IF_ZERO = List.of(Metric.STALE_READS, Metric.READ_BEFORE_WRITE);
  private static final List<String> PHASE_HEADER =
      List.of("op/s", "read p50", "read p99", "read p99.9", "read max", "update p50", "update p99", "update p99.9",
          "update max");
  private static final String FLOOR = ValueTable.FLOOR_NAME;

  private final RunRecord run;
  private final List<CellSummary> summaries;
  private final List<List<String>> rows = new ArrayList<>();
  private final Map<MarkKind, Set<String>> cellsByWarning = new EnumMap<>(MarkKind.class);
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> bases = new LinkedHashSet<>();

  private SummaryTable(RunRecord run) {
    this.run = run;
    this.summaries = CellSummary.of(run);
  }

  /// The tables, each followed by its legend and the warnings that affect it.
  public static String render(RunRecord run) {
    Supplier<SummaryTable> blank = () -> new SummaryTable(run);
    boolean showsTimings = run.experiment().showsTimings();
    // Studies and named phases have their own tables.
    List<Column> others = Headlines.of(run).stream().filter(Metric.core()::contains)
        .filter(metric -> Stream.of(SPEED, AT_REPLICA, costs(run)).flatMap(List::stream).map(Column::metric)
            .noneMatch(metric::equals))
        .map(metric -> new Column(metric.key(), metric, metric.spec().heading())).toList();
    return Stream.of(showsTimings ? blank.get().cells(SPEED) : "",
            showsTimings ? blank.get().cells(AT_REPLICA) : "", showsTimings ? blank.get().phases() : "",
            amplification(run), blank.get().cells(others))
        .filter(table -> !table.isEmpty()).collect(Collectors.joining("\n"));
  }

  /// The table of writes, reads, space and memory alone.
  static String amplification(RunRecord run) {
    SummaryTable cost = new SummaryTable(run);
    cost.notes.add(run.cells().stream().anyMatch(cell -> cell.amplification(Layer.ENGINE, Phase.WARM_UP).isPresent())
        ? "over the amplification phase, equal work for every design"
        : "over all phases after loading");
    peakWindow(run).ifPresent(cost.notes::add);
    run.cells().forEach(cell -> cell.comparable(Layer.ENGINE).map(Amplification::space).filter(space -> space.liveBytes() == 0)
        .ifPresent(space -> cost.notes.add(
            cell.id() + " ends without live records, so without a final space amplification; "
                + Units.dataSize((double) space.allocatedBytes()) + " remain")));
    return cost.cells(costs(run));
  }

  /// Says where the peak covers more than the amplification phase.
  private static Optional<String> peakWindow(RunRecord run) {
    List<Cell> cells = run.cells().stream().filter(cell -> Metric.ENGINE_SPACE_PEAK.of(cell).isPresent()).toList();
    long whole = cells.stream().filter(cell -> cell.space() != null && cell.space().countedPeakBytes() == null).count();
    String exception = whole < cells.size() ? ", unless a workload hardly writes" : "";
    return Optional.of("the peak covers all phases after loading" + exception).filter(_ -> whole > 0);
  }

  private static List<Column> costs(RunRecord run) {
    return COST.stream().filter(column -> !column.metric.equals(Metric.ENGINE_SPACE)
        || Headlines.shown(run, Metric.ENGINE_SPACE_MEAN).equals(Metric.ENGINE_SPACE)).toList();
  }

  private String cells(List<Column> all) {
    List<Column> columns = all.stream().filter(column -> isShown(column.metric)).toList();
    List<Metric> metrics = columns.stream().map(Column::metric).toList();
    columns.stream().filter(column -> !column.meaning.isEmpty())
        .forEach(column -> notes.add(column.name + ": " + column.meaning));
    if (metrics.contains(Metric.SCAN_FILE_READS)) {
      summaries.stream().filter(summary -> FileReads.omitScans(summary.shown()))
          .forEach(summary -> notes.add(summary.design() + " counted no reads of its scans"));
    }
    add(List.of("cell"), columns.stream().map(column -> column.name + " "));
    summaries.forEach(summary -> add(List.of(name(summary)), metrics.stream().map(metric -> value(summary, metric))));
    if (metrics.contains(Metric.RUN_THROUGHPUT) || metrics.contains(Metric.REPLICA_READ_P50)) {
      floor(List.of(FLOOR), Phase.RUN, metrics);
    }
    return columns.isEmpty() ? "" : text(1);
  }

  /// Write amplification is always shown, so that a run without any value still lists its cells and their warnings.
  private boolean isShown(Metric metric) {
    return metric.equals(Metric.ENGINE_WRITE) || run.cells().stream().flatMapToDouble(cell -> metric.of(cell).stream())
        .anyMatch(value -> value > 0 || !OMITTED_IF_ZERO.contains(metric));
  }

  private String phases() {
    add(List.of("cell", "phase"), PHASE_HEADER.stream().map(name -> name + " "));
    Map<String, List<Metric>> phases = new LinkedHashMap<>();
    summaries.stream().flatMap(summary -> summary.otherPhases().stream())
        .forEach(phase -> phases.put(phase, Metric.ofPhases().stream().map(metric -> metric.in(phase)).toList()));
    for (CellSummary summary : summaries) {
      phases.forEach((phase, metrics) -> {
        if (summary.otherPhases().contains(phase)) {
          add(List.of(name(summary), phase), metrics.stream().map(metric -> value(summary, metric)));
        }
      });
    }
    phases.forEach((phase, metrics) -> floor(List.of(FLOOR, phase), phase, metrics));
    return phases.isEmpty() ? "" : text(2);
  }

  private void floor(List<String> names, String phase, List<Metric> metrics) {
    Floor floor = run.floor();
    floor.openLoop(phase).ifPresent(open -> {
      notes.add("no-op engine: stores nothing, and so shows the harness's own overhead"
          + (floor.sweep() == null ? "" : ", at the first point"));
      List<MarkKind> warnings = floor.warnings(phase).stream().map(Mark::kind).toList();
      Double max = floor.noopOperationsPerSecond();
      add(names, metrics.stream().map(metric -> metric.equals(Metric.MAX_THROUGHPUT)
          ? value(FLOOR, metric, max == null ? OptionalDouble.empty() : OptionalDouble.of(max),
              floor.warnings(Phase.MAX).stream().map(Mark::kind).toList())
          : value(FLOOR, metric, metric.ofPhase(open), warnings)));
    });
  }

  private static String name(CellSummary summary) {
    return summary.cells().size() == 1 ? summary.cells().getFirst().id() : summary.name();
  }

  /// Of several repeats, the median and its interval.
  private String value(CellSummary summary, Metric metric) {
    if (summary.cells().size() == 1) {
      Cell cell = summary.cells().getFirst();
      return value(cell.id(), metric, metric.of(cell), Warnings.on(cell, metric));
    }
    summary.cells().forEach(cell -> record(cell.id(), Warnings.on(cell, metric)));
    return summary.estimate(metric).map(estimate -> {
      Double low = estimate.low();
      Double high = estimate.high();
      int repeats = summary.cells().size();
      bases.add(estimate.hasEnds() ? estimate.name() : "");
      return format(metric, estimate.median())
          + (low == null || high == null ? "" : " (" + format(metric, low) + " to " + format(metric, high) + ")")
          + (estimate.count() < repeats ? " [" + estimate.count() + " of " + repeats + "]" : "")
          + (summary.doubts(metric).isEmpty() ? " " : "*");
    }).orElse("- ");
  }

  private void record(String cell, List<MarkKind> warnings) {
    warnings.forEach(kind -> cellsByWarning.computeIfAbsent(kind, _ -> new LinkedHashSet<>()).add(cell));
  }

  /// The last character is a flag or a space, so that the digits line up.
  private String value(String cell, Metric metric, OptionalDouble value, List<MarkKind> warnings) {
    record(cell, warnings);
    if (metric.isLatency()) {
      notes.add("a percentile needs ten samples beyond it");
    }
    if (value.isEmpty()) {
      return "- ";
    }
    String text = format(metric, value.getAsDouble());
    if (warnings.contains(MarkKind.OVERLOADED)) {
      notes.add("in brackets: latencies of an overloaded phase, which grow with its length and are not comparable");
      return "(" + text + ")";
    }
    return text + (warnings.stream().anyMatch(Warnings::isDoubt) ? "*" : " ");
  }

  private static String format(Metric metric, double value) {
    return switch (metric.unit()) {
      case "ms" -> time(Math.round(value * 1e6));
      case "op/s" -> String.format(Locale.ROOT, "%,.0f", value);
      case "B", "MiB", "%", "s" -> Units.format(value, metric.unit(), Units::number);
      case "µs" -> Units.number(value) + " us";
      default -> value > 0 && value < 0.1 ? Units.number(value) : String.format(Locale.ROOT, "%.2f", value);
    };
  }

  /// [TextTable] aligns its last column to the left, so that one stays empty.
  private void add(List<String> names, Stream<String> values) {
    rows.add(Stream.concat(Stream.concat(names.stream(), values), Stream.of("")).toList());
  }

  private String text(int nameColumns) {
    StringBuilder text = new StringBuilder(bases.isEmpty()
        ? TextTable.render(rows, nameColumns)
        : TextTable.renderWithin(RunText.COLUMNS, rows, nameColumns)
            + RunText.wrap(basis()));
    cellsByWarning.forEach((kind, cells) -> text.append(RunText.wrap(
        (Warnings.isDoubt(kind) && (kind != MarkKind.OVERLOADED || !bases.isEmpty()) ? "* " : "") + kind + ": "
            + String.join(", ", cells))));
    return text + RunText.wrap(String.join("; ", notes));
  }

  private String basis() {
    String ends = bases.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(" or "));
    return "medians of the repeats" + (ends.isEmpty() ? "" : ", with their " + ends)
        + (bases.contains("range") ? "; fewer than " + MedianInterval.FEWEST + " give only a range" : "")
        + "; summary.csv has each repeat";
  }

  /// A response time with its unit.
  static String time(long nanos) {
    if (nanos < 1_000_000) {
      return String.format(Locale.ROOT, "%.0f us", nanos / 1e3);
    }
    return nanos < 1_000_000_000
        ? String.format(Locale.ROOT, "%.1f ms", nanos / 1e6)
        : String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }
}
