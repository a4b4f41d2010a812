package org.rumbench.harness.plan.planner;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.system.WorkloadFiles;

/// A plan together with the input that it was made from.
///
/// @param plan      the plan
/// @param given     the `--set` arguments
/// @param workloads the workload files that were read, by the value of `workload.spec`; no built-in ones
public record PlannedRun(ExperimentPlan plan, Map<String, String> given, Map<String, Map<String, String>> workloads) {
  /// Plans an experiment that the user named: a path, or a name in `directory`.
  public static PlannedRun of(String nameOrPath, Path directory, Map<String, String> given) {
    return nameOrPath.equals(AdHocExperiment.NAME)
        ? AdHocExperiment.plan(directory, given)
        : of(find(nameOrPath, directory, given), given);
  }

  /// Plans an experiment that has been read.
  public static PlannedRun of(ExperimentFile file, Map<String, String> given) {
    return of(file, given, spec -> WorkloadSettings.read(file.path(), spec));
  }

  static PlannedRun of(ExperimentFile file, Map<String, String> given, Function<String, Map<String, String>> reader) {
    Map<String, Map<String, String>> workloads = new TreeMap<>();
    ExperimentPlan plan = ExperimentPlan.of(file, given, Engines.all(),
        spec -> WorkloadFiles.isBuiltIn(spec) ? WorkloadFiles.read(spec) : workloads.computeIfAbsent(spec, reader));
    return new PlannedRun(AdHocExperiment.titled(plan), given, workloads);
  }

  /// The same run with more `--set` arguments.
  public PlannedRun with(Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(given);
    all.putAll(more);
    ExperimentFile file = plan.experiment();
    return of(file, all,
        spec -> workloads.containsKey(spec) ? workloads.get(spec) : WorkloadSettings.read(file.path(), spec));
  }

  /// Reads an experiment that the user named, and loads its plugins.
  public static ExperimentFile find(String nameOrPath, Path directory, Map<String, String> given) {
    return ExperimentFile.find(
        nameOrPath, directory, settings -> loadPlugins(given.containsKey(Plugins.PATH) ? given : settings));
  }

  static void loadPlugins(Map<String, String> settings) {
    String path = settings.getOrDefault(Plugins.PATH, "-");
    if (!path.equals("-")) {
      Plugins.add(path);
    }
  }
}
