package org.rumbench.harness.plan.sizing;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.TraceReplay;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.trace.TraceSummary;

/// Lets the store free the values that expire during a cell. Otherwise every design would keep all that was written.
public final class ExpiringValues {
  /// The option by which a design drops expired data without waiting for another reason to compact.
  public static final String DROP_OPTION = "dropExpired";

  /// Each purge costs a repair, so these fractions of the TTL trade its reads against the space of expired values.
  private static final double INTERVAL_PER_TTL = 1 / 4.0;
  private static final double GRACE_PER_TTL = 1 / 8.0;
  /// The operations per second of the slowest load or amplification phase, such as synced writes to a hard disk.
  private static final double SLOW_RATE = 10;

  private ExpiringValues() {}

  /// Derives each design's option, and a cluster's purges, unless they are set.
  public static void derive(PointSettings point, List<PhasePlan> phases, List<EngineFactory> designs) {
    Configuration settings = point.current();
    OptionalDouble ttl = ttlSeconds(settings, phases);
    if (ttl.isEmpty() || settings.target().isExternal()) {
      return;
    }
    for (EngineFactory design : designs) {
      if (design.options().stream().anyMatch(option -> option.name().equals(DROP_OPTION))) {
        point.derive(Rule.EXPIRY, dropKey(design.name()), true);
      }
    }
    if (canPurge(settings)) {
      long intervalSeconds = Math.max(1, Math.round(INTERVAL_PER_TTL * ttl.getAsDouble()));
      point.derive(Rule.EXPIRY, StoreKeys.PURGE_INTERVAL.name(), intervalSeconds);
    }
    if (StoreKeys.PURGE_INTERVAL.isOn(point.current())) {
      // A write that is slower than the grace period is refused, so that period outlasts the timeout.
      long timeoutSeconds = Math.ceilDiv(StoreKeys.TIMEOUT.in(settings), 1_000);
      long graceSeconds = Math.min(StoreKeys.PURGE_GRACE.in(settings), Math.round(GRACE_PER_TTL * ttl.getAsDouble()));
      point.derive(Rule.EXPIRY, StoreKeys.PURGE_GRACE.name(), Math.max(timeoutSeconds, graceSeconds));
    }
  }

  /// The key of [#DROP_OPTION] for a design.
  public static String dropKey(String design) {
    return KeyNames.ENGINE_PREFIX + design + "." + DROP_OPTION;
  }

  /// A study that starts its own repairs or purges must have the cluster to itself.
  private static boolean canPurge(Configuration settings) {
    return !settings.target().isBare() && !settings.target().hasNodeProcesses()
        && StoreKeys.VERSION_MODE.in(settings).equals("last-write-wins")
        && Stream.of(Need.PURGE, Need.REPAIR).allMatch(need -> StudyPlan.needing(need, settings).isEmpty());
  }

  /// About how long the values live that expire during a cell; empty if none does.
  public static OptionalDouble ttlSeconds(Configuration settings, List<PhasePlan> phases) {
    WorkloadSpec workload = WorkloadSettings.workload(settings);
    if (!workload.hasTtls()) {
      return OptionalDouble.empty();
    }
    TraceReplay replay = workload.replay();
    if (replay != null) {
      long recordedMillis = replay.trace().expiringTtlMillis();
      return recordedMillis == 0
          ? OptionalDouble.empty()
          : OptionalDouble.of(recordedMillis / 1e3 / speed(replay, settings, phases.getLast()));
    }
    CellScript script = new MethodChoice(settings, phases).script();
    double cellSeconds = phases.stream().mapToDouble(phase -> settings.doubleOf(phase.name() + ".seconds")).sum()
        + (CellScript.operations(script.load()) + CellScript.operations(script.warmUp())) / SLOW_RATE;
    double seconds = workload.ttlMillis() / 1e3;
    return seconds < cellSeconds ? OptionalDouble.of(seconds) : OptionalDouble.empty();
  }

  /// The multiple of the recorded speed at which a phase replays, and by which it divides the TTLs.
  private static double speed(TraceReplay replay, Configuration settings, PhasePlan phase) {
    if (phase.isRecorded(settings)) {
      return replay.speed();
    }
    double rate = phase.isClosed(settings) ? 0 : settings.doubleOf(phase.name() + ".rate");
    TraceSummary trace = replay.trace().summary();
    return (rate > 0 ? rate : TraceReplay.ASSUMED_RATE) * trace.durationMicros() / 1e6 / trace.operations();
  }
}
