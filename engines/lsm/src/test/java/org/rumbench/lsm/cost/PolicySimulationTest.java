package org.rumbench.lsm.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Locale;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.lsm.compaction.CompactionPolicy;
import org.rumbench.lsm.compaction.LazyLeveledPolicy;
import org.rumbench.lsm.compaction.LeveledPolicy;
import org.rumbench.lsm.compaction.SizeBuckets;
import org.rumbench.lsm.compaction.SizeTieredPolicy;
import org.rumbench.lsm.compaction.TablePick;

/// Trees of 64 memtables of live data, overwritten three times.
final class PolicySimulationTest {
  private static final int MEMTABLE_ENTRIES = 100;
  private static final long KEYS = 64 * MEMTABLE_ENTRIES;
  private static final double ENTRY_BYTES = 100;
  private static final long MEMTABLE_BYTES = (long) (MEMTABLE_ENTRIES * ENTRY_BYTES);
  private static final TreeLoad LOAD = new TreeLoad(KEYS, ENTRY_BYTES, 0, MEMTABLE_ENTRIES, 0.01);

  private static PolicyCost overwritten(CompactionPolicy policy) {
    PolicySimulation simulation = new PolicySimulation(policy, LOAD);
    simulation.load();
    return simulation.overwrite(3 * KEYS);
  }

  private static SizeTieredPolicy sizeTiered(int threshold, boolean guardsStarvation) {
    return new SizeTieredPolicy(new SizeBuckets(threshold, 32, 0.5, 1.5, MEMTABLE_BYTES / 2), 0.2, guardsStarvation, 1);
  }

  private static FluidCost fluid(int sizeRatio) {
    return new FluidCost(sizeRatio, 1, 1, KEYS, ENTRY_BYTES, MEMTABLE_BYTES, 10);
  }

  private static void compare(String name, int sizeRatio, PolicyCost cost, double formula, int percent) {
    System.out.printf(Locale.ROOT, "%-12s T=%-2d simulated %.2f, formula %.2f, compacted %s, space %.2f%n", name,
        sizeRatio, cost.writeAmplification(), formula, cost.compactedBytes(), cost.settledSpace());
    assertThat(cost.writeAmplification()).as("%s %d", name, sizeRatio)
        .isCloseTo(formula, Percentage.withPercentage(percent));
  }

  /// The closed form takes no notice of what merges drop, which is most where levels are many and small: T = 2 is 22 %
  /// off.
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 6, 8, 10})
  void leveledCostsWhatTheLadderExpects(int sizeRatio) {
    PolicyCost cost =
        overwritten(new LeveledPolicy(
            1, MEMTABLE_BYTES * sizeRatio, sizeRatio, MEMTABLE_BYTES, true, MEMTABLE_BYTES * sizeRatio, false,
            TablePick.LEAST_OVERLAP));
    compare("leveled", sizeRatio, cost, fluid(sizeRatio).leveling().eagerWriteAmplification(), 25);
    assertThat(cost.settledSpace()).isBetween(1.0, 1.3 + 1 / (sizeRatio - 1.0));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 6, 8, 10})
  void sizeTieredCostsWhatTieringDoes(int sizeRatio) {
    PolicyCost cost = overwritten(sizeTiered(sizeRatio, false));
    compare("size-tiered", sizeRatio, cost, fluid(sizeRatio).tiering().eagerWriteAmplification(), 20);
    assertThat(cost.settledSpace()).isLessThan(fluid(sizeRatio).tiering().worstSpaceAmplification());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 6, 8, 10})
  void lazyLeveledCostsWhatLazyLevelingDoes(int sizeRatio) {
    PolicyCost cost = overwritten(new LazyLeveledPolicy(sizeRatio, MEMTABLE_BYTES, MEMTABLE_BYTES));
    compare("lazy-leveled", sizeRatio, cost, fluid(sizeRatio).lazyLeveling().eagerWriteAmplification(), 10);
    assertThat(cost.settledSpace()).isLessThan(2);
  }

  /// Size tiering leaves dead records in its largest table; the cure pays for taking them away.
  @Test
  void theCureOfStarvationBoundsSpace() {
    PolicyCost starved = overwritten(sizeTiered(4, false));
    PolicyCost cured = overwritten(sizeTiered(4, true));
    assertThat(cured.settledSpace()).isLessThan(2.01);
    assertThat(starved.settledSpace()).isGreaterThan(cured.settledSpace());
    assertThat(cured.peakSpace()).isGreaterThan(cured.settledSpace());
  }

  /// A policy that never merges: every write stays, and of n independent tables with a share p of the keys each a read
  /// asks until it finds its key.
  @Test
  void withoutMergesEveryTableStays() {
    TreeLoad load = new TreeLoad(1_000, 100, 0, 100, 0);
    PolicySimulation simulation = new PolicySimulation(sizeTiered(32, false), load);
    PolicyCost loading = simulation.load();
    assertThat(loading.writeAmplification()).isCloseTo(1, within(1e-9));
    assertThat(loading.settledBytes()).isCloseTo(100_000, within(1e-6));
    assertThat(loading.runsPerRead()).isCloseTo(5.5, within(1e-9));
    PolicyCost over = simulation.overwrite(1_000);
    double share = 1 - Math.pow(1 - 1.0 / 1_000, 100);
    assertThat(over.settledBytes()).isCloseTo(100_000 + 10 * share * 100_000, within(1.0));
    assertThat(over.sourcesPerRead()).isBetween(1.9, 2.01);
    assertThat(over.runsPerRead()).isCloseTo(15.5, within(1e-9));
    assertThat(over.filtersPerRead()).isLessThan(over.runsPerRead());
  }

  /// A union of everything is every key once.
  @Test
  void oneRunHoldsEveryKeyOnce() {
    PolicyCost cost = overwritten(new LazyLeveledPolicy(2, MEMTABLE_BYTES * KEYS, MEMTABLE_BYTES));
    assertThat(cost.averageBytes() / cost.liveBytes()).isBetween(1.0, 1.1);
    assertThat(List.copyOf(cost.compactedBytes().keySet())).isEqualTo(List.of(1));
  }

  @Test
  void theSameLoadCostsTheSame() {
    assertThat(overwritten(new LazyLeveledPolicy(4, MEMTABLE_BYTES, MEMTABLE_BYTES)))
        .isEqualTo(overwritten(new LazyLeveledPolicy(4, MEMTABLE_BYTES, MEMTABLE_BYTES)));
  }
}
