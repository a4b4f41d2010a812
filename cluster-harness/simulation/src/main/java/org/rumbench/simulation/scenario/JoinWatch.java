package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.analysis.history.Span;
import org.rumbench.cluster.topology.Layout;

/// Records when a joining node already counts for quorums but is not yet connected to every member.
final class JoinWatch {
  private static final long LIMIT_NANOS = 1_000_000_000;

  private final ScenarioNodes nodes;
  private final List<Span> handshakes = new ArrayList<>();
  private int joiningId = Layout.NOBODY;
  private boolean isConnecting;
  private long beginNanos;

  JoinWatch(ScenarioNodes nodes) {
    this.nodes = nodes;
  }

  void onEpoch(Layout layout) {
    if (layout.joiningId() != Layout.NOBODY && layout.joiningId() != joiningId) {
      end();
      joiningId = layout.joiningId();
      beginNanos = nanos();
      isConnecting = true;
    }
  }

  void afterEvent() {
    if (isConnecting
        && (nanos() - beginNanos >= LIMIT_NANOS || nodes.running().stream().allMatch(node -> node.isLive(joiningId)))) {
      end();
    }
  }

  List<Span> handshakes() {
    end();
    return List.copyOf(handshakes);
  }

  private void end() {
    if (isConnecting) {
      handshakes.add(new Span(beginNanos, Math.min(nanos(), beginNanos + LIMIT_NANOS)));
      isConnecting = false;
    }
  }

  private long nanos() {
    return nodes.cluster().runtime().nanos();
  }
}
