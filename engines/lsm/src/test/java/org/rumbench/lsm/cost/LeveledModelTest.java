package org.rumbench.lsm.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.cost.Popularity;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.compaction.LeveledPolicy;
import org.rumbench.lsm.compaction.TablePick;

/// The closed form that `advise` uses follows the policy, which the simulation runs.
final class LeveledModelTest {
  private static final int ENTRY_BYTES = 1_000;
  private static final int TABLE_BYTES = 100 * ENTRY_BYTES;

  @ParameterizedTest
  @CsvSource({"800, 4, 10", "2000, 4, 10", "4500, 4, 10", "4500, 4, 4", "2000, 2, 10", "2000, 16, 10"})
  void agreesWithTheSimulation(long keys, long baseTables, double multiplier) {
    TreeLoad load = new TreeLoad(keys, ENTRY_BYTES, 0, 96, 0.01);
    LeveledPolicy policy = new LeveledPolicy(
        4, baseTables * TABLE_BYTES, multiplier, TABLE_BYTES, true, baseTables * TABLE_BYTES, false,
        TablePick.LEAST_OVERLAP);
    PolicySimulation simulation = new PolicySimulation(policy, load);
    var _ = simulation.load();
    var _ = simulation.overwrite(keys);
    PolicyCost simulated = simulation.overwrite(2 * keys);
    TreeModel model = LeveledModel.of(policy, load,
        new Traffic(new DataProfile(keys, 16, 970, 20 * keys), Popularity.uniform((double) keys), 1, 0, 1e9));

    assertThat(model.writtenPerWrite()).isCloseTo(simulated.writeAmplification(), withPercentage(10));
    assertThat(model.meanEntries() * ENTRY_BYTES).isCloseTo(simulated.averageBytes(), withPercentage(10));
    assertThat(model.peakEntries() * ENTRY_BYTES).isCloseTo(simulated.peakBytes(), withPercentage(10));
  }
}
