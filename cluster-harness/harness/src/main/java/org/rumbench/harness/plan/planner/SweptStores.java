package org.rumbench.harness.plan.planner;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Groups;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Goal;

/// The prepared stores of a sweep. Each value is planned with the ageings of a run that sets it, and values whose
/// ageings would be equal then share them.
final class SweptStores {
  /// The settings that no ageing depends on, besides those of the measured phases.
  private static final Set<String> OF_CLONES = Set.of(KeyNames.THREADS, JvmMemory.HEAP, JvmMemory.DIRECT,
      ClusterSize.NODES, Levels.KEY, Levels.READ, Levels.WRITE);
  /// The settings that an ageing replaces, although the bytes written may depend on them.
  private static final List<String> OF_LOG = List.of("durability", "mappedLog");

  private SweptStores() {}

  /// Why no cell of a sweep may start from a prepared store, although some would.
  static Optional<String> obstacle(ExperimentPlan plan) {
    ExperimentFile experiment = plan.experiment();
    List<PlannedCell> cells = plan.withoutAgeing().cells();
    if (experiment.sweep().isEmpty() || cells.stream().noneMatch(cell -> cell.script().startsPrepared())) {
      return Optional.empty();
    }
    Stream<String> ofAnswer =
        Optional.ofNullable(experiment.answer()).stream().flatMap(answer -> answer.metrics().stream());
    if (varies(cells, cell -> cell.configuration().text(ClusterSize.REPLICAS))
        || Stream.concat(ofAnswer, experiment.figures().stream()).anyMatch(PreparedPoints.OF_CLUSTER::contains)) {
      return Optional.of("the sweep shows the writes or the space of the whole cluster");
    }
    if (varies(cells, cell -> OF_LOG.stream().map(cell.configuration()::text).toList())) {
      return Optional.of("the sweep varies how the log is written, and every ageing writes it in the same way");
    }
    boolean isMixed = varies(cells, cell -> cell.script().startsPrepared())
        && !experiment.sweep().containsKey(MethodKeys.PREPARED.name());
    return Optional.of("only some values of the sweep would have one, and the others could not be compared with them")
        .filter(_ -> isMixed);
  }

  /// Whether a property differs between the swept values of any named point.
  private static boolean varies(List<PlannedCell> cells, Function<PlannedCell, Object> property) {
    return Groups.grouped(cells, cell -> cell.sweep().getOrDefault(Goal.POINT, "")).values().stream()
        .anyMatch(point -> point.stream().map(property).distinct().count() > 1);
  }

  /// The plan with one ageing for all that are equal. Its label keeps only the values that they have in common.
  static ExperimentPlan shared(ExperimentPlan plan) {
    if (plan.experiment().sweep().isEmpty()) {
      return plan;
    }
    Map<SortedMap<String, String>, SortedMap<String, String>> labels = new HashMap<>();
    for (List<SortedMap<String, String>> equal : equalAgeings(plan)) {
      SortedMap<String, String> common = new TreeMap<>(equal.getFirst());
      equal.forEach(label -> common.entrySet().retainAll(label.entrySet()));
      SortedMap<String, String> unique = labels.containsValue(common) ? equal.getFirst() : common;
      equal.forEach(label -> labels.put(label, unique));
    }
    Set<String> ids = new HashSet<>();
    List<PlannedCell> cells = plan.cells().stream()
        .map(cell -> cell.relabelled(label -> labels.getOrDefault(label, label)))
        .filter(cell -> ids.add(cell.id()))
        .toList();
    Map<SortedMap<String, String>, SortedMap<String, String>> reasons = new HashMap<>();
    plan.cells().forEach(cell -> reasons.computeIfAbsent(
        labels.getOrDefault(cell.sweep(), cell.sweep()), _ -> plan.reasons().get(cell.sweep())));
    return new ExperimentPlan(
        plan.experiment(), plan.base(), plan.designs(), plan.phases(), cells, plan.notices(), reasons);
  }

  /// The labels of the plan's ageings, in groups that would give the same files and results.
  private static List<List<SortedMap<String, String>>> equalAgeings(ExperimentPlan plan) {
    Map<SortedMap<String, String>, Set<Object>> identities = plan.cells().stream()
        .filter(cell -> cell.script().agesForOthers() && cell.repeat() == 1)
        .collect(Collectors.groupingBy(PlannedCell::sweep, LinkedHashMap::new,
            Collectors.mapping(cell -> identity(cell, plan), Collectors.toSet())));
    return List.copyOf(identities.keySet().stream()
        .collect(Collectors.groupingBy(identities::get, LinkedHashMap::new, Collectors.toList())).values());
  }

  /// A sweep asks what a setting changes, so one counts unless it is known to leave an ageing alone.
  private static Object identity(PlannedCell ageing, ExperimentPlan plan) {
    Configuration settings = ageing.configuration();
    Map<String, String> others = new TreeMap<>(settings.texts());
    others.keySet().removeIf(key -> OF_CLONES.contains(key) || key.startsWith("workload.") || key.startsWith("rate.")
        || plan.phases().stream().anyMatch(phase -> key.startsWith(phase.name() + ".")));
    return List.of(ageing.design(), ageing.sweep().getOrDefault(Goal.POINT, ""), AgeingSettings.ofStore(settings),
        AgeingSettings.scanProperties(WorkloadSettings.workload(settings)), ageing.script().warmUp(), others);
  }
}
