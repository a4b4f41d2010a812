package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Group;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.answer.ValueTable.Value;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The table of a run whose points are workloads: a row per metric and workload, and a column per design.
final class WorkloadTable {
  private static final Map<Metric, Metric> OF_LOAD =
      Map.of(Metric.ENGINE_WRITE, Metric.ENGINE_WRITE_LOAD, Metric.MAX_THROUGHPUT, Metric.LOAD_THROUGHPUT);
  private static final String LOAD = "Load";
  /// The table's own row of file reads stands for these.
  private static final List<Metric> FILE_READS = List.of(Metric.FILE_READS, Metric.SCAN_FILE_READS);

  /// The metrics that share the fields of a group of rows.
  private record Section(String title, String form, List<Metric> metrics) {
    Section(String title, Metric metric) {
      this(title, "%s", List.of(metric));
    }
  }

  private final RunRecord run;
  private final Rivals rivals;
  private final List<String> designs;
  private final List<Section> sections = new ArrayList<>();

  /// The `named` metrics follow those that every such table has.
  WorkloadTable(RunRecord run, Rivals rivals, List<Metric> named) {
    this.run = run;
    this.rivals = rivals;
    this.designs = Stream.concat(run.experiment().designs().stream(), run.cells().stream().map(Cell::design))
        .distinct().toList();
    sections.add(new Section("Write amplification", Metric.ENGINE_WRITE));
    sections.add(new Section(
        "Space amplification, mean (peak)", "%s (%s)", List.of(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK)));
    sections.add(new Section("File reads per get or scan, at one replica", Metric.REQUEST_FILE_READS));
    if (run.experiment().showsTimings()) {
      sections.add(new Section("Throughput, op/s (higher is better)", Headlines.shown(run, Metric.MAX_THROUGHPUT)));
      sections.add(new Section("Read latency p99 / p99.9, ms", "%s / %s", List.of(Metric.READ_P99, Metric.READ_P999)));
    }
    for (Metric metric : named) {
      if (!metrics().contains(metric) && !FILE_READS.contains(metric) && !isOfLoad(metric)) {
        String unit = metric.unit().matches("×?") ? "" : ", " + metric.unit();
        String direction = metric.isMoreBetter() ? " (higher is better)" : "";
        sections.add(new Section(Headlines.title(metric) + unit + direction, metric));
      }
    }
  }

  /// Whether the run has several workloads, and no two points with the same workload and durability. The load alone
  /// counts as a workload, and the ageing of a prepared store as no point.
  static boolean fits(RunRecord run) {
    List<Cell> points = Groups.grouped(run.cells().stream().filter(Cell::isComplete).toList(), Cell::pointName)
        .values().stream().map(List::getFirst).filter(cell -> !isAgeing(run, cell)).toList();
    return points.stream().map(WorkloadTable::workload).distinct().count() > 1
        && points.stream().map(cell -> List.of(workload(cell), cell.durability())).distinct().count() == points.size();
  }

  private static String workload(Cell cell) {
    return isLoadAlone(cell) ? "" : cell.workload().spec();
  }

  static boolean isLoadAlone(Cell cell) {
    return cell.isComplete() && cell.phases().stream().allMatch(phase -> phase.name().equals(Phase.LOAD));
  }

  static boolean isOfLoad(Metric metric) {
    return OF_LOAD.containsValue(metric);
  }

  private static boolean isAgeing(RunRecord run, Cell cell) {
    return AgedStore.isAgeing(cell) && run.cells().stream().anyMatch(AgedStore::isPrepared);
  }

  List<Metric> metrics() {
    return sections.stream().flatMap(section -> section.metrics.stream()).toList();
  }

  /// Without the rows in which no design has a value. The `general` notes are those of any answer.
  ValueTable table(List<String> general) {
    List<Group> groups = sections.stream().map(section -> new Group(section.title, rows(section)))
        .filter(group -> !group.rows().isEmpty()).toList();
    return new ValueTable(designs, groups, WorkloadNotes.of(run, metrics(), general));
  }

  private List<Row> rows(Section section) {
    List<Metric> ofLoad = section.metrics.stream().filter(OF_LOAD::containsKey).map(OF_LOAD::get).toList();
    boolean hasLoad = run.cells().stream().anyMatch(WorkloadTable::isLoadAlone);
    List<Row> rows = new ArrayList<>();
    for (List<CellSummary> point : rivals.points()) {
      String name = point.getFirst().pointName();
      if (point.stream().anyMatch(each -> isLoadAlone(each.shown()))) {
        rows.add(row(name, point, ofLoad, section.form));
        continue;
      }
      // A prepared store was loaded before it was aged.
      if (!hasLoad && ofLoad.contains(Metric.ENGINE_WRITE_LOAD)
          && point.stream().anyMatch(each -> isAgeing(run, each.shown()))) {
        rows.add(row(LOAD, point, ofLoad, section.form));
      }
      rows.add(row(name, point, section.metrics, section.form));
    }
    return rows.stream().filter(row -> !row.fields().stream().allMatch(Field::isEmpty)).toList();
  }

  private Row row(String name, List<CellSummary> point, List<Metric> metrics, String form) {
    // The second of a pair is left out if no design has it.
    List<Metric> shown = metrics.stream()
        .filter(metric -> metric.equals(metrics.getFirst())
            || point.stream().anyMatch(each -> each.estimate(metric).isPresent()))
        .toList();
    List<Field> fields = designs.stream()
        .map(design -> point.stream().filter(each -> each.design().equals(design)).findFirst()
            .map(own -> field(name, own, shown, shown.size() > 1 ? form : "%s"))
            .orElse(new Field(List.of(), "", "")))
        .toList();
    String qualifier = shown.stream().findFirst().map(metric -> qualifier(point, metric)).orElse("");
    boolean lacksP999 = metrics.contains(Metric.READ_P999) && !shown.contains(Metric.READ_P999);
    return new Row(name + qualifier + (lacksP999 ? ", p99" : ""), fields);
  }

  /// Says that the reads are scans, and at which rate a latency was measured.
  private static String qualifier(List<CellSummary> point, Metric metric) {
    boolean isOfReads = metric.equals(Metric.REQUEST_FILE_READS) || metric.equals(Metric.READ_P99);
    return (isOfReads && point.stream().anyMatch(CellSummary::onlyScans) ? " (scans)" : "")
        + OfferedRate.range(point, metric);
  }

  private Field field(String point, CellSummary own, List<Metric> metrics, String form) {
    List<Value> values = metrics.stream()
        .map(metric -> new Value(metric, point, own.design(), entry(own, metric), rivals.hasBaselines()))
        .toList();
    String reason = metrics.stream().findFirst().flatMap(metric -> MissingValue.reason(metric, own)).orElse("");
    return new Field(values, form, reason);
  }

  /// The workloads of a single design are no rivals.
  private AnswerTable.Entry entry(CellSummary own, Metric metric) {
    AnswerTable.Entry entry = AnswerTable.entry(rivals, own, metric);
    return rivals.isOfOneDesign() ? entry.withoutVerdicts() : entry;
  }
}
