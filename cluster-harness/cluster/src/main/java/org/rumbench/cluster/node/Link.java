package org.rumbench.cluster.node;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.coordinator.ClientSink;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;

/// What a node knows about one connection: who is at the other end, and whether the handshake is over.
final class Link implements AnswerSink, ClientSink {
  static final int UNKNOWN = -1;

  /// Heartbeats after which a client that takes none of its answers is disconnected.
  private static final long MAX_STUCK_TICKS = 10_000_000_000L / FailureDetector.HEARTBEAT_NANOS;

  private final Connection connection;
  private final MessageWriter writer;
  private final FrameCounts counts;
  int peerId;
  long life;
  /// The newest epoch that the other end has or was sent.
  int viewEpoch;
  /// Whether anything but a heartbeat was sent since the last frame arrived.
  boolean isUnanswered;
  boolean isGreeted;
  boolean isServing;
  /// Whether this node's own greeting said that it serves.
  boolean hasSaidServing;
  /// Of a client, its reads that wait or run; null before the first.
  ReadWindow.@Nullable Client reads;
  private long committedBytes;
  private long takenBytes;
  private int stuckTicks;

  /// Counts of the frames on all links of a node.
  static final class FrameCounts {
    long framesSent;
    long bytesSent;
    long framesReceived;
    long bytesReceived;
    long refusedFrames;
  }

  Link(Connection connection, MessageWriter writer, FrameCounts counts, int peerId) {
    this.connection = connection;
    this.writer = writer;
    this.counts = counts;
    this.peerId = peerId;
  }

  Connection connection() {
    return connection;
  }

  /// Whether the node at the other end can be asked, as far as the connection shows.
  boolean isLive() {
    return isReady() && !connection.isCongested();
  }

  /// The same, however congested the connection is.
  boolean isReady() {
    return isServing && isGreeted && connection.isOpen();
  }

  boolean isClient() {
    return peerId == Hello.CLIENT_ID;
  }

  /// Sends a layout unless the other end has it.
  void share(Layout layout) {
    if (viewEpoch < layout.epoch()) {
      sendView(layout);
    }
  }

  void sendView(Layout layout) {
    viewEpoch = Math.max(viewEpoch, layout.epoch());
    send(MembershipMessage.of(MembershipMessage.Kind.VIEW, layout.epoch()).with(LayoutCodec.encode(layout)));
  }

  void send(Message message) {
    if (!connection.isOpen()) {
      return;
    }
    int offset = connection.claim(message.boundBytes());
    int length = writer.write(message, connection.buffer(), offset);
    connection.commit(length);
    isUnanswered |= !(message instanceof NodeStatus);
    committedBytes += length;
    counts.framesSent++;
    counts.bytesSent += length;
  }

  @Override
  public int coordinatorId() {
    return peerId;
  }

  @Override
  public void onValue(ReplicaValue message) {
    send(message);
  }

  @Override
  public void onAck(ReplicaAck message) {
    send(message);
  }

  @Override
  public void onPage(ReplicaPage message) {
    send(message);
  }

  @Override
  public void onAnswer(ClientAnswer message) {
    send(message);
  }

  @Override
  public void onPage(ClientPage message) {
    send(message);
  }

  /// Called with each heartbeat. Counts those instead of time, so that a pause of this node is not blamed on the peer.
  void closeIfStuck() {
    long queuedBytes = connection.queuedBytes();
    long taken = committedBytes - queuedBytes;
    stuckTicks = queuedBytes == 0 || taken > takenBytes ? 0 : stuckTicks + 1;
    takenBytes = taken;
    if (stuckTicks >= MAX_STUCK_TICKS) {
      connection.close();
    }
  }
}
