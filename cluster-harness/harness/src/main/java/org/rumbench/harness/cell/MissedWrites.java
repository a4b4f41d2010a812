package org.rumbench.harness.cell;

import java.util.Arrays;
import java.util.List;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.ReplicaWrites;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Puts together what the nodes counted of writes that went wrong and what the client cannot be sure of.
final class MissedWrites {
  private MissedWrites() {}

  /// The record over all phases that ended; `nodes` are the counters at the end of the last one, and `resent` is how
  /// often the cluster's client sent a write again.
  static ReplicaWrites of(int replicas, List<NodeSample> nodes, List<PhaseResult> phases, long resent) {
    long uncertain = phases.stream().mapToLong(MissedWrites::uncertain).sum();
    long repeated = resent + phases.stream().mapToLong(phase -> phase.totals().retries()).sum();
    return nodes.stream()
        .map(NodeSample::writes)
        .reduce(new ReplicaWrites(replicas, 0, 0, 0, 0, 0, uncertain, repeated, 0, 0), ReplicaWrites::plus);
  }

  /// An operation that reads first may have failed before it wrote, so this is the most there can be.
  private static long uncertain(PhaseResult phase) {
    return phase.totals().unfinished()
        + Arrays.stream(OperationType.values())
            .filter(type -> type != OperationType.READ && type != OperationType.SCAN)
            .mapToLong(type -> Arrays.stream(OperationOutcome.values())
                .filter(outcome -> outcome.effect() == OperationOutcome.Effect.UNKNOWN)
                .mapToLong(outcome -> phase.count(type, outcome))
                .sum())
            .sum();
  }
}
