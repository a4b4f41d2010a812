package org.rumbench.harness.targets;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.simulation.SimCluster;

/// Finds out whether the modelled CPU or a link of a simulation has been saturated since this object was made. One
/// owner.
public final class SimulatedLimits {
  private static final double MAX_BUSY_SHARE = 0.85;

  private final SimCluster cluster;
  private final long startNanos;
  private final SortedMap<String, Long> cpuAtStartNanos;
  private final SortedMap<String, Long> linksAtStartNanos;

  private record Busy(String part, double share) {
    double percent() {
      return 100 * Math.min(1, share);
    }
  }

  private SimulatedLimits(SimCluster cluster) {
    this.cluster = cluster;
    this.startNanos = cluster.runtime().nanos();
    this.cpuAtStartNanos = cluster.runtime().cpuNanos();
    this.linksAtStartNanos = cluster.network().busyNanos();
  }

  /// Empty on the real clock.
  public static Optional<SimulatedLimits> watch(MeasuredTarget target) {
    return target instanceof SimulatedTarget simulated
        ? Optional.of(new SimulatedLimits(simulated.cluster()))
        : Optional.empty();
  }

  /// The warning on a phase that ends now, if a link was nearly always sending, or a thread or the cores of a node
  /// were nearly always computing.
  public Optional<Mark> mark(String phase) {
    return linkReason().or(this::cpuReason)
        .map(reason -> new Mark(MarkKind.HARNESS_LIMIT, "phase " + phase + ": " + reason).inPhase(phase));
  }

  private Optional<String> linkReason() {
    return saturated(linksAtStartNanos, cluster.network().busyNanos()).map(link -> String.format(Locale.ROOT,
        "the simulated link %s caps the throughput, and was %.0f %% busy; model a slow disk or use smaller records",
        link.part(), link.percent()));
  }

  private Optional<String> cpuReason() {
    return saturated(cpuAtStartNanos, cluster.runtime().cpuNanos()).map(cpu -> String.format(Locale.ROOT,
        "the simulated CPU caps the throughput, with %s %.0f %% busy; its costs are the same for all designs, so "
            + "model a slow disk or use the real clock",
        cpu.part(), cpu.percent()));
  }

  /// The busiest part, if it is saturated.
  private Optional<Busy> saturated(Map<String, Long> atStartNanos, Map<String, Long> nowNanos) {
    double elapsedNanos = Math.max(1.0, (double) (cluster.runtime().nanos() - startNanos));
    return nowNanos.entrySet().stream()
        .map(now -> new Busy(
            now.getKey(), (now.getValue() - atStartNanos.getOrDefault(now.getKey(), 0L)) / elapsedNanos))
        .max(Comparator.comparingDouble(Busy::share))
        .filter(busiest -> busiest.share() > MAX_BUSY_SHARE);
  }
}
