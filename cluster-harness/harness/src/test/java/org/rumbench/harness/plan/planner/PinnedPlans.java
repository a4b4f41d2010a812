package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.run.PlanText;

/// The planner's answers as text in `src/test/resources/plans` of the module under test, so that a change to them shows
/// in a diff. `-Drewrite` stores them anew. An experiment is pinned in the module that has its engines or its target.
public final class PinnedPlans {
  public static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  /// The experiments that `engines/reference` pins.
  public static final List<String> WITH_EXTERNAL_ENGINES =
      List.of("blob-pareto", "engines-vs-rocksdb", "memory-budget", "real-engines", "real-systems",
          "unsorted-vs-rocksdb", "your-rocksdb");
  /// The experiments that `cluster-harness/cassandra` pins.
  public static final List<String> WITH_CASSANDRA = List.of("cassandra");

  private PinnedPlans() {}

  /// Compares the plans of built-in experiments with `experiments.txt`. One that is refused fails the test.
  public static void checkExperiments(Collection<String> names) throws IOException {
    compare("experiments.txt", names.stream().flatMap(name -> describe(name, Map.of()).stream()).toList());
  }

  /// The settings that are not defaults, and each cell with its phases and what it changes in those settings.
  static List<String> describe(String name, Map<String, String> settings) {
    List<EngineFactory> engines = Engines.all();
    ExperimentFile file = ExperimentFile.find(name, EXPERIMENTS);
    Map<String, String> given = new TreeMap<>(settings);
    if (file.settings().containsKey(AutoMemory.KEY) && !"simulated".equals(file.settings().get("target"))) {
      // Left to itself, an automatic budget chooses the storage by the machine.
      given.put("storage", "direct-reads");
    }
    ExperimentPlan plan = ExperimentPlan.of(file, given, engines);
    List<String> lines = new ArrayList<>(List.of("== " + name));
    assertThat(PlanText.lines(plan, Batch.of(plan, 2))).as("the printed plan of %s", name).isNotEmpty();

    Map<String, String> defaults = new TreeMap<>();
    Settings.of(engines, plan.phases()).all().forEach(each -> defaults.put(each.key(), each.defaultValue()));
    changes(defaults, plan.base(), plan.designs()).forEach((key, text) -> lines.add("base " + key + "=" + text));
    for (PlannedCell cell : plan.cells()) {
      lines.add("cell " + cell.id() + " " + cell.phases().stream().map(PhasePlan::name).toList() + " "
          + changes(plan.base().texts(), cell.configuration(), List.of(cell.design())));
    }
    return lines;
  }

  /// The settings that differ from `before`, without the options of other designs.
  private static Map<String, String> changes(Map<String, String> before, Configuration settings, List<String> designs) {
    Map<String, String> changed = new TreeMap<>(settings.texts());
    before.forEach(changed::remove);
    changed.keySet().removeIf(key -> key.startsWith("engine.") && !designs.contains(key.split("\\.", -1)[1]));
    return changed;
  }

  /// Compares lines with the stored file of this name.
  public static void compare(String name, List<String> lines) throws IOException {
    Path file = Path.of("src/test/resources/plans", name);
    if (System.getProperty("rewrite") != null) {
      Files.createDirectories(file.getParent());
      Files.write(file, lines);
    }
    assertThat(file).as("if the change is intended, run this test with -Drewrite").hasContent(String.join("\n", lines));
  }
}
