package org.rumbench.harness.cell;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.AnswerSpec;
import org.rumbench.study.Studies;

/// Decides which cells of a plan may run beside others: simulated ones, and those that only count. A count must come
/// from a window that pauses for compaction, since any other depends on the CPU time that the cell gets.
public final class UntimedCells {
  private final ExperimentPlan plan;
  /// Those that the experiment asks for, and that a cell has only if it runs alone.
  private final List<Metric> timings;

  public UntimedCells(ExperimentPlan plan) {
    this.plan = plan;
    ExperimentFile experiment = plan.experiment();
    List<Metric> catalogue = PlanExtension.catalogue(plan.phases());
    List<String> answered = Optional.ofNullable(experiment.answer()).map(AnswerSpec::metrics).orElse(List.of());
    Stream<Metric> shown = Stream.concat(experiment.figures().stream(), answered.stream())
        .flatMap(key -> MetricCatalogue.find(catalogue, key).stream())
        .filter(metric -> !skipsTimings() || !metric.isTimed());
    this.timings = Stream.concat(shown, plan.goals().stream().map(MetricCatalogue::ofGoal))
        .filter(Metric::needsMachineAlone)
        .toList();
  }

  /// Whether a what-if has cut the phases of a timed experiment to a token length and rate.
  private boolean skipsTimings() {
    return plan.experiment().showsTimings() && !plan.showsTimings();
  }

  boolean contains(PlannedCell cell) {
    Configuration settings = cell.configuration();
    return isAllowed(settings) && (settings.target().hasVirtualTime() || (onlyCounts(cell) && why(cell).isEmpty()));
  }

  /// Why a cell of which no timing is shown runs alone all the same; empty for all other cells.
  public Optional<String> obstacle(PlannedCell cell) {
    Configuration settings = cell.configuration();
    return isAllowed(settings) && !settings.target().hasVirtualTime() && onlyCounts(cell)
        ? why(cell)
        : Optional.empty();
  }

  private static boolean isAllowed(Configuration settings) {
    return Settings.SHARED_JVM.in(settings) && !settings.booleanOf("jvm.recording");
  }

  private boolean onlyCounts(PlannedCell cell) {
    return cell.script().agesForOthers() || !plan.showsTimings();
  }

  private Optional<String> why(PlannedCell cell) {
    Configuration settings = cell.configuration();
    if (!settings.target().isBare()) {
      return Optional.of("the timeouts of a cluster follow the machine's clock");
    }
    if (cell.script().warmUp().isEmpty() || cell.script().forcesFlushes()) {
      return Optional.of("without a phase that pauses for compaction, counts depend on the machine's speed");
    }
    if (WorkloadSettings.workload(settings).hasTtls()) {
      return Optional.of("records expire by the machine's clock");
    }
    if (Emulation.isOn(settings) || !NodeDirectories.roots(settings).isEmpty()) {
      return Optional.of("an emulated disk and " + NodeDirectories.KEY + " serve one cell at a time");
    }
    return cell.script().agesForOthers()
        ? needed(timings.stream().filter(Metric.LOAD_THROUGHPUT::equals))
        : whyPhases(cell).or(() -> needed(timings.stream()));
  }

  private Optional<String> whyPhases(PlannedCell cell) {
    Configuration settings = cell.configuration();
    boolean hasOpenLoop = cell.phases().stream().anyMatch(phase -> !phase.isClosed(settings));
    if (hasOpenLoop && !skipsTimings()) {
      return Optional.of("an open loop must sustain its rate");
    }
    return Studies.all().stream().filter(study -> study.needsMachineAlone(settings)).findFirst()
        .map(study -> "the study " + study.name() + " observes the measured phases");
  }

  private static Optional<String> needed(Stream<Metric> metrics) {
    return metrics.findFirst().map(metric -> "the experiment asks for " + metric.key());
  }
}
