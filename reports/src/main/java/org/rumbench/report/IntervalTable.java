package org.rumbench.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.BlockInterval;

/// The confidence intervals that single cells give.
final class IntervalTable {
  private IntervalTable() {}

  /// Empty if no cell has one.
  static String html(View view) {
    List<Metric> metrics = Intervals.METRICS.stream()
        .filter(metric -> !metric.equals(Metric.CLUSTER_WRITE) && metric.family() != MetricFamily.REQUEST_READS)
        .map(metric -> MetricChoice.of(view.run(), metric)).distinct()
        .filter(metric -> view.summaries().stream().anyMatch(each -> interval(metric, each).isPresent()))
        .toList();
    if (metrics.isEmpty()) {
      return "";
    }
    Stream<String> headings = metrics.stream().map(ValueTable.Column::of).map(each -> each.name() + ", " + each.unit());
    String repeat = view.run().experiment().repeats() > 1 ? ", first complete repeat" : "";
    Table table = new Table(
        "Steady state, with 99 % confidence intervals" + repeat, Stream.concat(Stream.of("design"), headings).toList());
    for (CellSummary summary : view.summaries()) {
      table.row(summary.name(), metrics.stream()
          .map(metric -> interval(metric, summary).map(IntervalTable::text).orElse("–"))
          .toList());
    }
    return table.html();
  }

  private static Optional<BlockInterval> interval(Metric metric, CellSummary summary) {
    return Intervals.of(metric, summary.source(metric).shown());
  }

  private static String text(BlockInterval interval) {
    return "%s (%s to %s)".formatted(
        Text.number(interval.value()), Text.number(interval.low()), Text.number(interval.high()));
  }
}
