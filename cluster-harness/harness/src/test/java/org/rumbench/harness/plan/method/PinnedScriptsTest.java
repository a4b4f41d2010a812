package org.rumbench.harness.plan.method;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.planner.PlannedRun;

/// The method of every cell as text, in the manner of [PinnedPlans].
@Tag("deep")
@ExtendWith(LargeMachine.class)
class PinnedScriptsTest {
  private final List<String> lines = new ArrayList<>();

  @Test
  void builtInExperiments() throws IOException {
    List<String> names = new ArrayList<>(ExperimentFile.known(PinnedPlans.EXPERIMENTS));
    names.removeAll(PinnedPlans.WITH_EXTERNAL_ENGINES);
    names.removeAll(PinnedPlans.WITH_CASSANDRA);
    names.remove("replay");
    names.forEach(name -> add(name, Map.of("run.repeats", "1")));

    PinnedPlans.compare("scripts.txt", lines);
  }

  @Test
  void ycsbWorkloadsBySizeAndWithVariants() throws IOException {
    for (String spec : List.of("a", "b", "c", "d", "e", "f")) {
      for (String bytes : List.of("100000000", "1000000000")) {
        add(AdHocExperiment.NAME, Map.of("engines", "leveled", "workload.spec", spec, "workload.dataBytes", bytes));
      }
      add(AdHocExperiment.NAME, Map.of("engines", "leveled", "workload.spec", spec, "whatIf", "true"));
    }
    add("ycsb-suite", Map.of("engines", "leveled", "workload.dataBytes", "1000000000", "target", "embedded"));

    PinnedPlans.compare("scripts-ycsb.txt", lines);
  }

  /// Adds a line for each distinct script, with its first cell.
  private void add(String experiment, Map<String, String> given) {
    ExperimentPlan plan = PlannedRun.of(experiment, PinnedPlans.EXPERIMENTS, given).plan();
    lines.add("== " + experiment + " " + new TreeMap<>(given));
    Stream.concat(plan.cells().stream(), FloorCell.of(plan).stream())
        .collect(Collectors.groupingBy(PinnedScriptsTest::describe, LinkedHashMap::new, Collectors.toList()))
        .forEach((script, cells) -> lines.add(cells.size() + " like " + cells.getFirst().id() + ": " + script));
  }

  private static String describe(PlannedCell cell) {
    CellScript script = cell.script();
    List<String> parts = new ArrayList<>();
    for (CellScript.Kind kind : CellScript.Kind.values()) {
      List<CellScript.Step> steps = script.steps(kind);
      if (!steps.isEmpty()) {
        parts.add(String.format(Locale.ROOT, "%s %d in %d (%.0f writes)",
            kind, CellScript.operations(steps), steps.size(), CellScript.writes(steps)));
      }
    }
    parts.add(script.forcesFlushes() ? "forced flushes" : "");
    parts.add(script.jit().rehearsalSeconds() > 0 ? "JIT warm-up " + script.jit().rehearsalSeconds() + " s" : "");
    parts.removeIf(String::isEmpty);
    return String.join("; ", parts);
  }
}
