package org.rumbench.harness.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.history.Violation;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.simulation.scenario.Coverage;
import org.rumbench.simulation.scenario.FaultSchedule;
import org.rumbench.simulation.scenario.Scenario;
import org.rumbench.simulation.scenario.ScenarioDraw;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.scenario.ScenarioRun;

/// One seed whose scenario is drawn, and the verdict on it. Any thread; cases share nothing.
///
/// @param seed      of every draw
/// @param designs   from which its design is drawn
/// @param faultFile whose faults replace the drawn ones, null for none
/// @param faults    the lines of that file
/// @param kind      the family of scenarios
/// @param isTwice   run again, and the second run must be equal to the first
public record ScenarioCase(
    long seed, List<EngineFactory> designs, @Nullable String faultFile, List<String> faults, ScenarioKind kind,
    boolean isTwice) {
  /// What came of it.
  ///
  /// @param lines               for people: one, or several when a promise was broken
  /// @param isGood              whether every promise was kept
  /// @param virtualNanos        how long it lasted in virtual time
  /// @param coverage            what occurred, and what the checks excused
  public record Verdict(List<String> lines, boolean isGood, long virtualNanos, Coverage coverage) {
    /// Copies the list.
    public Verdict {
      lines = List.copyOf(lines);
    }
  }

  /// Copies the lists.
  public ScenarioCase {
    designs = List.copyOf(designs);
    faults = List.copyOf(faults);
  }

  /// Runs it. A bad line in the file of faults is a [UserException].
  public Verdict run() {
    Scenario scenario = kind.draw(seed, designs);
    FaultSchedule schedule = schedule(scenario);
    EngineFactory design =
        designs.stream().filter(each -> each.name().equals(scenario.design())).findFirst().orElseThrow();
    ScenarioRun.Result result = ScenarioRun.run(scenario, schedule, design);
    List<String> lines = new ArrayList<>();
    lines.add(result.line());
    boolean isSame = !isTwice || ScenarioRun.run(scenario, schedule, design).equals(result);
    if (!isSame) {
      lines.add("  BROKEN the same seed gave another run");
    }
    tellFirstOfEachRule(result.violations(), lines);
    boolean isGood = isSame && result.violations().isEmpty();
    if (!isGood) {
      lines.add("  scenario " + scenario);
      schedule.lines().forEach(fault -> lines.add("  fault " + fault));
      lines.add("  replay " + replayCommand(scenario));
    }
    return new Verdict(lines, isGood, result.virtualNanos(), result.coverage());
  }

  private FaultSchedule schedule(Scenario scenario) {
    if (faultFile == null) {
      return ScenarioDraw.faults(scenario);
    }
    try {
      return FaultSchedule.parse(faults, scenario.owners());
    } catch (IllegalArgumentException e) {
      throw new UserException("--faults " + faultFile + " " + e.getMessage());
    }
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

  private String replayCommand(Scenario scenario) {
    return "./rumbench sim --scenario " + kind.text() + " --seeds " + seed + ".." + seed + " --engines " + scenario.design()
        + (faultFile == null ? "" : " --faults " + faultFile) + (isTwice ? " --twice" : "");
  }
}
