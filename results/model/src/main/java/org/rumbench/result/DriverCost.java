package org.rumbench.result;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The driver's own time per operation at one point, on a bare engine that stores nothing.
///
/// @param sweep swept keys with their values at that point; empty without a sweep.
/// @param operationMicros time per operation in the fastest second of the closed loop, including the check of values.
public record DriverCost(SortedMap<String, String> sweep, double operationMicros) {
  /// Copies the map.
  public DriverCost {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
  }
}
