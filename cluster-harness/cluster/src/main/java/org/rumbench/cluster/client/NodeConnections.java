package org.rumbench.cluster.client;

import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageReader;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.Dialler;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.runtime.Environment;

/// A client's connections, one to each node, dialled again after a pause when they break; and which nodes give signs of
/// life.
final class NodeConnections implements FrameHandler {
  /// Receives the answers of coordinators, and learns which of them will give none.
  interface Listener {
    void onMessage(int nodeId, Message message);

    /// A node has taken or heard of a version.
    void onVersion(long newest);

    /// The connection to a node broke, or the node gives no signs of life.
    void onGone(int nodeId, String cause);
  }

  private final ClusterConfig config;
  private final ClusterView given;
  private final Topology topology;
  private final Environment environment;
  private final Listener listener;
  private final Dialler dialler;
  private final FailureDetector detector;
  private final MessageReader reader = new MessageReader();
  private final MessageWriter writer = new MessageWriter();
  private final Hello hello = new Hello();
  private final @Nullable Connection[] connections;
  private final boolean[] isServing;
  /// By node, 1 plus the heartbeats since the first request after its last reply; 0 without such a request.
  private final int[] waitingTicks;
  private @Nullable Layout heard;
  private boolean isClosed;

  NodeConnections(
      ClusterConfig config, ClusterView given, Topology topology, Environment environment, Network network,
      Listener listener) {
    this.config = config;
    this.given = given;
    this.topology = topology;
    this.environment = environment;
    this.listener = listener;
    this.dialler = new Dialler(topology, environment, network, this);
    this.detector = new FailureDetector(Topology.ID_BOUND, environment.clock().nanos());
    this.connections = new @Nullable Connection[Topology.ID_BOUND];
    this.isServing = new boolean[Topology.ID_BOUND];
    this.waitingTicks = new int[isServing.length];
    hello.clusterName.wrapText(config.name());
    hello.secret.wrapText(config.secret());
    hello.senderId = Hello.CLIENT_ID;
  }

  void begin() {
    dialler.dialNew(Topology.ID_BOUND);
    tick();
  }

  private void tick() {
    if (!isClosed) {
      environment.scheduler().schedule(FailureDetector.HEARTBEAT_NANOS, this::tick);
      detector.tick(
          environment.clock().nanos(), nodeId -> listener.onGone(nodeId, "node " + nodeId + " has stopped responding"));
      closeUnresponsive();
    }
  }

  /// A coordinator replies within the request timeout. If only its heartbeats arrive, it does not receive the requests.
  /// Closing the connection retries them elsewhere, and the node is avoided until a new handshake succeeds.
  private void closeUnresponsive() {
    long limitNanos = Math.max(config.limits().requestTimeoutMillis() * 1_000_000L, FailureDetector.SILENCE_NANOS);
    long limitTicks = Math.ceilDiv(limitNanos, FailureDetector.HEARTBEAT_NANOS) + 2;
    for (int id = 0; id < topology.view().idBound(); id++) {
      Connection connection = connections[id];
      if (connection != null && waitingTicks[id] > 0 && !detector.isSilent(id) && ++waitingTicks[id] > limitTicks) {
        connection.close();
        listener.onGone(id, "node " + id + " does not answer");
      }
    }
  }

  /// Whether the connection to a node stands, so that what was asked there may still be answered.
  boolean isConnected(int nodeId) {
    return connections[nodeId] != null && !isClosed;
  }

  boolean isLive(int nodeId) {
    Connection connection = connections[nodeId];
    return connection != null && isReachable(nodeId) && !connection.isCongested();
  }

  /// Whether a node serves and responds, however congested its connection is.
  boolean isReachable(int nodeId) {
    Connection connection = connections[nodeId];
    return connection != null && isServing[nodeId] && connection.isOpen() && !detector.isSilent(nodeId);
  }

  /// Whether only congestion keeps this node, or with -1 any node, from being live.
  boolean isCongested(int nodeId) {
    return topology.view().members().stream().map(Member::id)
        .anyMatch(id -> (nodeId < 0 || id == nodeId) && isReachable(id) && !isLive(id));
  }

  int liveCount() {
    int count = 0;
    for (Member member : topology.view().members()) {
      if (isLive(member.id())) {
        count++;
      }
    }
    return count;
  }

  void send(int nodeId, Message message) {
    Connection connection = connections[nodeId];
    if (connection != null) {
      waitingTicks[nodeId] = Math.max(waitingTicks[nodeId], 1);
      send(connection, message);
    }
  }

  private void send(Connection connection, Message message) {
    int offset = connection.claim(message.boundBytes());
    connection.commit(writer.write(message, connection.buffer(), offset));
  }

  private static int idOf(Connection connection) {
    return connection.attachment() instanceof Member member ? member.id() : -1;
  }

  @Override
  public void onOpened(Connection connection) {
    if (isClosed) {
      connection.close();
    } else {
      send(connection, hello);
    }
  }

  @Override
  public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
    int nodeId = idOf(connection);
    Message message = reader.read(buffer, offset, length);
    if (message == null || nodeId < 0) {
      connection.close();
      return;
    }
    detector.heard(nodeId);
    switch (message) {
      case Hello greeting -> greeted(connection, nodeId, greeting);
      case MembershipMessage view -> follow(LayoutCodec.decode(view.payload));
      case NodeStatus status -> {
        isServing[nodeId] = status.isServing;
        listener.onVersion(status.newestVersion);
      }
      default -> {
        waitingTicks[nodeId] = 0;
        listener.onMessage(nodeId, message);
      }
    }
  }

  /// Takes a node's view. A client that was given some members of an epoch keeps to these during that epoch.
  private void follow(@Nullable Layout layout) {
    if (layout == null || (heard != null && layout.clusterId() != heard.clusterId())) {
      return;
    }
    heard = layout;
    boolean isPinned = layout.epoch() == given.epoch() && given.size() < layout.view().size();
    if (!isPinned && layout.epoch() >= topology.epoch() && !layout.view().equals(topology.view())) {
      topology.set(layout.withAddresses(
          topology.view().members().stream().filter(member -> isLive(member.id())).toList()));
      dialler.dialNew(Topology.ID_BOUND);
      // A node that was declared lost may be running without knowing it.
      IntStream.range(0, connections.length).filter(layout::isGone).mapToObj(id -> connections[id])
          .filter(Objects::nonNull).forEach(Connection::close);
    }
  }

  /// One line if the client's settings would misread the cluster's values, or miscount a level; otherwise empty.
  String conflict(boolean hasLevel) {
    return heard != null && (heard.versionMode() != config.versionMode() || (hasLevel && topology.epoch() > 0))
        ? heard.conflictWith(config)
        : "";
  }

  private void greeted(Connection connection, int nodeId, Hello greeting) {
    if (isClosed || greeting.senderId != nodeId || !greeting.clusterName.text().equals(config.name())) {
      connection.close();
      return;
    }
    connections[nodeId] = connection;
    waitingTicks[nodeId] = 0;
    isServing[nodeId] = greeting.isServing;
    listener.onVersion(greeting.newestVersion);
    dialler.reached(nodeId);
    detector.watch(nodeId);
  }

  @Override
  public void onClosed(Connection connection, String cause) {
    int nodeId = idOf(connection);
    if (nodeId < 0 || isClosed) {
      return;
    }
    if (connection.equals(connections[nodeId])) {
      connections[nodeId] = null;
      isServing[nodeId] = false;
      detector.forget(nodeId);
      listener.onGone(nodeId, "connection to node " + nodeId + " lost");
    }
    dialler.dialLater(nodeId);
  }

  void close() {
    isClosed = true;
    dialler.stop();
    for (Connection connection : connections) {
      if (connection != null) {
        connection.close();
      }
    }
  }
}
