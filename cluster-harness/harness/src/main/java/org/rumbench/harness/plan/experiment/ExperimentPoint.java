package org.rumbench.harness.plan.experiment;

import java.util.List;
import java.util.SortedMap;
import org.rumbench.harness.plan.Assignment;

/// A named point of an experiment, and how it differs from the rest of the file.
///
/// @param name        lower-case letters, digits and `-`; part of cell ids
/// @param designs     designs measured at it; empty: all of the experiment
/// @param phases      names of the phases that it runs, in order
/// @param assignments its settings
/// @param maxRepeats  it takes part in no more of the run's repeats than these, unless the setting `points` names it
/// @param isOptional  whether it is skipped if the command line replaces one of its settings
/// @param slowest     the design that runs first, and so gives the base rate without turns; empty: they rotate
public record ExperimentPoint(
    String name, List<String> designs, List<String> phases, List<Assignment> assignments, int maxRepeats,
    boolean isOptional, String slowest) {
  /// Copies the collections.
  public ExperimentPoint {
    designs = List.copyOf(designs);
    phases = List.copyOf(phases);
    assignments = List.copyOf(assignments);
  }

  /// Whether it runs, given the names in the setting `points`.
  public boolean runs(List<String> named) {
    return named.isEmpty() ? maxRepeats > 0 : named.contains(name);
  }

  /// The same point with other settings, and another limit on its repeats.
  public ExperimentPoint with(List<Assignment> settings, int repeats) {
    return new ExperimentPoint(name, designs, phases, settings, repeats, isOptional, slowest);
  }

  /// Its settings, key to value.
  public SortedMap<String, String> settings() {
    return Assignment.texts(assignments);
  }
}
