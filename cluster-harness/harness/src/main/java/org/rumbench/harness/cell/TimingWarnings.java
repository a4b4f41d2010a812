package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.rumbench.harness.outside.Targets;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.result.Cell;
import org.rumbench.result.EventKind;
import org.rumbench.result.EventSum;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

/// The warnings on timings that the JVM or the scheduler made, and not the design.
public final class TimingWarnings {
  private static final String JIT_SECONDS = "jvm.jitWarmUpSeconds";
  private static final double MAX_COMPILER_SHARE = 0.1;
  /// Losing 1 % of the time makes 1 % of the requests late, and catching up delays about as many.
  private static final double MAX_LOST_SHARE = 0.005;
  /// If requests started less late than this share of the response p99, the store set that.
  private static final double MIN_WAIT_SHARE = 0.25;

  private TimingWarnings() {}

  /// Those of a measured phase.
  static List<Mark> of(Phase phase, Configuration settings, CellScript script) {
    ProcessUse use = phase.process();
    List<Mark> marks = new ArrayList<>();
    if (use == null || settings.target().hasVirtualTime()) {
      return marks;
    }
    double compilerShare = Objects.requireNonNullElse(use.compilerSeconds(), 0.0) / use.processorSeconds();
    coldJvm(phase.name(), compilerShare, settings, script).ifPresent(marks::add);
    if (settings.target().isBare() && !phase.isClosedLoop()) {
      lateDriver(phase, use).ifPresent(marks::add);
    }
    return marks;
  }

  /// The warning on a phase in which the JIT compiler took `share` of the CPU time, if that is too much.
  public static Optional<Mark> coldJvm(String phase, double share, Configuration settings, CellScript script) {
    // Dilation divides the delays that the compiler causes.
    if (!Double.isFinite(share) || share <= MAX_COMPILER_SHARE * Emulation.dilation(settings)) {
      return Optional.empty();
    }
    String reason = String.format(Locale.ROOT, "the JIT compiler took %.0f %% of the CPU time; ", 100 * share);
    if (!script.jit().canRehearse() || !Targets.isStoredHere(settings)) {
      return mark(MarkKind.COLD_JVM, phase, reason + "warm up or measure for longer");
    }
    long seconds = Math.max(60, 2 * script.jit().rehearsalSeconds());
    return mark(MarkKind.COLD_JVM, phase, reason + "set " + JIT_SECONDS + "=" + seconds + ", or measure for longer")
        .map(mark -> mark.withRemedy(JIT_SECONDS, seconds));
  }

  private static Optional<Mark> lateDriver(Phase phase, ProcessUse use) {
    double stolenSeconds =
        Objects.requireNonNullElse(use.stolenSeconds(), 0.0) / Runtime.getRuntime().availableProcessors();
    double share = (Objects.requireNonNullElse(use.driverWaitSeconds(), 0.0) + stolenSeconds) / phase.durationSeconds();
    boolean startedLate = phase.latencies().stream()
        .filter(wait -> wait.kind() == LatencyKind.WAIT)
        .anyMatch(wait -> phase.latency(wait.operation(), LatencyKind.RESPONSE)
            .filter(response -> wait.p99Nanos() > MIN_WAIT_SHARE * response.p99Nanos())
            .isPresent());
    return share <= MAX_LOST_SHARE || !startedLate
        ? Optional.empty()
        : mark(MarkKind.LATE_DRIVER, phase.name(), String.format(Locale.ROOT, "the driver had no CPU for %.1f %% of "
            + "the time, which can set the response p99; compare service times, or use more cores", 100 * share));
  }

  /// For a cell whose replicas started as copies. Loaded replicas of our LSM trees compact together too, but merges,
  /// value-log GC and RocksDB's compactions drift apart. In a simulation, staggered copies do so too.
  static List<Mark> lockstep(Cell cell, Configuration settings) {
    if (settings.longOf(ClusterSize.REPLICAS) == 1 || (cell.isSimulated() && StoreKeys.JITTER.isOn(settings))) {
      return List.of();
    }
    Set<EventKind> drifting = cell.hasMark(MarkKind.OWN_COUNTERS)
        ? Set.of(EventKind.COMPACTION)
        : Set.of(EventKind.MERGE, EventKind.COLLECTION);
    return cell.eventTotals().stream()
        .filter(sum -> drifting.contains(sum.kind()))
        .map(EventSum::phase).distinct()
        .filter(name -> cell.phase(name).filter(phase -> !phase.isClosedLoop()).isPresent())
        .flatMap(name -> mark(MarkKind.LOCKSTEP, name, "copies of one store tend to merge together, which may "
            + "lengthen the tail; workload.prepared=off avoids that, but takes several times as long").stream())
        .toList();
  }

  private static Optional<Mark> mark(MarkKind kind, String phase, String reason) {
    return Optional.of(new Mark(kind, "phase " + phase + ": " + reason).inPhase(phase));
  }
}
