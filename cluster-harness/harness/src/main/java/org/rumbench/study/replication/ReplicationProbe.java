package org.rumbench.study.replication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.QuorumReads;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Counts the coordinators' reads in the latest phase.
final class ReplicationProbe implements Probe {
  static final String NODES = "nodes";
  static final String READS = "reads";
  static final String EXTRA_READS = "extraReads";

  private final StudyContext context;
  private final Map<String, Double> observations = new HashMap<>();
  private List<NodeSample> before = List.of();

  ReplicationProbe(StudyContext context) {
    this.context = context;
  }

  @Override
  public void beforePhase(String phase) {
    before = context.target().sample();
  }

  @Override
  public void afterPhase(PhaseResult result) {
    List<NodeSample> after = context.target().sample();
    observations.clear();
    observations.put(NODES, (double) after.size());
    // A node's counters end with its process.
    if (lives(after).containsAll(lives(before))) {
      observations.put(READS, (double) (sum(after).answered() - sum(before).answered()));
      observations.put(EXTRA_READS, (double) (sum(after).extra() - sum(before).extra()));
    }
  }

  private static List<String> lives(List<NodeSample> nodes) {
    return nodes.stream().map(node -> node.node() + "/" + node.life()).toList();
  }

  private static QuorumReads sum(List<NodeSample> nodes) {
    return nodes.stream().map(NodeSample::reads).reduce(QuorumReads.NONE, QuorumReads::plus);
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
