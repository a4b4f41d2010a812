package org.rumbench.cluster.node;

import org.rumbench.cluster.coordinator.Peers;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.AnswerSink;

/// The coordinator's way to replicas and back: over a link, or directly for the local replica.
final class RoutedPeers implements Peers, AnswerSink {
  private final Node node;
  private final PeerLinks links;
  QuorumListener listener = QuorumListener.NONE;

  RoutedPeers(Node node, PeerLinks links) {
    this.node = node;
    this.links = links;
  }

  @Override
  public boolean supportsExpiry() {
    return node.replica().supportsExpiry();
  }

  @Override
  public int localId() {
    return node.id();
  }

  @Override
  public boolean isLive(int nodeId) {
    return node.isLive(nodeId);
  }

  @Override
  public boolean isCongested(int nodeId) {
    return links.isCongested(nodeId);
  }

  @Override
  public Health health(int nodeId) {
    return node.health(nodeId);
  }

  @Override
  public long livenessEpoch() {
    return links.epoch();
  }

  @Override
  public boolean send(int nodeId, ReplicaRead message) {
    node.coordinator.onSending(nodeId, message.requestId);
    listener.onAsk(nodeId, message);
    if (nodeId == node.id()) {
      node.gate.read(message, this);
      return true;
    }
    return sendTo(nodeId, message);
  }

  @Override
  public boolean send(int nodeId, ReplicaWrite message) {
    node.coordinator.onSending(nodeId, message.requestId);
    listener.onAsk(nodeId, message);
    if (nodeId == node.id()) {
      node.gate.write(message, this);
      return true;
    }
    return sendTo(nodeId, message);
  }

  @Override
  public boolean send(int nodeId, ReplicaScan message) {
    node.coordinator.onSending(nodeId, message.requestId);
    if (nodeId == node.id()) {
      node.gate.scan(message, this);
      return true;
    }
    return sendTo(nodeId, message);
  }

  @Override
  public int coordinatorId() {
    return node.id();
  }

  @Override
  public void onValue(ReplicaValue message) {
    answered(node.id(), message);
  }

  @Override
  public void onAck(ReplicaAck message) {
    answered(node.id(), message);
  }

  @Override
  public void onPage(ReplicaPage message) {
    node.coordinator.onPage(node.id(), message);
  }

  private boolean sendTo(int nodeId, Message message) {
    Link link = links.peer(nodeId);
    if (link == null) {
      return false;
    }
    link.send(message);
    return true;
  }

  void answered(int from, ReplicaValue message) {
    listener.onAnswer(from, message);
    node.coordinator.onValue(from, message);
  }

  void answered(int from, ReplicaAck message) {
    listener.onAnswer(from, message);
    node.coordinator.onAck(from, message);
  }
}
