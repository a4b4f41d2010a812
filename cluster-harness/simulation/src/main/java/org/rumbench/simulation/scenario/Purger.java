package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;

/// Requests the purges of a scenario, and checks that the last one gives the space back.
final class Purger {
  private static final long LONGEST_PAUSE_NANOS = 2_000_000_000;
  private static final long LIMIT_NANOS = 60_000_000_000L;

  private record Request(Node node, Completion done) {}

  private final ScenarioNodes nodes;
  private final SimCluster cluster;
  private final RandomStream random;
  private final List<Request> requests = new ArrayList<>();

  Purger(ScenarioNodes nodes) {
    this.nodes = nodes;
    this.cluster = nodes.cluster();
    this.random = cluster.runtime().entropy().stream("purges");
  }

  /// Asks random members for purges during the next `nanos`, whether or not earlier ones have finished.
  void requestFor(long nanos) {
    for (long at = random.nextLong(LONGEST_PAUSE_NANOS); at < nanos; at += random.nextLong(LONGEST_PAUSE_NANOS)) {
      cluster.runtime().schedule(at, "purge", () -> {
        Node node = cluster.node(random.nextInt(cluster.idBound()));
        if (node != null && node.state() == NodeState.SERVING) {
          cluster.runtime().deliver(
              SimCluster.owner(node.id()), 0, "purge", () -> requests.add(new Request(node, node.purges().request())));
        }
      });
    }
  }

  /// Whether no purge is in progress or requested.
  boolean isSettled() {
    return !cluster.layout().fence().isClosing()
        && requests.stream().allMatch(each -> each.done.isDone() || !each.node.equals(cluster.node(each.node.id())));
  }

  /// Purges and compacts a healthy cluster. Then no node may store a purged record, or a key that it does not own.
  List<Violation> purgeAtRest(List<String> keys) {
    List<Node> running = nodes.running();
    if (!running.getFirst().replica().supportsDiscard()) {
      return List.of();
    }
    String refusal = cluster.purge();
    if (!refusal.isEmpty()) {
      return List.of(new Violation("purge", "a purge at rest failed: " + refusal, List.of()));
    }
    List<JobHandle> compactions = running.stream().map(node -> node.replica().compactAll()).toList();
    cluster.runtime().runUntil(() -> compactions.stream().allMatch(job -> job.completion().isDone()), LIMIT_NANOS);
    List<Violation> found = new ArrayList<>();
    nodes.copies(keys).forEach((key, owned) -> running.stream().map(Node::id)
        .filter(id -> owned.stream().noneMatch(copy -> copy.node() == id && copy.version() != 0)
            && nodes.engine(id).stores(key, cluster.layout().fence()))
        .forEach(id -> found.add(new Violation("purge", "node " + id + " still stores " + key
            + " after a purge and a full compaction; its owners have " + owned, List.of()))));
    return List.copyOf(found);
  }
}
