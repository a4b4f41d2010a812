package org.rumbench.study;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.result.MetricSpec;

/// Makes the installed studies known to the planner.
public final class StudyPlanning implements PlanExtension {
  @Override
  public List<Key<?>> keys() {
    return Studies.all().stream().flatMap(study -> study.keys().stream()).toList();
  }

  @Override
  public List<MetricSpec> metrics() {
    return Studies.all().stream().flatMap(study -> study.metrics().stream()).toList();
  }

  @Override
  public Stream<StudyPlan> plans(Configuration settings) {
    return Studies.all().stream().flatMap(study -> study.plan(settings).stream());
  }

  @Override
  public Map<String, String> defaults(Configuration settings, List<PhasePlan> phases) {
    Map<String, String> defaults = new TreeMap<>();
    Studies.all().forEach(study -> defaults.putAll(study.defaults(settings, phases)));
    return defaults;
  }

  @Override
  public boolean omits(Configuration settings, PhasePlan phase) {
    return Studies.all().stream().anyMatch(study -> study.omits(settings, phase));
  }

  @Override
  public boolean needsTracing(Configuration settings) {
    return Studies.all().stream().anyMatch(study -> study.needsTracing(settings));
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    for (Study study : Studies.all()) {
      if (study.needsMachineAlone(settings)) {
        PhasePlan.requireAny(phases, "the study " + study.name());
      }
      study.check(settings, phases);
    }
  }
}
