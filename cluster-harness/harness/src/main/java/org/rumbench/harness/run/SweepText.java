package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// The line of a plan on what its sweep keeps equal.
final class SweepText {
  /// Data are rounded to whole records.
  private static final double EQUAL_RATIO = 1.01;

  private final List<Configuration> points;
  private final List<String> equal = new ArrayList<>();
  private final List<String> different = new ArrayList<>();

  private SweepText(List<Configuration> points) {
    this.points = points;
  }

  /// Empty without a sweep.
  static Optional<String> of(ExperimentPlan plan) {
    if (plan.experiment().sweep().isEmpty()) {
      return Optional.empty();
    }
    SweepText text = new SweepText(
        plan.cells().stream().filter(cell -> cell.repeat() == 1).map(PlannedCell::configuration).distinct().toList());
    if (text.points.stream().noneMatch(TraceSettings::isOn)) {
      text.add("data per node", Units::dataSize,
          each -> WorkloadSettings.workload(each).loadedBytes() / MemoryBudget.nodesPerCopy(each));
      text.add("records", Units::number, each -> (double) WorkloadSettings.workload(each).insertCount());
    }
    text.add("memory", mib -> mib == 0 ? "no budget" : Math.round(mib) + " MiB",
        each -> each.doubleOf(MemoryBudget.KEY));
    return Optional.of("sweep: one point for each value of " + String.join(" and ", plan.experiment().sweep().keySet())
        + (text.equal.isEmpty() ? "" : ". Equal at all points: " + String.join(", ", text.equal))
        + (text.different.isEmpty() ? "" : ". Different: " + String.join(", ", text.different)));
  }

  private void add(String name, DoubleFunction<String> words, ToDoubleFunction<Configuration> quantity) {
    DoubleSummaryStatistics range = points.stream().mapToDouble(quantity).summaryStatistics();
    if (range.getMax() <= EQUAL_RATIO * range.getMin()) {
      equal.add(name + " (" + words.apply(range.getMax()) + ")");
    } else {
      different.add(name + " (" + words.apply(range.getMin()) + " to " + words.apply(range.getMax()) + ")");
    }
  }
}
