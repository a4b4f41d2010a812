package org.rumbench.harness.plan.method;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.workload.MeasuredPhase;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.VariantCells;

/// One design at one sweep point, one repeat: runs in a JVM of its own.
///
/// @param design        the design
/// @param sweep         the swept keys and their texts at this point
/// @param repeat        from 1
/// @param configuration everything it runs with
/// @param phases        what it runs, in order
/// @param role          what it is measured for
/// @param script        its method
public record PlannedCell(
    String design, SortedMap<String, String> sweep, int repeat, Configuration configuration, List<PhasePlan> phases,
    Role role, CellScript script) {
  /// Copies the list.
  public PlannedCell {
    phases = List.copyOf(phases);
  }

  /// With the method that its settings give a cell on its own.
  public PlannedCell(
      String design, SortedMap<String, String> sweep, int repeat, Configuration configuration, List<PhasePlan> phases,
      Role role) {
    this(design, sweep, repeat, configuration, phases, role, new MethodChoice(configuration, phases).script());
  }

  /// Its id in the record.
  public String id() {
    return Cell.idOf(design, sweep, repeat);
  }

  /// Its phases, with the rates that are known so far.
  public List<MeasuredPhase> measured() {
    return MeasuredPhase.of(configuration, phases);
  }

  /// The id of the cell from whose store its replicas start. The floor stores nothing, and needs none.
  public Optional<String> ageingId() {
    return script.startsPrepared() && role == Role.MEASURE
        ? Optional.of(Cell.idOf(design, script.store().point(), repeat))
        : Optional.empty();
  }

  /// Whether it is a variant of `--what-if`.
  public boolean isVariant() {
    return VariantCells.isVariant(sweep);
  }

  /// Its sweep point; for a variant, that of its default.
  public SortedMap<String, String> point() {
    return VariantCells.defaultPoint(sweep);
  }

  /// What the cells that share its base rate have in common.
  public Map<String, String> rateGroup() {
    Map<String, String> group = new TreeMap<>(point());
    if (CommonRate.ACROSS_POINTS.in(configuration)) {
      group.remove(Goal.POINT);
    }
    return group;
  }

  /// What a cost model expects of one of its nodes; empty for a small cell, and without a model.
  public Optional<Costs> costs() {
    return PlanExtension.ALL.stream().flatMap(each -> each.costs(design, configuration).stream()).findFirst();
  }

  /// Whether it is a variant with an offered rate that is known only when its default has run.
  public boolean takesRateOfDefault() {
    return isVariant() && phases.stream().anyMatch(phase -> phase.takesShare(configuration));
  }

  /// It with other values for some keys, and the same method.
  public PlannedCell with(Map<String, String> changes) {
    return new PlannedCell(design, sweep, repeat, configuration.with(changes), phases, role, script);
  }

  /// It with another method.
  public PlannedCell with(CellScript other) {
    return new PlannedCell(design, sweep, repeat, configuration, phases, role, other);
  }

  /// The cell with other labels for its point and for that of its ageing.
  public PlannedCell relabelled(UnaryOperator<SortedMap<String, String>> label) {
    return new PlannedCell(design, label.apply(sweep), repeat, configuration, phases, role, script.withAgeingAt(label));
  }

  /// It with only some of its phases.
  public PlannedCell withPhases(List<PhasePlan> kept) {
    return new PlannedCell(design, sweep, repeat, configuration, kept, role, script);
  }

  /// What a cell is for.
  public enum Role {
    /// It is a point of the experiment.
    MEASURE,
    /// The cluster on the engine that stores nothing: the floor.
    FLOOR
  }
}
