package org.rumbench.harness.plan.planner;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.plan.workload.WriteMix;
import org.rumbench.result.AgedStore;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// The settings of the cell that ages a point's prepared store: a bare engine, or in a simulation a single node.
///
/// @param base the settings of the run, outside its points
record AgeingSettings(Configuration base) {
  /// Unless they are set.
  private static final double UNCOUNTED_OVERWRITES = 2;
  private static final double COUNTED_OVERWRITES = 4;
  private static final String OF_FILES = "(engine|memory|data)\\..*|storage|durability|workload.seed";
  /// A simulated ageing also gives the disk time of an operation.
  private static final String OF_SIMULATION = OF_FILES + "|device(\\..*)?|workload.zeroValues";

  /// Blind overwrites, of which two never overlap on one record, so that the latest value of each is known.
  Configuration of(PlannedPoint point) {
    Configuration settings = point.configuration();
    Map<String, String> changes =
        new TreeMap<>(settings.target().hasVirtualTime() ? ofOneNode(settings) : ofBareEngine(settings));
    changes.putAll(Map.of(
        "workload.update", "whole-record",
        "workload.absentShare", "0",
        "mappedLog", "false",
        StoreKeys.JITTER.name(), "0",
        NodeDirectories.KEY, "-",
        Turns.SETTING.name(), Turns.OFF));
    changes.putAll(overwrites(point));
    for (OperationType type : OperationType.values()) {
      changes.put(KeyNames.YCSB_PREFIX + type.shareProperty(), type == OperationType.UPDATE ? "1" : "0");
    }
    WorkloadSpec spec = point.workload();
    if (spec.requests().distribution() == RequestDistribution.LATEST && !WriteMix.mostlyOverwrites(spec)) {
      changes.put(WorkloadSettings.DISTRIBUTION, RequestDistribution.YCSB_COMPAT.settingName());
    }
    // An fsync per write would take longer, and write the same bytes.
    changes.put("durability", settings.text("durability").replace("synced", "buffered"));
    return settings.with(changes);
  }

  /// The same with the scans of another point. A scan reads further ahead with direct reads, so those stay.
  Configuration withScans(PlannedPoint point, PlannedPoint scanning) {
    Map<String, String> changes = new TreeMap<>(scanProperties(scanning.workload()));
    // The workload keeps these properties only if it or one of its phases scans.
    changes.put(AgedStore.AGEING_POINT + PhasePlan.MIX, "scan=1");
    Configuration settings = point.configuration();
    changes.put("storage", settings.text("storage"));
    ExternalEngines.withoutDirectReads(settings).keySet().forEach(key -> changes.put(key, settings.text(key)));
    return of(point).with(changes);
  }

  static Map<String, String> scanProperties(WorkloadSpec spec) {
    return Map.of(
        KeyNames.YCSB_PREFIX + "minscanlength", String.valueOf(spec.minScanLength()),
        KeyNames.YCSB_PREFIX + "maxscanlength", String.valueOf(spec.maxScanLength()),
        KeyNames.YCSB_PREFIX + "scanlengthdistribution", spec.isScanZipfian() ? "zipfian" : "uniform");
  }

  /// Direct reads would take longer, and write the same bytes.
  private static Map<String, String> ofBareEngine(Configuration settings) {
    Map<String, String> changes = new TreeMap<>(Map.of(
        KeyNames.TARGET, "engine",
        MethodKeys.IN_FLIGHT.name(), "1",
        MethodKeys.COUNTED_IN_FLIGHT.name(), "0",
        DeviceSettings.KEY, "none",
        "storage", settings.text("storage").replace(StoreKeys.DIRECT_READS, "channel")));
    changes.putAll(ExternalEngines.withoutDirectReads(settings));
    return changes;
  }

  /// The threads of a bare engine would end determinism. Storage threads would only add tasks.
  private Map<String, String> ofOneNode(Configuration settings) {
    Map<String, String> changes = new TreeMap<>(Map.of(
        Levels.KEY, Levels.NUMBERS,
        StoreKeys.STORAGE_THREADS.name(), "0",
        MethodKeys.IN_FLIGHT.name(), Long.toString(Concurrency.simulatedLoadInFlight(settings)),
        MethodKeys.COUNTED_IN_FLIGHT.name(), settings.text(MethodKeys.IN_FLIGHT.name()),
        CommonRate.SATURATION.name(),
        Boolean.toString(CommonRate.SATURATION.in(base) || CommonRate.SATURATION.in(settings))));
    Stream.of(ClusterSize.NODES, ClusterSize.REPLICAS, Levels.READ, Levels.WRITE).forEach(key -> changes.put(key, "1"));
    TopologySettings.SETTINGS.forEach(key -> changes.put(key.name(), key.defaultText()));
    return changes;
  }

  /// All have the workload's keys, so that the counted ones begin in their steady state.
  private Map<String, String> overwrites(PlannedPoint point) {
    Configuration settings = point.configuration();
    double preconditioning = MethodKeys.PRECONDITIONING.in(settings);
    if (given(point, MethodKeys.PRECONDITIONING).findAny().isEmpty()) {
      preconditioning = Math.min(preconditioning, UNCOUNTED_OVERWRITES);
    }
    // If the workload does not overwrite, its point's value only sizes a warm-up that hardly writes.
    boolean isAlike = PreparedPoints.writesLikeAgeing(point);
    double counted = MethodKeys.OVERWRITES.in(isAlike ? settings : base);
    if (given(point, MethodKeys.OVERWRITES).noneMatch(each -> isAlike || !each.isVaried())) {
      double least = Math.max(COUNTED_OVERWRITES, MethodKeys.AUTO_OVERWRITES.in(base).doubleValue());
      counted = Math.max(MethodKeys.OVERWRITES.in(base), least);
    }
    return Map.of(
        MethodKeys.AGEING.name(), "0",
        MethodKeys.PRECONDITIONING.name(), Double.toString(MethodKeys.AGEING.in(settings) + preconditioning),
        MethodKeys.OVERWRITES.name(), Double.toString(counted));
  }

  private static Stream<Assignment> given(PlannedPoint point, Key<?> key) {
    return point.assignments().stream().filter(each -> each.key().equals(key.name()));
  }

  /// Everything that decides the files of a point's store after its load.
  Object ofLoad(PlannedPoint point) {
    return List.of(point.designs(), ofLoad(of(point)));
  }

  private static Object ofLoad(Configuration ageing) {
    WorkloadSpec spec = WorkloadSettings.workload(ageing);
    Map<String, String> settings = new TreeMap<>(ageing.texts());
    settings.keySet().removeIf(key -> !key.matches(ageing.target().hasVirtualTime() ? OF_SIMULATION : OF_FILES));
    return List.of(settings, spec.records(), spec.shape(), spec.isOrdered(), spec.zeroPadding(), spec.keyBytes());
  }

  /// The same after its ageing.
  Object ofStore(PlannedPoint point) {
    return List.of(point.designs(), ofStore(of(point)));
  }

  /// Everything that decides the files that an ageing with these settings leaves.
  static Object ofStore(Configuration ageing) {
    return List.of(ofLoad(ageing), WorkloadSettings.workload(ageing).requests(),
        new MethodChoice(ageing, List.of()).script().warmUp());
  }
}
