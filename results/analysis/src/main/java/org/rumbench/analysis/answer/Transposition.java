package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Orientation;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.verdict.Rivals;

/// Turns a [DesignTable], so that its designs are the columns: a group for each metric, and in it a row for each point.
/// A single point has only a row for each metric. The values stay the same.
final class Transposition {
  private static final String BASELINE = " (baseline)";

  private final ValueTable source;
  private final Rivals rivals;
  private final List<String> designs;
  private final Map<String, List<Row>> rowsByPoint;

  Transposition(ValueTable source) {
    this.source = source;
    this.rivals = source.rivals();
    this.designs = source.rows().stream().map(Row::design).distinct().toList();
    this.rowsByPoint = Groups.grouped(source.rows(),
        row -> row.fields().stream().flatMap(field -> field.values().stream()).findFirst().orElseThrow().point());
  }

  ValueTable table() {
    List<Row> rows = new ArrayList<>();
    for (Metric metric : source.metrics()) {
      int column = source.metrics().indexOf(metric);
      String title = source.columns().get(column).text() + (metric.isMoreBetter() ? ", higher is better" : "");
      rowsByPoint.keySet()
          .forEach(point -> rows.add(row(title, point, rate(metric, point), row -> row.fields().get(column))));
    }
    if (!source.labelTitle().isEmpty()) {
      rowsByPoint.keySet()
          .forEach(point -> rows.add(row(source.labelTitle(), point, "", row -> new Field(List.of(), row.label()))));
    }
    List<Column> columns = designs.stream().map(design -> new Column(heading(design), "")).toList();
    return new ValueTable(rivals, source.metrics(), Orientation.DESIGNS_ACROSS, columns, rows, source.notes(), "");
  }

  private Row row(String title, String point, String rate, Function<Row, Field> field) {
    List<Row> own = rowsByPoint.getOrDefault(point, List.of());
    List<Field> fields = designs.stream()
        .map(design -> own.stream().filter(row -> row.design().equals(design)).findFirst())
        .map(row -> row.map(field).orElse(Field.BLANK))
        .toList();
    String name = point + (areBaselines(each -> each.pointName().equals(point)) ? BASELINE : "");
    return rivals.points().size() > 1
        ? new Row(title, name + rate, "", fields, "")
        : new Row("", title + rate, "", fields, "");
  }

  /// Empty if the notes give one rate for all points.
  private String rate(Metric metric, String point) {
    List<CellSummary> here = rivals.summaries().stream().filter(each -> each.pointName().equals(point)).toList();
    return OfferedRate.suffix(rivals.summaries(), metric).isEmpty() ? OfferedRate.range(here, metric) : "";
  }

  private String heading(String design) {
    if (design.equals(ValueTable.FLOOR)) {
      return ValueTable.FLOOR_NAME;
    }
    return (source.metrics().stream().anyMatch(Metric::isTimed) ? Headlines.timed(design) : design)
        + (areBaselines(each -> each.design().equals(design)) ? BASELINE : "");
  }

  private boolean areBaselines(Predicate<CellSummary> isChosen) {
    return rivals.summaries().stream().filter(isChosen).allMatch(rivals::isBaseline);
  }
}
