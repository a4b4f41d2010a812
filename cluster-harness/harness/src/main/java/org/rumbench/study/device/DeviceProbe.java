package org.rumbench.study.device;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.analysis.metric.SimulatedDisks;
import org.rumbench.harness.targets.DiskTime;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.SimulatedLimits;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.PhaseResult;

/// Records the model's settings, and the growth of all devices' counters in each phase.
final class DeviceProbe implements Probe {
  static final String DEVICE_NANOS = "deviceNanos";
  static final String BUSY_NANOS = "busyNanos";
  static final String PEAK_SHARE = "peakBusyShare";
  static final String CLIENT_NANOS = "clientReadNanos";
  static final String READS = "reads";
  static final String READ_BYTES = "readBytes";
  static final String GETS = "gets";
  static final String THROTTLED = "throttledAppends";

  /// The end of a phase may leave a shorter interval, which says little about a peak.
  private static final long MIN_PEAK_NANOS = 500_000_000;

  private final StudyContext context;
  private final Map<String, Double> observations = new TreeMap<>();
  private Map<String, Long> before = Map.of();
  private List<String> livesBefore = List.of();
  /// All that were seen, so that the sums keep the work of a disk that is lost.
  private final Set<SimPageCache> caches = new LinkedHashSet<>();
  private DiskTime sampled = DiskTime.NONE;
  private DiskTime usageBefore = DiskTime.NONE;
  private DiskTime backgroundBefore = DiskTime.NONE;
  private Optional<SimulatedLimits> limits = Optional.empty();
  private long sampleNanos;
  private long deviceNanos;
  private double peakShare;

  DeviceProbe(StudyContext context) {
    this.context = context;
    observations.putAll(Assumptions.of(context.settings()));
  }

  @Override
  public void beforePhase(String phase) {
    sampleDevices();
    List<NodeSample> nodes = context.target().sample();
    before = counters(nodes);
    livesBefore = lives(nodes);
    usageBefore = sampled;
    backgroundBefore = background();
    limits = SimulatedLimits.watch(context.target());
    deviceNanos = 0;
    peakShare = Double.NaN;
  }

  @Override
  public void onSecond(DrivenSecond second) {
    sampleDevices();
  }

  private void sampleDevices() {
    long elapsedNanos = context.time().loop().nanos() - sampleNanos;
    sampleNanos += elapsedNanos;
    for (SimPageCache cache : context.target().pageCaches()) {
      caches.add(cache);
      deviceNanos += elapsedNanos;
    }
    DiskTime earlier = sampled;
    sampled = DiskTime.of(List.copyOf(caches));
    if (elapsedNanos >= MIN_PEAK_NANOS && !caches.isEmpty()) {
      // A request counts whole in one interval, and a burst exceeds the limit.
      double share = Math.min(1, sampled.since(earlier).busiestNanos() / elapsedNanos);
      peakShare = peakShare > share ? peakShare : share;
    }
  }

  private DiskTime background() {
    return DiskTime.of(List.copyOf(caches), purpose -> purpose.kind() != IoPurpose.Kind.READ);
  }

  @Override
  public void afterPhase(PhaseResult result) {
    sampleDevices();
    List<NodeSample> nodes = context.target().sample();
    Map<String, Long> after = counters(nodes);
    if (!lives(nodes).equals(livesBefore)) {
      after.remove(GETS); // An engine's counters end with its process.
    }
    String prefix = result.phase().name() + ".";
    after.forEach((key, value) -> observations.put(prefix + key, (double) (value - before.getOrDefault(key, 0L))));
    observations.put(prefix + DEVICE_NANOS, (double) deviceNanos);
    recordUsage(prefix);
    limits.filter(SimulatedLimits::isCpuBusierThanDisks)
        .ifPresent(_ -> observations.put(prefix + SimulatedDisks.TOO_FAST, 1.0));
    if (!Double.isNaN(peakShare)) {
      observations.put(prefix + PEAK_SHARE, peakShare);
    }
  }

  private void recordUsage(String prefix) {
    double usedNanos = sampled.since(usageBefore).totalNanos();
    observations.put(prefix + BUSY_NANOS, usedNanos);
    observations.put(prefix + CLIENT_NANOS, usedNanos - background().since(backgroundBefore).totalNanos());
  }

  private static List<String> lives(List<NodeSample> nodes) {
    return nodes.stream().map(node -> node.node() + "/" + node.life()).toList();
  }

  private Map<String, Long> counters(List<NodeSample> nodes) {
    Map<String, Long> sums = new TreeMap<>();
    sums.put(GETS, nodes.stream().mapToLong(node -> node.metrics().reads().pointReads()).sum());
    sums.put(THROTTLED, caches.stream().mapToLong(SimPageCache::throttledAppends).sum());
    for (SimPageCache cache : caches) {
      Device device = cache.device();
      sums.merge(READS, device.reads(IoPurpose.USER_READ), Long::sum);
      sums.merge(READ_BYTES, device.readBytes(IoPurpose.USER_READ), Long::sum);
    }
    return sums;
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
