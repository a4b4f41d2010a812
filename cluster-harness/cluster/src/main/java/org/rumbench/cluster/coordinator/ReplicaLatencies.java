package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.topology.Topology;

/// The recent read latency of each node as one coordinator sees it, for choosing the fastest replicas. One owner.
///
/// A replica that is not chosen would keep its old latency for ever. So it is probed at intervals with an extra read,
/// which delays no client.
final class ReplicaLatencies {
  /// Cassandra's dynamic snitch updates its scores as often.
  private static final long PROBE_NANOS = 100_000_000;
  /// A sample has a weight of 1/8 in the moving average.
  private static final int WEIGHT_SHIFT = 3;

  /// 0 for a node that has not responded yet, which is therefore tried first.
  private final long[] meanNanos = new long[Topology.ID_BOUND];
  private final long[] askedNanos = new long[Topology.ID_BOUND];
  /// Whether the next sample replaces an outdated mean.
  private final boolean[] isProbed = new boolean[Topology.ID_BOUND];

  /// The fastest of the `live` targets that meet the quorum, and those that are due for a probe, as a mask.
  int choose(int[] nodes, Quorum need, int live, long nowNanos) {
    int chosen = 0;
    for (int useful = live & need.useful(0); useful != 0; useful = live & need.useful(chosen)) {
      chosen |= 1 << fastest(nodes, useful);
    }
    for (int target = 0; target < nodes.length; target++) {
      int nodeId = nodes[target];
      if ((live & 1 << target) != 0 && Math.abs(nowNanos - askedNanos[nodeId]) >= PROBE_NANOS) {
        isProbed[nodeId] = (chosen & 1 << target) == 0;
        chosen |= 1 << target;
      }
      if ((chosen & 1 << target) != 0) {
        askedNanos[nodeId] = nowNanos;
      }
    }
    return chosen;
  }

  private int fastest(int[] nodes, int candidates) {
    int best = Integer.numberOfTrailingZeros(candidates);
    for (int target = best + 1; target < nodes.length; target++) {
      if ((candidates & 1 << target) != 0 && meanNanos[nodes[target]] < meanNanos[nodes[best]]) {
        best = target;
      }
    }
    return best;
  }

  void add(int nodeId, long latencyNanos) {
    boolean isFirst = isProbed[nodeId] || meanNanos[nodeId] == 0;
    meanNanos[nodeId] += (latencyNanos - meanNanos[nodeId]) >> (isFirst ? 0 : WEIGHT_SHIFT);
    isProbed[nodeId] = false;
  }
}
