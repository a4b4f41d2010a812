package org.rumbench.lsm.compaction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rumbench.engine.OptionCheck;
import org.rumbench.lsm.compaction.CompactionDecision.Kind;

/// Leveled compaction: level 0 collects flushes, each deeper level is one sorted run with a byte target that grows by a
/// fixed factor. The level with the highest score is compacted first; from it, the table is chosen that overlaps the
/// fewest bytes of the level below per byte of its own.
///
/// With dynamic targets, the bytes currently in the deepest level determine the targets of those above, and level 0 is
/// merged directly into the deepest level whose share is at most `baseLevelBytes`; no target is below that. So about
/// `1 - 1 / levelMultiplier` of all bytes of a large tree are in the deepest level however full it is, and space
/// amplification stays near `1 + 1 / (levelMultiplier - 1)`. With static targets, they grow downwards from
/// `baseLevelBytes`.
///
/// Deletions free space only where they meet the records they hide, so they are weighed ([DeletionWeight]): a table's
/// deletions count in the choice among the tables of its level, and when the deletions above the deepest level together
/// weigh more than `1 / levelMultiplier` of all values, they are moved down even if no level is over its target. In the
/// deepest level they are dropped, unless a snapshot or a replica still needs them; once they are no longer needed, a
/// table that has more than that share of them is rewritten, which costs no more per deletion than a level costs per
/// record. If there are no deletions, none of this changes a decision.
///
/// Source: O'Neil et al., *The Log-Structured Merge-Tree*, 1996; partial compaction as in LevelDB; score, dynamic
/// targets, minimum-overlapping-ratio choice and weighed deletions as in RocksDB
/// (`level_compaction_dynamic_level_bytes`). Differs from it in the order of levels that are due together
/// ([#scores]), and in that RocksDB holds bytes and deletions of a level together against its target, which may be
/// larger than all that is left.
///
/// @param levelZeroTrigger runs in level 0 that make a merge due
/// @param baseLevelBytes   target of the first level below level 0
/// @param levelMultiplier  factor between targets
/// @param tableBytes       length of output tables
/// @param isDynamic        whether the deepest level sets the targets
/// @param levelZeroBytes   bytes in level 0 that make a merge due, however few its runs
/// @param countsLevelZero  whether level 0 counts against the first level's target while it is not due. That saves the
///                         space of level 0, but each flush then drains a thin slice of the first level
/// @param tablePick        which table of a level is compacted next
public record LeveledPolicy(
    int levelZeroTrigger,
    long baseLevelBytes,
    double levelMultiplier,
    long tableBytes,
    boolean isDynamic,
    long levelZeroBytes,
    boolean countsLevelZero,
    TablePick tablePick)
    implements CompactionPolicy {
  /// Maximum number of levels.
  public static final int MAX_LEVELS = 7;
  private static final int MAX_MULTIPLIER = 1_000;
  private static final int GRANDPARENT_FACTOR = 10;

  /// Checks the ranges.
  public LeveledPolicy {
    OptionCheck.atLeast("l0CompactionTrigger", levelZeroTrigger, 1);
    OptionCheck.atLeast("baseLevelBytes", baseLevelBytes, 1);
    OptionCheck.atLeast("tableBytes", tableBytes, 1);
    OptionCheck.atLeast("l0CompactionBytes", levelZeroBytes, 1);
    OptionCheck.within("levelMultiplier", levelMultiplier, 2, MAX_MULTIPLIER);
  }

  /// Whether tables are picked in key order.
  public boolean isRoundRobin() {
    return tablePick == TablePick.ROUND_ROBIN;
  }

  /// The byte targets of a tree's levels.
  ///
  /// @param base  level that level 0 is merged into
  /// @param bytes by level; meaningful starting at `base`
  public record Targets(int base, List<Double> bytes) {
    /// Copies the list.
    public Targets {
      bytes = List.copyOf(bytes);
    }

    /// The target of a level.
    public double of(int level) {
      return bytes.get(level);
    }
  }

  /// The targets for a tree of that shape.
  public Targets targets(TreeShape shape) {
    Double[] bytes = new Double[MAX_LEVELS];
    Arrays.fill(bytes, Double.MAX_VALUE);
    int first = firstLevelWithTables(shape);
    if (!isDynamic) {
      for (int level = 1; level < MAX_LEVELS; level++) {
        bytes[level] = baseLevelBytes * Math.pow(levelMultiplier, level - 1);
      }
      return new Targets(1, List.of(bytes));
    }
    if (first == 0) {
      return new Targets(MAX_LEVELS - 1, List.of(bytes));
    }
    double present = 0;
    for (int level = first; level < MAX_LEVELS; level++) {
      present = Math.max(present, (double) shape.bytes(level));
    }
    double ofBase = present / Math.pow(levelMultiplier, MAX_LEVELS - 1 - first);
    int base = first;
    while (base > 1 && ofBase > baseLevelBytes) {
      base--;
      ofBase /= levelMultiplier;
    }
    ofBase = Math.min(ofBase, (double) baseLevelBytes);
    for (int level = base; level < MAX_LEVELS; level++) {
      bytes[level] = Math.max((double) baseLevelBytes, ofBase * Math.pow(levelMultiplier, level - base));
    }
    return new Targets(base, List.of(bytes));
  }

  private static int firstLevelWithTables(TreeShape shape) {
    return shape.runs().stream().mapToInt(RunSummary::level).filter(level -> level > 0).findFirst().orElse(0);
  }

  /// For each level, how far it is over its trigger or target; a merge is due at 1 and above.
  ///
  /// Bytes that are about to arrive from above are treated as room: if they are merged together with a level's tables,
  /// the level below is rewritten once instead of twice. Level 0 is no more urgent than a base level that is itself
  /// due: merging level 0 into it would rewrite more of the base than it adds.
  public List<Double> scores(TreeShape shape) {
    Targets targets = targets(shape);
    List<RunSummary> zero = shape.runs(0);
    List<Double> scores = new ArrayList<>();
    scores.add(levelZeroScore(zero.stream().filter(run -> !run.isBusy()).count(), shape.idleBytes(0)));
    boolean isZeroComing = isZeroDue(shape) || zero.stream().anyMatch(RunSummary::isBusy);
    double coming = isZeroComing ? shape.bytes(0) : 0;
    for (int level = 1; level < MAX_LEVELS - 1; level++) {
      double target = targets.of(level);
      long present = shape.idleBytes(level);
      long resting = isZeroComing || present == 0 ? 0 : restingBytes(shape, level);
      scores.add((present + resting) / (target + coming));
      coming += Math.max(0, shape.bytes(level) - target);
    }
    scores.add(0.0);
    double ofBase = scores.get(targets.base());
    if (ofBase >= 1) {
      scores.set(0, Math.min(scores.getFirst(), ofBase));
    }
    return scores;
  }

  private boolean isZeroDue(TreeShape shape) {
    return levelZeroScore(shape.runs(0).size(), shape.bytes(0)) >= 1;
  }

  private double levelZeroScore(long runs, long bytes) {
    return Math.max((double) runs / levelZeroTrigger, (double) bytes / levelZeroBytes);
  }

  /// The bytes of level 0 that count against the target of a level while level 0 is not due.
  private long restingBytes(TreeShape shape, int level) {
    return countsLevelZero && level == firstLevelWithTables(shape) ? shape.bytes(0) : 0;
  }

  @Override
  public Optional<CompactionDecision> pick(TreeShape shape) {
    List<Double> scores = scores(shape);
    List<Integer> due = new ArrayList<>();
    for (int level = 0; level < MAX_LEVELS; level++) {
      if (scores.get(level) >= 1) {
        due.add(level);
      }
    }
    due.sort(
        Comparator.comparingDouble((Integer level) -> scores.get(level)).thenComparingInt(level -> level).reversed());
    for (int level : due) {
      Optional<CompactionDecision> decision =
          pickDown(shape, level, shape.level(level), level == 0 && shape.runs(0).size() >= levelZeroTrigger
              ? "has " + shape.runs(0).size() + " runs (trigger " + levelZeroTrigger + ")"
              : "is over its target (score " + Math.round(100 * scores.get(level)) / 100.0 + ")");
      if (decision.isPresent()) {
        return decision;
      }
    }
    return pickDeletions(shape);
  }

  private Optional<CompactionDecision> pickLevelZero(TreeShape shape, String reason) {
    List<TableSummary> tables = shape.level(0);
    if (tables.stream().anyMatch(TableSummary::isBusy)) {
      return Optional.empty();
    }
    int base = targets(shape).base();
    List<TableSummary> below = below(shape, base, tables);
    if (below.stream().anyMatch(TableSummary::isBusy)) {
      return Optional.empty();
    }
    return Optional.of(decision(shape, "level 0 " + reason, 0, base, tables, below));
  }

  /// Of the given tables of a level, the one that [#tablePick] prefers. Overlap is per byte of its own, with deletions
  /// weighed.
  private Optional<CompactionDecision> pickTable(
      TreeShape shape, int level, List<TableSummary> candidates, String reason) {
    TableSummary best = null;
    List<TableSummary> bestBelow = List.of();
    double bestRatio = 0;
    List<RunSummary> next = shape.runs(level + 1);
    DeletionWeight weight = DeletionWeight.in(shape);
    for (TableSummary table : isRoundRobin() ? inRoundRobinOrder(candidates, shape.level(level + 1)) : candidates) {
      List<TableSummary> below = new ArrayList<>();
      next.forEach(run -> below.addAll(run.overlapping(table.smallest(), table.largest())));
      if (table.isBusy() || below.stream().anyMatch(TableSummary::isBusy)) {
        continue;
      }
      double ratio = TableSummary.bytesOf(below) / Math.max(1, table.bytes() + weight.bytesOf(table));
      if (best == null || tablePick.prefers(table, best, ratio < bestRatio)) {
        best = table;
        bestBelow = below;
        bestRatio = ratio;
      }
    }
    if (best == null) {
      return Optional.empty();
    }
    return Optional.of(
        decision(shape, "level " + level + " " + reason + "; table " + best.number() + " " + tablePick.reason(),
            level, level + 1, List.of(best), bestBelow));
  }

  /// The candidates, starting after the last compaction into the level below. The newest table there ends where that
  /// compaction did, so the policy needs no state.
  private static List<TableSummary> inRoundRobinOrder(List<TableSummary> candidates, List<TableSummary> below) {
    List<TableSummary> ordered = new ArrayList<>(candidates);
    below.stream().max(Comparator.comparingLong(TableSummary::number)).ifPresent(newest ->
        ordered.sort(Comparator.comparing(table -> table.smallest().compareTo(newest.largest()) <= 0)));
    return ordered;
  }

  private Optional<CompactionDecision> pickDeletions(TreeShape shape) {
    if (shape.tables().stream().allMatch(table -> table.tombstones() == 0)) {
      return Optional.empty();
    }
    DeletionWeight weight = DeletionWeight.in(shape);
    List<TableSummary> heavy =
        shape.tables().stream()
            .filter(table -> table.level() < Math.max(1, shape.deepestLevel()))
            .filter(table -> !table.isBusy() && weight.bytesOf(table) > 0)
            .toList();
    if (weight.shareOf(heavy) > 1 / levelMultiplier) {
      for (int level = 0; level < MAX_LEVELS - 1; level++) {
        int present = level;
        List<TableSummary> ofLevel = heavy.stream().filter(table -> table.level() == present).toList();
        Optional<CompactionDecision> decision =
            ofLevel.isEmpty() ? Optional.empty() : pickDown(shape, level, ofLevel, "has tombstones that shadow many bytes");
        if (decision.isPresent()) {
          return decision;
        }
      }
    }
    return pickNeedless(shape);
  }

  private Optional<CompactionDecision> pickDown(
      TreeShape shape, int level, List<TableSummary> candidates, String reason) {
    return level == 0 ? pickLevelZero(shape, reason) : pickTable(shape, level, candidates, reason);
  }

  /// Removes deletions that are no longer needed from the deepest level. Records that they may still hide are in levels
  /// above, so those are compacted down first. Each decision moves data down or leaves fewer deletions, so this
  /// terminates.
  private Optional<CompactionDecision> pickNeedless(TreeShape shape) {
    int deepest = shape.deepestLevel();
    for (TableSummary table : deepest == 0 ? List.<TableSummary>of() : shape.level(deepest)) {
      if (table.isBusy()
          || table.rangeTombstones() > 0
          || table.maxVersion() > shape.purgeableVersion()
          || table.tombstones() * levelMultiplier <= table.records()) {
        continue;
      }
      Optional<TableSummary> hidden = Purge.hiddenBy(shape, table);
      Optional<CompactionDecision> decision =
          hidden.isPresent()
              ? pickDown(shape, hidden.get().level(), List.of(hidden.get()), "holds records that deeper tombstones may shadow")
              : Optional.of(
                  decision(shape, "purgeable tombstones", deepest, deepest, List.of(table), List.of()));
      if (decision.isPresent()) {
        return decision;
      }
    }
    return Optional.empty();
  }

  private static List<TableSummary> below(TreeShape shape, int level, List<TableSummary> tables) {
    return TableSummary.overlapping(
        shape.level(level), TableSummary.smallestOf(tables), TableSummary.largestOf(tables));
  }

  private CompactionDecision decision(
      TreeShape shape, String reason, int level, int outputLevel, List<TableSummary> tables,
      List<TableSummary> below) {
    List<TableSummary> inputs = new ArrayList<>(tables);
    inputs.addAll(below);
    List<TableSummary> grandparents = below(shape, outputLevel + 1, inputs);
    boolean isMove = below.isEmpty() && isTrivialMove(tables, grandparents);
    return new CompactionDecision(
        reason, isMove ? Kind.MOVE : Kind.MERGE, level, outputLevel, true, outputLevel, inputs,
        isRoundRobin() ? List.of() : grandparents, tableBytes, List.of());
  }

  /// Whether the tables can change level without being rewritten: they are disjoint, have no tombstones to purge, and
  /// none overlaps so much of the next level that its later compaction would be large.
  private boolean isTrivialMove(List<TableSummary> tables, List<TableSummary> grandparents) {
    return tables.stream().allMatch(table -> table.tombstones() == 0
        && tables.stream().filter(table::overlaps).count() == 1
        && TableSummary.bytesOf(TableSummary.overlapping(grandparents, table.smallest(), table.largest()))
            <= GRANDPARENT_FACTOR * tableBytes);
  }

  @Override
  public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    List<TableSummary> all = shape.tables();
    int deepest = shape.deepestLevel();
    boolean isOneRun = all.size() == shape.level(deepest).size() && deepest > 0;
    if (all.isEmpty() || (!isForced && isOneRun && all.stream().allMatch(table -> table.tombstones() == 0))) {
      return Optional.empty();
    }
    int outputLevel = Math.max(targets(shape).base(), deepest);
    return Optional.of(
        new CompactionDecision(
            "manual full compaction", Kind.MERGE, 0, outputLevel, true, outputLevel, all, List.of(), tableBytes,
            List.of()));
  }

  @Override
  public long debtBytes(TreeShape shape) {
    Targets targets = targets(shape);
    List<TableSummary> levelZero = shape.level(0);
    boolean isZeroDue = isZeroDue(shape);
    long carried = isZeroDue ? TableSummary.bytesOf(levelZero) : 0;
    long debt = isZeroDue ? carried + TableSummary.bytesOf(below(shape, targets.base(), levelZero)) : 0;
    for (int level = targets.base(); level < MAX_LEVELS - 1; level++) {
      long present = shape.bytes(level);
      long resting = isZeroDue || present == 0 ? 0 : restingBytes(shape, level);
      double excess = present + resting + carried - targets.of(level);
      if (excess < 0 || (excess == 0 && carried > 0)) {
        carried = 0;
        continue;
      }
      double fanOut = present == 0 ? 0 : (double) shape.bytes(level + 1) / present;
      debt += (long) Math.max(1, excess * (1 + fanOut));
      carried = (long) excess;
    }
    return debt > 0 ? debt : pickDeletions(shape.asIdle()).map(CompactionDecision::inputBytes).orElse(0L);
  }

  @Override
  public List<TierSummary> tiers(TreeShape shape) {
    return TierSummary.ofLevels(shape);
  }
}
