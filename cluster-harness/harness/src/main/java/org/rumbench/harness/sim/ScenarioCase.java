package org.rumbench.harness.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.analysis.history.Violation;
import org.rumbench.engine.EngineFactory;
import org.rumbench.simulation.scenario.Coverage;
import org.rumbench.simulation.scenario.FaultSchedule;
import org.rumbench.simulation.scenario.Scenario;
import org.rumbench.simulation.scenario.ScenarioRun;

/// One scenario to run, and the verdict on it. Any thread; cases share nothing.
///
/// @param isTwice run again, and the second run must be equal to the first
public record ScenarioCase(Scenario scenario, FaultSchedule schedule, EngineFactory design, boolean isTwice) {
  /// What came of it.
  ///
  /// @param lines               for people: one, or several when a promise was broken
  /// @param isGood              whether every promise was kept
  /// @param virtualNanos        how long it lasted in virtual time
  /// @param coverage            what occurred, and what the checks excused
  public record Verdict(ScenarioCase of, List<String> lines, boolean isGood, long virtualNanos, Coverage coverage) {
    /// Copies the list.
    public Verdict {
      lines = List.copyOf(lines);
    }
  }

  /// Runs it.
  public Verdict run() {
    ScenarioRun.Result result = ScenarioRun.run(scenario, schedule, design);
    List<String> lines = new ArrayList<>();
    lines.add(result.line());
    boolean isSame = !isTwice || ScenarioRun.run(scenario, schedule, design).equals(result);
    if (!isSame) {
      lines.add("  BROKEN the same seed gave another run");
    }
    boolean isExcused = design.isTestEngine() && scenario.load().operations() > 0 && !result.violations().isEmpty()
        && result.violations().stream().noneMatch(each -> each.rule().equals("whole"));
    if (isExcused) {
      lines.add("  ignored, because a test engine stores nothing");
    } else {
      tellFirstOfEachRule(result.violations(), lines);
    }
    boolean isGood = isSame && (isExcused || result.violations().isEmpty());
    if (!isGood) {
      lines.add("  scenario " + scenario);
      schedule.lines().forEach(fault -> lines.add("  fault " + fault));
    }
    return new Verdict(this, lines, isGood, result.virtualNanos(), result.coverage());
  }

  private static void tellFirstOfEachRule(List<Violation> violations, List<String> lines) {
    Map<String, List<Violation>> byRule = new LinkedHashMap<>();
    violations.forEach(each -> byRule.computeIfAbsent(each.rule(), rule -> new ArrayList<>()).add(each));
    byRule.forEach((rule, broken) -> {
      Violation first = broken.getFirst();
      lines.add("  BROKEN " + rule + ": " + first.text()
          + (broken.size() == 1 ? "" : " (and " + (broken.size() - 1) + " more of " + rule + ")"));
      first.witness().forEach(operation -> lines.add("    " + operation));
    });
  }
}
