package org.rumbench.harness.plan.planner;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.store.StoreSettings;

/// Makes the design that the user's own options describe the baseline of an experiment, if those options ask for it.
final class OwnBaseline {
  private OwnBaseline() {}

  /// The plan's experiment with that baseline; empty if it has it, or if the cells name no single one that runs.
  static Optional<ExperimentFile> of(ExperimentPlan plan, List<EngineFactory> factories) {
    Set<String> named = named(plan, factories);
    ExperimentFile experiment = plan.experiment();
    List<String> known = experiment.designs().isEmpty() ? plan.designs() : experiment.designs();
    if (named.size() != 1 || !plan.designs().containsAll(named) || !known.containsAll(named)) {
      return Optional.empty();
    }
    String baseline = named.iterator().next();
    SortedMap<String, String> against = new TreeMap<>();
    known.stream().filter(design -> !design.equals(baseline)).forEach(design -> against.put(design, baseline));
    return against.equals(experiment.against()) ? Optional.empty() : Optional.of(experiment.withAgainst(against));
  }

  /// With `--what-if`, the user's design, which then runs alone: its variants include the others.
  static Optional<String> onlyDesign(ExperimentPlan plan, List<EngineFactory> factories) {
    Set<String> named = named(plan, factories);
    return named.stream().findFirst()
        .filter(own -> MethodKeys.WHAT_IF.in(plan.base()) && named.size() == 1 && plan.designs().contains(own));
  }

  private static Set<String> named(ExperimentPlan plan, List<EngineFactory> factories) {
    return plan.cells().stream()
        .filter(cell -> cell.repeat() == 1 && !cell.configuration().target().isExternal())
        .flatMap(cell -> factories.stream().filter(design -> design.isOutside() && design.name().equals(cell.design()))
            .map(design -> StoreSettings.effectiveOptions(design, cell.configuration()).baseline()))
        .filter(baseline -> !baseline.isEmpty())
        .collect(Collectors.toSet());
  }
}
