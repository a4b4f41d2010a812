package org.rumbench.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.testkit.check.ModelCheck;
import org.rumbench.testkit.check.RangeSavings;
import org.rumbench.testkit.check.ScriptRun;
import org.rumbench.testkit.crash.CrashMatrix;
import org.rumbench.testkit.crash.CrashSettings;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.script.RangeScript;
import org.rumbench.testkit.script.Script;
import org.rumbench.testkit.script.ScriptRecipe;
import org.rumbench.testkit.store.TestStore;

/// The model check and the crash matrix with range deletes that cover whole tables. For designs whose scans seek past
/// range deletes and whose compactions drop covered tables: a check fails if either never happens in it.
/// Their range tombstones must not pile up in memory either.
public interface RangeDeleteContract extends TestedDesign {
  /// Every answer is the model's, under snapshots, late versions and power cuts. The seed picks the set of options.
  @Test
  default void agreesWithASortedMapWhenRangeDeletesCoverTables() {
    RangeSavings savings = seeds(100)
        .mapToObj(seed -> savingsOf(withOptions(seed), RangeScript.of(seed, RangeScript.MODEL_ROUNDS)))
        .reduce(RangeSavings.NONE, RangeSavings::plus);
    assertBothOccur(savings);
  }

  /// A crash at any call of a drop neither loses a live record nor resurrects a deleted one.
  @Test
  @Tag("deep")
  default void everyCrashLeavesAPrefixWhenRangeDeletesCoverTables() {
    CrashMatrix matrix = new CrashMatrix(design(), CrashSettings.DEFAULT);
    seeds(3).forEach(seed -> matrix.run(RangeScript.of(seed, 2 + Seeds.scaled(8))));
    assertThat(matrix.report().violations()).isEmpty();
    assertBothOccur(matrix.rangeSavings());
  }

  /// Each step deletes a range that was never deleted before, and the live records stay the same. The ranges lie among
  /// old records, and the new records lie there too or far away, where no compaction takes the ranges along.
  @ParameterizedTest
  @ValueSource(strings = {"old", "recent"})
  default void tenTimesTheRangeDeletesTakeAtMostTwiceTheMemory(String prefixOfNewKeys) {
    int groups = 500;
    int steps = 300;
    long seed = Seeds.one(1);
    RandomStream random = new RandomStream(seed);
    TestStore store = newStore(design().with(Map.of("memtableBytes", "4k")), seed).open();
    long version = 0;
    for (int group = 0; group < groups; group++) {
      store.write(List.of(new Edit.Put("old" + group + "/", ++version, 100, 0)), Durability.BUFFERED, _ -> {});
    }
    long earlyPeakBytes = 0;
    long peakBytes = 0;
    for (int step = 1; step <= 10 * steps; step++) {
      String group = random.nextInt(groups / 10) * 10 + "/";
      Edit delete = new Edit.DeleteRange("old" + group + step + "a", "old" + group + step + "z", ++version);
      Edit put = new Edit.Put(prefixOfNewKeys + group, ++version, 20, 0);
      store.write(List.of(delete, put), Durability.BUFFERED, _ -> {});
      store.purge(version);
      if (step % 20 == 0) {
        store.drive(store.engine().settle());
        peakBytes = Math.max(peakBytes, store.engine().metrics().memory().indexBytes());
        earlyPeakBytes = step <= steps ? peakBytes : earlyPeakBytes;
      }
    }
    assertThat(peakBytes).as("seed %d", seed).isLessThanOrEqualTo(2 * earlyPeakBytes);
    store.close();
  }

  /// Half of the seeds keep the miniature options, which have the smallest tables.
  private Design withOptions(long seed) {
    List<Map<String, String>> sets = optionSets();
    return seed % 2 == 1 ? design() : design().with(sets.get(Math.floorMod(seed / 2, sets.size())));
  }

  private RangeSavings savingsOf(Design design, Script script) {
    ScriptRun run = new ScriptRun(script, newStore(design, script.seed()));
    try {
      run.run();
    } catch (Violation violation) {
      // Fails again, with the seed and the shortest script.
      new ModelCheck(design, ScriptRecipe.MODEL).run(script);
      throw violation;
    }
    return run.rangeSavings();
  }

  private static void assertBothOccur(RangeSavings savings) {
    assertThat(savings.passedKeys()).as("keys that scans passed").isPositive();
    assertThat(savings.drops()).as("drops of covered tables").isPositive();
  }
}
