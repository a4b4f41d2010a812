package org.rumbench.simulation.scenario;

/// As [SeedJudge], with enough read lanes for concurrent reads before writes.
public final class ReadLanesJudge extends SeedJudge {
  @Override
  Scenario draw(long seed) {
    return super.draw(seed).withTuning(new ReplicaTuning(ReplicaTuning.NONE.readPolicy(), 0, 3));
  }
}
