package org.rumbench.engine.cost;

import org.rumbench.engine.EngineOptions;

/// Implemented by the factory of a design that `advise` can judge. Unlike
/// [org.rumbench.engine.EngineFactory#forecast], which simulates every file, it covers any size, skew and memory.
public interface CostModel {
  /// The expected costs, if background work keeps up. Pure; takes well under a second. Throws
  /// [IllegalArgumentException] for an option that the model does not cover.
  Costs costs(EngineOptions options, Traffic traffic);
}
