package org.rumbench.lsm.cost;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.engine.cost.Popularity;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.compaction.LeveledPolicy;
import org.rumbench.lsm.compaction.TablePick;

/// Leveled compaction with dynamic targets in steady state, in closed form.
///
/// Compactions sweep over the key range of a level, so a range holds the distinct keys written since the last sweep.
/// The level's target size therefore determines the time of a sweep, and each sweep rewrites the next level once.
///
/// Source: Lim, Andersen and Kaminsky, *Towards Accurate and Fast Evaluation of Multi-Stage Log-Structured Designs*,
/// FAST 2016.
public final class LeveledModel {
  private static final int SAMPLES = 16;
  private static final int BISECTIONS = 40;
  private static final double NEVER_WRITES = 1e30;

  private LeveledModel() {}

  /// The tree that the policy maintains.
  public static TreeModel of(LeveledPolicy policy, TreeLoad load, Traffic traffic) {
    if (!policy.isDynamic() || policy.tablePick() != TablePick.LEAST_OVERLAP) {
      throw new IllegalArgumentException(
          "the cost model needs " + (policy.isDynamic() ? "tablePick=least-overlap and roundRobin=false" : "dynamicLevels=true"));
    }
    Popularity keys = traffic.popularity();
    double memtable = (double) load.bufferEntries();
    double flushed = keys.distinct(memtable);
    double flushBytes = flushed * load.entryBytes() + load.tableBytes();
    double waitingRuns = Math.min(policy.levelZeroTrigger(), Math.ceil(policy.levelZeroBytes() / flushBytes)) - 1;
    double sweep = (waitingRuns + 1) * memtable;
    double written = flushed / memtable;
    List<TreeModel.Level> upper = new ArrayList<>();
    upper.add(new TreeModel.Level(waitingRuns / 2 * memtable, waitingRuns / 2 * flushed, sweep / 3));
    double largestOutput = (double) load.keys();
    for (double target : targets(policy, load)) {
      boolean isBase = upper.size() == 1;
      double next = isBase
          ? sweep + sweepWrites(keys, target - (policy.countsLevelZero() ? waitingRuns * flushed : 0))
          : Math.max(sweep, sweepWrites(keys, target));
      double output = meanDistinct(keys, sweep, next);
      written += output / sweep;
      upper.add(new TreeModel.Level(next / 2, Math.min(target, meanDistinct(keys, 0, next)), sweep / 2));
      if (isBase) {
        // The table that a sweep takes is twice as dense as its level, so it overlaps half as many tables below.
        largestOutput = Math.max(output, policy.levelMultiplier() / 2 * policy.tableBytes() / load.entryBytes());
      }
      sweep = next;
    }
    double entries = load.keys() + upper.stream().mapToDouble(TreeModel.Level::entries).sum();
    return new TreeModel(written + load.keys() / sweep, upper, sweep, waitingRuns / 2 + upper.size(), entries, entries,
        entries + (waitingRuns / 2 + 1) * flushed + largestOutput);
  }

  /// The sizes of the levels between level 0 and the last, as [LeveledPolicy#targets] sets them.
  private static List<Double> targets(LeveledPolicy policy, TreeLoad load) {
    double base = policy.baseLevelBytes() / load.entryBytes();
    List<Double> targets = new ArrayList<>();
    double size = (double) load.keys();
    while (size > base && targets.size() < LeveledPolicy.MAX_LEVELS - 2) {
      size /= policy.levelMultiplier();
      targets.addFirst(size);
    }
    double shrink = Math.min(1, base / size);
    return targets.stream().map(target -> Math.max(base, target * shrink)).toList();
  }

  private static double sweepWrites(Popularity keys, double entries) {
    double low = 1;
    double high = NEVER_WRITES;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = Math.sqrt(low * high);
      if (meanDistinct(keys, 0, middle) < entries) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static double meanDistinct(Popularity keys, double fromWrites, double toWrites) {
    double sum = 0;
    for (int i = 0; i < SAMPLES; i++) {
      sum += keys.distinct(fromWrites + (toWrites - fromWrites) * (i + 0.5) / SAMPLES);
    }
    return sum / SAMPLES;
  }
}
