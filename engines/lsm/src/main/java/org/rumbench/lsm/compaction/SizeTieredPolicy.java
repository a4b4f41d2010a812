package org.rumbench.lsm.compaction;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rumbench.engine.OptionCheck;

/// Size-tiered compaction: tables of similar size are merged into one when there are enough of them. All tables are in
/// level 0 and may overlap; they are not kept in order of age.
///
/// Without the starvation guard, buckets, thresholds and the choice among buckets are those of Cassandra's
/// `SizeTieredCompactionStrategy` for tables that are read equally often: of the buckets with at least `minThreshold`
/// tables, cut to `maxThreshold`, the one with the largest average is merged first; when none is due, the largest table
/// of which more than `tombstoneThreshold` are deletions is rewritten alone, here only if all of them can be dropped.
/// Differs from Cassandra: read hotness, which Cassandra considers first, is not used; deletions are dropped under the
/// tree's purge rule.
///
/// The largest table is hardly ever an input, so records in it that newer tables have superseded stay, and merging the
/// largest first lets small tables pile up while a long merge runs. The starvation guard, which is on by default and
/// which Cassandra does not have, changes both: the bucket with the smallest average is merged first, except that
/// buckets with twice the threshold take precedence, the fullest first; and when all other tables together reach
/// `maxDeadShare` of the largest, all are merged (after ScyllaDB's space-amplification goal).
///
/// @param buckets            what is similar
/// @param tombstoneThreshold share of deletions that makes a table worth rewriting alone
/// @param guardsStarvation            whether the starvation guard is on
/// @param maxDeadShare       merge everything once all other tables together reach this share of the largest
public record SizeTieredPolicy(SizeBuckets buckets, double tombstoneThreshold, boolean guardsStarvation, double maxDeadShare)
    implements CompactionPolicy {
  /// Checks the ranges.
  public SizeTieredPolicy {
    OptionCheck.within("tombstoneThreshold", tombstoneThreshold, 0, 1);
    OptionCheck.within("maxDeadShare", maxDeadShare, 0.01, 1_000);
  }

  @Override
  public Optional<CompactionDecision> pick(TreeShape shape) {
    List<TableSummary> idle = shape.level(0).stream().filter(table -> !table.isBusy()).toList();
    // Busy tables are left out and not waited for: new tables would pile up meanwhile.
    if (guardsStarvation && isDeadShareDue(idle) && largestBytes(idle) == largestBytes(shape.level(0))) {
      return Optional.of(decision(idle, "all others reach " + maxDeadShare + " of the largest"));
    }
    List<List<TableSummary>> due = buckets.due(idle);
    Optional<List<TableSummary>> chosen = starved(due);
    if (chosen.isEmpty()) {
      Comparator<List<TableSummary>> bySize = Comparator.comparingLong(SizeBuckets::averageBytes);
      chosen = due.stream().min(guardsStarvation ? bySize : bySize.reversed());
    }
    return chosen
        .map(bucket -> decision(bucket, bucket.size() + " tables of similar size"))
        .or(() -> worthRewriting(shape, idle));
  }

  /// The fullest bucket that has been waiting so long that it has twice the tables it needs.
  private Optional<List<TableSummary>> starved(List<List<TableSummary>> due) {
    if (!guardsStarvation) {
      return Optional.empty();
    }
    return due.stream()
        .filter(bucket -> bucket.size() >= 2 * buckets.minThreshold())
        .max(Comparator.comparingInt(List<TableSummary>::size));
  }

  private static long largestBytes(List<TableSummary> tables) {
    return tables.stream().mapToLong(TableSummary::bytes).max().orElse(0);
  }

  private boolean isDeadShareDue(List<TableSummary> tables) {
    long largest = largestBytes(tables);
    return tables.size() >= buckets.minThreshold()
        && largest >= buckets.minTableBytes()
        && TableSummary.bytesOf(tables) - largest >= maxDeadShare * largest;
  }

  private Optional<CompactionDecision> worthRewriting(TreeShape shape, List<TableSummary> idle) {
    return idle.stream()
        .filter(table -> table.tombstones() > tombstoneThreshold * table.records())
        .filter(table -> Purge.isAllPurgeable(shape, List.of(table)))
        .max(Comparator.comparingLong(TableSummary::bytes))
        .map(table -> decision(List.of(table), "purgeable tombstones"));
  }

  @Override
  public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    List<TableSummary> all = shape.tables();
    if (all.isEmpty() || (!isForced && all.size() == 1 && all.getFirst().tombstones() == 0)) {
      return Optional.empty();
    }
    return Optional.of(decision(all, "manual full compaction"));
  }

  private CompactionDecision decision(List<TableSummary> tables, String reason) {
    List<TableSummary> newestFirst =
        tables.stream().sorted(Comparator.comparingLong(TableSummary::number).reversed()).toList();
    return CompactionDecision.ofRuns(reason, buckets.tierInto(tables), newestFirst, Long.MAX_VALUE);
  }

  @Override
  public long debtBytes(TreeShape shape) {
    List<TableSummary> tables = shape.level(0);
    if (guardsStarvation && isDeadShareDue(tables)) {
      return TableSummary.bytesOf(tables);
    }
    long ofBuckets =
        buckets.of(tables).stream()
            .filter(bucket -> bucket.size() >= buckets.minThreshold())
            .mapToLong(TableSummary::bytesOf)
            .sum();
    return ofBuckets > 0
        ? ofBuckets
        : worthRewriting(shape, tables).map(CompactionDecision::inputBytes).orElse(0L);
  }

  @Override
  public List<TierSummary> tiers(TreeShape shape) {
    return buckets.tiers(shape.level(0));
  }
}
