package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.Units;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

/// Judges whether the machine, and not the engine, made the rate and the latencies of a phase.
final class Disturbance {
  /// Share of all processors that others may use: the kernel's own threads write back what the cell writes.
  private static final double MOST_OTHERS_SHARE = 0.15;
  /// Share of all processors that a hypervisor may take; it needs some to serve the guest's own I/O and wake-ups.
  private static final double MOST_STOLEN_SHARE = 0.05;
  /// A virtual disk is served by the host's CPUs, so a closed loop that reads this much causes steal time itself.
  private static final double MIN_READ_BYTES_PER_SECOND = 5e6;
  /// Such loops cause up to 15 %.
  private static final double MAX_OWN_STOLEN_SHARE = 0.25;
  /// Lateness below this is no disturbance.
  private static final long LEAST_LATE_NANOS = 10_000_000;
  /// Share of a response that may be lateness.
  private static final double MOST_LATE_SHARE = 0.5;
  /// Share of operations that may have found the bound of operations in flight reached. With more, the waits of the
  /// slowest hundredth are the store's.
  private static final double MOST_HELD_SHARE = 0.005;

  private Disturbance() {}

  /// The marks of a measured phase. `isCluster` is false where the engine runs on the driver's own thread, so that a slow
  /// engine makes the driver late; `held` operations found the bound of operations in flight reached.
  static List<Mark> marks(Phase phase, boolean isCluster, long held) {
    if (!phase.isMeasured()) {
      return List.of();
    }
    List<Mark> marks = faultsOfMachine(phase);
    String advice = marks.isEmpty() ? "; use an idle machine, or a lower rate" : "";
    others(phase).ifPresent(reason -> marks.add(mark(phase, MarkCause.OTHER_PROCESSES, reason)));
    // In a closed loop an idle thread waits for the cell's own threads, which may use all there is.
    if (!phase.isClosedLoop()) {
      phase.latency(Phase.HICCUP, LatencyKind.PROBE).flatMap(late -> slowed(phase, late)).ifPresent(response ->
          marks.add(mark(phase, MarkCause.SCHEDULING_DELAY, "an idle thread was " + response + advice)));
      if (isCluster && held <= MOST_HELD_SHARE * phase.offeredOperations()) {
        phase.latencies().stream().filter(each -> each.kind() == LatencyKind.WAIT)
            .flatMap(late -> slowed(phase, late).stream()).findFirst().ifPresent(response ->
                marks.add(mark(phase, MarkCause.SCHEDULING_DELAY,
                    "the driver started operations " + response + advice)));
      }
    }
    return marks;
  }

  private static Mark mark(Phase phase, MarkCause cause, String reason) {
    return new Mark(MarkKind.DISTURBED, cause, "phase " + phase.name() + ": " + reason).inPhase(phase.name());
  }

  /// What an idle machine would not cure.
  private static List<Mark> faultsOfMachine(Phase phase) {
    List<Mark> marks = new ArrayList<>();
    ProcessUse use = phase.process();
    if (use == null) {
      return marks;
    }
    double throttledSeconds = Objects.requireNonNullElse(use.throttledSeconds(), 0.0);
    if (throttledSeconds > 0) {
      marks.add(mark(phase, MarkCause.CPU_QUOTA, "the container's CPU quota throttled its threads for "
          + Units.number(throttledSeconds) + " s; raise the quota, or pin the container to CPUs instead"));
    }
    double stolenShare = shareOfCpus(phase, use.stolenSeconds());
    long readBytes = Objects.requireNonNullElse(use.deviceReadBytes(), 0L);
    boolean isOwnCause = phase.isClosedLoop() && readBytes > MIN_READ_BYTES_PER_SECOND * phase.durationSeconds();
    if (stolenShare > (isOwnCause ? MAX_OWN_STOLEN_SHARE : MOST_STOLEN_SHARE)) {
      marks.add(mark(phase, MarkCause.STEAL_TIME, String.format(Locale.ROOT,
          "steal time was %.0f %% of the CPUs; use a machine with dedicated CPUs", 100 * stolenShare)));
    }
    double pausedSeconds = Objects.requireNonNullElse(use.pausedSeconds(), 0.0);
    if (pausedSeconds > 0) {
      marks.add(mark(phase, MarkCause.HOST_PAUSE, String.format(Locale.ROOT,
          "the whole machine, container or JVM paused for %,.0f ms; repeat the run", 1e3 * pausedSeconds)));
    }
    return marks;
  }

  private static double shareOfCpus(Phase phase, @Nullable Double seconds) {
    return seconds == null
        ? 0
        : seconds / Math.max(1e-9, phase.durationSeconds() * Runtime.getRuntime().availableProcessors());
  }

  private static Optional<String> others(Phase phase) {
    ProcessUse use = phase.process();
    double share = shareOfCpus(phase, use == null ? null : use.otherProcessorSeconds());
    return share <= MOST_OTHERS_SHARE
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "other processes used %.0f %% of the CPUs; use an idle machine", 100 * share));
  }

  /// How late, where that is more than half of the quickest response at the same percentile.
  private static Optional<String> slowed(Phase phase, LatencySummary late) {
    return phase.latencies().stream()
        .filter(each -> each.kind() == LatencyKind.RESPONSE)
        .filter(each -> late.kind() == LatencyKind.PROBE || each.operation().equals(late.operation()))
        .filter(response -> late.p99Nanos() > LEAST_LATE_NANOS
            && late.p99Nanos() > MOST_LATE_SHARE * response.p99Nanos())
        .findFirst()
        .map(response -> String.format(Locale.ROOT, "up to %.0f ms late (p99), more than half of the %.0f ms of a %s",
            late.p99Nanos() / 1e6, response.p99Nanos() / 1e6, response.operation().toLowerCase(Locale.ROOT)));
  }
}
