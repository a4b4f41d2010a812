package org.rumbench.cluster.node;

import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.AntiEntropy;
import org.rumbench.cluster.coordinator.Coordinator;
import org.rumbench.cluster.coordinator.Peers;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.handoff.StandIn;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.NodeLife;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageReader;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Listening;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.Storage;

/// One node of the cluster: a single-threaded event handler.
///
/// Events are frames, connections that open and close, timers, and completions of its engine; effects are frames,
/// timers and engine calls, all through what the constructor is given. Every method is called on the owner's loop,
/// which is also the loop of the environment's scheduler and of the network.
///
/// Storage: `node` keeps its identity, `hints` the writes that other nodes missed, `engine` belongs to the engine. The
/// node closes none of them; the code that started it does, after [#stop].
public final class Node implements FrameHandler {
  private final int id;
  private final ClusterConfig config;
  private final ClusterView view;
  private final Topology topology;
  private final Environment environment;
  private final Network network;
  private final Storage storage;
  private final Replica replica;
  private final PeerLinks links;
  private final Coordinator coordinator;
  private final StandIn standIn;
  private final AntiEntropy antiEntropy;
  private final MessageReader reader = new MessageReader();
  private final AnswerSink localAnswers = new LocalAnswers();
  private final Completion started = new Completion();
  private QuorumListener listener = QuorumListener.NONE;
  private NodeState state = NodeState.NEW;
  private @Nullable Listening listening;
  private @Nullable RuntimeException failure;
  private long incarnation;

  /// A node that has not started. `view` contains the node's own address; the node closes `lanes`.
  public Node(
      int id,
      ClusterConfig config,
      ClusterView view,
      Environment environment,
      Network network,
      Storage storage,
      ReplicaSpec spec,
      Lanes lanes) {
    this.id = id;
    this.config = config;
    this.view = view;
    this.environment = environment;
    this.network = network;
    this.storage = storage;
    this.topology = new Topology(Layout.initial(config, view));
    VersionHorizon versions = new VersionHorizon(environment.clock());
    this.replica = new Replica(
        spec, environment, storage.sub("engine"), lanes, config, versions, id);
    this.links = new PeerLinks(id, config, view, environment, network, this, new PeerEvents(), versions);
    this.coordinator = new Coordinator(
        config, topology, environment, new RoutedPeers(), versions, storage.sub("hints"));
    this.standIn = new StandIn(coordinator.hints(), versions, spec.isSynced(), config.versionMode());
    this.antiEntropy = new AntiEntropy(
        id, config, environment, replica, storage.ledger(), topology::ring, new LinkedRepairPeers(links));
  }

  /// Sets a listener for what this node's coordinator and replicas say to each other; call it before [#start].
  public void listen(QuorumListener told) {
    listener = told;
  }

  /// Traces the requests that this node coordinates or executes; call it before [#start].
  public void trace(TraceEndpoint endpoint) {
    coordinator.trace(endpoint);
    replica.trace(endpoint);
  }

  /// Opens identity and engine as jobs, and in between starts listening and dials the peers; [#started] has an outcome
  /// once the node serves.
  public void start() {
    if (state != NodeState.NEW) {
      throw new IllegalStateException("node " + id + " is " + state + ", not new");
    }
    state = NodeState.STARTING;
    IdentityJob identity = new IdentityJob(storage.sub("node"), id, config.name());
    JobHandle handle = environment.scheduler().submit(identity, Priority.OPEN);
    handle.completion().onDone(cause -> environment.scheduler().execute(() -> onIdentity(identity, cause)));
  }

  private void onIdentity(IdentityJob identity, @Nullable RuntimeException cause) {
    if (state != NodeState.STARTING) {
      return;
    }
    if (cause != null) {
      fail(cause);
      return;
    }
    incarnation = identity.incarnation();
    coordinator.hints().open(incarnation);
    listening = network.listen(view.member(id).address(), this);
    long life = NodeLife.of(incarnation, environment.clock().wallMillis());
    links.begin(life);
    environment.scheduler().schedule(FailureDetector.HEARTBEAT_NANOS, this::tick);
    replica.open(life, this::onEngine);
  }

  private void tick() {
    if (state == NodeState.STARTING || state == NodeState.SERVING) {
      environment.scheduler().schedule(FailureDetector.HEARTBEAT_NANOS, this::tick);
      links.tick();
      coordinator.tick();
      replica.tick();
      antiEntropy.tick();
    }
  }

  private void onEngine(@Nullable RuntimeException cause) {
    if (state != NodeState.STARTING) {
      return;
    }
    if (cause != null) {
      fail(cause);
      return;
    }
    state = NodeState.SERVING;
    links.announce(true);
    started.complete();
  }

  private void fail(RuntimeException cause) {
    boolean wasStarting = state == NodeState.STARTING;
    state = NodeState.FAILED;
    failure = cause;
    close();
    if (wasStarting) {
      started.fail(cause);
    }
  }

  /// Ends the node: its connections at once, its lanes and engine on a background worker, because other nodes may share
  /// the loop. Requests in flight go unanswered; clients see the connection close. The completion is done when the
  /// node's storage can be closed. Idempotent.
  public Completion stop() {
    boolean wasStarting = state == NodeState.STARTING;
    state = NodeState.STOPPED;
    Completion closed = close();
    if (wasStarting) {
      started.fail(new IllegalStateException("node " + id + " was stopped while it started"));
    }
    return closed;
  }

  private Completion close() {
    Listening open = listening;
    if (open != null) {
      open.close();
      listening = null;
    }
    links.close();
    coordinator.stop();
    antiEntropy.stop();
    return replica.close();
  }

  /// Has an outcome once the node serves or has failed to start.
  public Completion started() {
    return started;
  }

  /// Its identity.
  public int id() {
    return id;
  }

  /// Its current state.
  public NodeState state() {
    return state;
  }

  /// Why it is [NodeState#FAILED]; null in any other state.
  public @Nullable RuntimeException failure() {
    return failure;
  }

  /// Whether a peer is connected and serving.
  public boolean isLive(int nodeId) {
    return nodeId == id ? state == NodeState.SERVING : links.isLive(nodeId);
  }

  /// Its view of the health of a node, itself included.
  public Health health(int nodeId) {
    return nodeId == id ? Health.UP : links.health(nodeId);
  }

  /// Its copy of the keys, for flushing, settling and reorganising between phases.
  public Replica replica() {
    return replica;
  }

  /// Its repairs and transfers.
  public AntiEntropy antiEntropy() {
    return antiEntropy;
  }

  /// Whether replicas have answered everything that it sent them, including writes that they had missed before.
  public boolean isSettled() {
    return coordinator.isSettled();
  }

  /// Whether it keeps writes that another node has missed.
  public boolean owes(int nodeId) {
    return !coordinator.hints().isEmptyFor(id -> id == nodeId);
  }

  /// Reads what it keeps for another node, as [org.rumbench.cluster.handoff.Hints#read] does.
  public void readHints(int nodeId, Consumer<ReplicaWrite> reader) {
    coordinator.hints().read(nodeId, reader);
  }

  /// The current counters.
  public NodeMetrics metrics() {
    Link.FrameCounts counts = links.counts();
    return new NodeMetrics(
        id, state, incarnation, storage.ledger().snapshot(), replica.metrics(), coordinator.metrics(), coordinator.hints().metrics(),
        new NodeMetrics.Traffic(
            counts.framesSent, counts.bytesSent, counts.framesReceived, counts.bytesReceived, counts.refusedFrames),
        antiEntropy.repairMetrics(), antiEntropy.transferMetrics());
  }

  @Override
  public void onOpened(Connection connection) {
    if (state == NodeState.STOPPED || state == NodeState.FAILED) {
      connection.close();
      return;
    }
    links.opened(connection);
  }

  @Override
  public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
    if (state == NodeState.STOPPED || !(connection.attachment() instanceof Link link)) {
      return;
    }
    links.counts().framesReceived++;
    links.counts().bytesReceived += length;
    Message message = reader.read(buffer, offset, length);
    boolean isAllowed = message != null && (link.peerId == Hello.CLIENT_ID
        ? onClientMessage(link, message)
        : onPeerMessage(link, message));
    if (!isAllowed) {
      links.counts().refusedFrames++;
      connection.close();
    }
  }

  /// Returns false if a client may not send this.
  private boolean onClientMessage(Link link, Message message) {
    return switch (message) {
      case ClientRead read -> {
        coordinator.read(read, link);
        yield true;
      }
      case ClientWrite write -> {
        coordinator.write(write, link);
        yield true;
      }
      case ClientScan scan -> {
        coordinator.scan(scan, link);
        yield true;
      }
      case Hello _, NodeStatus _, ClientAnswer _, ClientPage _, ReplicaRead _, ReplicaWrite _, ReplicaScan _,
          ReplicaValue _, ReplicaAck _, ReplicaPage _, RepairMessage _ -> false;
    };
  }

  /// Returns false if this may not be sent by a node, or by a peer that has not completed its handshake.
  private boolean onPeerMessage(Link link, Message message) {
    if (message instanceof Hello hello) {
      return links.greeted(link, hello);
    }
    if (!link.isGreeted) {
      return false;
    }
    if (!links.heard(link)) {
      return true;
    }
    switch (message) {
      case NodeStatus status -> links.statusChanged(link, status);
      case ReplicaRead read -> read(read, link);
      case ReplicaWrite write -> write(write, link);
      case ReplicaScan scan -> replica.scan(scan, link);
      case ReplicaValue value -> answered(link.peerId, value);
      case ReplicaAck ack -> answered(link.peerId, ack);
      case ReplicaPage page -> coordinator.onPage(link.peerId, page);
      case RepairMessage repair -> antiEntropy.onMessage(link.peerId, repair);
      case Hello _, ClientRead _, ClientWrite _, ClientScan _, ClientAnswer _, ClientPage _ -> {
        return false;
      }
    }
    return true;
  }

  private void read(ReplicaRead message, AnswerSink sink) {
    if (message.standsInFor >= 0) {
      standIn.read(message, sink);
    } else {
      replica.read(message, sink);
    }
  }

  private void write(ReplicaWrite message, AnswerSink sink) {
    if (message.standsInFor >= 0) {
      standIn.write(message, sink);
    } else {
      replica.write(message, sink);
    }
  }

  private void answered(int from, ReplicaValue message) {
    listener.onAnswer(from, message);
    coordinator.onValue(from, message);
  }

  private void answered(int from, ReplicaAck message) {
    listener.onAnswer(from, message);
    coordinator.onAck(from, message);
  }

  @Override
  public void onClosed(Connection connection, String cause) {
    links.closed(connection);
  }

  private final class PeerEvents implements PeerLinks.Listener {
    @Override
    public void onLost(int nodeId) {
      if (state != NodeState.STOPPED) {
        coordinator.onPeerLost(nodeId);
        antiEntropy.onPeerLost(nodeId);
      }
    }

    @Override
    public void onSilent(int nodeId) {
      coordinator.onPeerSilent(nodeId);
    }

    @Override
    public void onOlderDirectory(int witnessId) {
      fail(new IllegalStateException(
          "node " + id + " starts with an older or empty directory: node " + witnessId
              + " has met it with a later one; start it with that"));
    }
  }

  /// The coordinator's way to replicas: over a link, or directly to the local replica.
  private final class RoutedPeers implements Peers {
    @Override
    public int localId() {
      return id;
    }

    @Override
    public boolean isLive(int nodeId) {
      return Node.this.isLive(nodeId);
    }

    @Override
    public Health health(int nodeId) {
      return Node.this.health(nodeId);
    }

    @Override
    public long livenessEpoch() {
      return links.epoch();
    }

    @Override
    public boolean send(int nodeId, ReplicaRead message) {
      coordinator.onSending(nodeId, message.requestId);
      listener.onAsk(nodeId, message);
      if (nodeId == id) {
        Node.this.read(message, localAnswers);
        return true;
      }
      return sendTo(nodeId, message);
    }

    @Override
    public boolean send(int nodeId, ReplicaWrite message) {
      coordinator.onSending(nodeId, message.requestId);
      listener.onAsk(nodeId, message);
      if (nodeId == id) {
        Node.this.write(message, localAnswers);
        return true;
      }
      return sendTo(nodeId, message);
    }

    @Override
    public boolean send(int nodeId, ReplicaScan message) {
      coordinator.onSending(nodeId, message.requestId);
      if (nodeId == id) {
        replica.scan(message, localAnswers);
        return true;
      }
      return sendTo(nodeId, message);
    }

    private boolean sendTo(int nodeId, Message message) {
      Link link = links.peer(nodeId);
      if (link == null) {
        return false;
      }
      link.send(message);
      return true;
    }
  }

  /// Passes the local replica's answers to the coordinator without a connection.
  private final class LocalAnswers implements AnswerSink {
    @Override
    public int coordinatorId() {
      return id;
    }

    @Override
    public void onValue(ReplicaValue message) {
      answered(id, message);
    }

    @Override
    public void onAck(ReplicaAck message) {
      answered(id, message);
    }

    @Override
    public void onPage(ReplicaPage message) {
      coordinator.onPage(id, message);
    }
  }
}
