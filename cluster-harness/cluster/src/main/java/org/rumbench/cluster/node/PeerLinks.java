package org.rumbench.cluster.node;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.detector.Gossip;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.detector.Suspicions;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeLife;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.Dialler;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Environment;

/// A node's connections to its peers and clients, and which peers give signs of life. Each pair of nodes has one
/// connection. The node with the higher id dials it, and dials again after a pause when it breaks.
final class PeerLinks {
  /// Notified of what happens to peers.
  interface Listener {
    /// The connection to a peer is gone or was replaced: requests sent over it will not be answered.
    void onLost(int nodeId);

    /// A peer is connected but gives no signs of life.
    void onSilent(int nodeId);

    /// The latest life of a peer that this node has stored; 0 for none.
    long lifeOf(int nodeId);

    /// Whether a peer's greeting fits this node's cluster and directory.
    boolean accepts(Hello hello);

    /// The handshake of a peer or client is over.
    void onGreeted(Link link);
  }

  private final int localId;
  private final ClusterConfig config;
  private final Topology topology;
  private final Environment environment;
  private final Listener listener;
  private final VersionHorizon versions;
  private final Dialler dialler;
  private final FailureDetector detector;
  private final Suspicions suspicions;
  private final UnsafeBuffer unreached;
  private final MessageWriter writer = new MessageWriter();
  private final Link.FrameCounts counts = new Link.FrameCounts();
  private final @Nullable Link[] peers;
  private final BitSet met = new BitSet();
  /// Peers that sent more than a greeting. One that does not know a joining node yet greets it and hangs up.
  private final BitSet accepting = new BitSet();
  private final List<Link> clients = new ArrayList<>();
  /// All established connections, with or without a greeting.
  private final List<Connection> connections = new ArrayList<>();
  private final Hello hello = new Hello();
  private final NodeStatus status = new NodeStatus();
  private @Nullable Gossip gossip;
  private boolean isServing;
  private long epoch;
  private long beginNanos;

  PeerLinks(
      int localId, ClusterConfig config, Topology topology, Environment environment, Network network,
      FrameHandler handler, Listener listener, VersionHorizon versions) {
    this.localId = localId;
    this.config = config;
    this.topology = topology;
    this.environment = environment;
    this.listener = listener;
    this.versions = versions;
    this.dialler = new Dialler(topology, environment, network, handler);
    this.detector = new FailureDetector(Topology.ID_BOUND, environment.clock().nanos());
    this.suspicions = new Suspicions(localId, topology.view());
    this.unreached = new UnsafeBuffer(new byte[Topology.ID_BOUND / Byte.SIZE + 1]);
    this.peers = new @Nullable Link[Topology.ID_BOUND];
    hello.clusterName.wrapText(config.name());
    hello.secret.wrapText(config.secret());
    hello.senderId = localId;
  }

  Link.FrameCounts counts() {
    return counts;
  }

  long epoch() {
    return epoch;
  }

  /// The link to a node once its handshake is over, otherwise null.
  @Nullable Link peer(int nodeId) {
    return nodeId < peers.length ? peers[nodeId] : null;
  }

  boolean isLive(int nodeId) {
    Link link = peer(nodeId);
    return link != null && link.isLive() && !detector.isSilent(nodeId);
  }

  /// Whether only congestion keeps a peer from being live.
  boolean isCongested(int nodeId) {
    Link link = peer(nodeId);
    return link != null && link.isReady() && link.connection().isCongested() && !detector.isSilent(nodeId);
  }

  /// This node's view of a peer, including what others report about it.
  Health health(int nodeId) {
    return suspicions.health(nodeId);
  }

  /// Checks whether a peer can be reached. At first, a peer that has not been met yet does not count as missing.
  private void observe(int nodeId) {
    Link link = peers[nodeId];
    boolean isReached = link != null && link.isServing && !detector.isSilent(nodeId);
    boolean isExpected = accepting.get(nodeId)
        || environment.clock().nanos() - beginNanos >= FailureDetector.SILENCE_NANOS;
    if ((isReached || isExpected) && suspicions.observe(nodeId, isReached)) {
      epoch++;
    }
  }

  /// Dials every peer that this node has to dial; `life` identifies this node's present life.
  void begin(long life) {
    hello.life = life;
    if (config.heartbeats() == Heartbeats.GOSSIP) {
      gossip = new Gossip(
          localId, NodeLife.incarnationOf(life), detector, suspicions, environment.entropy().stream("gossip"));
    }
    beginNanos = environment.clock().nanos();
    topology.onChange(this::followView);
    followView();
  }

  private void followView() {
    epoch++;
    if (topology.layout().isActive(localId)) {
      suspicions.setView(topology.view());
      dialler.dialNew(localId);
    }
    forEach(link -> {
      if (topology.layout().isGone(link.peerId)) {
        link.connection().close();
      }
    });
  }

  /// Whether a peer is connected and responsive, whether or not it serves.
  boolean reaches(int nodeId) {
    return peer(nodeId) != null && !detector.isSilent(nodeId);
  }

  /// Visits the links to peers, then those to clients.
  void forEach(Consumer<Link> action) {
    for (int id = met.nextSetBit(0); id >= 0; id = met.nextSetBit(id + 1)) {
      Link link = peers[id];
      if (link != null) {
        action.accept(link);
      }
    }
    clients.forEach(action);
  }

  /// Reports to all peers and clients whether this node serves; those that connect later learn it in the handshake.
  void announce(boolean serves) {
    isServing = serves;
    epoch++;
    sendStatus();
  }

  /// Sends heartbeats, and checks which peers are silent; called every
  /// [FailureDetector#HEARTBEAT_NANOS].
  void tick() {
    clients.forEach(Link::closeIfStuck);
    if (gossip != null) {
      gossip.startRound(topology.view().members(), id -> {
        Link link = peers[id];
        return link != null && link.isUnanswered;
      });
    }
    detector.tick(environment.clock().nanos(), nodeId -> {
      epoch++;
      listener.onSilent(nodeId);
    });
    for (Member member : topology.view().members()) {
      if (member.id() != localId && !topology.layout().isGone(localId)) {
        observe(member.id());
      }
    }
    if (gossip == null) {
      sendStatus();
      return;
    }
    fillStatus();
    clients.forEach(link -> link.send(status));
    gossip.send(topology.view().members(), status, id -> {
      Link link = peers[id];
      if (link != null) {
        link.send(status);
      }
    });
  }

  private void sendStatus() {
    fillStatus();
    forEach(link -> link.send(status));
  }

  private void fillStatus() {
    status.isServing = isServing;
    status.epoch = topology.epoch();
    status.newestVersion = versions.newest();
    status.heartbeat = status.heartbeat + 1 & Integer.MAX_VALUE;
    status.unreached.wrap(unreached, 0, suspicions.write(unreached));
  }

  /// A connection is established: the side that dialled greets first.
  void opened(Connection connection) {
    connections.add(connection);
    boolean isDialled = connection.attachment() instanceof Member;
    int peerId = connection.attachment() instanceof Member member ? member.id() : Link.UNKNOWN;
    Link link = new Link(connection, writer, counts, peerId);
    connection.attach(link);
    if (isDialled) {
      greet(link);
    }
  }

  private void greet(Link link) {
    hello.isServing = isServing;
    hello.newestVersion = versions.newest();
    hello.receiverLife = listener.lifeOf(link.peerId);
    hello.receiverId = link.peerId;
    hello.clusterId = topology.layout().clusterId();
    hello.epoch = topology.epoch();
    link.hasSaidServing = isServing;
    link.send(hello);
  }

  /// Takes the peer's greeting. Returns false if the peer is refused.
  boolean greeted(Link link, Hello message) {
    if (link.isGreeted
        || !message.clusterName.text().equals(config.name())
        || !message.secret.text().equals(config.secret())) {
      return false;
    }
    boolean isClient = message.senderId == Hello.CLIENT_ID;
    if (link.peerId == Link.UNKNOWN) {
      if (!isClient && (message.senderId <= localId || message.senderId > Member.MAX_ID
          || message.receiverId != localId)) {
        return false;
      }
      link.peerId = message.senderId;
      greet(link);
    } else if (message.senderId != link.peerId) {
      return false;
    }
    if (isClient) {
      clients.add(link);
    } else if (topology.layout().isGone(localId) || topology.layout().isGone(link.peerId)
        || !listener.accepts(message) || !topology.view().contains(link.peerId)) {
      return false;
    } else {
      versions.heard(message.newestVersion);
      link.life = message.life;
      link.viewEpoch = message.epoch;
      takeOver(link);
    }
    link.isGreeted = true;
    link.isServing = message.isServing;
    if (!isClient) {
      observe(link.peerId);
    }
    if (link.hasSaidServing != isServing) {
      // It changed between the two greetings, before this link was among those that are notified.
      fillStatus();
      link.send(status);
    }
    listener.onGreeted(link);
    return true;
  }

  /// A peer that connects again has lost its former connection, whether that was noticed or not.
  private void takeOver(Link link) {
    int nodeId = link.peerId;
    Link former = peers[nodeId];
    peers[nodeId] = link;
    met.set(nodeId);
    dialler.reached(nodeId);
    detector.watch(nodeId);
    epoch++;
    if (former != null) {
      former.connection().close();
      listener.onLost(nodeId);
    }
  }

  void statusChanged(Link link, NodeStatus message) {
    link.viewEpoch = message.epoch;
    link.share(topology.layout());
    versions.heard(message.newestVersion);
    if (link.isServing != message.isServing) {
      link.isServing = message.isServing;
      epoch++;
      observe(link.peerId);
    }
    if (message.isProbe) {
      fillStatus();
      link.send(status);
    }
    if (gossip != null && gossip.merge(message.gossip)) {
      epoch++;
    }
    ByteRegion bits = message.unreached;
    if (suspicions.heard(link.peerId, bits.buffer(), bits.offset(), bits.length())) {
      epoch++;
    }
  }

  /// A peer sent something. Returns whether to process it: not if it came over a connection that has been replaced.
  boolean heard(Link link) {
    if (peers[link.peerId] != link) {
      return false;
    }
    link.isUnanswered = false;
    accepting.set(link.peerId);
    if (detector.heard(link.peerId)) {
      epoch++;
      observe(link.peerId);
    }
    return true;
  }

  /// A connection is gone, or could not be established.
  void closed(Connection connection) {
    connections.remove(connection);
    if (connection.attachment() instanceof Member member) {
      dialler.dialLater(member.id());
    } else if (connection.attachment() instanceof Link link) {
      closed(link);
    }
  }

  private void closed(Link link) {
    if (link.peerId == Hello.CLIENT_ID) {
      clients.remove(link);
      return;
    }
    if (link.peerId == Link.UNKNOWN) {
      return;
    }
    if (link.peerId < localId) {
      dialler.dialLater(link.peerId);
    }
    if (peers[link.peerId] == link) {
      peers[link.peerId] = null;
      detector.forget(link.peerId);
      epoch++;
      observe(link.peerId);
      listener.onLost(link.peerId);
    }
  }

  void close() {
    dialler.stop();
    List.copyOf(connections).forEach(Connection::close);
  }
}
