package org.rumbench.cluster.node;

import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.AntiEntropy;
import org.rumbench.cluster.coordinator.Coordinator;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.handoff.StandIn;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MembershipMessage;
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
import org.rumbench.cluster.purge.Cleanup;
import org.rumbench.cluster.purge.PurgeMember;
import org.rumbench.cluster.purge.PurgeMetrics;
import org.rumbench.cluster.purge.Purges;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;

/// One node of the cluster: a single-threaded event handler.
///
/// Events are frames, connections that open and close, timers, and completions of its engine; effects are frames,
/// timers and engine calls, all through what the constructor is given. Every method is called on the owner's loop,
/// which is also the loop of the environment's scheduler and of the network.
///
/// Storage: `node` keeps identity, view and corrupt ranges, `hints` the writes that other nodes missed, `engine` belongs to the engine. The
/// node closes none of them; the code that started it does, after [#stop].
public final class Node implements FrameHandler {
  private final int id;
  private final ClusterView view;
  private final Topology topology;
  private final Environment environment;
  private final Network network;
  private final Storage storage;
  private final VersionHorizon versions;
  private final Replica replica;
  private final PeerLinks links;
  final Coordinator coordinator;
  private final ReadWindow window;
  final ReplicaGate gate;
  private final Membership membership;
  private final Startup startup;
  private final AntiEntropy antiEntropy;
  private final Cleanup cleanup;
  private final Purges purges;
  private final MessageReader reader = new MessageReader();
  private final RoutedPeers peers;
  private final Completion started = new Completion();
  private StrangerListener strangers = (_, _, _, _) -> {};
  private NodeState state = NodeState.NEW;
  private @Nullable Listening listening;
  private @Nullable RuntimeException failure;

  /// A node that has not started; it closes `lanes`. `view` contains the node itself. For a new cluster it has all
  /// members; once the directory stores a view, it only gives the present addresses of the nodes that it names.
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
    this.view = view;
    this.environment = environment;
    this.network = network;
    this.storage = storage;
    this.topology = new Topology(Layout.unknown(config, view));
    this.versions = new VersionHorizon(environment.clock());
    this.replica = new Replica(spec, environment, storage, lanes, config, versions, id);
    this.links = new PeerLinks(id, config, topology, environment, network, this, new PeerEvents(), versions);
    this.peers = new RoutedPeers(this, links);
    this.coordinator = new Coordinator(config, topology, environment, peers, versions, storage.sub("hints"));
    coordinator.setSynced(spec.isSynced());
    this.window = new ReadWindow(coordinator, environment, config.limits());
    Storage directory = storage.sub("node");
    this.membership = new Membership(this, config, view, environment, network, directory, links);
    this.startup = new Startup(this, config, environment, directory, membership);
    this.cleanup = new Cleanup(id, config.purge(), membership.store, replica, storage, membership::drainReads);
    this.gate = new ReplicaGate(
        replica, new StandIn(coordinator.hints(), versions, spec.isSynced(), config.versionMode()), this::shareView,
        () -> environment.scheduler().execute(membership::advance), cleanup::admit);
    this.antiEntropy = new AntiEntropy(
        id, config, environment, replica, directory, topology, new LinkedRepairPeers(links));
    NodeChangeHost host = new NodeChangeHost(this, links, membership, environment.scheduler());
    PurgeMember member = new PurgeMember(
        host, membership.store, replica, coordinator.hints(), cleanup, environment.clock(), versions);
    this.purges = new Purges(config.purge(), host, topology, member, antiEntropy, membership.changes::propose);
  }

  /// Sets a listener for the frames that this node refuses before a handshake.
  public void onStranger(StrangerListener listener) {
    strangers = listener;
  }

  /// Sets a listener for what this node's coordinator and replicas say to each other.
  public void listen(QuorumListener told) {
    peers.listener = told;
  }

  /// Traces the requests that this node coordinates or executes; call it before [#start].
  public void trace(TraceEndpoint endpoint) {
    coordinator.trace(endpoint);
    replica.trace(endpoint);
  }

  /// Has a new directory join the cluster that answers at one of the `seeds`, in place of the stopped node `replacedId`
  /// unless that is -1. Call it before [#start]. A directory that has joined before just resumes.
  public void joinThrough(List<NodeAddress> seeds, int replacedId) {
    membership.joinThrough(seeds, replacedId);
  }

  /// Done once the node serves as a full member; fails with one line if its join is refused or aborted.
  public Completion joined() {
    return membership.joined;
  }

  /// Asks for a leave, a removal or an abort. Done with the final view; fails with one line if refused or aborted.
  public Completion change(ChangeRequest request) {
    return membership.request(request);
  }

  /// One line on what the membership change in progress waits for; empty if there is none.
  public String changeProgress() {
    return membership.progress();
  }

  /// Has that change go on without the keys that this node could not copy; returns what it gave up, if anything.
  public List<String> acceptUnreadable() {
    return membership.changes.accept();
  }

  /// The newest version that it has stored or heard of; 0 for none.
  public long newestVersion() {
    return versions.newest();
  }

  /// What keeps it from doing all its work, failures first.
  public List<NodeProblem> problems() {
    return NodeProblem.of(replica, cleanup, versions.newest(), environment.clock().wallMillis());
  }

  /// Done once the node has learned that it is no longer a member, and has stopped itself.
  public Completion removed() {
    return membership.removed;
  }

  /// Its view of the cluster; of epoch 0 until it has read or received one.
  public Topology topology() {
    return topology;
  }

  /// Opens identity and engine as jobs, and in between starts listening and dials the peers; [#started] has an outcome
  /// once the node serves.
  public void start() {
    if (state != NodeState.NEW) {
      throw new IllegalStateException("node " + id + " is " + state + ", not new");
    }
    state = NodeState.STARTING;
    startup.begin();
  }

  void connect(long life) {
    listening = network.listen(view.member(id).address(), this);
    links.begin(life);
    replica.tick(); // The start was no pause.
    environment.scheduler().schedule(FailureDetector.HEARTBEAT_NANOS, this::tick);
    membership.begin();
  }

  private void tick() {
    if (state == NodeState.STARTING || state == NodeState.SERVING) {
      environment.scheduler().schedule(FailureDetector.HEARTBEAT_NANOS, this::tick);
      links.tick();
      coordinator.tick();
      replica.tick();
      antiEntropy.tick();
      membership.tick();
    }
  }

  void serve() {
    state = NodeState.SERVING;
    links.announce(true);
    started.complete();
    membership.advance();
  }

  void fail(RuntimeException cause) {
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
    membership.stop(failure != null ? failure : new IllegalStateException("node " + id + " stopped while it joined"));
    links.close();
    coordinator.stop();
    purges.stop();
    cleanup.stop();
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

  /// Turns the storing of new hints off or on again.
  public void setStoringHints(boolean isStoring) {
    coordinator.hints().setStoring(isStoring);
  }

  /// Its repairs and transfers.
  public AntiEntropy antiEntropy() {
    return antiEntropy;
  }

  /// Its part in purging tombstones.
  public Purges purges() {
    return purges;
  }

  /// Its discarding of moved partitions.
  public Cleanup cleanup() {
    return cleanup;
  }

  /// Whether replicas have answered everything that it sent them, including writes that they had missed before,
  /// and no cleanup is pending.
  public boolean isSettled() {
    return coordinator.isSettled() && !cleanup.isPending();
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
    return withEngineAccount(metricsOfLoop());
  }

  /// Adds the bytes that an external engine counts itself. Any thread.
  public NodeMetrics withEngineAccount(NodeMetrics own) {
    return new NodeMetrics(own.nodeId(), own.state(), own.incarnation(), replica.withAccount(own.ledger()), own.replica(),
        own.coordinator(), own.hints(), own.traffic(), own.repair(), own.transfer(), own.purge());
  }

  /// The counters without [#withEngineAccount].
  public NodeMetrics metricsOfLoop() {
    Link.FrameCounts counts = links.counts();
    return new NodeMetrics(
        id, state, startup.incarnation(),
        storage.ledger().snapshot(), replica.metrics(), coordinator.metrics(), coordinator.hints().metrics(),
        new NodeMetrics.Traffic(
            counts.framesSent, counts.bytesSent, counts.framesReceived, counts.bytesReceived, counts.refusedFrames),
        antiEntropy.repairMetrics(), antiEntropy.transferMetrics(),
        new PurgeMetrics(topology.layout().fence().purges(), replica.tooOldWrites(), replica.droppedWrites(),
            cleanup.finished(), cleanup.writtenBytes(), cleanup.isRunning()));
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
    if (state == NodeState.STOPPED || state == NodeState.FAILED || !(connection.attachment() instanceof Link link)) {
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
      if (!link.isGreeted) {
        strangers.onRefused(connection, buffer, offset, length);
      }
      connection.close();
    }
  }

  /// Returns false if a client may not send this.
  private boolean onClientMessage(Link link, Message message) {
    if (link.connection().queuedBytes() > 2L * Connection.CONGESTED_BYTES) {
      return true; // Even refusals would pile up for this client, so its requests time out.
    }
    return switch (message) {
      case ClientRead read -> {
        window.submit(link, read, read.budgetMillis);
        yield true;
      }
      case ClientWrite write -> {
        coordinator.write(write, link);
        yield true;
      }
      case ClientScan scan -> {
        window.submit(link, scan, scan.budgetMillis);
        yield true;
      }
      case MembershipMessage change -> membership.onMessage(link, change);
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
      case ReplicaRead read -> gate.read(read, link);
      case ReplicaWrite write -> gate.write(write, link);
      case ReplicaScan scan -> gate.scan(scan, link);
      case ReplicaValue value -> peers.answered(link.peerId, value);
      case ReplicaAck ack -> peers.answered(link.peerId, ack);
      case ReplicaPage page -> coordinator.onPage(link.peerId, page);
      case RepairMessage repair -> antiEntropy.onMessage(link.peerId, repair);
      case MembershipMessage change -> {
        return membership.onMessage(link, change);
      }
      case Hello _, ClientRead _, ClientWrite _, ClientScan _, ClientAnswer _, ClientPage _ -> {
        return false;
      }
    }
    return true;
  }

  private void shareView(AnswerSink sink) {
    if (sink instanceof Link link) {
      link.share(topology.layout());
    }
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
    public long lifeOf(int nodeId) {
      return membership.lifeOf(nodeId);
    }

    @Override
    public boolean accepts(Hello hello) {
      return membership.accepts(hello);
    }

    @Override
    public void onGreeted(Link link) {
      membership.onGreeted(link);
    }
  }
}
