package org.rumbench.lsm.compaction;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what is no longer needed in tables, using only what is known without reading them.
public final class Purge {
  /// Below one half, which is the fraction if every tombstone shadows one value.
  private static final double MAX_PURGEABLE_FRACTION = 1 / 3.0;
  private static final int MIN_TABLES_OF_FULL_PURGE = 4;

  private Purge() {}

  /// All tables if over a third of their records are purgeable tombstones, and otherwise none. For policies that may
  /// never merge a tombstone with what it shadows. Merging them all rewrites under two records per tombstone.
  static List<TableSummary> inputsOfFullPurge(TreeShape shape) {
    List<TableSummary> all = shape.tables();
    long records = all.stream().mapToLong(TableSummary::records).sum();
    long purgeable = all.stream().filter(table -> table.maxVersion() <= shape.purgeableVersion())
        .mapToLong(TableSummary::tombstones).sum();
    return all.size() >= MIN_TABLES_OF_FULL_PURGE && purgeable > MAX_PURGEABLE_FRACTION * records ? all : List.of();
  }

  /// Those tables, once none of them is busy.
  static Optional<List<TableSummary>> fullPurge(TreeShape shape) {
    return Optional.of(inputsOfFullPurge(shape)).filter(all -> !all.isEmpty() && !shape.isAnyBusy());
  }

  /// Whether all deletions in the tables can be dropped at once: no reader or replica needs them, and no other table
  /// that overlaps them has anything as old.
  static boolean isAllPurgeable(TreeShape shape, List<TableSummary> tables) {
    // Policies ask for each table in turn, and copying the shape each time would be quadratic.
    List<RunSummary> others = tables.size() == 1 ? shape.runs() : without(shape, tables);
    return tables.stream().allMatch(table -> table.maxVersion() <= shape.purgeableVersion() && hidesNothing(others, table));
  }

  private static List<RunSummary> without(TreeShape shape, List<TableSummary> apart) {
    Set<Long> numbers = apart.stream().map(TableSummary::number).collect(Collectors.toSet());
    return shape.runs().stream().flatMap(run -> {
      List<TableSummary> kept = run.tables().stream().filter(table -> !numbers.contains(table.number())).toList();
      return kept.isEmpty() ? Stream.empty() : Stream.of(new RunSummary(run.level(), run.number(), kept));
    }).toList();
  }

  private static boolean hidesNothing(List<RunSummary> others, TableSummary table) {
    return table.rangeTombstones() == 0 && others.stream()
        .flatMap(run -> run.overlapping(table.smallest(), table.largest()).stream())
        .allMatch(other -> other.number() == table.number() || other.minVersion() > table.maxVersion());
  }

  /// Among the other tables that may have something as old as a deletion of `table`, and so may be hidden by it, one of
  /// the deepest level.
  static Optional<TableSummary> hiddenBy(TreeShape shape, TableSummary table) {
    return shape.runs().stream().flatMap(run -> run.overlapping(table.smallest(), table.largest()).stream())
        .filter(other -> !other.equals(table) && other.minVersion() <= table.maxVersion())
        .max(Comparator.comparingInt(TableSummary::level));
  }

  /// The drop of all [#expired] tables; empty if there are none.
  static Optional<CompactionDecision> dropOfExpired(TreeShape shape) {
    List<TableSummary> expired = expired(shape);
    return expired.isEmpty()
        ? Optional.empty()
        : Optional.of(CompactionDecision.ofDrop(expired.size() + " tables whose values have expired", expired));
  }

  /// The idle tables whose values have all expired and whose records hide nothing outside of these tables, so that they
  /// can be dropped without being read. The largest such set is found by repeatedly removing the tables that still hide
  /// something.
  public static List<TableSummary> expired(TreeShape shape) {
    List<TableSummary> candidates =
        shape.tables().stream()
            .filter(table -> !table.isBusy() && table.lastExpiryMillis() <= shape.earliestReadMillis())
            .filter(table -> table.maxVersion() <= shape.purgeableVersion())
            .toList();
    while (!candidates.isEmpty()) {
      List<RunSummary> others = without(shape, candidates);
      List<TableSummary> kept = candidates.stream().filter(table -> hidesNothing(others, table)).toList();
      if (kept.size() == candidates.size()) {
        break;
      }
      candidates = kept;
    }
    return candidates;
  }
}
