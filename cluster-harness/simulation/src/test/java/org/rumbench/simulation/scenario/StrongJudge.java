package org.rumbench.simulation.scenario;

/// As [SeedJudge], for [ScenarioKind#STRONG].
public final class StrongJudge extends SeedJudge {
  @Override
  ScenarioKind kind() {
    return ScenarioKind.STRONG;
  }
}
