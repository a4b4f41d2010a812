package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.LineChart;
import org.rumbench.report.draw.Scale;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Goal;

/// One cost over another, the points of a sweep in order along a line per design: what is bought, and with what.
final class TradeSection {
  private record Trade(Metric x, Metric y) {
    String name() {
      return Headlines.title(y) + " over " + Headlines.noun(x);
    }
  }

  private static final List<Trade> TRADES = List.of(
      new Trade(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_WRITE),
      new Trade(Metric.ENGINE_WRITE, Metric.MAX_THROUGHPUT),
      new Trade(Metric.ENGINE_WRITE, Metric.FILE_READS),
      new Trade(Metric.MEMORY_PER_KEY, Metric.FILE_READS));

  private TradeSection() {}

  /// Empty when the points are named ones rather than values of an option: those lie on no line.
  static String html(View view) {
    if (view.points().stream().anyMatch(point -> !SweepSection.isNumber(point.getOrDefault(Goal.POINT, "0")))) {
      return "";
    }
    Choice choice = new Choice("trade", "Trade-off");
    for (Trade trade : TRADES) {
      if (view.run().experiment().showsTimings() || !trade.y().isTimed()) {
        figure(view, choice, new Trade(MetricChoice.of(view.run(), trade.x()), MetricChoice.of(view.run(), trade.y())));
      }
    }
    return choice.html();
  }

  private static void figure(View view, Choice choice, Trade trade) {
    List<LineChart.Series> series = new ArrayList<>();
    List<Figures.Key> legend = new ArrayList<>();
    Table table = new Table(trade.name(),
        List.of("design", "point", trade.x().title() + ", " + trade.x().unit(), trade.y().title() + ", "
            + trade.y().unit(), "low", "high"));
    List<CellSummary> drawn = new ArrayList<>();
    double largest = 0;
    boolean isCurve = false;
    for (String design : view.designs()) {
      List<LineChart.Point> points = new ArrayList<>();
      for (SortedMap<String, String> point : view.points()) {
        Optional<CellSummary> summary =
            view.at(point).stream().filter(each -> each.design().equals(design)).findFirst()
                .filter(each -> !trade.x().equals(Metric.MEMORY_PER_KEY) || Placing.isRanked(trade.x(), each));
        Optional<Estimate> x = summary.flatMap(each -> each.estimate(trade.x()));
        Optional<Estimate> y = summary.flatMap(each -> Uncertainty.of(trade.y(), each));
        if (x.isPresent() && y.isPresent()) {
          largest = Math.max(largest, x.get().median());
          table.row(design, Stream.concat(Stream.of(view.label(point), Text.number(x.get().median())),
              AnswerCards.withEnds(y).stream()).toList());
          points.add(new LineChart.Point(x.get().median(), y.get().median(), y.get().low(), y.get().high(),
              String.join(", ", point.values()), table.lastRow()));
          drawn.add(summary.orElseThrow());
        }
      }
      if (!points.isEmpty()) {
        isCurve |= points.size() > 1;
        series.add(new LineChart.Series(design, view.style(design), true, points));
        legend.add(new Figures.Key(view.style(design) + (points.size() == 1 ? " point" : ""), design));
      }
    }
    if (!isCurve && series.size() < 2) {
      return;
    }
    LineChart chart = new LineChart(trade.name(), new LineChart.Axis(axisTitle(trade.x()),
        Scale.linear(largest, 0, 1).ticks(), false, LineChart.Points.EXACT), axisTitle(trade.y()), false,
        series);
    choice.add(trade.name(), view.figures().wide(trade.name() + (isCurve ? "; points in the order of the sweep" : ""),
        view.conditions().of(drawn),
        WarningLegend.append(legend, view.summaries(), List.of(trade.x(), trade.y())), chart, table));
  }

  private static String axisTitle(Metric metric) {
    return Headlines.title(metric) + ", " + metric.unit();
  }
}
