package org.rumbench.lsm.compaction;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Any policy, with two more triggers that depend on the purge fence's time ([TreeShape#earliestReadMillis]) and never
/// on a clock: expired tables are dropped before anything else, and old tables are rewritten when nothing else is due.
///
/// A rewrite leaves the table in its place. It purges what hides nothing in other tables, and turns other expired values
/// into tombstones. It terminates because the tree then gives the outputs of
/// compactions the fence's time as their [TableSummary#newestMillis].
///
/// Source: Cassandra's fully expired SSTables; RocksDB's `periodic_compaction_seconds`.
///
/// @param policy       decides everything else
/// @param dropsExpired whether tables whose values have all expired are dropped
/// @param periodMillis age at which a table is rewritten; 0 for never
public record AgeingPolicy(CompactionPolicy policy, boolean dropsExpired, long periodMillis)
    implements CompactionPolicy {
  private static final String PERIODIC = "periodic compaction";

  @Override
  public Optional<CompactionDecision> pick(TreeShape shape) {
    return drop(shape).or(() -> policy.pick(shape)).or(() -> rewrite(shape));
  }

  private Optional<CompactionDecision> drop(TreeShape shape) {
    return dropsExpired ? Purge.dropOfExpired(shape) : Optional.empty();
  }

  /// One at a time, so that old tables never take all jobs from the policy.
  private Optional<CompactionDecision> rewrite(TreeShape shape) {
    if (shape.running().stream().anyMatch(running -> running.reason().equals(PERIODIC))) {
      return Optional.empty();
    }
    return old(shape).filter(tables -> tables.stream().noneMatch(TableSummary::isBusy))
        .min(Comparator.comparingLong(tables -> tables.getFirst().newestMillis()))
        .map(tables -> InPlace.rewrite(PERIODIC, tables));
  }

  private Stream<List<TableSummary>> old(TreeShape shape) {
    if (periodMillis == 0 || shape.earliestReadMillis() < periodMillis) {
      return Stream.empty();
    }
    long boundMillis = shape.earliestReadMillis() - periodMillis;
    return shape.runs().stream()
        .flatMap(InPlace::inputsOf)
        .filter(tables -> tables.stream().anyMatch(table -> table.newestMillis() <= boundMillis));
  }

  @Override
  public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    return policy.full(shape, isForced);
  }

  /// A drop rewrites nothing, and counts as one byte.
  @Override
  public long debtBytes(TreeShape shape) {
    return policy.debtBytes(shape) + old(shape).mapToLong(TableSummary::bytesOf).sum()
        + (drop(shape).isPresent() ? 1 : 0);
  }

  @Override
  public List<TierSummary> tiers(TreeShape shape) {
    return policy.tiers(shape);
  }
}
