package org.rumbench.harness.advise;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.cost.CostModel;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// The cost models for a cell's workload, options and ratio of memory to data, at any size.
public final class SizeForecast {
  private SizeForecast() {}

  /// The forecast of each metric of the warm-up; empty if no cost model covers the design with these options.
  public static Map<Metric, Double> of(EngineFactory design, Configuration settings, double dataBytes) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    WorkloadProfile workload = WorkloadProfile.of(settings);
    Map<Metric, Double> values = new HashMap<>();
    if (MemoryBudget.bytes(settings) > 0 && workload.hasFixedKeys()) {
      costs(design, settings, workload, dataBytes, MemoryBudget.bytes(settings) * dataBytes / spec.loadedBytes())
          .ifPresent(costs -> workload.quantities(costs, Math.round(dataBytes / workload.recordBytes()))
              .forEach((quantity, value) -> values.put(quantity.metric(), value)));
    }
    return values;
  }

  static Optional<Costs> costs(
      EngineFactory design, Configuration settings, WorkloadProfile workload, double dataBytes, double memoryBytes) {
    if (!(Engines.baseOf(design) instanceof CostModel model)) {
      return Optional.empty();
    }
    try {
      return Optional.of(workload.costs(model,
          EngineOptions.of(design.options(), settings.under(KeyNames.ENGINE_PREFIX + design.name() + ".")),
          Math.round(dataBytes / workload.recordBytes()), memoryBytes));
    } catch (IllegalArgumentException notCovered) {
      return Optional.empty();
    }
  }
}
