package org.rumbench.engine.cost;

import java.util.List;
import org.rumbench.engine.EngineOptions;

/// Implemented by the factory of a design that `advise` can judge. Unlike
/// [org.rumbench.engine.EngineFactory#forecast], which simulates every file, it covers any size, skew and memory.
public interface CostModel {
  /// The expected costs, if background work keeps up. Pure; takes well under a second. Throws
  /// [IllegalArgumentException] for an option that the model does not cover.
  Costs costs(EngineOptions options, Traffic traffic);

  /// What a reader of these costs should know: sentences that follow the design's name.
  default List<String> remarks(EngineOptions options, Traffic traffic) {
    return List.of();
  }
}
