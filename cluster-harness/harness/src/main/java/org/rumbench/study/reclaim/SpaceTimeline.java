package org.rumbench.study.reclaim;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.MetricSpec;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.LatencyHistogram;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;

/// Disk space, live data, bytes written and scan latency for each second of some phases. Bytes are per copy of the data:
/// the sum over all nodes divided by N. The cell's sampling thread takes the samples.
final class SpaceTimeline implements OperationObserver {
  static final double MB = 1e6;
  static final String DISK = "disk";
  static final String LIVE = "live";
  static final String WRITTEN = "written";
  static final String SCAN = "scan";
  static final String REPAIR_READ = "repair-read";
  private static final long SECOND = 1_000_000_000;

  private final StudyContext context;
  private final Map<String, Double> observations = new ConcurrentSkipListMap<>();
  private final Recorder scans = new Recorder(LatencyHistogram.HIGHEST_NANOS, 2);
  private CellTime.@Nullable Repetition sampling;
  private double initialWritten = Double.NaN;
  private long phaseStartNanos;
  private long earlierSeconds;

  SpaceTimeline(StudyContext context) {
    this.context = context;
    context.driver().observe(this);
  }

  /// A phase starts. The time between phases is not on the axis.
  void resume() {
    phaseStartNanos = context.time().loop().nanos();
    scans.reset();
    if (Double.isNaN(initialWritten)) {
      initialWritten = perCopy(context.target().sample(), SpaceTimeline::writtenBytes);
      sample("0");
    }
    sampling = context.time().every(SECOND, phaseStartNanos, this::sampleSecond);
  }

  /// The phase has ended; its final values are also stored under `label`.
  void pause(String label) {
    Objects.requireNonNull(sampling).close();
    earlierSeconds = sampleSecond();
    sample(label);
  }

  private long sampleSecond() {
    long second = earlierSeconds + Math.max(1, Math.round((context.time().loop().nanos() - phaseStartNanos) / 1e9));
    sample(Long.toString(second));
    Histogram latest = scans.getIntervalHistogram();
    if (latest.getTotalCount() > 0) {
      observations.putIfAbsent(key(SCAN, Long.toString(second)), latest.getValueAtPercentile(50) / 1e6);
    }
    return second;
  }

  private void sample(String label) {
    context.target().trySample().ifPresent(nodes -> record(label, nodes));
  }

  private void record(String label, List<NodeSample> nodes) {
    observations.put(key(DISK, label),
        perCopy(nodes, node -> node.ledger().space().live().plus(node.ledger().space().pinned()).allocatedBytes()));
    observations.put(key(WRITTEN, label), perCopy(nodes, SpaceTimeline::writtenBytes) - initialWritten);
    observations.put(key(LIVE, label), context.driver().liveExtent().highBytes() / MB);
  }

  private static long writtenBytes(NodeSample node) {
    return node.ledger().rows().stream().mapToLong(LedgerSnapshot.Row::issuedBytes).sum();
  }

  /// What anti-entropy has read so far, in MB per copy.
  double repairRead() {
    return perCopy(context.target().sample(), node -> node.ledger().row(IoPurpose.REPAIR).requestedBytes());
  }

  private static double perCopy(List<NodeSample> nodes, ToLongFunction<NodeSample> bytes) {
    return nodes.stream().mapToLong(bytes).sum() / MB / nodes.getFirst().writes().replicas();
  }

  /// The samples, to which a probe adds its own values.
  Map<String, Double> observations() {
    return observations;
  }

  @Override
  public void onStarted(Operation operation) {}

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    if (operation.type() == OperationType.SCAN && outcome == OperationOutcome.OK) {
      scans.recordValue(
          Math.clamp(operation.endedNanos() - operation.intendedNanos(), 0, LatencyHistogram.HIGHEST_NANOS));
    }
  }

  static String key(String series, String label) {
    return series + MetricSpec.LABEL + label;
  }

  /// The values of a series by second.
  static NavigableMap<Double, Double> series(Map<String, Double> observations, String name) {
    NavigableMap<Double, Double> points = new TreeMap<>();
    observations.forEach((key, value) -> {
      if (key.matches(key(name, "[0-9]+"))) {
        points.put(Double.parseDouble(key.substring(name.length() + 1)), value);
      }
    });
    return points;
  }

  /// Rejects a cell whose nodes come and go: their counters would restart, and the number of copies would vary.
  static void check(Configuration settings, Key<?> key) {
    key.needs(!PlannedFaults.needsInjection(settings) && !PlannedChanges.mayChange(settings),
        "a cluster without faults or membership changes");
    key.needs(!settings.target().isRealCluster() || !settings.booleanOf("floor"), "floor=false");
  }
}
