package org.rumbench.harness.plan;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.workload.WorkloadSpec;

/// Refuses a point that cannot run, before any cell starts.
final class PointChecks {
  /// Nodes on one machine, by target. Every node connects to every other, so the cost grows with the square.
  static final Map<String, Integer> MAX_NODES = Map.of("embedded", 128, "processes", 32, "simulated", 512);

  private static final List<String> INT_KEYS = List.of("load.inFlight", "cluster.virtualNodes", "cluster.eventLoops",
      "cluster.storageThreads", "cluster.backgroundThreads", "cluster.maxRecordBytes", "cluster.replicas",
      "cluster.timeoutMillis", "jvm.heapMiB", "jvm.directMiB");

  private final List<EngineFactory> factories;
  private final Map<String, String> baselines;
  private final List<PlanExtension> extensions = PlanExtension.all();

  PointChecks(List<EngineFactory> factories, Map<String, String> baselines) {
    this.factories = factories;
    this.baselines = baselines;
  }

  /// Refuses values that overflow an int. It must run before other settings are derived from them.
  static void checkIntegers(Configuration settings, List<PhasePlan> phases) {
    INT_KEYS.forEach(key -> checkLimit(settings, key, Integer.MAX_VALUE, ""));
    for (PhasePlan phase : phases) {
      for (String field : List.of(".seconds", PhasePlan.EXTRA, ".inFlight", ".burst")) {
        checkLimit(settings, phase.name() + field, Integer.MAX_VALUE, "");
      }
    }
  }

  void check(PlannedPoint point) {
    Configuration settings = point.configuration();
    checkAtMost(settings, "cluster.readQuorum", "cluster.replicas", " (N)");
    checkAtMost(settings, "cluster.writeQuorum", "cluster.replicas", " (N)");
    String target = settings.text(Settings.TARGET);
    checkLimit(settings, "cluster.nodes", MAX_NODES.getOrDefault(target, Integer.MAX_VALUE), " for target " + target);
    TopologySettings.check(settings);
    TraceSettings.check(settings, point.phases());
    if (!target.equals("engine")) {
      checkCluster(settings, point.workload());
    }
    Share.check(settings);
    checkEngines(point);
    PlannedFaults.of(settings, point.phases());
    CommonRate.check(settings, point.phases());
    checkPhases(point);
    extensions.forEach(extension -> extension.check(settings, point.phases()));
  }

  private static void checkCluster(Configuration settings, WorkloadSpec workload) {
    String target = settings.text(Settings.TARGET);
    checkAtMost(settings, "cluster.replicas", "cluster.nodes", "");
    if (settings.text("cluster.quorum").equals("sloppy") && settings.longOf("cluster.hintMiB") == 0) {
      throw new UserException("cluster.quorum is sloppy, but cluster.hintMiB is 0, so fallback nodes cannot store "
          + "hints; set it above 0, or cluster.quorum=strict");
    }
    if (workload.ttlMillis() > 0 && Settings.isExternal(settings)) {
      throw new UserException("workload.ycsb.ttlseconds is not supported on target " + target + "; set it to 0");
    }
    if (workload.ttlMillis() > 0 && !settings.text("version.mode").equals("last-write-wins")) {
      throw new UserException("workload.ycsb.ttlseconds needs version.mode=last-write-wins: siblings cannot expire");
    }
    long maxBytes = settings.longOf("cluster.maxRecordBytes");
    if (workload.greatestRecordBytes() > maxBytes) {
      throw new UserException(String.format(Locale.ROOT,
          "workload %s: a record of %,d bytes is over cluster.maxRecordBytes %,d; set that to %d, or shorten the fields",
          workload.name(), workload.greatestRecordBytes(), maxBytes, workload.greatestRecordBytes()));
    }
    if (target.equals("simulated") && settings.longOf("data.limitMiB") > 0) {
      throw new UserException(
          "data.limitMiB is set, but simulated disks have no limit; leave it out, or set target=embedded");
    }
  }

  private void checkEngines(PlannedPoint point) {
    for (EngineFactory factory : factories) {
      if (point.designs().contains(factory.name())) {
        String prefix = Settings.ENGINE_PREFIX + factory.name();
        try {
          factory.checkOptions(EngineOptions.of(factory.options(), point.configuration().under(prefix + ".")));
        } catch (IllegalArgumentException | ArithmeticException e) {
          throw new UserException(prefix + ": " + e.getMessage());
        }
      }
    }
  }

  private void checkPhases(PlannedPoint point) {
    Configuration settings = point.configuration();
    boolean hasThroughput = false;
    for (PhasePlan phase : point.phases()) {
      String name = phase.name();
      if (settings.booleanOf(name + PhasePlan.REOPEN) && !settings.text(Settings.TARGET).equals("engine")) {
        throw new UserException(name + PhasePlan.REOPEN
            + " is true, but only a bare engine can be reopened; set target=engine, or leave it out");
      }
      double peak = settings.doubleOf(name + PhasePlan.PEAK);
      if (peak < 1 || peak > 1000) {
        throw new UserException(name + PhasePlan.PEAK + " is " + peak + ", but must be 1 to 1000");
      }
      if (phase.isClosed(settings)) {
        hasThroughput = true;
      } else if (settings.doubleOf(name + ".rate") == 0 && !CommonRate.applies(settings, phase)
          && !phase.isRecorded(settings) && (!hasThroughput || settings.doubleOf(name + ".rateShare") == 0)) {
        throw new UserException("phase " + name + " is an open loop without a rate; set " + name + ".rate, or "
            + (hasThroughput ? name + ".rateShare above 0" : "put a closed loop such as max before it"));
      }
      if (phase.isAtRateOfReference(settings)) {
        checkBaselines(point.designs());
      }
    }
  }

  private void checkBaselines(List<String> designs) {
    for (String design : designs) {
      String baseline = baselines.get(design);
      if (baseline != null && !designs.contains(baseline)) {
        throw new UserException("the rate of " + design + " comes from " + baseline
            + ", which is not measured in this run; add it to the designs");
      }
    }
  }

  private static void checkLimit(Configuration settings, String key, int limit, String scope) {
    if (settings.longOf(key) > limit) {
      throw new UserException(String.format(
          Locale.ROOT, "%s is %,d, above the limit of %,d%s; lower it", key, settings.longOf(key), limit, scope));
    }
  }

  private static void checkAtMost(Configuration settings, String key, String bound, String symbol) {
    if (settings.longOf(key) > settings.longOf(bound)) {
      throw new UserException(key + " is " + settings.text(key) + ", above " + bound + symbol + " = "
          + settings.text(bound) + "; lower it or raise that");
    }
  }
}
