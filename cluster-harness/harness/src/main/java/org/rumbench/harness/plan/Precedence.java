package org.rumbench.harness.plan;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;

/// Merges the values given for a point into its effective settings. From the lowest precedence to the highest:
///
/// 1. defaults, and the fields of phases;
/// 2. the workload file, if the experiment names it;
/// 3. the experiment's settings;
/// 4. the workload file, if `--set` names it;
/// 5. the point's or the sweep's values;
/// 6. `--set`.
///
/// Derived settings, such as R and W of a consistency level, are computed from the result.
final class Precedence {
  private static final String MEMORY = "memory";

  private final ExperimentFile experiment;
  private final Settings settings;
  private final WorkloadSettings workloads;
  private final Set<String> sweptKeys = new TreeSet<>();
  private final boolean hasExternalPoint;
  private final KeyMemory keyMemory = new KeyMemory();
  private double treeBytes;

  Precedence(ExperimentFile experiment, Settings settings, WorkloadSettings workloads) {
    this.experiment = experiment;
    this.settings = settings;
    this.workloads = workloads;
    this.hasExternalPoint = hasExternalPoint(experiment);
    experiment.sweep().keySet().forEach(key -> sweptKeys.addAll(experiment.expanded(Map.of(key, "")).keySet()));
  }

  /// From now on, `workload.fillTree` gives every point these live bytes per node.
  void setTreeBytes(double nodeBytes) {
    treeBytes = nodeBytes;
  }

  /// Knows the points that were resolved so far.
  KeyMemory keyMemory() {
    return keyMemory;
  }

  Configuration resolve(List<Assignment> assignments, List<PhasePlan> phases) {
    Map<String, String> fixed = layers(assignments, Layer.SETTINGS, Layer.FIELD);
    Map<String, String> overrides = layers(assignments, Layer.POINT, Layer.COMMAND_LINE);
    Map<String, String> given = layers(assignments, Layer.COMMAND_LINE, Layer.COMMAND_LINE);
    Map<String, String> explicit = layers(assignments, Layer.SETTINGS, Layer.COMMAND_LINE);
    Configuration merged = new Configuration(settings.effective(List.of(explicit)));
    Map<String, String> derived = given.containsKey(WorkloadSettings.SPEC)
        ? workloads.fromFile(merged, fixed.keySet(), overrides.keySet())
        : workloads.fromFile(merged, Set.of(), explicit.keySet());
    derived.putAll(CommonRate.overriddenBy(overrides, experiment.phases()));
    merged = WorkloadSettings.withExactProportions(merged.with(derived), given.keySet());

    Set<String> varied = new TreeSet<>(sweptKeys);
    varied.addAll(layers(assignments, Layer.POINT, Layer.POINT).keySet());
    Map<String, String> required = layers(assignments, Layer.SWEEP, Layer.COMMAND_LINE);
    Set<String> written = layers(assignments, Layer.SETTINGS, Layer.POINT).keySet();
    merged = ClusterSize.effective(merged, given.keySet(), overrides.keySet());
    merged = JvmMemory.withMinHeap(merged, explicit.keySet());
    merged = TopologySettings.effective(merged, explicit.keySet());
    merged = Levels.effective(merged, written, required.keySet(), varied);
    if (Emulation.isOn(merged) && overrides.containsKey(DeviceSettings.KEY) && !overrides.containsKey("storage")) {
      explicit.remove("storage");
    }
    merged = Concurrency.withThreads(merged, assignments, phases);
    merged = DeviceSettings.effective(merged, explicit.keySet());
    settings.checkRanges(merged);
    if (Emulation.isOn(merged)) {
      Emulation.check(merged);
    }
    if (DataSize.BYTES.isOn(merged) && !hasRecordsAboveBytes(assignments)) {
      merged = DataSize.withGivenBytes(merged);
      explicit.put(WorkloadSettings.RECORDS, merged.text(WorkloadSettings.RECORDS));
    }
    boolean isSizedFirst =
        AutoMemory.choosesBudget(merged, explicit.keySet()) && merged.doubleOf("memory.dataRatio") == 0;
    if (isSizedFirst) {
      merged = withFilledTree(merged, explicit, assignments);
    }
    merged = PhaseLength.effective(merged, given.keySet(), experiment.phases());
    merged = AutoMemory.withDeepTree(merged, overrides.keySet());
    if (AutoMemory.fitsKeys(merged, explicit.keySet())) {
      keyMemory.add(withWork(merged, assignments, explicit.keySet()), phases, designs(assignments));
    }
    merged = AutoMemory.effective(merged, explicit.keySet(), keyMemory, designs(assignments));
    merged = ExternalEngines.effective(merged, explicit.keySet(), designs(assignments));
    merged = MemoryBudget.effective(merged, explicit.keySet(), settings.designs());
    merged = isSizedFirst ? merged : withFilledTree(merged, explicit, assignments);
    merged = SpaceLadders.effective(merged, designs(assignments));
    for (PlanExtension extension : PlanExtension.ALL) {
      Map<String, String> defaults = new TreeMap<>(extension.defaults(merged, experiment.phases()));
      defaults.keySet().removeAll(explicit.keySet());
      defaults.keySet().removeAll(Assignment.texts(assignments).keySet());
      merged = defaults.isEmpty() ? merged : merged.with(defaults);
    }
    merged = withWork(merged, assignments, explicit.keySet());
    if (!merged.target().isExternal()) {
      return forOwnTarget(merged, required);
    }
    if (varied.contains(Settings.TARGET)) {
      // These are meant for the points with our own nodes.
      explicit.keySet().removeIf(key -> key.startsWith(Settings.ENGINE_PREFIX));
    }
    for (PlanExtension extension : PlanExtension.ALL) {
      merged = extension.effective(merged, explicit);
    }
    return merged;
  }

  private Configuration withFilledTree(
      Configuration merged, Map<String, String> explicit, List<Assignment> assignments) {
    if (!DataSize.FILL_TREE.in(merged) || explicit.containsKey(WorkloadSettings.RECORDS)) {
      return merged;
    }
    double nodeBytes = treeBytes > 0 ? treeBytes : DataSize.treeBytes(merged, designs(assignments));
    return nodeBytes == 0 ? merged : DataSize.withBytes(merged, nodeBytes);
  }

  /// Adds the operations of the phases and of the warm-up.
  private Configuration withWork(Configuration merged, List<Assignment> assignments, Set<String> explicit) {
    Configuration limited = PhaseWork.effective(merged, Assignment.texts(assignments).keySet(), experiment.phases());
    return MethodKeys.effective(limited, explicit, merged.target().isExternal() || hasExternalPoint);
  }

  private static boolean hasExternalPoint(ExperimentFile experiment) {
    return Stream.concat(experiment.sweep().values().stream().flatMap(List::stream),
            Stream.concat(experiment.assignments().stream(),
                experiment.points().stream().flatMap(point -> point.assignments().stream())))
        .flatMap(each -> Stream.ofNullable(experiment.expanded(Map.of(each.key(), each.text())).get(Settings.TARGET)))
        .anyMatch(target -> TargetKind.of(target.strip().toLowerCase(Locale.ROOT)).isExternal());
  }

  /// Whether the number of records is set in the layer of `workload.dataBytes`, or in a higher one.
  static boolean hasRecordsAboveBytes(List<Assignment> assignments) {
    Layer layer = assignments.stream().filter(each -> each.key().equals(DataSize.BYTES.name())).map(Assignment::layer)
        .max(Comparator.naturalOrder()).orElseThrow();
    return assignments.stream().filter(each -> each.layer().compareTo(layer) >= 0).map(Assignment::key)
        .anyMatch(Set.of(WorkloadSettings.RECORDS, WorkloadSettings.RECORD_COUNT)::contains);
  }

  /// The designs of the run; all, if neither `engines` nor the experiment names any.
  private List<EngineFactory> designs(List<Assignment> assignments) {
    List<String> given = Planner.names(Assignment.texts(assignments).getOrDefault("engines", ""));
    List<String> names = given.isEmpty() ? experiment.designs() : given;
    return settings.designs().stream()
        .filter(design -> names.isEmpty() ? !design.isOutside() : names.contains(design.name())).toList();
  }

  /// Merges a range of layers. Synonyms and shared options are resolved per layer, so that precedence holds for them too.
  private Map<String, String> layers(List<Assignment> assignments, Layer first, Layer last) {
    Map<String, String> merged = new TreeMap<>();
    List<String> designs = designs(assignments).stream().map(EngineFactory::name).toList();
    for (Layer layer : EnumSet.range(first, last)) {
      merged.putAll(settings.withoutShared(WorkloadSettings.withSynonyms(
          Assignment.texts(assignments.stream().filter(each -> each.layer() == layer).toList())), designs));
    }
    return merged;
  }

  private static Configuration forOwnTarget(Configuration merged, Map<String, String> required) {
    if (merged.target().hasVirtualTime()) {
      return forced(merged, Map.of("storage", MEMORY), required, "a simulated cluster stores in memory only");
    }
    // A fault on one node must not delay the others.
    return PlannedFaults.needsInjection(merged) || PlannedChanges.mayChange(merged) || merged.target().hasNodeProcesses()
        ? forced(merged, Map.of("cluster.eventLoops", "0", "cluster.ownBackgroundThreads", "true"), required,
            (merged.target().hasNodeProcesses() ? "as a process" : "with membership changes or with faults")
                + " each node needs separate threads")
        : merged;
  }

  private static Configuration forced(
      Configuration merged, Map<String, String> values, Map<String, String> required, String reason) {
    new TreeMap<>(values).forEach((key, text) -> {
      if (!required.getOrDefault(key, text).equals(text)) {
        throw new UserException(key + " is " + required.get(key) + ", but " + reason + "; leave it out");
      }
    });
    return merged.with(values);
  }
}
