package org.rumbench.harness.cell;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.rumbench.harness.targets.NodeSample;

/// The counters of every node seen so far, added up over its lives: they only grow, whether a node is started again or
/// is off. What a life counted after the last look at it is lost with it. One owner.
final class NodeLives {
  private final SequencedMap<String, NodeSample> totals = new LinkedHashMap<>();
  private final Map<String, NodeSample> earlier = new HashMap<>();

  /// Takes in a look at the running nodes and returns all nodes, in the order in which they were first seen.
  List<NodeSample> add(List<NodeSample> running) {
    totals.replaceAll((node, total) -> total.whileOff());
    for (NodeSample sample : running) {
      NodeSample before = totals.get(sample.node());
      if (before != null && before.life() != sample.life()) {
        earlier.put(sample.node(), before);
      }
      NodeSample ended = earlier.get(sample.node());
      totals.put(sample.node(), ended == null ? sample : sample.after(ended));
    }
    return List.copyOf(totals.values());
  }
}
