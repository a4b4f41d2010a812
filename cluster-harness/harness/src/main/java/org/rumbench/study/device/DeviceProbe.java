package org.rumbench.study.device;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Records the model's settings, and the growth of all devices' counters in each phase.
final class DeviceProbe implements Probe {
  static final String DEVICE_NANOS = "deviceNanos";
  static final String BUSY_NANOS = "busyNanos";
  static final String CLIENT_NANOS = "clientReadNanos";
  static final String READS = "reads";
  static final String READ_BYTES = "readBytes";
  static final String GETS = "gets";
  static final String THROTTLED = "throttledAppends";

  private final StudyContext context;
  private final Map<String, Double> observations = new TreeMap<>();
  private Map<String, Long> before = Map.of();
  private List<String> livesBefore = List.of();
  private long beginNanos;

  DeviceProbe(StudyContext context) {
    this.context = context;
    observations.putAll(Assumptions.of(context.settings()));
  }

  @Override
  public void beforePhase(String phase) {
    List<NodeSample> nodes = context.target().sample();
    before = counters(nodes);
    livesBefore = lives(nodes);
    beginNanos = context.time().loop().nanos();
  }

  @Override
  public void afterPhase(PhaseResult result) {
    List<NodeSample> nodes = context.target().sample();
    Map<String, Long> after = counters(nodes);
    if (!lives(nodes).equals(livesBefore)) {
      after.remove(GETS); // An engine's counters end with its process.
    }
    String prefix = result.phase().name() + ".";
    after.forEach((key, value) -> observations.put(prefix + key, (double) (value - before.getOrDefault(key, 0L))));
    observations.put(prefix + DEVICE_NANOS,
        (double) (context.time().loop().nanos() - beginNanos) * context.target().pageCaches().size());
  }

  private static List<String> lives(List<NodeSample> nodes) {
    return nodes.stream().map(node -> node.node() + "/" + node.life()).toList();
  }

  private Map<String, Long> counters(List<NodeSample> nodes) {
    Map<String, Long> sums = new TreeMap<>();
    sums.put(GETS, nodes.stream().mapToLong(node -> node.metrics().reads().pointReads()).sum());
    for (SimPageCache cache : context.target().pageCaches()) {
      Device device = cache.device();
      sums.merge(THROTTLED, cache.throttledAppends(), Long::sum);
      sums.merge(READS, device.reads(IoPurpose.USER_READ), Long::sum);
      sums.merge(READ_BYTES, device.readBytes(IoPurpose.USER_READ), Long::sum);
      for (IoPurpose purpose : IoPurpose.values()) {
        sums.merge(BUSY_NANOS, device.busyNanos(purpose), Long::sum);
        sums.merge(CLIENT_NANOS, purpose.kind() == IoPurpose.Kind.READ ? device.busyNanos(purpose) : 0, Long::sum);
      }
    }
    return sums;
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
