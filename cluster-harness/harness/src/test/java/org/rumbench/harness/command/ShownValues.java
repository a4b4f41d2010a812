package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.DetailTable;
import org.rumbench.analysis.answer.DetailTables;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.csv.SummaryCsv;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Experiment;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// Looks up the values of an answer in the other outputs of its run. [ShownVerdicts] covers the exports.
final class ShownValues {
  private ShownValues() {}

  /// The details, Pairs, `summary.csv`, `compare` and a goal all have the answer's value of each metric.
  static void assertOneForEachQuantity(AnsweredRun answered) {
    ValueTable answer = answered.answer().table();
    RunRecord run = answer.rivals().run();
    List<ValueTable> details = details(answer);
    List<String> csv = SummaryCsv.of(run).lines().toList();
    List<FigureChange> changes = RunComparison.of(run, run, true).changes();
    Map<Metric, List<GoalRow>> goals = new HashMap<>();
    for (Value value : answer.values().toList()) {
      Metric metric = value.metric();
      List<GoalRow> rows = goals.computeIfAbsent(metric, _ -> goalRows(run, metric));
      for (CellSummary own : workloadsOf(value, answer.rivals().summaries())) {
        String name = metric + " of " + own.name();
        Stream<Double> inDetails = details.stream().flatMap(ValueTable::values)
            .filter(each -> each.metric().equals(metric) && each.design().equals(own.design())
                && each.point().equals(own.pointName()))
            .map(Value::median);
        Stream<Double> inPairs =
            answer.rivals().verdicts(metric, own).stream().map(pair -> pair.subject().median(metric));
        Stream<Double> inComparison = changes.stream()
            .filter(each -> each.metric().equals(metric) && each.design().equals(own.design())
                && each.sweep().equals(own.sweep()))
            .flatMap(each -> Stream.ofNullable(each.candidate())).map(Estimate::median);
        double rounding = 1e-5 * Math.abs(value.median());
        // The outputs may leave out different repeats.
        Stream<Double> ofOneRepeat = own.cells().size() > 1
            ? Stream.empty()
            : Stream.of(inCsv(csv, own.shown(), metric), inGoal(rows, own), inComparison).flatMap(each -> each);
        assertThat(Stream.of(Stream.of(own.median(metric)), inDetails, inPairs, ofOneRepeat).flatMap(each -> each))
            .as(name).allSatisfy(each -> assertThat(each).isCloseTo(value.median(), within(rounding)));
      }
    }
  }

  /// Each metric of the answer has a column in the details or in a study's table, and no heading is a key.
  static void assertWordedColumns(AnsweredRun answered) {
    ValueTable answer = answered.answer().table();
    List<ValueTable> details = details(answer);
    List<Metric> shown = Stream.concat(details.stream().map(ValueTable::metrics),
        answered.studies().stream().flatMap(study -> study.blocks().stream()).map(ShownValues::metrics))
        .flatMap(List::stream).toList();
    List<String> keys = MetricCatalogue.of(answer.rivals().run()).stream().map(Metric::key).toList();

    assertThat(answer.values().map(Value::metric).filter(metric -> !shown.contains(metric)).distinct()).isEmpty();
    assertThat(details.stream().flatMap(table -> table.columns().stream()).map(ValueTable.Column::name))
        .noneMatch(keys::contains).doesNotContain("load");
  }

  private static List<ValueTable> details(ValueTable answer) {
    return new DetailTables(answer.rivals()).all().stream().map(DetailTable::table).toList();
  }

  private static List<Metric> metrics(StudyView.Block block) {
    return switch (block) {
      case StudyView.Details details -> metrics(details.content());
      case StudyView.MetricTable table -> table.rows();
      default -> List.of();
    };
  }

  /// The workloads for which a value stands: its point, or A and B for a row such as `Updates (A, B)`.
  private static List<CellSummary> workloadsOf(Value value, List<CellSummary> all) {
    List<String> names = value.point().startsWith("Updates (")
        ? Stream.of(value.point().split("[(), ]+", -1)).map(letter -> "YCSB " + letter).toList()
        : List.of(value.point());
    return all.stream().filter(each -> each.design().equals(value.design()) && names.contains(each.pointName()))
        .toList();
  }

  /// Counts the fields from the end of the row, since a swept value may have commas.
  private static Stream<Double> inCsv(List<String> csv, Cell cell, Metric metric) {
    int fromEnd = List.of(csv.getFirst().split(",", -1)).reversed().indexOf(metric.key());
    String row = csv.stream().filter(line -> line.startsWith(cell.id() + ",")).findFirst().orElseThrow();
    String field = List.of(row.split(",", -1)).reversed().get(fromEnd);
    return Stream.of(field.isEmpty() ? Double.NaN : Double.parseDouble(field));
  }

  /// Empty if a warning keeps goals from judging the cell.
  private static Stream<Double> inGoal(List<GoalRow> rows, CellSummary own) {
    return rows.stream()
        .filter(row -> row.design().equals(own.design()) && row.sweep().equals(own.sweep()) && row.leftOut().isEmpty())
        .map(row -> row.own() == null ? Double.NaN : row.own().median());
  }

  /// The rows of a goal on the value of a metric, for every design and workload.
  static List<GoalRow> goalRows(RunRecord run, Metric metric) {
    return goalRows(run, metric, null);
  }

  /// The rows of such a goal at one point, or with null at every workload.
  static List<GoalRow> goalRows(RunRecord run, Metric metric, @Nullable String point) {
    Goal goal = new Goal("g", point, null, null, null, null, null, null, false, 0.0, null, metric.spec(), null);
    Experiment of = run.experiment();
    Experiment asking =
        new Experiment(of.name(), "", "", of.designs(), of.sweepKeys(), 1, null, List.of(goal), null, null, "");
    return GoalRow.of(new RunRecord(1, run.id(), run.provenance(), asking, run.floor(), run.cells(), ""));
  }
}
