package org.rumbench.harness.plan.planner;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.KeyMemory;

/// The rules by which the settings of one point depend on the other points of its run, whether the experiment or the
/// command line gives those. One owner.
final class AcrossPoints {
  private final KeyMemory keyMemory = new KeyMemory();
  private final boolean hasExternalTarget;
  private double treeBytes;
  private Optional<String> storeObstacle = Optional.empty();

  AcrossPoints(ExperimentFile experiment) {
    this.hasExternalTarget = Stream.concat(experiment.assignments().stream(), experiment.varied())
        .flatMap(each -> Stream.ofNullable(experiment.expanded(Map.of(each.key(), each.text())).get(KeyNames.TARGET)))
        .anyMatch(target -> TargetKind.of(target.strip().toLowerCase(Locale.ROOT)).isExternal());
  }

  /// Calls `expand`, which derives all points under these rules, until they agree.
  ExperimentPlan settle(Supplier<ExperimentPlan> expand, List<EngineFactory> installed) {
    ExperimentPlan plan = sized(expand, installed);
    storeObstacle = SweptStores.obstacle(plan);
    return storeObstacle.isPresent() ? expand.get() : SweptStores.shared(plan);
  }

  /// Points that fill their trees all get the size of the largest, because amplification grows with the data.
  private ExperimentPlan sized(Supplier<ExperimentPlan> expand, List<EngineFactory> installed) {
    ExperimentPlan first = expand.get();
    ExperimentPlan plan = keyMemory.hasRisen() ? expand.get() : first;
    DoubleSummaryStatistics sizes = plan.defaults().cells().stream()
        .filter(cell -> cell.repeat() == 1 && DataSize.FILL_TREE.in(cell.configuration()))
        .map(PlannedCell::configuration).distinct()
        .mapToDouble(each -> DataSize.treeBytes(each, Engines.withNamed(installed, each.texts()).stream()
            .filter(design -> plan.designs().contains(design.name())).toList()))
        .summaryStatistics();
    if (sizes.getMin() >= sizes.getMax()) {
      return plan;
    }
    treeBytes = sizes.getMax();
    return expand.get();
  }

  /// Knows the points that were derived so far.
  KeyMemory keyMemory() {
    return keyMemory;
  }

  /// Why no point may start from a prepared store.
  Optional<String> storeObstacle() {
    return storeObstacle;
  }

  boolean hasExternalTarget() {
    return hasExternalTarget;
  }

  /// The live bytes per node that `workload.fillTree` gives every point; 0 while each takes its own.
  double treeBytes() {
    return treeBytes;
  }
}
