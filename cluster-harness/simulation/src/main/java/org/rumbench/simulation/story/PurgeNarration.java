package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.simulation.SimCluster;

/// The prompt's answers about the purge fence.
final class PurgeNarration {
  private PurgeNarration() {}

  static List<String> purge(SimCluster cluster) {
    long before = tombstones(cluster);
    String failure = cluster.purge();
    return !failure.isEmpty() ? List.of(failure) : List.of(
        "close: every member refuses writes up to the fence and has delivered its hints",
        "repair: all owners agree up to the fence, fsynced",
        "purge: the next compaction may drop the tombstones; still needed: " + tombstones(cluster) + " of " + before);
  }

  static List<String> status(SimCluster cluster) {
    List<String> lines =
        new ArrayList<>(List.of(cluster.layout().describe(), serving(cluster).getFirst().purges().status()));
    if (!cluster.layout().versionMode().hasSiblings()) {
      lines.add("tombstones above the fence on running nodes: " + tombstones(cluster));
    }
    return lines;
  }

  private static List<Node> serving(SimCluster cluster) {
    List<Node> nodes = cluster.layout().activeIds().stream().map(cluster::node).filter(Objects::nonNull)
        .filter(node -> node.state() == NodeState.SERVING).toList();
    if (nodes.isEmpty()) {
      throw new Mistake("no node is running; start one");
    }
    return nodes;
  }

  private static long tombstones(SimCluster cluster) {
    long count = 0;
    for (Node node : serving(cluster)) {
      try (Cursor cursor = node.replica().entries(KeyPredicate.ALL)) {
        for (RecordCursor record = new RecordCursor(cursor); record.next(); ) {
          count += record.isTombstone() && !record.isPurged(cluster.layout().fence()) ? 1 : 0;
        }
      }
    }
    return count;
  }
}
