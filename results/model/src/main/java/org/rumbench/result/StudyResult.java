package org.rumbench.result;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// What one study measured in one cell.
///
/// @param version version of the study's derivation; verify repeats the derivation when the versions match.
/// @param observations raw values that the study's probe recorded and that the cell has nowhere else.
/// @param metrics metrics derived from the cell and the observations.
public record StudyResult(int version, SortedMap<String, Double> observations, List<MetricValue> metrics) {
  /// Copies the collections.
  public StudyResult {
    observations = Collections.unmodifiableSortedMap(new TreeMap<>(observations));
    metrics = List.copyOf(metrics);
  }
}
