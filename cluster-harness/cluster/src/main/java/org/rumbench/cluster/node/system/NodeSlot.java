package org.rumbench.cluster.node.system;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.ChangeTracker;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.topology.Layout;

/// The place of one node id in an [EmbeddedCluster], across the node's lives.
final class NodeSlot {
  final Member member;
  final NodeSpec spec;
  final TcpLoop loop;
  /// Its join, if it joined while the cluster ran.
  @Nullable MembershipChange join;
  int replacedId = Layout.NOBODY;
  volatile @Nullable NodeHost host;
  /// Its metrics from when it was paused; null while it is not.
  volatile @Nullable NodeMetrics pausedMetrics;
  /// Its last metrics, once it has left or its join has failed.
  volatile @Nullable NodeMetrics departedMetrics;

  NodeSlot(Member member, NodeSpec spec, TcpLoop loop) {
    this.member = member;
    this.spec = spec;
    this.loop = loop;
  }

  /// Its present life; null if it is off or has departed.
  @Nullable NodeHost running() {
    return departedMetrics == null ? host : null;
  }

  NodeHost required() {
    NodeHost running = running();
    if (running == null) {
      throw new IllegalStateException("node " + member.id() + " is off");
    }
    return running;
  }

  /// Whether it runs and is not paused.
  boolean isResponsive() {
    return running() != null && pausedMetrics == null;
  }

  /// Starts its present life, which joins through `seeds` if it has a join.
  CompletableFuture<Void> start(ChangeTracker tracker, List<NodeAddress> seeds) {
    NodeHost starting = required();
    MembershipChange change = join;
    starting.run(node -> {
      tracker.watch(node);
      node.removed().onDone(_ -> departedMetrics = node.metrics());
      if (change != null) {
        node.joinThrough(seeds, replacedId);
        node.joined().onDone(failure -> {
          if (node.state() == NodeState.FAILED) {
            departedMetrics = node.metrics();
          }
          tracker.onOutcome(change, failure);
        });
      }
    });
    return starting.start();
  }
}
