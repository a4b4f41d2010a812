package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Orientation;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.verdict.Rivals;

/// Builds the usual table of an answer: a column per metric, and a row per design and point, and for the floor.
/// [InapplicableDesigns] get no row.
final class DesignTable {
  static final StudyView.Labels NO_LABELS = new StudyView.Labels("", _ -> "");
  private static final int MAX_COLUMNS = 8;

  private DesignTable() {}

  /// A column for each of the first metrics that have a value.
  static ValueTable of(Rivals rivals, List<Metric> wanted) {
    return of(rivals, wanted, NO_LABELS);
  }

  static ValueTable of(Rivals rivals, List<Metric> wanted, StudyView.Labels labels) {
    List<Metric> metrics =
        fitting(wanted.stream().distinct().filter(metric -> !rivals.measured(metric).isEmpty()).toList());
    List<Metric> withPeak = metrics.stream().filter(metric -> PeakSpace.isMissing(metric, metrics, rivals)).toList();
    List<Row> rows = new ArrayList<>();
    for (List<CellSummary> point : rivals.points()) {
      String group = rivals.points().size() > 1 && !rivals.isOfOneDesign()
          ? point.getFirst().pointName() + rates(metrics, point, rivals.summaries())
          : "";
      List<CellSummary> named = group.isEmpty() ? rivals.summaries() : point;
      for (CellSummary own : point.stream().filter(each -> !InapplicableDesigns.includes(each)).toList()) {
        List<Field> fields =
            metrics.stream().map(metric -> field(rivals, own, metric, withPeak.contains(metric))).toList();
        String name = name(rivals, own, metrics) + rates(metrics, List.of(own), named);
        rows.add(new Row(group, name, own.design(), fields, labels.text().apply(own)));
      }
      List<Field> floor = metrics.stream()
          .map(metric -> Value.ofFloor(rivals.run().floor(), metric, point).map(Field::of).orElse(Field.BLANK))
          .toList();
      if (!floor.stream().allMatch(Field::isEmpty)) {
        rows.add(new Row(group, ValueTable.FLOOR_NAME, ValueTable.FLOOR, floor, ""));
      }
    }
    List<Column> columns = metrics.stream()
        .map(metric -> withPeak.contains(metric)
            ? new Column(Column.of(metric).name(), ValueTable.MEAN_AND_PEAK)
            : Column.of(metric))
        .toList();
    ValueTable table = new ValueTable(
        rivals, metrics, Orientation.METRICS_ACROSS, columns, List.copyOf(rows), List.of(), labels.title());
    return table.withNotes(TableNotes.ofDesigns(table));
  }

  /// The cost of scans is beyond the limit, so that it neither displaces a column nor is cut off.
  private static List<Metric> fitting(List<Metric> metrics) {
    List<Metric> first =
        metrics.stream().filter(each -> each.family() != MetricFamily.SCAN_READS).limit(MAX_COLUMNS).toList();
    return metrics.stream().filter(each -> first.contains(each) || each.family() == MetricFamily.SCAN_READS).toList();
  }

  private static Field field(Rivals rivals, CellSummary own, Metric metric, boolean hasPeak) {
    Value value = Value.of(rivals, metric, own);
    return hasPeak && value.isPresent()
        ? new Field(List.of(value, Value.of(rivals, PeakSpace.of(metric), own)), "%s (%s)")
        : Field.of(value);
  }

  private static String name(Rivals rivals, CellSummary summary, List<Metric> metrics) {
    String design = metrics.stream().anyMatch(Metric::isTimed) ? Headlines.timed(summary.design()) : summary.design();
    return (rivals.isOfOneDesign() && rivals.points().size() > 1 ? summary.pointName() : design)
        + (rivals.isBaseline(summary) ? " (baseline)" : "");
  }

  /// The offered rates that some designs share, unless one is stated for all.
  private static String rates(List<Metric> metrics, List<CellSummary> some, List<CellSummary> all) {
    String rates = metrics.stream().filter(metric -> OfferedRate.suffix(all, metric).isEmpty())
        .map(metric -> OfferedRate.suffix(some, metric)).filter(each -> !each.isEmpty()).distinct()
        .collect(Collectors.joining(" and"));
    return rates.isEmpty() ? "" : ", latency" + rates;
  }
}
