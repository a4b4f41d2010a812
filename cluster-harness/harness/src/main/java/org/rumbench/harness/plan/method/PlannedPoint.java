package org.rumbench.harness.plan.method;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.result.Goal;
import org.rumbench.workload.WorkloadSpec;

/// One point of a sweep, a named point, or the only point of an experiment, before it is repeated.
///
/// @param label         the swept keys and values, or the point's name
/// @param designs       the designs measured at it
/// @param phases        its phases, in order
/// @param settings      the origin of its settings
/// @param configuration its effective settings; those of a variant or of ageing differ from `settings`
/// @param workload      the workload that they describe
/// @param script        the method of all its cells
public record PlannedPoint(
    SortedMap<String, String> label, List<String> designs, List<PhasePlan> phases, PointSettings settings,
    Configuration configuration, WorkloadSpec workload, CellScript script) {
  public List<Assignment> assignments() {
    return settings.assignments();
  }

  public PlannedPoint named(String name) {
    SortedMap<String, String> named = new TreeMap<>(label);
    named.put(Goal.POINT, name);
    return new PlannedPoint(named, designs, phases, settings, configuration, workload, script);
  }

  /// It with other settings, which describe the same workload.
  public PlannedPoint with(Configuration other) {
    return new PlannedPoint(label, designs, phases, settings, other, workload, script);
  }

  public PlannedPoint with(CellScript other) {
    return new PlannedPoint(label, designs, phases, settings, configuration, workload, other);
  }
}
