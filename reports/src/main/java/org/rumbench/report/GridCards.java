package org.rumbench.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.GridCard;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.result.AgedStore;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;

/// The scoreboard of a run with named points: for each metric a grid of points by designs.
final class GridCards {
  private static final String MARKS = "* marks a warning, and " + Placing.LEGEND;

  /// A smaller ratio to the best is not shaded.
  private static final double MIN_SHADED_RATIO = 1.1;
  private static final Set<Metric> OF_WRITES = Set.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN);
  private static final Map<String, String> OPERATIONS =
      Map.of("SCAN", "scan", "INSERT", "insert", "READ_MODIFY_WRITE", "read+put");

  private final View view;
  private final Rivals rivals;

  private GridCards(View view, Rivals rivals) {
    this.view = view;
    this.rivals = rivals;
  }

  static AnswerCards of(View view, List<Metric> metrics, ValueTable answer) {
    GridCards grids = new GridCards(view, answer.rivals());
    Table table = AnswerCards.medians();
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    for (Metric metric : metrics) {
      List<Row> rows =
          answer.hasDesignsAcross() && answer.metrics().contains(metric) ? answer.rowsOf(metric) : grids.rows(metric);
      if (rows.stream().flatMap(row -> row.fields().stream()).anyMatch(field -> !field.isEmpty())) {
        cards.put(metric, new GridCard(Headlines.title(metric), AnswerCards.unit(view, metric), view.designs(),
            rows.stream().map(grids::row).toList()));
        rows.forEach(row -> row.fields().forEach(field -> AnswerCards.addMedian(table, field.first())));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  /// How to read the grids.
  static String caption(Rivals rivals) {
    return rivals.hasBaselines()
        ? "Ratios are to the baseline; " + MARKS
        : "Ratios are to the best compared value of each row, and a darker shade is worse; " + MARKS;
  }

  /// Omits the points at which the metric does not apply, or repeats an earlier row.
  private List<Row> rows(Metric metric) {
    List<Row> rows = new ArrayList<>();
    for (SortedMap<String, String> point : view.points()) {
      List<Value> values = view.designs().stream()
          .map(design -> Value.of(rivals, metric, design, view.at(point), view.label(point))).toList();
      boolean isEmpty = values.stream().noneMatch(Value::isPresent);
      boolean isElsewhere = values.stream().anyMatch(value -> value.absence() == Absence.ELSEWHERE);
      boolean isOmitted = (isEmpty && isElsewhere) || ((isEmpty || !rows.isEmpty()) && addsNothing(metric, point));
      if (!isOmitted && values.stream().map(Value::absence).anyMatch(each -> each == null || each.isUnexpected())) {
        boolean hasOneRate = !OfferedRate.suffix(view.summaries(), metric).isEmpty();
        String rate = hasOneRate ? "" : OfferedRate.suffix(view.at(point), metric);
        String name = view.label(point) + operation(metric, point) + rate;
        rows.add(new Row("", name, "", values.stream().map(Field::of).toList(), ""));
      }
    }
    return rows;
  }

  /// A store that is hardly written has the space of its ageing, and an fsync changes no count.
  private boolean addsNothing(Metric metric, SortedMap<String, String> point) {
    List<CellSummary> designs = view.at(point).stream().filter(each -> each.shown().isComplete()).toList();
    if (designs.isEmpty() || metric.isTimed()) {
      return false;
    }
    return designs.stream().allMatch(own ->
        (OF_WRITES.contains(metric) && AgedStore.hasFewWrites(own.source(metric).shown()))
        || view.summaries().stream().anyMatch(other -> Value.isSyncedTwin(metric, own, other)));
  }

  /// What a latency is of, unless that is a read or an update.
  private String operation(Metric metric, SortedMap<String, String> point) {
    if (!metric.key().matches("(read|write)-p\\d+")) {
      return "";
    }
    OperationGroup group = metric.key().startsWith("read") ? OperationGroup.READS : OperationGroup.WRITES;
    return view.at(point).stream().flatMap(each -> each.shown().phase(Phase.RUN).stream())
        .flatMap(phase -> phase.response(group.operations(), 0).stream()).findFirst()
        .map(latency -> OPERATIONS.get(latency.operation())).map(name -> ", " + name).orElse("");
  }

  private GridCard.Row row(Row row) {
    List<Value> values = row.fields().stream().map(Field::first).toList();
    return new GridCard.Row(row.name(), values.stream().map(value -> entry(value, values)).toList());
  }

  private GridCard.Entry entry(Value value, List<Value> row) {
    String style = Svg.design(view.style(value.design()));
    return value.isPresent()
        ? new GridCard.Entry(style, value.median(), value.number(), value.remark(), BarTable.tip(value),
            value.isLeading(), loss(value, row))
        : GridCard.Entry.missing(style, value.number());
  }

  /// The shade follows the compared values alone, so a worse one is never lighter.
  private static double loss(Value value, List<Value> row) {
    if (value.isUncompared() || value.placing().kind() == Placing.Kind.NONE || value.isOfBaseline()) {
      return Double.NaN;
    }
    DoubleSummaryStatistics all =
        row.stream().filter(each -> each.isPresent() && !each.isUncompared()).mapToDouble(Value::median)
            .summaryStatistics();
    double ratio = value.metric().isMoreBetter() ? all.getMax() / value.median() : value.median() / all.getMin();
    return ratio >= MIN_SHADED_RATIO ? ratio : Double.NaN;
  }
}
