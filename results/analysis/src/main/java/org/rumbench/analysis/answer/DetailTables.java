package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Orientation;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.ClusterCosts;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Floor;
import org.rumbench.result.Layer;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The list of [DetailTable]s, which the terminal's details and the report's summary both show. A column that has no
/// value is left out, and so is a table without columns.
public final class DetailTables {
  /// `meaning` may be empty.
  private record Heading(String name, String unit, Metric metric, String meaning) {
    Heading(String name, Metric metric, String meaning) {
      this(name, metric.unit(), metric, meaning);
    }

    Heading(String name, Metric metric) {
      this(name, metric, "");
    }

    /// In the words that the metric declares.
    static Heading of(Metric metric) {
      Column column = Column.of(metric);
      String fullUnit = metric.words().chartUnit();
      return new Heading(column.name(), column.unit(), metric, fullUnit.equals(column.unit()) ? "" : fullUnit);
    }
  }

  private static final List<Heading> COST = List.of(
      new Heading("write amp", Metric.ENGINE_WRITE, "bytes written per byte that an engine accepted"),
      new Heading("device", Metric.STORAGE_WRITE,
          "upper bound by the kernel's count, where an fsync costs whole pages"),
      new Heading("cluster", Metric.CLUSTER_WRITE, "all replicas, per client byte"),
      new Heading("without WAL", Metric.TABLE_WRITE, "flushes and compactions only, not comparable with write amp"),
      new Heading("read amp", Metric.FILE_READS, "file reads per get"),
      new Heading("scan reads", Metric.SCAN_FILE_READS, "file reads per scan, on all replicas"),
      new Heading("read/write", Metric.READ_BEFORE_WRITE, "file bytes read before a write, to merge versions"),
      new Heading("space amp", Metric.ENGINE_SPACE_MEAN, "mean disk bytes per live byte, without preallocated space"),
      new Heading("peak", Metric.ENGINE_SPACE_PEAK, "the most, with preallocated space"),
      new Heading("memory", Metric.MEMORY_PEAK_PER_NODE, "peak of a node"),
      new Heading("per key", Metric.MEMORY_PER_KEY, "indexes, filters and key directory, outside caches"));
  private static final Heading FINAL_SPACE = new Heading("final space amp", Metric.ENGINE_SPACE,
      "disk bytes per live byte at the end, one point of a compaction cycle");
  private static final List<Heading> MORE_COSTS = List.of(
      new Heading("read per get", Metric.FILE_BYTES),
      new Heading("read per scan", Metric.SCAN_FILE_BYTES),
      new Heading("reserved", Metric.ENGINE_SPACE_RESERVED, "preallocated and not yet written, per node"),
      new Heading("backlog", Metric.DEBT, "what was written after the last phase"));
  private static final List<Heading> READS_AND_UPDATES = List.of(
      new Heading("read p50", Metric.READ_P50),
      new Heading("read p99", Metric.READ_P99),
      new Heading("read p99.9", Metric.READ_P999),
      new Heading("read max", Metric.READ_MAX),
      new Heading("update p50", Metric.WRITE_P50),
      new Heading("update p99", Metric.WRITE_P99),
      new Heading("update p99.9", Metric.WRITE_P999),
      new Heading("update max", Metric.WRITE_MAX));
  private static final List<Heading> THROUGHPUT = List.of(
      new Heading("throughput", Metric.MAX_THROUGHPUT, "closed loop"),
      new Heading("with backlog", Metric.DRAINED_THROUGHPUT, "throughput including pending compaction"),
      new Heading("CPU per op", Metric.CPU_PER_OPERATION, "in that loop, the driver's included"),
      new Heading("drain", Metric.DRAIN_TIME, "the time to clear the backlog after the last phase"),
      new Heading("offered rate", Metric.RUN_THROUGHPUT, "that of the latency phase, as far as it was answered; a "
          + "response counts from its intended start"));
  private static final Heading PUT =
      new Heading("put p99", Metric.PUT_P99, "an update without its read, which blind updates skip");
  private static final List<Heading> AT_REPLICA = List.of(
      new Heading("read p50", Metric.REPLICA_READ_P50,
          "from a request's arrival at a replica to its reply, without network and quorum"),
      new Heading("read p99", Metric.REPLICA_READ_P99),
      new Heading("read p99.9", Metric.REPLICA_READ_P999),
      new Heading("write p50", Metric.REPLICA_WRITE_P50),
      new Heading("write p99", Metric.REPLICA_WRITE_P99),
      new Heading("write p99.9", Metric.REPLICA_WRITE_P999),
      new Heading("scan p50", Metric.REPLICA_SCAN_P50),
      new Heading("scan p99", Metric.REPLICA_SCAN_P99),
      new Heading("scan p99.9", Metric.REPLICA_SCAN_P999));
  private static final List<Heading> ANOMALIES = List.of(
      new Heading("stale reads", Metric.STALE_READS, "reads that missed a write acknowledged before they started"),
      new Heading("lost updates", Metric.LOST_UPDATES,
          "read-modify-writes that a concurrent one overwrote, since the store has no transactions"));
  private static final List<Metric> OMITTED_IF_ZERO =
      List.of(Metric.STALE_READS, Metric.LOST_UPDATES, Metric.READ_BEFORE_WRITE);

  private final Rivals rivals;
  private final RunRecord run;

  /// Of the run of these rivals.
  public DetailTables(Rivals rivals) {
    this.rivals = rivals;
    this.run = rivals.run();
  }

  /// All of them.
  public List<DetailTable> all() {
    List<Heading> speed = Stream.of(throughput(), READS_AND_UPDATES, List.of(PUT)).flatMap(List::stream).toList();
    List<DetailTable> tables = new ArrayList<>(List.of(amplification()));
    if (run.experiment().showsTimings()) {
      tables.add(table("Throughput and latency", false, speed, List.of()));
      rivals.summaries().stream().flatMap(summary -> summary.otherPhases().stream()).distinct()
          .forEach(phase -> tables.add(ofPhase(phase)));
      tables.add(table("Latency at the replica", true, AT_REPLICA, List.of()));
    }
    tables.add(table("Consistency anomalies, which are not errors", false, ANOMALIES, List.of()));
    // Studies have their own tables.
    List<Metric> listed = Stream.of(costs(), MORE_COSTS, speed, AT_REPLICA, ANOMALIES).flatMap(List::stream)
        .map(Heading::metric).toList();
    Stream<Heading> others =
        ofAnswer().filter(metric -> Metric.core().contains(metric) && !listed.contains(metric)).map(Heading::of);
    tables.add(table("Further metrics", true, Stream.concat(MORE_COSTS.stream(), others).toList(), List.of()));
    return tables.stream().filter(each -> !each.table().isEmpty()).toList();
  }

  /// The table of writes, reads, space and memory.
  public DetailTable amplification() {
    List<String> notes = new ArrayList<>();
    notes.add(run.cells().stream().anyMatch(cell -> cell.amplification(Layer.ENGINE, Phase.WARM_UP).isPresent())
        ? "over the amplification phase, equal work for every design"
        : "over all phases after loading");
    List<Cell> peaked = run.cells().stream().filter(cell -> Metric.ENGINE_SPACE_PEAK.of(cell).isPresent()).toList();
    long whole =
        peaked.stream().filter(cell -> cell.space() != null && cell.space().countedPeakBytes() == null).count();
    if (whole > 0) {
      notes.add("the peak covers all phases after loading"
          + (whole < peaked.size() ? ", unless a workload hardly writes" : ""));
    }
    for (Cell cell : run.cells()) {
      cell.comparable(Layer.ENGINE).map(Amplification::space).filter(space -> space.liveBytes() == 0)
          .ifPresent(space -> notes.add(cell.id() + " ends without live records, so without a final space "
              + "amplification; " + Units.dataSize((double) space.allocatedBytes()) + " remain"));
    }
    notes.addAll(Ageings.note(run).stream().toList());
    return table("Amplification and memory", false, costs(), notes);
  }

  /// A table of workloads has one quantity for the reads of gets and of scans.
  private List<Heading> costs() {
    boolean isOfWorkloads = WorkloadTable.fits(run);
    return COST.stream().map(each -> {
      boolean isOfReads = each.metric.equals(Metric.FILE_READS) || each.metric.equals(Metric.SCAN_FILE_READS);
      Metric chosen = MetricChoice.of(run, isOfWorkloads && isOfReads ? Metric.REQUEST_FILE_READS : each.metric);
      return chosen.equals(each.metric) ? each : chosen.equals(FINAL_SPACE.metric) ? FINAL_SPACE : Heading.of(chosen);
    }).distinct().toList();
  }

  /// Some points may have a closed loop, although others have a saturation throughput.
  private List<Heading> throughput() {
    Metric chosen = MetricChoice.of(run, Metric.MAX_THROUGHPUT);
    return Stream.concat(
        Stream.of(chosen).filter(each -> !each.equals(Metric.MAX_THROUGHPUT)).map(Heading::of),
        THROUGHPUT.stream().filter(each -> !each.metric.equals(Metric.RUN_THROUGHPUT) || isOpenLoop(Phase.RUN)))
        .toList();
  }

  private boolean isOpenLoop(String phase) {
    return run.cells().stream().flatMap(cell -> cell.phase(phase).stream()).anyMatch(each -> !each.isClosedLoop());
  }

  /// The metrics that an answer to the run may show.
  private Stream<Metric> ofAnswer() {
    List<Metric> usual = new ArrayList<>(Headlines.of(run));
    usual.addAll(MetricChoice.of(run, MetricCatalogue.ofAnswer(run)));
    if (WorkloadTable.fits(run)) {
      usual.removeAll(WorkloadTable.READS);
    }
    // The answer of a sweep has no row for the load, which its ageings have counted.
    if (WorkloadTable.fits(run) || Ageings.of(run).exist()) {
      usual.addAll(MetricChoice.of(run, List.of(Metric.ENGINE_WRITE_LOAD, Metric.LOAD_THROUGHPUT)));
    }
    usual.add(Metric.ENGINE_SPACE_PEAK);
    return Stream.of(usual, ClusterCosts.leading(run), ClusterCosts.shown(run, usual)).flatMap(List::stream).distinct();
  }

  private DetailTable ofPhase(String phase) {
    Heading rate = new Heading(isOpenLoop(phase) ? "offered rate" : "throughput", Metric.MAX_THROUGHPUT);
    Stream<Heading> headings = Stream.concat(Stream.of(rate), READS_AND_UPDATES.stream());
    return table("Phase " + phase, true,
        headings.map(each -> new Heading(each.name, each.metric.in(phase))).toList(), List.of());
  }

  private DetailTable table(String title, boolean isMinor, List<Heading> all, List<String> ownNotes) {
    List<Heading> headings = all.stream().filter(each -> isShown(each.metric)).toList();
    List<Metric> metrics = headings.stream().map(Heading::metric).toList();
    boolean isTimed = metrics.stream().anyMatch(Metric::isTimed);
    List<Row> rows = new ArrayList<>();
    for (CellSummary summary : rivals.summaries()) {
      List<Field> fields = metrics.stream().map(metric -> Field.of(Value.alone(metric, summary))).toList();
      String name = isTimed ? Headlines.timed(summary.name()) : summary.name();
      String errors = !isMinor && metrics.stream().anyMatch(each -> each.unit().equals("op/s")) ? errors(summary) : "";
      rows.add(new Row("", name, summary.design(), withOneReason(fields), errors));
    }
    List<Field> floor = metrics.stream().map(this::floor).toList();
    List<String> notes = new ArrayList<>(ownNotes);
    headings.stream().filter(each -> !each.meaning.isEmpty())
        .forEach(each -> notes.add(each.name + ": " + each.meaning));
    if (!floor.stream().allMatch(Field::isEmpty)) {
      rows.add(new Row("", ValueTable.FLOOR_NAME, ValueTable.FLOOR, floor, ""));
      notes.add("no-op engine: stores nothing, and so shows the harness's own overhead"
          + (run.floor().sweep() == null ? "" : ", at the first point"));
    }
    List<Column> columns =
        headings.stream().map(each -> new Column(each.name, each.unit.replace("×", ""))).toList();
    String labelTitle = rows.stream().allMatch(row -> row.label().isEmpty()) ? "" : "outcomes";
    ValueTable table = new ValueTable(rivals, metrics, Orientation.METRICS_ACROSS, columns, rows, notes, labelTitle);
    return new DetailTable(title, isMinor, table.withNotes(withRepeats(table)), warnings(metrics));
  }

  /// Write amplification is always shown, so that a run without any value still lists its cells and their warnings.
  private boolean isShown(Metric metric) {
    return metric.equals(Metric.ENGINE_WRITE) || run.cells().stream().flatMapToDouble(cell -> metric.of(cell).stream())
        .anyMatch(value -> value > 0 || !OMITTED_IF_ZERO.contains(metric));
  }

  /// A reason that holds for adjacent fields stands only in the first, so that it widens one column.
  private static List<Field> withOneReason(List<Field> fields) {
    return IntStream.range(0, fields.size())
        .mapToObj(index -> index > 0 && fields.get(index).isEmpty()
            && fields.get(index).first().absence() == fields.get(index - 1).first().absence()
            ? Field.BLANK
            : fields.get(index))
        .toList();
  }

  private Field floor(Metric metric) {
    Floor floor = run.floor();
    Double throughput = floor.noopOperationsPerSecond();
    OptionalDouble value = metric.equals(Metric.MAX_THROUGHPUT)
        ? Stream.ofNullable(throughput).mapToDouble(Double::doubleValue).findFirst()
        : floor.openLoop(OfferedRate.phaseOf(metric)).map(metric::ofPhase).orElse(OptionalDouble.empty());
    return Value.ofFloor(floor, metric, "", value).map(Field::of).orElse(Field.BLANK);
  }

  /// The errors, and what is no error and yet worth a look.
  private static String errors(CellSummary summary) {
    return Stream.of(Map.entry("errors", summary.errors()), Map.entry("not found", summary.notFound()),
            Map.entry("read during their insert", summary.earlyReads()))
        .filter(each -> each.getValue() > 0).map(each -> Units.number(each.getValue()) + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  private static List<String> withRepeats(ValueTable table) {
    String ends = table.values().filter(value -> value.repeats() > 1 && value.estimate().hasEnds())
        .map(value -> value.estimate().name()).distinct().collect(Collectors.joining(" or "));
    Stream<String> basis = Stream.of("medians of the repeats" + (ends.isEmpty() ? "" : ", with their " + ends))
        .filter(_ -> table.values().anyMatch(value -> value.repeats() > 1));
    return Stream.concat(basis, table.notes().stream()).toList();
  }

  private List<String> warnings(List<Metric> metrics) {
    Map<MarkKind, Set<String>> cellIds = new EnumMap<>(MarkKind.class);
    for (Cell cell : run.cells().stream().filter(each -> !each.marks().isEmpty()).toList()) {
      metrics.stream().flatMap(metric -> Warnings.on(cell, metric).stream())
          .forEach(kind -> cellIds.computeIfAbsent(kind, _ -> new LinkedHashSet<>()).add(cell.id()));
    }
    return cellIds.entrySet().stream()
        .map(each -> (Warnings.isDoubt(each.getKey()) ? "* " : "") + each.getKey() + ": "
            + String.join(", ", each.getValue()))
        .toList();
  }
}
