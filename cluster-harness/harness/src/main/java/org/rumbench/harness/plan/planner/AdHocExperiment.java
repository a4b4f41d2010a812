package org.rumbench.harness.plan.planner;

import java.nio.file.Path;
import java.util.Map;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.check.WorkloadWords;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentReader;
import org.rumbench.harness.plan.experiment.YamlValue;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// The experiment of a run that names none: the quickstart, or `replay` for a trace, titled by what was asked.
public final class AdHocExperiment {
  /// Stands for it in place of an experiment's name.
  public static final String NAME = "(ad hoc)";

  private AdHocExperiment() {}

  static PlannedRun plan(Path directory, Map<String, String> given) {
    if (given.getOrDefault(TraceSettings.KEY, "-").equals("-")) {
      Map<String, String> preparation = Map.of(MethodKeys.PREPARED.name(), "large");
      return PlannedRun.of(basedOn("quickstart", preparation, directory, given), given);
    }
    return PlannedRun.of(basedOn("replay", Map.of(), directory, given), given);
  }

  private static ExperimentFile basedOn(
      String name, Map<String, String> settings, Path directory, Map<String, String> given) {
    YamlValue root = PlannedRun.find(name, directory, given).document().withTexts(Map.of("group", NAME))
        .mapEntries((field, value) -> field.equals("settings") ? value.withTexts(settings) : value);
    return ExperimentReader.read(root, _ -> {});
  }

  /// Titles the plan of such an experiment by its settings, which a rerun may have changed.
  static ExperimentPlan titled(ExperimentPlan plan) {
    if (!plan.experiment().group().equals(NAME)) {
      return plan;
    }
    WorkloadSpec spec = WorkloadSettings.workload(plan.base());
    String name = !plan.experiment().sweep().isEmpty() ? "sweep"
        : WorkloadWords.isYcsb(plan.base()) ? "ycsb-" + spec.name() : "workload";
    YamlValue root = plan.experiment().document().withTexts(Map.of("name", name, "question", question(plan, spec)));
    ExperimentFile titled = ExperimentReader.read(root, _ -> {}).withAgainst(plan.experiment().against())
        .withSweep(plan.experiment().sweep());
    return plan.with(titled, plan.notices());
  }

  private static String question(ExperimentPlan plan, WorkloadSpec spec) {
    Configuration settings = plan.base();
    String workload = spec.replay() != null ? "the trace" : WorkloadWords.title(settings);
    String designs = plan.designs().size() > 2 ? "each design" : String.join(" or ", plan.designs());
    if (!plan.experiment().sweep().isEmpty()) {
      // The workload and the cluster may differ by point.
      return "What does %s cost, over %s?".formatted(designs, String.join(" and ", plan.experiment().sweep().keySet()));
    }
    long nodes = settings.longOf(ClusterSize.NODES);
    String target = nodes == 1 ? "one node" : "%s nodes (N=%s, R=%s, W=%s)".formatted(nodes,
        settings.text(ClusterSize.REPLICAS), settings.text(Levels.READ), settings.text(Levels.WRITE));
    return "What does %s cost under %s, on %s?"
        .formatted(designs, workload, settings.target().isBare() ? "a single engine" : target);
  }
}
