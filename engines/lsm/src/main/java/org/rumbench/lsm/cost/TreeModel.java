package org.rumbench.lsm.cost;

import java.util.List;
import org.rumbench.engine.cost.Popularity;

/// The expected shape and compaction work of a tree, in entries. Times are in writes.
///
/// @param writtenPerWrite entries that flushes and compactions write
/// @param upper           the levels or tiers above the last, newest first
/// @param sweepWrites     time between two rewrites of an entry of the last level
/// @param runs            sorted runs that cover a key
/// @param meanEntries     entries in all tables, on average
/// @param finalEntries    the same at the end
/// @param peakEntries     the same at most, with the outputs of running compactions
public record TreeModel(
    double writtenPerWrite, List<Level> upper, double sweepWrites, double runs, double meanEntries,
    double finalEntries, double peakEntries) {
  /// A level that on average holds the keys of `writes` writes in `entries` entries, in tables of age `tableAge`.
  public record Level(double writes, double entries, double tableAge) {}

  /// Obsolete entries of one key.
  public double obsoletePerKey(Popularity.Group group) {
    return upper.stream().mapToDouble(level -> group.chosen(level.writes())).sum();
  }
}
