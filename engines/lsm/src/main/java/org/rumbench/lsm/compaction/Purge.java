package org.rumbench.lsm.compaction;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds what is no longer needed in tables, using only what is known without reading them.
public final class Purge {
  private Purge() {}

  /// Whether all deletions in the tables can be dropped at once: no reader or replica needs them, and no other table
  /// that overlaps them has anything as old.
  static boolean isAllPurgeable(TreeShape shape, List<TableSummary> tables) {
    return tables.stream()
        .allMatch(table -> table.maxVersion() <= shape.purgeableVersion() && hidesNothing(shape, tables, table));
  }

  private static boolean hidesNothing(TreeShape shape, List<TableSummary> apart, TableSummary table) {
    return table.rangeTombstones() == 0 && shape.tables().stream()
        .filter(other -> !apart.contains(other) && other.overlaps(table))
        .allMatch(other -> other.minVersion() > table.maxVersion());
  }

  /// Among the other tables that may have something as old as a deletion of `table`, and so may be hidden by it, one of
  /// the deepest level.
  static Optional<TableSummary> hiddenBy(TreeShape shape, TableSummary table) {
    return shape.tables().stream()
        .filter(other -> !other.equals(table) && other.overlaps(table) && other.minVersion() <= table.maxVersion())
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
    while (true) {
      List<TableSummary> present = candidates;
      List<TableSummary> kept =
          present.stream().filter(table -> hidesNothing(shape, present, table)).toList();
      if (kept.size() == present.size()) {
        return kept;
      }
      candidates = kept;
    }
  }
}
