package org.rumbench.result;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The settings in which one point differs from the configuration of its run.
///
/// @param sweep the sweep point, as its cells have it.
/// @param settings the effective values that differ, derived ones included.
public record PointValues(SortedMap<String, String> sweep, SortedMap<String, String> settings) {
  /// Copies the maps.
  public PointValues {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }
}
