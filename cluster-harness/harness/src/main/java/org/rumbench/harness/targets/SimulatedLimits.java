package org.rumbench.harness.targets;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.simulation.SimCluster;

/// Finds out what has limited a simulation since this object was made: the harness, a disk or an engine. One owner.
public final class SimulatedLimits {
  private static final double MAX_BUSY_SHARE = 0.85;
  /// A store that could have served a tenth more has not shown its throughput.
  private static final double MIN_DISK_SHARE = 0.9;
  private static final double MIN_STALLED_SHARE = 1 - MIN_DISK_SHARE;
  /// With shorter waits for compaction, most of a load's time is still the client's.
  private static final double MIN_WAITING_SHARE = 0.5;
  /// The remedy for too few requests in flight multiplies them by this.
  private static final int DEEPER = 8;

  private final SimulatedTarget target;
  private final SimCluster cluster;
  private final long startNanos;
  private final SortedMap<String, Long> cpuAtStartNanos;
  private final SortedMap<String, Long> linksAtStartNanos;
  private final DiskTime disksAtStart;
  private final Map<String, Long> stallsAtStartNanos;
  private final long waitAtStartNanos;

  private record Busy(String part, double share) {
    double percent() {
      return 100 * Math.min(1, share);
    }
  }

  private SimulatedLimits(SimulatedTarget target) {
    this.target = target;
    this.cluster = target.cluster();
    this.startNanos = cluster.runtime().nanos();
    this.cpuAtStartNanos = cluster.runtime().cpuNanos();
    this.linksAtStartNanos = cluster.network().busyNanos();
    this.disksAtStart = DiskTime.of(cluster.pageCaches());
    this.stallsAtStartNanos = stallNanos();
    this.waitAtStartNanos = target.compactionWaitNanos();
  }

  /// Empty on the real clock.
  public static Optional<SimulatedLimits> watch(MeasuredTarget target) {
    return target instanceof SimulatedTarget simulated
        ? Optional.of(new SimulatedLimits(simulated))
        : Optional.empty();
  }

  /// The warning on a phase that ends now, if a link was nearly always sending, or a thread or the cores of a node
  /// were nearly always computing.
  public Optional<Mark> mark(String phase) {
    return linkReason().or(this::cpuReason)
        .map(reason -> new Mark(MarkKind.HARNESS_LIMIT, "phase " + phase + ": " + reason).inPhase(phase));
  }

  /// The same for a closed loop whose `inFlight` nobody chose. If no disk was busy and no engine held it up, its
  /// throughput is the ceiling of the harness, which is the same for every design. More requests cannot help a loop
  /// that `isPaused`, since each pause drains them.
  public Optional<Mark> markOfDefaultLoop(String phase, long inFlight, boolean isPaused) {
    double waitingShare = (double) (target.compactionWaitNanos() - waitAtStartNanos) / elapsedNanos();
    if (diskShare() >= MIN_DISK_SHARE || share(stallsAtStartNanos, stallNanos()) >= MIN_STALLED_SHARE
        || waitingShare >= MIN_WAITING_SHARE) {
      return mark(phase);
    }
    Optional<String> saturation = linkReason().or(this::cpuReason);
    boolean hasRoom = saturation.isEmpty() && !isCpuBusierThanDisks();
    String key = phase + PhasePlan.IN_FLIGHT;
    String advice = isPaused ? "load more records" : "raise " + key;
    String reason = saturation.orElseGet(() -> String.format(Locale.ROOT,
        "%d requests in flight cap the throughput%s; %s", inFlight,
        disksAtStart.diskCount() > 0 ? ", with no disk over " + (int) Math.ceil(100 * diskShare()) + " % busy" : "",
        hasRoom ? advice : "more would saturate the simulated CPU, so use the real clock"));
    Mark mark = new Mark(MarkKind.HARNESS_LIMIT, MarkCause.IDLE_STORE, "phase " + phase + ": " + reason).inPhase(phase);
    return Optional.of(hasRoom && !isPaused ? mark.withRemedy(key, DEEPER * inFlight) : mark);
  }

  /// Whether a higher load would saturate the modelled CPU before any disk.
  public boolean isCpuBusierThanDisks() {
    return share(cpuAtStartNanos, cluster.runtime().cpuNanos()) > diskShare();
  }

  /// For how long the busiest link or modelled CPU has been in use.
  public double busiestNanosBesideDisks() {
    double cpuShare = share(cpuAtStartNanos, cluster.runtime().cpuNanos());
    return elapsedNanos() * Math.max(cpuShare, share(linksAtStartNanos, cluster.network().busyNanos()));
  }

  private double diskShare() {
    return DiskTime.of(cluster.pageCaches()).since(disksAtStart).busiestNanos() / elapsedNanos();
  }

  /// For how long each node has stalled writes.
  private Map<String, Long> stallNanos() {
    return target.sample().stream()
        .collect(Collectors.toMap(NodeSample::node, node -> node.metrics().stalls().totalNanos()));
  }

  private double elapsedNanos() {
    return Math.max(1.0, (double) (cluster.runtime().nanos() - startNanos));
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
    return busiest(atStartNanos, nowNanos).filter(busiest -> busiest.share() > MAX_BUSY_SHARE);
  }

  private double share(Map<String, Long> atStartNanos, Map<String, Long> nowNanos) {
    return busiest(atStartNanos, nowNanos).map(Busy::share).orElse(0.0);
  }

  private Optional<Busy> busiest(Map<String, Long> atStartNanos, Map<String, Long> nowNanos) {
    double elapsedNanos = elapsedNanos();
    return nowNanos.entrySet().stream()
        .map(now -> new Busy(
            now.getKey(), (now.getValue() - atStartNanos.getOrDefault(now.getKey(), 0L)) / elapsedNanos))
        .max(Comparator.comparingDouble(Busy::share));
  }
}
