package org.rumbench.harness.targets;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.rumbench.cluster.replica.ReplicaLatencyListener;
import org.rumbench.cluster.replica.ReplicaLatencyListener.RequestType;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.Phase;

/// Collects the local latencies of all replicas, across restarts of their nodes. Any thread.
public final class ReplicaLatencies {
  private final List<Map<RequestType, SingleWriterRecorder>> nodes = new CopyOnWriteArrayList<>();

  /// A listener for one event loop, so that nodes do not contend.
  public ReplicaLatencyListener newListener() {
    Map<RequestType, SingleWriterRecorder> recorders = new EnumMap<>(RequestType.class);
    for (RequestType type : RequestType.values()) {
      recorders.put(type, new SingleWriterRecorder(HistogramLog.SIGNIFICANT_DIGITS));
    }
    nodes.add(recorders);
    return (type, nanos) -> Objects.requireNonNull(recorders.get(type)).recordValue(Math.max(0, nanos));
  }

  /// What was recorded since the last call: a histogram per request type, in their order, tagged with its name in a
  /// [Phase].
  public List<Histogram> take() {
    return Stream.of(RequestType.values()).map(type -> {
      Histogram sum = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
      nodes.forEach(node -> sum.add(Objects.requireNonNull(node.get(type)).getIntervalHistogram()));
      sum.setTag(switch (type) {
        case READ -> Phase.REPLICA_READ;
        case WRITE -> Phase.REPLICA_WRITE;
        case SCAN -> Phase.REPLICA_SCAN;
      });
      return sum;
    }).toList();
  }
}
