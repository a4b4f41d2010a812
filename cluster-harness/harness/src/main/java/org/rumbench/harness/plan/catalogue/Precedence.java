package org.rumbench.harness.plan.catalogue;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.system.WorkloadFiles;

/// Merges the values given for a point, before any rule. From the lowest precedence to the highest:
///
/// 1. defaults, and the fields of phases;
/// 2. the workload file, if the experiment names it;
/// 3. the experiment's settings;
/// 4. the workload file, if `--set` names it;
/// 5. the point's or the sweep's values;
/// 6. `--set`.
public record Precedence(Settings catalogue, WorkloadSettings workloads) {
  /// The experiment's size and its key distribution apply to any workload.
  private static final Pattern OF_EXPERIMENT = Pattern.compile(".*\\.(recordcount|hotspot\\w+|exponential\\.\\w+)");

  /// Synonyms and options that the `designs` share are resolved per layer, so that precedence holds for them too.
  public PointSettings merge(List<Assignment> assignments, List<String> designs) {
    Map<String, String> texts = new TreeMap<>();
    Map<String, Set<Layer>> layers = new HashMap<>();
    for (Layer layer : Layer.values()) {
      Map<String, String> own = Assignment.texts(assignments.stream().filter(each -> each.layer() == layer).toList());
      catalogue.withoutShared(WorkloadSettings.withSynonyms(own), designs).forEach((key, text) -> {
        layers.computeIfAbsent(key, _ -> EnumSet.noneOf(Layer.class)).add(layer);
        // The catalogue has the fields of phases as its defaults.
        texts.compute(key, (_, lower) -> layer == Layer.PHASE ? lower : text);
      });
    }
    Configuration assigned = new Configuration(catalogue.effective(List.of(texts)));
    Map<String, String> ofFile = workloads.fromFile(new PointSettings(assignments, assigned, layers, Set.of()));
    return new PointSettings(assignments, assigned.with(ofFile), layers, ofFile.keySet());
  }

  /// Whether a workload file of the command line replaces a fixed setting of the experiment, even if it leaves that
  /// property at YCSB's default. An experiment that varies a property keeps the others, on which its points rely.
  public static Predicate<String> replacedByFile(ExperimentFile experiment, @Nullable String givenSpec) {
    boolean replaces = givenSpec != null && !WorkloadFiles.isBuiltIn(givenSpec)
        && experiment.varied().noneMatch(each -> each.key().startsWith(KeyNames.YCSB_PREFIX));
    return key -> replaces && key.startsWith(KeyNames.YCSB_PREFIX) && !OF_EXPERIMENT.matcher(key).matches();
  }
}
