package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.rumbench.result.Cell;
import org.rumbench.result.VariantCells;

/// One design at one sweep point, one repeat: runs in a JVM of its own.
///
/// @param design        the design
/// @param sweep         the swept keys and their texts at this point
/// @param repeat        from 1
/// @param configuration everything it runs with
/// @param phases        what it runs, in order
/// @param role          what it is measured for
public record PlannedCell(
    String design, SortedMap<String, String> sweep, int repeat, Configuration configuration, List<PhasePlan> phases,
    Role role) {
  /// Copies the list.
  public PlannedCell {
    phases = List.copyOf(phases);
  }

  /// Its id in the record.
  public String id() {
    return Cell.idOf(design, sweep, repeat);
  }

  /// Its work.
  public CellScript script() {
    return CellScript.of(configuration, phases);
  }

  /// Whether it is a variant of `--what-if`.
  public boolean isVariant() {
    return VariantCells.isVariant(sweep);
  }

  /// Its sweep point; for a variant, that of its default.
  public SortedMap<String, String> point() {
    return VariantCells.defaultPoint(sweep);
  }

  /// Whether it is a variant with an offered rate that is known only when its default has run.
  public boolean takesRateOfDefault() {
    return isVariant() && phases.stream().anyMatch(phase -> phase.takesShare(configuration));
  }

  /// It with other values for some keys.
  public PlannedCell with(Map<String, String> changes) {
    return new PlannedCell(design, sweep, repeat, configuration.with(changes), phases, role);
  }

  /// What a cell is for.
  public enum Role {
    /// It is a point of the experiment.
    MEASURE,
    /// The cluster on the engine that stores nothing: the floor.
    FLOOR
  }
}
