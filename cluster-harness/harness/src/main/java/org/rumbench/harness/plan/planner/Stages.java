package org.rumbench.harness.plan.planner;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.method.ReferenceBatch;
import org.rumbench.harness.plan.method.UndecidedTimings;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.ExpiringValues;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.RecordLimit;
import org.rumbench.harness.plan.sizing.ValueSizes;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.TracePhases;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Phase;

/// Applies the [Rule]s to the points of one experiment. Each stage reads only what the earlier ones have derived. One
/// owner.
final class Stages {
  private final ExperimentFile experiment;
  private final Settings catalogue;
  private final TraceSettings traces;
  private final AcrossPoints across;

  Stages(ExperimentFile experiment, Settings catalogue, AcrossPoints across) {
    this.experiment = experiment;
    this.catalogue = catalogue;
    this.traces = new TraceSettings(experiment.path());
    this.across = across;
  }

  /// Derives the settings of a point, and returns those of the `listed` phases that run. `designs` are those of the
  /// whole run, and `measured` those of the point.
  List<PhasePlan> derive(
      PointSettings point, List<PhasePlan> listed, List<EngineFactory> designs, List<EngineFactory> measured) {
    // 1. The workload or the trace.
    WorkloadSettings.deriveMix(point);
    ReferenceBatch.derive(point);
    traces.derive(point, listed);

    // 2. The cluster and its device.
    ClusterSize.derive(point);
    DeviceSettings.derive(point);
    catalogue.checkRanges(point.current());
    Emulation.check(point.current());

    // 3. Size and memory, either of which may follow from the other.
    deriveSizeAndMemory(point, listed, designs);

    // 4. The phases and their work.
    deriveWork(point);
    for (PlanExtension extension : PlanExtension.ALL) {
      deriveForStudy(point, extension);
    }
    DeviceSettings.deriveBurst(point);
    deriveSaturation(point, listed);
    List<PhasePlan> running = PlanExtension.withoutOmitted(point.current(), listed);
    List<PhasePlan> phases = TracePhases.derive(point, running, showsTimings(point));

    ExpiringValues.derive(point, phases, designs);
    // 5. Threads, and the limits of the target.
    Concurrency.derive(point, phases, designs);
    RecordLimit.derive(point);
    deriveForExternalTarget(point);

    // 6. The JVM. The script of the point's cells follows from the result.
    deriveCollector(point);
    JvmMemory.derive(point, phases, measured);
    return phases;
  }

  /// Keeps the closed loops where the user asks for one, or where disk time does not grow in step with the rate.
  private void deriveSaturation(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    if (!CommonRate.SATURATION.in(settings)) {
      return;
    }
    boolean asksForLoop =
        Concurrency.asksForThreads(settings) || experiment.phases().stream().anyMatch(phase -> needsLoop(point, phase));
    boolean isProportional = settings.target().hasVirtualTime() && DeviceSettings.isOn(settings)
        && !Concurrency.changesBytes(settings) && !TraceSettings.isOn(settings)
        && !PlannedFaults.needsInjection(settings) && !PlannedChanges.mayChange(settings)
        && StudyPlan.all(settings).findAny().isEmpty();
    boolean canGauge = phases.isEmpty()
        || (phases.stream().anyMatch(phase -> phase.name().equals(Phase.RUN) && !phase.isClosed(settings))
            && !new MethodChoice(settings, List.of()).script().warmUp().isEmpty()
            && settings.longOf(Phase.RUN + ".operations") == 0);
    if (asksForLoop || !isProportional || !canGauge) {
      point.replace(Rule.CLOSED_LOOP, Map.of(CommonRate.SATURATION.name(), "false"));
    }
  }

  private static boolean needsLoop(PointSettings point, PhasePlan phase) {
    Configuration settings = point.current();
    return phase.isClosed(settings)
        ? point.setFrom(Layer.COMMAND_LINE).keySet().stream().anyMatch(key -> key.startsWith(phase.name() + "."))
        : phase.takesShare(settings) || PhaseWork.ownMix(settings, phase).isPresent();
  }

  private static void deriveCollector(PointSettings point) {
    if (point.current().target().hasVirtualTime() && !point.isSet(Settings.PAUSE_MILLIS.name())) {
      point.derive(Rule.COLLECTOR, Settings.COLLECTOR.name(), Settings.SERIAL);
    }
  }

  private void deriveSizeAndMemory(PointSettings point, List<PhasePlan> listed, List<EngineFactory> designs) {
    DataSize.deriveFromBytes(point);
    if (AutoMemory.choosesBudget(point) && !MemoryBudget.RATIO.isOn(point.current())) {
      DataSize.deriveFromTrees(point, across.treeBytes(), designs);
    }
    AutoMemory.deriveDeepTree(point);
    if (AutoMemory.choosesBudget(point)) {
      // The keys include those that the cell inserts.
      PointSettings trial = point.copy();
      deriveWork(trial);
      across.keyMemory().add(trial.current(), listed, designs);
    }
    // The file reads of a get are counted above the page cache, but a scan reads further ahead without one.
    boolean onlyCountsGets = MethodKeys.FIT_WARM_UP.in(point.current()) && !experiment.showsTimings()
        && !PhaseWork.hasScans(point.current(), listed);
    AutoMemory.derive(point, across.keyMemory(), designs, !onlyCountsGets);
    ExternalEngines.derive(point, designs);
    SpaceLadders.derive(point, designs);
    ValueSizes.derive(point, catalogue.designs());
    MemoryBudget.deriveOptions(point, catalogue.designs());
    DataSize.deriveFromTrees(point, across.treeBytes(), designs);
    DataSize.deriveFromBudget(point);
  }

  private void deriveWork(PointSettings point) {
    CommonRate.derive(point, experiment.phases());
    UndecidedTimings.derive(point, experiment.phases());
    PhaseLength.derive(point, experiment.phases());
    PhaseWork.derive(point, experiment.phases());
    MethodKeys.derive(point, point.current().target().isExternal() || across.hasExternalTarget());
  }

  /// A study's values for the phases may follow from those for its own settings.
  private void deriveForStudy(PointSettings point, PlanExtension extension) {
    Map<String, String> own = new TreeMap<>(extension.defaults(point.current(), experiment.phases()));
    if (!own.isEmpty()) {
      own.keySet().removeIf(key -> experiment.phase(key.split("\\.", 2)[0]).isPresent());
      point.deriveOpen(Rule.STUDY, own);
      point.deriveOpen(Rule.STUDY, extension.defaults(point.current(), experiment.phases()));
    }
  }

  private static void deriveForExternalTarget(PointSettings point) {
    if (!point.current().target().isExternal()) {
      return;
    }
    Map<String, String> set = point.setFrom(Layer.SETTINGS);
    if (point.isVaried(KeyNames.TARGET)) {
      // These are meant for the points with our own nodes.
      set.keySet().removeIf(key -> key.startsWith(KeyNames.ENGINE_PREFIX));
    }
    PlanExtension.ALL.forEach(each -> point.replace(Rule.EXTERNAL_TARGET, each.effective(point.current(), set)));
  }

  private boolean showsTimings(PointSettings point) {
    return experiment.showsTimings() && !UndecidedTimings.areSkipped(point.current());
  }
}
