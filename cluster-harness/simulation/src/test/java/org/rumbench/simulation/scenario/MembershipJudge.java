package org.rumbench.simulation.scenario;

/// As [SeedJudge], for [ScenarioKind#MEMBERSHIP].
public final class MembershipJudge extends SeedJudge {
  @Override
  ScenarioKind kind() {
    return ScenarioKind.MEMBERSHIP;
  }
}
