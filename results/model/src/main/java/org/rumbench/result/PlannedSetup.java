package org.rumbench.result;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The conditions of one point, in the words of the plan. A list has one clause for each fact, so that a caption can
/// state what its points share once.
///
/// @param sweep the sweep point, as the cells of its defaults have it.
/// @param workload the operations and the keys.
/// @param records the number and the size of the records.
/// @param target the cluster, its durability and its disks.
/// @param settings each further setting that the user or the point has changed, as `key=value`.
public record PlannedSetup(
    SortedMap<String, String> sweep, List<String> workload, String records, List<String> target,
    List<String> settings) {
  /// The clause of a workload whose updates do not read the record.
  public static final String BLIND_UPDATES = "blind updates";

  /// Copies the collections.
  public PlannedSetup {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
    workload = List.copyOf(workload);
    target = List.copyOf(target);
    settings = List.copyOf(settings);
  }
}
