package org.rumbench.lsm.compaction;

import java.util.List;
import java.util.Optional;

/// Decides what to merge. Pure: the same shape gives the same decision. Methods are called concurrently and under the
/// tree's locks, so they must be quick. A decision that breaks a [CompactionRule] is rejected.
@FunctionalInterface
public interface CompactionPolicy {
  /// The most urgent merge whose inputs no compaction reads; empty when nothing is due.
  Optional<CompactionDecision> pick(TreeShape shape);

  /// The merge of everything into one sorted run; empty when it is one already. Only asked when nothing is busy.
  default Optional<CompactionDecision> full(TreeShape shape) {
    return full(shape, false);
  }

  /// As [#full(TreeShape)]; if `isForced`, empty only for a tree without tables.
  ///
  /// By default the output replaces the oldest run of the deepest level, and is cut into tables if that run is.
  default Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    List<TableSummary> all = shape.tables();
    boolean isCompact = shape.runs().size() == 1 && all.stream().allMatch(table -> table.tombstones() == 0);
    if (all.isEmpty() || (isCompact && !isForced)) {
      return Optional.empty();
    }
    RunSummary last = shape.runs().getLast();
    long tableBytes = last.tables().size() == 1
        ? Long.MAX_VALUE
        : last.tables().stream().mapToLong(TableSummary::bytes).max().orElseThrow();
    return Optional.of(new CompactionDecision(
        "manual full compaction", CompactionDecision.Kind.MERGE, all.getFirst().level(), last.level(),
        last.number() == CompactionDecision.LEVEL_RUN, last.level(), all, List.of(), tableBytes, List.of()));
  }

  /// Bytes that must be rewritten before [#pick] finds nothing, by the policy's own triggers: an estimate, 0 exactly
  /// when nothing is due. By default, the input of the next compaction.
  default long debtBytes(TreeShape shape) {
    return pick(shape.asIdle()).map(CompactionDecision::inputBytes).orElse(0L);
  }

  /// The tree's levels or tiers with their names, for people. By default, its levels.
  default List<TierSummary> tiers(TreeShape shape) {
    return TierSummary.ofLevels(shape);
  }
}
