package org.rumbench.harness.plan.check;

import java.util.Collections;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Steadiness;
import org.rumbench.result.StoreRole;
import org.rumbench.workload.WorkloadSpec;

/// Knows which settings the cells of a point never read, because of its designs, phases or workload. A setting that
/// depends only on other settings says so in its [Key].
final class KeyScope {
  private final ExperimentFile experiment;
  private final PlannedPoint point;
  private final Configuration settings;
  private final String target;
  private final Settings catalogue;

  KeyScope(ExperimentFile experiment, Settings catalogue, PlannedPoint point) {
    this.experiment = experiment;
    this.point = point;
    this.settings = point.configuration();
    this.target = settings.text(KeyNames.TARGET);
    this.catalogue = catalogue;
  }

  /// Why no cell of the point reads this value; null if one does.
  @Nullable String whyUnused(Assignment value) {
    String key = value.key();
    if (key.equals("device.directReads") && value.layer() == Layer.SETTINGS) {
      return null; // It is there for whichever device the experiment is run with.
    }
    if (key.equals(MethodKeys.JIT_SECONDS.name())) {
      return ofRealClock(value);
    }
    String group = key.substring(0, Math.max(0, key.indexOf('.')));
    Optional<PhasePlan> phase = experiment.phase(group)
        .filter(each -> each.settings().stream().anyMatch(setting -> setting.key().equals(key)));
    String reason = phase.isPresent() ? ofPhase(phase.get(), key.substring(group.length() + 1), value)
        : group.equals("engine") ? ofEngine(value)
        : ofWorkload(value, group);
    return reason != null ? reason : catalogue.key(key).map(each -> each.whyUnused(settings)).orElse(null);
  }

  /// A simulation of an experiment has neither a JIT compiler nor a scheduler in its times, and needs no notice.
  private @Nullable String ofRealClock(Assignment value) {
    if (Key.isOff(value.text()) || (settings.target().hasVirtualTime() && value.layer() == Layer.SETTINGS)) {
      return null;
    }
    return new MethodChoice(settings, point.phases()).jitObstacle().orElse(null);
  }

  private @Nullable String ofEngine(Assignment value) {
    String design = value.key().split("\\.", -1)[1];
    String option = value.key().split("\\.", 3)[2];
    if (settings.target().isExternal()) {
      return "target is " + target;
    }
    if (point.designs().contains(design)) {
      return when(isReplaced(design, option), "the design's other options replace it");
    }
    if (design.equals("*") && point.designs().stream().allMatch(each -> isReplaced(each, option))) {
      return "the other options of each design replace it";
    }
    return !design.equals("*") ? "the design is not run" : when(
        point.designs().stream().map(each -> value.key().replace("*", each))
            .filter(own -> settings.texts().containsKey(own))
            .allMatch(own -> point.assignments().stream()
                .anyMatch(other -> other.key().equals(own) && other.layer().compareTo(value.layer()) >= 0)),
        "each design lacks the option, or has a value of its own");
  }

  private boolean isReplaced(String design, String option) {
    EngineOptions options = new EngineOptions(settings.under(KeyNames.ENGINE_PREFIX + design + "."));
    return catalogue.designs().stream().filter(each -> each.name().equals(design))
        .anyMatch(each -> each.unusedOptions(options).contains(option));
  }

  private @Nullable String ofWorkload(Assignment value, String group) {
    WorkloadSpec workload = point.workload();
    boolean isPrepared = point.script().startsPrepared();
    return switch (value.key()) {
      // A fixed update mode is there for whichever workload the experiment is run with.
      case "workload.update" -> when(
          value.layer() != Layer.SETTINGS && (PhaseWork.mixes(settings, point.phases()).allMatch(mix -> mix.update() == 0)
              || workload.shape().isWritingAllFields()),
          "the workload has no single-field updates");
      case Concurrency.KEY -> when(!Key.isOff(value.text()) && !Concurrency.hasEffect(settings, point.phases()),
          "no phase is a closed loop");
      case TraceSettings.SPEED ->
          when(point.phases().stream().noneMatch(phase -> phase.isRecorded(settings)), "no phase has arrival=recorded");
      case "workload.absentShare" -> when(!Key.isOff(value.text())
          && PhaseWork.mixes(settings, point.phases()).allMatch(mix -> mix.read() == 0), "the workload has no reads");
      case "workload.overwrites" -> MethodKeys.COUNTED_OPERATIONS.isOn(settings) && !Key.isOff(value.text())
          ? when(true, MethodKeys.COUNTED_OPERATIONS + " sets the length of the amplification phase")
          : isPrepared
          // With `auto`, a point's value is there for a run without --data.
          ? when(point.script().store().role() == StoreRole.PREPARED_WITHOUT_AMPLIFICATION && value.isVaried()
                  && MethodKeys.PREPARED.in(settings).equals("on"),
              "a workload that does not overwrite has a fixed amplification phase on a prepared store")
          : point.phases().stream().limit(1).map(first -> first.name() + ".operations")
              .filter(bound -> settings.longOf(bound) > 0 && !Key.isOff(value.text()))
              .map(bound -> bound + " turns the amplification phase off").findFirst().orElse(null);
      case "workload.preconditioning" -> when(!Key.isOff(value.text()) && !isPrepared
          && point.script().steps(CellScript.Kind.PRECONDITIONING).isEmpty(),
          "it needs an amplification phase without forced flushes, "
              + "and a workload that mostly overwrites, without TTLs");
      case "memory.dataRatio" ->
          when(!Key.isOff(value.text()) && point.settings().isSet(WorkloadSettings.RECORDS), "workload.records is set");
      case CommonRate.BASE -> when(!Key.isOff(value.text()) && point.phases().stream().noneMatch(
          phase -> CommonRate.applies(settings, phase) && settings.doubleOf(phase.name() + ".rate") == 0),
          "no phase takes its rate from commonShare");
      default -> value.key().startsWith(KeyNames.YCSB_PREFIX)
          ? when(WorkloadSpec.isClientProperty(value.key().substring(KeyNames.YCSB_PREFIX.length())),
              "only YCSB's own client reads such properties")
          : when(!group.equals(target) && catalogue.targets().contains(group), "target is " + target);
    };
  }

  private @Nullable String ofPhase(PhasePlan phase, String field, Assignment value) {
    String name = phase.name();
    if (!point.phases().contains(phase)) {
      boolean isOmitted = PlanExtension.ALL.stream().anyMatch(extension -> extension.omits(settings, phase));
      // The settings of a closed loop are there for the runs that keep it.
      Layer highest = CommonRate.SATURATION.in(settings) ? Layer.SETTINGS : Layer.PHASE;
      return when(!isOmitted || value.layer().compareTo(highest) > 0, "phase " + name + " is not run");
    }
    return switch (field) {
      case "rate", "commonShare", "rateShare", "rateOf" -> !Key.isOff(value.text()) ? ofRate(phase, field, value.layer()) : null;
      case "extraSeconds" -> when(
          !Key.isOff(value.text()) && (!phase.isClosed(settings) || settings.longOf(name + ".operations") > 0
              || settings.longOf(name + ".seconds") < Steadiness.LEAST_SECONDS || Share.of(settings).isPart()),
          "only a single driver's closed loop of " + Steadiness.LEAST_SECONDS
              + " s or more, without an operation limit, is extended");
      default -> null;
    };
  }

  /// The offered rate comes from the first that is set of `rate`, `commonShare` and `rateShare`.
  private @Nullable String ofRate(PhasePlan phase, String field, Layer layer) {
    String name = phase.name();
    if (phase.isClosed(settings)) {
      return "phase " + name + " is a closed loop; set " + name + ".arrival=poisson to offer a rate";
    }
    if (phase.isRecorded(settings)) {
      return "phase " + name + " follows the trace; set " + TraceSettings.SPEED + ", or " + name + ".arrival=poisson";
    }
    if (settings.doubleOf(name + ".rate") > 0) {
      return when(!field.equals("rate"), name + ".rate is set");
    }
    if (CommonRate.applies(settings, phase)) {
      // A phase that lists both fractions declares a fallback, which `--set PHASE.rateOf` selects.
      boolean isFallback = layer == Layer.PHASE && phase.commonShare() > 0;
      return when(!field.equals("commonShare") && !isFallback, name + CommonRate.SHARE + " is set");
    }
    return when(field.equals("rateOf") && phase.isAtRateOfReference(settings)
        && Collections.disjoint(point.designs(), experiment.against().keySet()), "against names no baseline");
  }

  private static @Nullable String when(boolean isUnused, String reason) {
    return isUnused ? reason : null;
  }
}
