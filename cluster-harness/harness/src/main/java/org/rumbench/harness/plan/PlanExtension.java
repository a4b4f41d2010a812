package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.engine.cost.Costs;
import org.rumbench.result.MetricSpec;

/// What targets, studies and cost models contribute to planning. Their SPIs use [Configuration] and [Setting], so
/// the planner sees them only through this service, which keeps the packages free of cycles. Plugins do not
/// implement it.
public interface PlanExtension {
  /// Every extension.
  List<PlanExtension> ALL = ServiceLoader.load(PlanExtension.class, PlanExtension.class.getClassLoader()).stream()
      .map(ServiceLoader.Provider::get).toList();

  /// Every metric that an experiment with these phases may name.
  static List<Metric> catalogue(List<PhasePlan> phases) {
    return MetricCatalogue.of(phases.stream().map(PhasePlan::name).toList(),
        ALL.stream().flatMap(extension -> extension.metrics().stream()).map(Metric::stored).toList());
  }

  /// The phases that no study leaves out.
  static List<PhasePlan> withoutOmitted(Configuration settings, List<PhasePlan> phases) {
    return phases.stream().filter(phase -> ALL.stream().noneMatch(each -> each.omits(settings, phase))).toList();
  }

  /// What a cost model expects of one node of a large cell.
  default Optional<Costs> costs(String design, Configuration settings) {
    return Optional.empty();
  }

  /// The settings that it adds.
  List<Key<?>> keys();

  /// The metrics that it adds, which goals may name.
  default List<MetricSpec> metrics() {
    return List.of();
  }

  /// What its studies would ask of a cell.
  default Stream<StudyPlan> plans(Configuration settings) {
    return Stream.empty();
  }

  /// Values that its studies derive from the other settings, for keys that nobody set.
  default Map<String, String> defaults(Configuration settings, List<PhasePlan> phases) {
    return Map.of();
  }

  /// Whether one of its studies leaves a phase out of the plan.
  default boolean omits(Configuration settings, PhasePlan phase) {
    return false;
  }

  /// Whether one of its studies traces requests.
  default boolean needsTracing(Configuration settings) {
    return false;
  }

  /// The missing module that an unknown setting belongs to, if any.
  default Optional<String> missingModule(String key) {
    return Optional.empty();
  }

  /// The settings as an external store will have them; `explicit` are those that are not defaults.
  default Configuration effective(Configuration settings, Map<String, String> explicit) {
    return settings;
  }

  /// Throws [org.rumbench.harness.UserException] if a cell with these settings and phases cannot run.
  default void check(Configuration settings, List<PhasePlan> phases) {}
}
