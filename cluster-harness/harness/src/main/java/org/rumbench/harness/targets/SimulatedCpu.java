package org.rumbench.harness.targets;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.runtime.sim.SimRuntime;

/// Finds out whether the modelled CPU of a simulation has been saturated since this object was made. One owner.
public final class SimulatedCpu {
  private static final double MAX_BUSY_SHARE = 0.85;

  private final SimRuntime runtime;
  private final long startNanos;
  private final SortedMap<String, Long> usedAtStartNanos;

  private SimulatedCpu(SimRuntime runtime) {
    this.runtime = runtime;
    this.startNanos = runtime.nanos();
    this.usedAtStartNanos = runtime.cpuNanos();
  }

  /// Empty on the real clock.
  public static Optional<SimulatedCpu> watch(CellTime time) {
    return time instanceof VirtualTime virtual ? Optional.of(new SimulatedCpu(virtual.runtime())) : Optional.empty();
  }

  /// The warning on a phase that ends now, if a thread or the cores of a node were nearly always computing.
  public Optional<Mark> mark(String phase) {
    double elapsedNanos = Math.max(1.0, (double) (runtime.nanos() - startNanos));
    return runtime.cpuNanos().entrySet().stream()
        .map(used -> Map.entry(
            used.getKey(), (used.getValue() - usedAtStartNanos.getOrDefault(used.getKey(), 0L)) / elapsedNanos))
        .max(Comparator.comparingDouble(Map.Entry::getValue))
        .filter(busiest -> busiest.getValue() > MAX_BUSY_SHARE)
        .map(busiest -> String.format(Locale.ROOT,
            "phase %s: the simulated CPU caps the throughput, with %s %.0f %% busy; its costs are the same for all "
                + "designs, so model a slow disk or use the real clock",
            phase, busiest.getKey(), 100 * Math.min(1, busiest.getValue())))
        .map(reason -> new Mark(MarkKind.HARNESS_LIMIT, reason).inPhase(phase));
  }
}
