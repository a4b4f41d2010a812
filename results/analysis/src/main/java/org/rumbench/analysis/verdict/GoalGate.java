package org.rumbench.analysis.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// The rule of `--require-goals`: every goal and check was measured for all its designs, without a warning, and met.
public final class GoalGate {
  private GoalGate() {}

  /// One line for each reason to fail; empty if the run passes.
  public static List<String> failures(RunRecord run) {
    List<String> failures = new ArrayList<>();
    for (Goal goal : StoredGoals.of(run)) {
      List<GoalRow> rows = GoalRow.of(run, goal);
      List<String> absent = Objects.requireNonNullElse(goal.designs(), List.<String>of()).stream()
          .filter(design -> !run.experiment().designs().contains(design)).toList();
      absent.forEach(design -> failures.add(goal.name() + ", " + design + ": not measured; add the design to engines"));
      if (rows.isEmpty() && absent.isEmpty()) {
        failures.add(goal.name() + ": it applies to none of the designs and points that ran");
      }
      for (GoalRow row : rows) {
        String name = row.name() + ", " + row.design() + ": ";
        String warnings = row.warnings(run, Warnings::failsGate);
        if (row.verdict() != GoalRow.Verdict.MET || row.mayLackWorstRepeats()) {
          failures.add(name + row.words());
        } else if (!warnings.isEmpty()) {
          failures.add(name + "its value has a warning (" + warnings + "); the finding says how to remove it");
        }
      }
    }
    return failures;
  }
}
