package org.rumbench.report;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// What the experiment asked of its figures, and what became of it.
final class GoalSection {
  private GoalSection() {}

  /// The verdicts; empty without goals.
  static String html(RunRecord run) {
    List<GoalRow> rows = GoalRow.of(run);
    if (rows.isEmpty()) {
      return "";
    }
    Table table = new Table("Medians of the repeats, with the confidence interval of the bounded value (its range with "
        + "fewer than " + MedianInterval.FEWEST + " repeats). Ratios are paired by repeat. 'Uncertain' means that "
        + "the interval does not settle the verdict.",
        List.of("goal", "verdict", "design", "against", "value", "baseline", "ratio", "bound"));
    for (GoalRow row : rows) {
      Goal goal = row.goal();
      String interval = interval(row);
      String cpu = row.cpuPerOperation(run);
      GoalRow.Verdict verdict = row.verdict();
      table.rowOf(new Table.Value(row.name(), cpu.isEmpty() ? "" : "CPU per operation: " + cpu, ""), List.of(
          new Table.Value(row.words(), row.warnings(run),
              verdict == GoalRow.Verdict.MISSED ? "bad" : verdict == GoalRow.Verdict.MET ? "" : "grey"),
          new Table.Value(row.design(), "", ""),
          new Table.Value(row.reference() == null ? "–" : row.reference(), "", ""),
          new Table.Value(figure(goal, row.own()), goal.isRatio() ? "" : interval, ""),
          new Table.Value(figure(goal, row.other()), "", ""),
          new Table.Value(number(row.ratio()), goal.isRatio() ? interval : "", ""),
          new Table.Value(asked(goal), "", "")));
    }
    return Page.section("goals", "Goals", Page.paragraph("finding", GoalRow.tally(rows)) + table.html());
  }

  private static String interval(GoalRow row) {
    Estimate judged = row.judged();
    if (judged == null) {
      return "";
    }
    Double low = judged.low();
    Double high = judged.high();
    return low == null || high == null
        ? judged.kind()
        : judged.name() + " " + (row.goal().isRatio() || low.equals(high)
            ? Uncertainty.ends(judged)
            : bound(row.goal(), low) + "–\u200b" + bound(row.goal(), high));
  }

  private static String figure(Goal goal, @Nullable Estimate estimate) {
    return estimate == null ? "–" : figure(goal, estimate.median());
  }

  private static String figure(Goal goal, double value) {
    return Units.format(value, MetricCatalogue.ofGoal(goal).unit(), Text::number);
  }

  private static String bound(Goal goal, double value) {
    return goal.isRatio() ? Text.number(value) : figure(goal, value);
  }

  private static String number(@Nullable Estimate estimate) {
    return estimate == null ? "–" : Text.number(estimate.median());
  }

  private static String asked(Goal goal) {
    Double least = goal.atLeast();
    Double most = goal.atMost();
    return (goal.isRatio() ? "ratio " : "value ")
        + (least == null ? "" : "≥ " + bound(goal, least)) + (least == null || most == null ? "" : " and ")
        + (most == null ? "" : "≤ " + bound(goal, most));
  }
}
