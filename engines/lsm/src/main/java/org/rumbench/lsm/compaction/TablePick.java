package org.rumbench.lsm.compaction;

/// Which table of a level that is over its target is compacted next.
///
/// Source: the data movement policies of Sarkar et al., *Constructing and Analyzing the LSM Compaction Design Space*,
/// VLDB 2021; RocksDB's `compaction_pri`.
public enum TablePick {
  /// The one that overlaps the fewest bytes of the next level per byte of its own.
  LEAST_OVERLAP("overlaps the least below"),
  /// The one with the oldest record.
  OLDEST("has the oldest record"),
  /// The one with the most tombstones.
  MOST_TOMBSTONES("has the most tombstones"),
  /// The next in key order; outputs are then cut by length alone, as in Cassandra.
  ROUND_ROBIN("is next in key order");

  private final String reason;

  TablePick(String reason) {
    this.reason = reason;
  }

  /// Why a table was picked, for people.
  String reason() {
    return reason;
  }

  /// Whether `table` is picked rather than `best`, which comes before it. Ties go to the least overlap.
  boolean prefers(TableSummary table, TableSummary best, boolean overlapsLess) {
    int order = switch (this) {
      case LEAST_OVERLAP -> 0;
      case OLDEST -> Long.compare(table.minVersion(), best.minVersion());
      case MOST_TOMBSTONES -> Long.compare(best.tombstones(), table.tombstones());
      case ROUND_ROBIN -> 1;
    };
    return order < 0 || (order == 0 && overlapsLess);
  }
}
