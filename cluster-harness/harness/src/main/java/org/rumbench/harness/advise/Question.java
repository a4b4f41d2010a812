package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.CostModel;
import org.rumbench.engine.cost.KeyModel;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.catalogue.RetiredSettings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// What the user asks about one node.
///
/// @param dataBytes live key and value bytes
/// @param diskBytes infinite if there is no limit
/// @param operationsPerSecond requests that the node serves; 0 if unknown
/// @param headroom  the fraction of its disk space and of its device's load that stays free
/// @param given     the settings that the user gave or implied
/// @param plan      these settings as the planner resolves them, with the engine options for the real memory
/// @param notes     assumptions to print with the answer
/// @param deployment the device and the replication, if the user gave any
/// @param workload  that of the plan, unless the question asks what another would need
public record Question(
    double dataBytes, double diskBytes, double operationsPerSecond, double headroom, Map<String, String> given,
    ExperimentPlan plan, List<String> notes, Optional<Deployment> deployment, WorkloadProfile workload) {
  /// The settings that some forecast reads, beside those of the replication.
  private static final Pattern FORECAST = Pattern.compile("engines|engine\\..*|plugins\\..*|workload\\..*");
  private static final Pattern FORECAST_OF_DEVICE =
      Pattern.compile("device(\\.((read|write)(Iops|BytesPerSecond)|burstMillis|latencyMicros))?");
  private static final Pattern RESERVED = Pattern.compile(
      "target|memory\\..*|max\\.operations|workload\\.(records|trace.*|ycsb\\.(recordcount|insertstart|insertcount))");
  private static final String NO_BATCHES =
      "batches of deletes cannot be forecast; measure them with ./rumbench run tour --workload FILE";

  /// Checks the settings as `run` would.
  public static Question of(
      double dataBytes, double memoryBytes, double diskBytes, Map<String, String> given, List<String> notes)
      throws IOException {
    for (String key : given.keySet()) {
      RetiredSettings.refuse(key, "--set");
      if (RESERVED.matcher(key).matches()) {
        throw new UserException("--set " + key + ": advise chooses this setting; use --data, --memory or --trace");
      }
    }
    UserException.require(Engines.namesIn(given).isEmpty(),
        "advise takes no named design; set the option under the name of its base, and ask once for each value");
    UserException.require(!hasBatches(given), NO_BATCHES);
    Map<String, String> settings = new TreeMap<>(given);
    settings.put(MemoryBudget.KEY, Long.toString((long) memoryBytes >> 20));
    settings.put("workload.records", Long.toString(Scale.MIN_RECORDS));
    ExperimentPlan plan = Experiments.resolve(settings);
    double overwrites = plan.base().doubleOf("workload.overwrites");
    if (overwrites <= 0 || overwrites > WorkloadProfile.MAX_OVERWRITES) {
      throw new UserException(
          "--set workload.overwrites: must be above 0 and at most " + WorkloadProfile.MAX_OVERWRITES);
    }
    WorkloadProfile workload = WorkloadProfile.of(plan.base());
    UserException.require(!workload.spec().queue().hasBatches(), NO_BATCHES);
    int digits = Long.toString((long) (dataBytes / workload.recordBytes())).length();
    if (workload.spec().isOrdered() && workload.spec().keyBytes() == 0 && workload.spec().zeroPadding() < digits) {
      // Ordered keys grow with the number of records. Padding gives every scale the keys of the real size.
      Map<String, String> padded = new TreeMap<>(given);
      padded.put("workload.ycsb.zeropadding", Integer.toString(digits));
      return of(dataBytes, memoryBytes, diskBytes, padded, notes);
    }
    return new Question(dataBytes, diskBytes, 0, 0, given, plan, notes, Optional.empty(), workload);
  }

  /// Reads the workload at its largest size, since the few records of the plan may be fewer than one batch.
  private static boolean hasBatches(Map<String, String> given) {
    Map<String, String> settings = new TreeMap<>(given);
    settings.keySet().removeIf(key -> !key.startsWith(KeyNames.YCSB_PREFIX) && !key.equals("workload.keyBytes"));
    settings.put("workload.records", Long.toString(WorkloadSpec.MAX_RECORDS));
    try {
      return WorkloadFiles.load(given.getOrDefault("workload.spec", "a"), settings).queue().hasBatches();
    } catch (IllegalArgumentException _) {
      return false; // The planner refuses such a workload, and names the place of the mistake.
    }
  }

  /// The same for a node that serves this request rate.
  public Question at(double rate, double free, Optional<Deployment> on) {
    return new Question(dataBytes, diskBytes, rate, free, given, plan, notes, on, workload);
  }

  /// The same for a node with this much data.
  Question withData(double bytes) {
    return withShare(bytes, workload.getWeight());
  }

  /// The same for a node of a cluster, which serves a smaller part of the gets than of the writes.
  Question withShare(double bytes, double getWeight) {
    return new Question(
        bytes, diskBytes, operationsPerSecond, headroom, given, plan, notes, deployment, workload.weighted(getWeight));
  }

  /// The same if all keys are equally popular.
  Question withUniformKeys() {
    return withWorkload(Map.of("workload.distribution", "uniform", "workload.zipf", "-"));
  }

  /// The same with other values for some settings of the plan's workload.
  Question withWorkload(Map<String, String> changes) {
    Configuration changed = plan.base().with(changes);
    return new Question(
        dataBytes, diskBytes, operationsPerSecond, headroom, given, plan, notes, deployment,
        WorkloadProfile.of(changed));
  }

  /// The device whose load is forecast: none for a workload with scans, whose I/O no cost model knows.
  Optional<DeviceModel> device() {
    return deployment.flatMap(Deployment::device).filter(_ -> !workload().hasScans());
  }

  /// Its designs; refuses one without a cost model.
  List<EngineFactory> modelledDesigns() {
    List<EngineFactory> designs = plan.designs().stream().map(Engines::named).toList();
    for (EngineFactory design : designs) {
      UserException.require(design instanceof CostModel, "--set engines: " + design.name() + " has no cost model; "
          + (design instanceof KeyModel ? "add --keys, or " : "") + "choose from "
          + String.join(", ", Experiments.DESIGNS));
    }
    return designs;
  }

  /// The given settings that no forecast reads, apart from the options of engines.
  List<String> ignoredSettings() {
    boolean hasDevice = device().isPresent();
    return Stream.concat(given.keySet().stream().filter(key -> !FORECAST.matcher(key).matches()),
            deployment.stream().flatMap(each -> each.given().keySet().stream())
                .filter(key -> !Deployment.isReplication(key))
                .filter(key -> !hasDevice || !FORECAST_OF_DEVICE.matcher(key).matches()))
        .sorted().toList();
  }

  /// A design's own options, and then those of its tighter steps, the loosest first.
  List<Map<String, String>> tighterSteps(EngineFactory design) {
    return open(design, SpaceLadders.of(design).headMap(0L, true).descendingMap().values());
  }

  /// The same, followed by its looser steps.
  List<Map<String, String>> steps(EngineFactory design) {
    List<Map<String, String>> looser = open(design, SpaceLadders.of(design).tailMap(0L, false).values());
    return Stream.concat(tighterSteps(design).stream(), looser.stream()).toList();
  }

  /// Without the steps that would replace a given option.
  private List<Map<String, String>> open(EngineFactory design, Collection<Map<String, String>> steps) {
    return steps.stream()
        .filter(step -> step.keySet().stream().noneMatch(option -> given.containsKey(KeyNames.SHARED_PREFIX + option)
            || given.containsKey(KeyNames.ENGINE_PREFIX + design.name() + "." + option)))
        .toList();
  }

  /// The disk space that a design may fill.
  double usableDiskBytes() {
    return diskBytes * (1 - headroom);
  }

  double memoryBytes() {
    return (double) MemoryBudget.bytes(plan.base());
  }
}
