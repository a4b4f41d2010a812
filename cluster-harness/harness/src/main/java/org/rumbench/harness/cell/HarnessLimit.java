package org.rumbench.harness.cell;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.harness.machine.ThreadTicks;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

/// Finds out whether the driver, an event loop or the read lanes bound the throughput of a closed loop on the real
/// clock. Belongs to the driver's thread.
final class HarnessLimit {
  private static final double MAX_BUSY_SHARE = 0.85;
  /// A thread's CPU time has steps of 10 ms.
  private static final double MIN_SECONDS = 0.5;

  private final ThreadTicks loopsAtStart = eventLoops();
  private final long driverStartNanos = driverNanos();

  /// How busy the parts of the harness were in a phase.
  ///
  /// @param driverShare  of the time in which the driver's thread ran; 0 if it makes the engine's calls
  /// @param loopShare    the same for the busiest event loop of a node
  /// @param machineShare of all CPUs that the cell used
  /// @param readsPerNode the mean number of reads that ran or were queued on a node
  record Load(double driverShare, double loopShare, double machineShare, double readsPerNode) {}

  private static ThreadTicks eventLoops() {
    return new ThreadTicks(name -> name.startsWith("cluster-loop"));
  }

  private static long driverNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /// The CPU time of the threads in a phase that began with this object and has just ended.
  record Times(double driverSeconds, double loopSeconds) {
    /// The warning on that phase, if one is due.
    Optional<Mark> mark(Phase phase, PhasePlan plan, Configuration settings) {
      double seconds = phase.durationSeconds();
      ProcessUse use = phase.process();
      if (use == null || seconds < MIN_SECONDS) {
        return Optional.empty();
      }
      boolean callsEngine = settings.target().isBare() && !ClientThreadSettings.areOn(settings)
          && (PhaseWork.measuresWrites(settings, List.of(plan)) || !ClientThreadSettings.READ_THREADS.isOn(settings));
      // By Little's law.
      double reads = phase.latency(Phase.REPLICA_READ, LatencyKind.PROBE)
          .map(latency -> latency.count() * latency.meanNanos() / 1e9 / seconds).orElse(0.0);
      Load load = new Load(callsEngine ? 0 : driverSeconds / seconds, loopSeconds / seconds,
          use.processorSeconds() / seconds / Runtime.getRuntime().availableProcessors(),
          reads / StoreKeys.NODES.in(settings));
      return warning(load, Concurrency.inFlight(settings, plan), settings)
          .map(mark -> mark.withReason("phase " + phase.name() + ": " + mark.reason()).inPhase(phase.name()));
    }
  }

  Times stop() {
    return new Times((driverNanos() - driverStartNanos) / 1e9, eventLoops().secondsSince(loopsAtStart).max().orElse(0));
  }

  /// What bounds a closed loop with so many operations in flight, and the setting that lifts the bound.
  static Optional<Mark> warning(Load load, long inFlight, Configuration settings) {
    if (load.driverShare > MAX_BUSY_SHARE) {
      return Optional.of(limit(busy("the driver's thread", load.driverShare) + driverRemedy(settings)));
    }
    if (load.loopShare > MAX_BUSY_SHARE) {
      return Optional.of(ofEventLoop(busy("an event loop", load.loopShare), settings));
    }
    long lanes = Concurrency.readLanes(settings);
    long requests = Concurrency.requestsPerNode(settings, inFlight);
    // Reads also queue for a CPU or an emulated disk that is saturated, and more lanes would not help then.
    boolean isBoundByLanes = settings.target().hasOwnNodes() && lanes < requests
        && load.readsPerNode > MAX_BUSY_SHARE * lanes && load.machineShare <= MAX_BUSY_SHARE
        && !DeviceSettings.isOn(settings);
    String reason = String.format(
        Locale.ROOT, "a node held %.1f reads on average, but runs only %d at a time; ", load.readsPerNode, lanes);
    return Optional.of(withLanes(reason, requests)).filter(_ -> isBoundByLanes);
  }

  private static Mark limit(String reason) {
    return new Mark(MarkKind.HARNESS_LIMIT, reason);
  }

  private static String busy(String thread, double share) {
    return String.format(Locale.ROOT, "%s was %.0f %% busy; ", thread, 100 * Math.min(1, share));
  }

  private static String driverRemedy(Configuration settings) {
    if (settings.target().isBare()) {
      return ClientThreadSettings.areOn(settings)
          ? "it passes on the end of each fsync, so lower threads or inFlight"
          : "replace readThreads by --threads";
    }
    return settings.target().isExternal()
        ? "split the load with ./rumbench drive"
        : "to compare the engines without it, set target=engine and --threads";
  }

  private static Mark ofEventLoop(String reason, Configuration settings) {
    long loops = StoreKeys.EVENT_LOOPS.in(settings);
    if (loops > 0 && loops < StoreKeys.NODES.in(settings)) {
      return limit(reason + "set " + StoreKeys.EVENT_LOOPS + "=0 for one per node")
          .withRemedy(StoreKeys.EVENT_LOOPS.name(), 0);
    }
    return StoreKeys.STORAGE_THREADS.isOn(settings)
        ? limit(reason + "raise " + StoreKeys.NODES + ", or set target=engine and --threads")
        : withLanes(reason + "it also runs the engine, so ", 3);
  }

  private static Mark withLanes(String reason, long lanes) {
    long threads = Math.min(StoreKeys.MAX_STORAGE_THREADS, 1 + lanes);
    return limit(reason + "set " + StoreKeys.STORAGE_THREADS + "=" + threads)
        .withRemedy(StoreKeys.STORAGE_THREADS.name(), threads);
  }
}
