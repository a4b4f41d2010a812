package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.DistinctRows.Pick;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Orientation;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.result.AgedStore;
import org.rumbench.result.BaseDesign;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// Builds the table of a run whose points are workloads: a row per metric and workload, and a column per design.
final class WorkloadTable {
  private static final Map<Metric, Metric> OF_LOAD =
      Map.of(Metric.ENGINE_WRITE, Metric.ENGINE_WRITE_LOAD, Metric.MAX_THROUGHPUT, Metric.LOAD_THROUGHPUT);
  private static final String LOAD = "Load";
  /// The table's own row of reads stands for these.
  static final List<Metric> READS = List.of(Metric.FILE_READS, Metric.SCAN_FILE_READS, Metric.DISK_READS,
      Metric.SCAN_DISK_READS);

  /// The metrics that share the fields of a group of rows.
  private record Section(String title, String form, List<Metric> metrics) {
    Section(String title, Metric metric) {
      this(title, "%s", List.of(metric));
    }
  }

  private final RunRecord run;
  private final Rivals rivals;
  private final List<String> designs;
  private final Collection<List<CellSummary>> points;
  private final DistinctRows choice;
  private final List<Pick> loads;
  private final List<Section> sections = new ArrayList<>();
  /// One value of each row, or half of a row, that no design has.
  private final List<Value> omitted = new ArrayList<>();

  /// The `named` metrics follow those that every such table has.
  WorkloadTable(Rivals rivals, List<Metric> named) {
    this.run = rivals.run();
    this.rivals = rivals;
    this.designs = Stream.concat(run.experiment().designs().stream(), run.cells().stream().map(Cell::design))
        .distinct().toList();
    this.points = Groups.grouped(rivals.summaries(), CellSummary::pointName).values();
    this.choice = new DistinctRows(points.stream().filter(point -> !isLoadAlone(point)).toList());
    this.loads = loads();
    sections.add(new Section("Write amplification", Metric.ENGINE_WRITE));
    sections.add(new Section(
        "Space amplification, mean (peak)", "%s (%s)", List.of(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK)));
    if (run.experiment().hasDistinctRows()) {
      sections.add(new Section("Memory per key, B", Metric.MEMORY_PER_KEY));
    }
    Metric reads = MetricChoice.of(run, Metric.REQUEST_FILE_READS);
    String source = MetricChoice.countsDiskReads(reads) ? "Disk" : "File";
    sections.add(new Section(source + " reads per get or scan, at one replica", reads));
    if (named.contains(Metric.FILTERS_PROBED)) {
      sections.add(new Section(Metric.FILTERS_PROBED.title(), Metric.FILTERS_PROBED));
    }
    if (run.experiment().showsTimings()) {
      sections.add(new Section("Throughput, op/s (higher is better)", MetricChoice.of(run, Metric.MAX_THROUGHPUT)));
      sections.add(new Section("Read latency p99 / p99.9, ms", "%s / %s", List.of(Metric.READ_P99, Metric.READ_P999)));
    }
    for (Metric metric : named) {
      if (!metrics().contains(metric) && !READS.contains(metric) && !isOfLoad(metric)) {
        String unit = metric.unit().matches("×?") ? "" : ", " + metric.unit();
        String direction = metric.isMoreBetter() ? " (higher is better)" : "";
        sections.add(new Section(Headlines.title(metric) + unit + direction, metric));
      }
    }
  }

  /// Whether the run has several workloads, and no two points with the same workload and durability. The load alone
  /// counts as a workload, and the ageing of a prepared store as no point.
  static boolean fits(RunRecord run) {
    List<Cell> complete = CellSummary.ofWorkloads(run).stream().flatMap(each -> each.measured().stream()).toList();
    List<Cell> points = Groups.grouped(complete, Cell::pointName).values().stream().map(List::getFirst).toList();
    // An ageing has the load, and so is a second workload if every quantity has its row.
    boolean hasAgeing = run.experiment().hasDistinctRows() && run.cells().stream().anyMatch(AgedStore::isPrepared);
    return (hasAgeing || points.stream().map(WorkloadTable::workload).distinct().count() > 1)
        && points.stream().map(cell -> List.of(workload(cell), cell.durability())).distinct().count() == points.size();
  }

  private static String workload(Cell cell) {
    return isLoadAlone(cell) ? "" : cell.workload().spec();
  }

  static boolean isLoadAlone(Cell cell) {
    return MetricChoice.onlyLoads(cell);
  }

  private static boolean isLoadAlone(List<CellSummary> point) {
    return point.stream().anyMatch(each -> isLoadAlone(each.shown()));
  }

  /// The metric, and those that stand for it in the row of the load or at a point with another method.
  static Set<Metric> withLoad(Metric metric) {
    Metric plain = ofClosedLoop(metric);
    return Stream.of(plain, OF_LOAD.getOrDefault(plain, plain))
        .flatMap(each -> Stream.of(each, Saturation.of(each))).collect(Collectors.toSet());
  }

  private static Metric ofClosedLoop(Metric metric) {
    return Saturation.of(Metric.MAX_THROUGHPUT).equals(metric) ? Metric.MAX_THROUGHPUT : metric;
  }

  static boolean isOfLoad(Metric metric) {
    return OF_LOAD.containsValue(metric) || Saturation.of(Metric.LOAD_THROUGHPUT).equals(metric);
  }

  private List<Metric> metrics() {
    return sections.stream().flatMap(section -> section.metrics.stream()).toList();
  }

  /// The table, in which a note stands for the rows without a value. Call it once. `workloads` is the run without the
  /// points that only load.
  ValueTable table(RunRecord workloads) {
    List<Row> rows = sections.stream().flatMap(section -> rows(section).stream()).toList();
    List<Column> columns = designs.stream().map(design -> new Column(design, "")).toList();
    List<String> unpicked =
        run.experiment().hasDistinctRows() ? choice.omissions(run.experiment().showsTimings()) : List.of();
    List<String> notes = List.of(omissions(omitted, unpicked));
    ValueTable table = new ValueTable(rivals, metrics(), Orientation.DESIGNS_ACROSS, columns, rows, notes, "");
    return table.withNotes(TableNotes.ofWorkloads(table, workloads));
  }

  /// Whether it has a row for the tails of a cell's point, or of every point.
  boolean showsTails(Cell cell) {
    return !run.experiment().hasDistinctRows()
        || choice.of(Metric.READ_P99).stream().anyMatch(pick -> pick.point().getFirst().sweep().equals(cell.sweep()));
  }

  /// The note on the rows of one metric that are not shown; may be empty. Call it once.
  String omissionsOf(Metric metric) {
    sections.stream().filter(section -> section.metrics.contains(metric)).forEach(this::rows);
    return omissions(omitted.stream().filter(value -> value.metric().equals(metric)).toList(), List.of());
  }

  /// Such as `Not shown: write amplification for YCSB C (no writes).`
  private static String omissions(List<Value> omitted, List<String> otherClauses) {
    Stream<String> ofValues = Groups.grouped(omitted, value -> value.metric() + value.verdict()).values().stream()
        .map(same -> "%s for %s (%s)".formatted(Headlines.noun(same.getFirst().metric()),
            Names.list(same.stream().map(Value::point).toList()), same.getFirst().verdict()));
    List<String> clauses = Stream.concat(ofValues, otherClauses.stream()).toList();
    return clauses.isEmpty() ? "" : "Not shown: " + String.join("; ", clauses) + ".";
  }

  private List<Row> rows(Section section) {
    List<Metric> metrics = section.metrics.stream().map(WorkloadTable::ofClosedLoop).toList();
    List<Metric> ofLoad = metrics.stream().filter(OF_LOAD::containsKey).map(OF_LOAD::get).toList();
    Metric first = metrics.getFirst();
    List<Pick> picks = run.experiment().hasDistinctRows() ? choice.of(first) : choice.all(first);
    List<Row> rows = new ArrayList<>();
    for (List<CellSummary> point : points) {
      // A prepared store was loaded before it was aged, but the throughput of one node is not the cluster's.
      List<Metric> shown = atPoint(point, ofLoad).stream()
          .filter(each -> !point.getFirst().isAgeing() || !each.equals(Metric.LOAD_THROUGHPUT)).toList();
      loads.stream().filter(load -> load.point().equals(point))
          .forEach(load -> row(section, load, shown).ifPresent(rows::add));
      picks.stream().filter(pick -> pick.point().equals(point))
          .forEach(pick -> row(section, pick, atPoint(pick.point(), metrics)).ifPresent(rows::add));
    }
    return rows;
  }

  /// The points that only load, or else the ageings. Simulated ageings of equal records have equal loads, and share a
  /// row.
  private List<Pick> loads() {
    List<List<CellSummary>> alone = points.stream().filter(WorkloadTable::isLoadAlone).toList();
    if (!alone.isEmpty()) {
      return alone.stream()
          .map(point -> new Pick(choice.nameOfLoad(point.getFirst().pointName(), List.of(point)), point)).toList();
    }
    List<List<CellSummary>> ageings = points.stream().filter(point -> point.getFirst().isAgeing()).toList();
    return Groups.grouped(ageings, WorkloadTable::writesOfLoad).values().stream()
        .map(equal -> new Pick(choice.nameOfLoad(LOAD, equal), equal.getFirst())).toList();
  }

  private static String writesOfLoad(List<CellSummary> point) {
    return point.stream().map(each -> each.design() + " " + each.median(Metric.ENGINE_WRITE_LOAD)).sorted()
        .collect(Collectors.joining(" "));
  }

  /// Points may differ in their method for the throughput.
  private List<Metric> atPoint(List<CellSummary> point, List<Metric> metrics) {
    List<Cell> cells = point.stream().flatMap(each -> each.cells().stream()).toList();
    return metrics.stream()
        .map(metric -> metric.unit().equals("op/s") ? MetricChoice.of(run, cells, metric) : metric).toList();
  }

  /// Empty if no design has the first metric. The second of a pair is left out if no design has it.
  private Optional<Row> row(Section section, Pick pick, List<Metric> metrics) {
    String name = pick.name();
    List<CellSummary> point = pick.point();
    List<Metric> shown = metrics.stream()
        .takeWhile(metric -> point.stream().anyMatch(each -> each.estimate(metric).isPresent())).toList();
    if (shown.size() < metrics.size()) {
      point.stream().map(own -> Value.alone(metrics.get(shown.size()), own).at(name))
          .min(Comparator.comparing(value -> value.absence() == Absence.CANNOT_RUN))
          .filter(value -> value.absence() != Absence.ELSEWHERE)
          .ifPresent(omitted::add);
    }
    if (shown.isEmpty()) {
      return Optional.empty();
    }
    List<Field> fields = designs.stream()
        .map(design -> shown.stream().map(metric -> value(metric, design, pick)).toList())
        .map(values -> new Field(values, shown.size() > 1 ? section.form : "%s"))
        .toList();
    boolean lacksP999 = metrics.contains(Metric.READ_P999) && !shown.contains(Metric.READ_P999);
    boolean isClosedLoop = shown.contains(Metric.MAX_THROUGHPUT) && !section.metrics.contains(Metric.MAX_THROUGHPUT);
    String qualifier =
        qualifier(point, shown.getFirst()) + (lacksP999 ? ", p99" : "") + (isClosedLoop ? " (closed loop)" : "");
    return Optional.of(new Row(section.title, name + qualifier, "", fields, ""));
  }

  private Value value(Metric metric, String design, Pick pick) {
    Value own = Value.of(rivals, metric, design, pick.point(), pick.name());
    if (metric.equals(Metric.MEMORY_PER_KEY) && own.isPresent() && run.experiment().hasDistinctRows()
        && Footprint.cachesItsTree(BaseDesign.of(design, run.provenance().configuration()))) {
      return Value.absent(metric, pick.name(), design, Absence.CACHED_TREE);
    }
    return own;
  }

  /// Says that the reads are scans, and at which rate a latency was measured.
  private static String qualifier(List<CellSummary> point, Metric metric) {
    boolean isOfReads = metric.family() == MetricFamily.REQUEST_READS || metric.equals(Metric.READ_P99);
    return (isOfReads && point.stream().anyMatch(CellSummary::onlyScans) ? " (scans)" : "")
        + OfferedRate.range(point, metric);
  }
}
