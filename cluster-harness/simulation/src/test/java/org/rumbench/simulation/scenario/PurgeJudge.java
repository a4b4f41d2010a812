package org.rumbench.simulation.scenario;

/// As [SeedJudge], for [ScenarioKind#PURGE].
public final class PurgeJudge extends SeedJudge {
  @Override
  ScenarioKind kind() {
    return ScenarioKind.PURGE;
  }
}
