package org.rumbench.harness.plan;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.result.Steadiness;
import org.rumbench.workload.WorkloadSpec;

/// Knows which settings the cells of a point never read. A setting that depends on another one needs a case here.
final class KeyScope {
  private final ExperimentFile experiment;
  private final PlannedPoint point;
  private final Configuration settings;
  private final String target;
  private final List<String> targets;

  KeyScope(ExperimentFile experiment, Settings catalogue, PlannedPoint point) {
    this.experiment = experiment;
    this.point = point;
    this.settings = point.configuration();
    this.target = settings.text(Settings.TARGET);
    this.targets = catalogue.targets();
  }

  /// Why no cell of the point reads this value; null if one does.
  @Nullable String whyUnused(Assignment value) {
    String key = value.key();
    String group = key.substring(0, Math.max(0, key.indexOf('.')));
    Optional<PhasePlan> phase = experiment.phase(group)
        .filter(each -> each.settings().stream().anyMatch(setting -> setting.key().equals(key)));
    if (phase.isPresent()) {
      return ofPhase(phase.get(), key.substring(group.length() + 1), value);
    }
    return switch (group) {
      case "engine" -> ofEngine(key.substring(group.length() + 1, key.indexOf('.', group.length() + 1)));
      case "cluster" -> ofCluster(key);
      case "workload" -> ofWorkload(value);
      case "scaling" -> when(
          !key.equals(PlannedChanges.SCALING) && settings.doubleOf(PlannedChanges.SCALING) == 0, "scaling.nodeRate is 0");
      case "flash" ->
          when(!key.equals("flash.capacityMiB") && settings.longOf("flash.capacityMiB") == 0, "flash.capacityMiB is 0");
      case "device", "cpu", "link" -> DeviceSettings.whyUnused(key, settings);
      default -> ofRun(value, group);
    };
  }

  private @Nullable String ofEngine(String design) {
    return Settings.isExternal(settings)
        ? "target is " + target
        : when(!point.designs().contains(design), "the design is not run");
  }

  private @Nullable String ofCluster(String key) {
    if (target.equals("engine")) {
      return when(!key.equals("cluster.backgroundThreads"), "target is engine");
    }
    boolean purges = settings.longOf(PurgeSettings.INTERVAL) > 0 || settings.doubleOf("deletes.share") > 0;
    return switch (key) {
      case PurgeSettings.GRACE -> when(!purges, PurgeSettings.INTERVAL + " is 0");
      case PurgeSettings.CLEANUP -> when(!PlannedChanges.mayChange(settings), "the membership does not change");
      case "cluster.eventLoops", "cluster.basePort", "cluster.ownBackgroundThreads" ->
          when(target.equals("simulated"), "target is simulated");
      case "cluster.hintMinutes" -> settings.text("cluster.quorum").equals("sloppy")
          ? "hints never expire with cluster.quorum=sloppy"
          : when(settings.longOf("cluster.hintMiB") == 0, "cluster.hintMiB is 0");
      case RepairSettings.RATE, RepairSettings.LEAVES, RepairSettings.LISTING -> when(
          !RepairSettings.isPeriodic(settings) && !RepairSettings.hasOutages(settings)
              && !PlannedChanges.mayChange(settings) && !purges,
          RepairSettings.INTERVAL + " is 0, and nothing else repairs or transfers records");
      default -> null;
    };
  }

  private @Nullable String ofWorkload(Assignment value) {
    WorkloadSpec workload = point.workload();
    String firstBound = point.phases().getFirst().name() + ".operations";
    return switch (value.key()) {
      // A fixed update mode is there for whichever workload the experiment is run with.
      case "workload.update" -> when(
          value.layer() != Layer.SETTINGS && (workload.mix().update() == 0 || workload.shape().isWritingAllFields()),
          "the workload has no single-field updates");
      case TraceSettings.SPEED ->
          when(point.phases().stream().noneMatch(phase -> phase.isRecorded(settings)), "no phase has arrival=recorded");
      case TraceSettings.TTL -> when(workload.replay() == null, TraceSettings.KEY + " is not set");
      case "workload.absentShare" -> when(workload.mix().read() == 0 && isOn(value), "the workload has no reads");
      case "workload.overwrites" ->
          when(settings.longOf(firstBound) > 0 && isOn(value), firstBound + " turns the warm-up off");
      default -> when(value.key().startsWith(Settings.YCSB_PREFIX)
          && WorkloadSpec.isClientProperty(value.key().substring(Settings.YCSB_PREFIX.length())),
          "only YCSB's own client reads such properties");
    };
  }

  private @Nullable String ofRun(Assignment value, String group) {
    boolean isInMemory = settings.text("storage").equals("memory");
    return switch (value.key()) {
      case RepairSettings.WINDOW ->
          when(!RepairSettings.hasOutages(settings), RepairSettings.MISSED_PERCENTS + " is not set");
      case "floor" -> when(isOn(value) && !Settings.isRealCluster(settings), "target is " + target);
      case "slowRequests" -> when(Settings.hasNodeProcesses(settings) && !value.text().equals("off"),
          "requests are not traced across processes");
      case "cache" -> when(value.text().equals("cold") && isInMemory && !DeviceSettings.isOn(settings),
          "storage is memory");
      case "data.dir", NodeDirectories.KEY -> when(isOn(value) && isInMemory, "storage is memory");
      case "data.keep" -> when(
          isOn(value) && settings.text("data.dir").equals("-") && settings.text(NodeDirectories.KEY).equals("-"),
          "data.dir is not set");
      case TopologySettings.LATENCY ->
          when(isOn(value) && !TopologySettings.hasDataCentres(settings), "there is only one data centre");
      case "datacenter.lost", "datacenter.partitionSeconds" ->
          when(isOn(value) && settings.doubleOf("datacenter.lossAtSeconds") == 0, "datacenter.lossAtSeconds is 0");
      case "gossip.lossPercent" -> when(settings.longOf("gossip.maxMembers") == 0, "gossip.maxMembers is 0");
      case "jvm.pauseMillis" -> when(!settings.text("jvm.gc").equals("g1"), "jvm.gc is not g1");
      case "memory.dataRatio" -> when(isOn(value)
          && WorkloadSettings.withSynonyms(Assignment.texts(point.assignments())).containsKey(WorkloadSettings.RECORDS),
          "workload.records is set");
      case Share.WAIT -> when(!Share.of(settings).isPart(), "there is only one driver");
      case CommonRate.BASE -> when(isOn(value) && point.phases().stream().noneMatch(
          phase -> CommonRate.applies(settings, phase) && settings.doubleOf(phase.name() + ".rate") == 0),
          "no phase takes its rate from commonShare");
      default -> when(!group.equals(target) && targets.contains(group), "target is " + target);
    };
  }

  private @Nullable String ofPhase(PhasePlan phase, String field, Assignment value) {
    String name = phase.name();
    if (!point.phases().contains(phase)) {
      return "phase " + name + " is not run";
    }
    return switch (field) {
      case "rate", "commonShare", "rateShare", "rateOf" -> isOn(value) ? ofRate(phase, field, value.layer()) : null;
      case "burst" -> when(!settings.text(name + ".arrival").equals("burst"), name + ".arrival is not burst");
      case "peakFactor" -> when(!settings.text(name + ".arrival").equals("ramp"), name + ".arrival is not ramp");
      case "extraSeconds" -> when(
          isOn(value) && (!phase.isClosed(settings) || settings.longOf(name + ".operations") > 0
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

  /// A value that turns a feature off holds even where the feature does not exist.
  private static boolean isOn(Assignment value) {
    return !List.of("0", "0.0", "false", "-").contains(value.text());
  }

  private static @Nullable String when(boolean isUnused, String reason) {
    return isUnused ? reason : null;
  }
}
