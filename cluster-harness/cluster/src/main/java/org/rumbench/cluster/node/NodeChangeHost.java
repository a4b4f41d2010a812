package org.rumbench.cluster.node;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.change.ChangeHost;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.runtime.Scheduler;

/// Gives membership changes the parts of a node that they need.
record NodeChangeHost(Node node, PeerLinks links, Membership membership, Scheduler scheduler) implements ChangeHost {
  @Override
  public int localId() {
    return node.id();
  }

  @Override
  public boolean reaches(int nodeId) {
    return nodeId == node.id() || links.reaches(nodeId);
  }

  @Override
  public void send(int nodeId, MembershipMessage message) {
    Link link = links.peer(nodeId);
    if (link != null) {
      link.share(node.topology().layout());
      link.send(message);
    } else if (nodeId == node.id()) {
      scheduler.execute(() -> membership.onChangeMessage(nodeId, message));
    }
  }

  @Override
  public void onDecided(Layout layout) {
    links.forEach(link -> link.share(layout));
    membership.learn(layout);
  }

  @Override
  public boolean hasPassedBarrier() {
    return node.state() == NodeState.SERVING && node.gate.hasPassedBarrier();
  }

  @Override
  public boolean isDrained() {
    return node.coordinator.isDrained();
  }

  @Override
  public void transfer(Map<Integer, BitSet> partitionsBySource, Consumer<RepairReport> done) {
    if (node.cleanup().isRunning()) {
      // The transfer would skip records that are about to disappear.
      scheduler.execute(() -> done.accept(
          new RepairReport(0, List.of(), List.of("its cleanup after the previous move is still running"))));
    } else {
      node.antiEntropy().transfer(partitionsBySource, done);
    }
  }

  @Override
  public void cancelTransfer() {
    node.antiEntropy().cancelTransfer();
  }

  @Override
  public @Nullable Layout nextFence() {
    return node.purges().proposal();
  }
}
