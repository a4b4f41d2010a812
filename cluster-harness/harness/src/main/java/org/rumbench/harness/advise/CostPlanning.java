package org.rumbench.harness.advise;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Makes the cost models known to the planner, for the time, the disk space and the open files of large cells.
public final class CostPlanning implements PlanExtension {
  /// Below this, no limit is near, and a forecast would only delay the plan.
  private static final double MIN_NODE_BYTES = 250e6;

  private final Map<List<Object>, Optional<Costs>> known = new ConcurrentHashMap<>();

  @Override
  public List<Key<?>> keys() {
    return List.of();
  }

  @Override
  public Optional<Costs> costs(String design, Configuration settings) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double nodeBytes = spec.loadedBytes() / MemoryBudget.nodesPerCopy(settings);
    if (nodeBytes < MIN_NODE_BYTES || spec.replay() != null || settings.target().isExternal()) {
      return Optional.empty();
    }
    // Repeats differ only in their seed.
    Configuration unseeded = settings.with(Map.of("workload.seed", "0"));
    double overwrites = Math.clamp(settings.doubleOf("workload.overwrites"), 1, WorkloadProfile.MAX_OVERWRITES);
    Configuration resolvable = settings.with(Map.of("workload.overwrites", Double.toString(overwrites)));
    return known.computeIfAbsent(List.of(design, unseeded.texts()), _ -> SizeForecast.costs(
        Engines.named(design, settings), settings, WorkloadProfile.of(resolvable), nodeBytes,
        (double) MemoryBudget.bytes(settings)));
  }
}
