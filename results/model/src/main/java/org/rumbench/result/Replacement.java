package org.rumbench.result;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A repeat of a point that was disturbed from outside, and so discarded and measured again for all designs.
///
/// @param sweep swept keys with their values at that point; empty without a sweep.
/// @param repeat number of the repeat, from 1.
/// @param disturbances the warnings that were the reason; each begins with the id of its cell.
/// @param baseOperationsPerSecond base rate of that point; absent without a common rate.
public record Replacement(
    SortedMap<String, String> sweep, int repeat, List<Mark> disturbances, @Nullable Double baseOperationsPerSecond) {
  /// Copies the collections.
  public Replacement {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
    disturbances = List.copyOf(disturbances);
  }

  /// A replacement without a base rate.
  public Replacement(SortedMap<String, String> sweep, int repeat, List<Mark> disturbances) {
    this(sweep, repeat, disturbances, null);
  }
}
