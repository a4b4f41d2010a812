package org.rumbench.harness.plan.planner;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// The keys whose values come from the user or the experiment rather than from the build's defaults.
public final class ExplicitKeys {
  private ExplicitKeys() {}

  /// The explicit keys of a plan, sorted. `given` holds the `--set` arguments.
  public static List<String> of(ExperimentPlan plan, Map<String, String> given) {
    ExperimentFile file = plan.experiment();
    Map<String, String> set = Assignment.texts(
        file.assignmentsWith(given).stream().filter(each -> each.layer() != Assignment.Layer.PHASE).toList());
    given.forEach((key, text) -> set.put(KeyNames.keyOf(key), text));
    set.keySet().removeIf(key -> key.startsWith(CommandSweep.PREFIX));
    file.sweep().keySet().forEach(key -> set.put(key, ""));
    Set<String> keys = new TreeSet<>(set.keySet());
    keys.addAll(file.expanded(set).keySet());
    plan.designs().forEach(design -> plan.base().texts().keySet().stream()
        .filter(key -> key.startsWith(KeyNames.ENGINE_PREFIX + design + ".")
            && keys.contains(KeyNames.sharedKeyOf(key)))
        .forEach(keys::add));
    keys.removeIf(key -> key.startsWith(KeyNames.SHARED_PREFIX) && !file.sweep().containsKey(key));
    keys.addAll(file.aliasTexts().keySet());
    keys.addAll(file.pointTexts(Set.of()).keySet());
    plan.base().under(KeyNames.YCSB_PREFIX).keySet().forEach(name -> keys.add(KeyNames.YCSB_PREFIX + name));
    if (plan.base().texts().containsKey(WorkloadSettings.READ)) {
      keys.addAll(List.of(WorkloadSettings.READ, "workload.records"));
    }
    if (TraceSettings.isOn(plan.base())) {
      keys.add(TraceSettings.DIGEST);
    }
    // Where they are on, these make another disk or method than that of a record which lacks them.
    countIfOn(keys, plan, DeviceSettings.BURST, DeviceSettings::isCloud);
    countIfOn(keys, plan, DeviceSettings.TOTAL_DEPTH, DeviceSettings::isOn);
    countIfOn(keys, plan, Concurrency.THREADS, _ -> true);
    countIfOn(keys, plan, MethodKeys.COUNTED_IN_FLIGHT, _ -> true);
    // The fields of a phase in the file become the defaults of its settings.
    for (PhasePlan phase : plan.phases()) {
      List<Setting> builtIn = PhasePlan.named(phase.name()).settings();
      phase.settings().stream().filter(each -> !builtIn.contains(each)).forEach(each -> keys.add(each.key()));
    }
    return List.copyOf(keys);
  }

  private static void countIfOn(Set<String> keys, ExperimentPlan plan, Key<?> key, Predicate<Configuration> applies) {
    if (plan.cells().stream().map(PlannedCell::configuration).filter(applies).anyMatch(key::isOn)) {
      keys.add(key.name());
    } else {
      keys.remove(key.name());
    }
  }
}
