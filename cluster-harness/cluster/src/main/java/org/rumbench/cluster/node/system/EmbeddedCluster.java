package org.rumbench.cluster.node.system;

import java.net.BindException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.change.ViewFile;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.cluster.node.ChangeTracker;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;

/// A whole cluster in one virtual machine, its nodes talking over loopback TCP. Methods block; not for event loops.
///
/// Nodes have ids 0 to n - 1 and share `cluster.eventLoops` loops in turn. Clients run on loops of their own. Nodes can
/// be stopped and started again one by one, and can join, leave and be replaced. An id is never used twice.
public final class EmbeddedCluster implements AutoCloseable {
  private static final int MAX_BIND_ATTEMPTS = 100;
  private static final long BIND_RETRY_NANOS = 10_000_000;
  private static final SecureRandom CHANCE = new SecureRandom();

  private final ClusterConfig config;
  private final SystemRuntime runtime;
  private final Entropy entropy;
  private final Surroundings surroundings;
  private final @Nullable Tracer tracer;
  /// One for each loop, if there is a tracer.
  private final List<ThreadTimeline> timelines = new ArrayList<>();
  private final List<TcpLoop> loops = new ArrayList<>();
  private final List<NodeSlot> slots = new CopyOnWriteArrayList<>();
  private final List<AttachedClient> clients = new ArrayList<>();
  private ChangeTracker tracker;
  private int basePort;
  private boolean isClosed;

  private record AttachedClient(ClusterClient client, TcpLoop loop) {}

  private EmbeddedCluster(
      ClusterConfig config, SystemRuntime runtime, Entropy entropy, Surroundings surroundings,
      @Nullable Tracer tracer) {
    this.tracker = new ChangeTracker(Layout.unknown(config, new ClusterView(0, List.of(Member.of(0, addressOf(0))))));
    this.tracer = tracer;
    this.config = config;
    this.surroundings = surroundings;
    this.runtime = runtime;
    this.entropy = entropy;
  }

  /// Starts one node per spec and returns when all serve and know each other. `basePort` is node 0's port, the others
  /// follow; 0 lets the system choose all. On failure everything already started is stopped again; a port in use is an
  /// [IllegalArgumentException] with one clear line.
  ///
  /// If the directories store a view, there must be a spec for each id that was ever used; only members are started.
  public static EmbeddedCluster start(
      ClusterConfig config, List<NodeSpec> specs, SystemRuntime runtime, Entropy entropy, int basePort) {
    return start(config, specs, runtime, entropy, basePort, Surroundings.NONE);
  }

  /// As [#start(ClusterConfig, List, SystemRuntime, Entropy, int)], in other surroundings.
  public static EmbeddedCluster start(
      ClusterConfig config, List<NodeSpec> specs, SystemRuntime runtime, Entropy entropy, int basePort,
      Surroundings surroundings) {
    return start(config, specs, runtime, entropy, basePort, surroundings, null);
  }

  /// Starts a cluster whose nodes report to `tracer`, unless that is null.
  public static EmbeddedCluster start(
      ClusterConfig config, List<NodeSpec> specs, SystemRuntime runtime, Entropy entropy, int basePort,
      Surroundings surroundings, @Nullable Tracer tracer) {
    if (config.quorums().replicas() > specs.size()) {
      throw new IllegalArgumentException(
          "cluster.replicas is " + config.quorums().replicas() + " but the cluster has " + specs.size() + " nodes");
    }
    EmbeddedCluster cluster = new EmbeddedCluster(config, runtime, entropy, surroundings, tracer);
    try {
      cluster.basePort = basePort;
      cluster.startAll(specs);
      return cluster;
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  private NodeAddress addressOf(int id) {
    return new NodeAddress("127.0.0.1", basePort == 0 ? 0 : basePort + id);
  }

  /// Reserves a loop and an address for the next id.
  private NodeSlot nextSlot(NodeSpec spec) {
    int id = slots.size();
    if (id == loops.size() && id < config.threads().eventLoops()) {
      loops.add(TcpLoop.start("cluster-loop-" + id));
      if (tracer != null) {
        timelines.add(tracer.newTimeline());
        loops.getLast().onFlush(timelines.getLast()::onFlush);
      }
    }
    TcpLoop loop = loops.get(id % loops.size());
    return new NodeSlot(spec.site().member(id, loop.reserve(addressOf(id))), spec, loop);
  }

  private List<Member> addresses() {
    return slots.stream().map(slot -> slot.member).toList();
  }

  private void startAll(List<NodeSpec> specs) {
    specs.forEach(spec -> slots.add(nextSlot(spec)));
    slots.forEach(this::open);
    Layout layout = slots.stream().map(slot -> ViewFile.layoutIn(slot.required().storage())).filter(Objects::nonNull)
        .max(Comparator.comparingInt(Layout::epoch))
        .orElseGet(() -> Layout.initial(config, new ClusterView(1, addresses())));
    if (layout.idBound() != specs.size()) {
      throw new IllegalArgumentException("the directories belong to a cluster with node ids 0 to "
          + (layout.idBound() - 1) + ", not to one of " + specs.size() + " nodes; start it with all of them");
    }
    tracker = new ChangeTracker(layout);
    IntStream.range(0, slots.size()).filter(id -> !layout.isActive(id)).forEach(this::stop);
    List<CompletableFuture<Void>> starts = layout.activeIds().stream().map(id -> launch(slots.get(id))).toList();
    // New nodes wait for each other, so one failure must end the wait.
    CompletableFuture<Void> all = CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new));
    for (CompletableFuture<Void> start : starts) {
      CompletableFuture<Boolean> _ = start.handle((_, cause) -> cause != null && all.completeExceptionally(cause));
    }
    TcpLoop.await(all);
    Waiting.until(this::isFullyConnected, "the nodes to connect");
  }

  private void open(NodeSlot slot) {
    ClusterView known = new ClusterView(1, addresses());
    slot.host = new NodeHost(slot.member.id(), config, known, slot.spec, slot.loop, runtime, entropy, surroundings);
    slot.departedMetrics = null;
  }

  private CompletableFuture<Void> launch(NodeSlot slot) {
    if (tracer != null) {
      TraceEndpoint endpoint = tracer.addNode(slot.member.id(), timelines.get(loops.indexOf(slot.loop)));
      slot.required().run(node -> node.trace(endpoint));
    }
    return slot.start(tracker, layout().voters().stream().filter(id -> id != slot.member.id())
        .map(id -> slots.get(id).member.address()).toList());
  }

  private List<Integer> runningMembers() {
    return layout().activeIds().stream().filter(this::isOn).toList();
  }

  /// Whether every running member has every other one as a live peer. Throws the failure of one that was refused.
  private boolean isFullyConnected() {
    List<Integer> members = runningMembers();
    return allMatch(node -> {
      RuntimeException failure = node.failure();
      if (failure != null) {
        throw failure;
      }
      return !members.contains(node.id()) || members.stream().allMatch(node::isLive);
    });
  }

  /// The present members with their real addresses.
  public ClusterView view() {
    return layout().view();
  }

  /// The newest view that any node has, with its partition tables.
  public Layout layout() {
    return tracker.layout().withAddresses(addresses());
  }

  /// The id that the next node gets.
  public int idBound() {
    return slots.size();
  }

  /// Starts a node that joins. Like the other changes it returns at once, and throws [IllegalArgumentException] with
  /// one line if the change is impossible.
  public MembershipChange join(NodeSpec spec) {
    return replace(Layout.NOBODY, spec);
  }

  /// Stops a node if it runs, and starts one with a new id that takes over its partitions from the other replicas.
  public synchronized MembershipChange replace(int id, NodeSpec spec) {
    tracker.checkMajorityWithout(id, this::isOn);
    Member newcomer = spec.site().member(slots.size(), addressOf(slots.size()));
    MembershipChange change = tracker.expect(ChangeRequest.join(newcomer, 0, id));
    try {
      NodeSlot slot = nextSlot(spec);
      slot.join = change;
      slot.replacedId = id;
      slots.add(slot);
      open(slot);
      if (layout().view().contains(id) && isOn(id)) {
        slots.get(id).departedMetrics = slots.get(id).required().call(Node::metrics);
        stop(id);
      }
      CompletableFuture<Void> _ = launch(slot);
    } catch (RuntimeException e) {
      tracker.onOutcome(change, e);
      throw e;
    }
    return change;
  }

  /// Has a node hand its partitions to the others and stop.
  public MembershipChange leave(int id) {
    return change(ChangeRequest.leave(id));
  }

  /// Declares a stopped node lost; the others take over its partitions.
  public MembershipChange remove(int id) {
    return change(ChangeRequest.remove(id));
  }

  /// Aborts the change in progress.
  public MembershipChange abort() {
    return change(ChangeRequest.abort());
  }

  private synchronized MembershipChange change(ChangeRequest request) {
    int asked = tracker.memberToAsk(request, id -> slots.get(id).isResponsive());
    MembershipChange change = tracker.expect(request);
    on(asked, node -> node.change(request).onDone(failure -> tracker.onOutcome(change, failure)));
    return change;
  }

  /// Returns when a change has finished and all running nodes know it; throws its one line if it was refused or
  /// aborted. Stops waiting after a minute without progress.
  public void await(MembershipChange change) {
    Waiting.untilZero(() -> change.done().isDone() ? 0 : layout().epoch() + metrics().stream()
        .mapToLong(node -> node.transfer().recordsSent() + node.hints().handedBack()
            + node.ledger().row(IoPurpose.TRANSFER).requestedBytes()).sum(),
        "a membership change; start, replace or remove the nodes that are off");
    change.done().throwIfFailed();
    Layout after = layout();
    Waiting.until(() -> allMatch(node -> !after.isGone(node.id())
        && (!after.isActive(node.id()) || node.topology().epoch() >= after.epoch())), "the view to spread");
  }

  /// The last metrics of the nodes that have left, or were running when they were replaced.
  public List<NodeMetrics> departedMetrics() {
    return slots.stream().map(slot -> slot.departedMetrics).filter(Objects::nonNull).toList();
  }

  /// A client whose loop, network and connections are those of `loop`, connected to all running nodes on return. The
  /// loop stays the caller's; the client is closed with the cluster.
  public ClusterClient connect(TcpLoop loop) {
    int number = clients.size();
    String owner = client(number);
    Environment environment = runtime.environment(owner, loop.executor(), entropy);
    Network network = surroundings.network(owner, environment, loop);
    // A run is repeated with its seed, on a clock that may have been set back. Its writes are others all the same.
    Environment own = new Environment(environment.clock(), environment.scheduler(), Entropy.of(CHANCE.nextLong()));
    ClusterClient client = loop.call(() -> new ClusterClient(config, view(), own, network, number));
    clients.add(new AttachedClient(client, loop));
    Waiting.until(() -> loop.call(client::metrics).connected() >= runningMembers().size(), "the client to connect");
    return client;
  }

  /// The owner's name of a client, by the order in which they were connected.
  public static String client(int number) {
    return "client-" + number;
  }

  /// Figures of every running node, in order of id, each taken on its own loop; those of a node that stands still are
  /// from the moment at which it began to.
  public synchronized List<NodeMetrics> metrics() {
    List<NodeMetrics> all = new ArrayList<>();
    for (NodeSlot slot : slots) {
      NodeHost host = slot.running();
      NodeMetrics still = slot.pausedMetrics;
      if (still != null) {
        all.add(still);
      } else if (host != null) {
        all.add(host.metrics());
      }
    }
    return all;
  }

  /// Whether a node runs.
  public boolean isOn(int id) {
    return slots.get(id).running() != null;
  }

  /// Whether every member runs and none stands still.
  public synchronized boolean isWhole() {
    return layout().activeIds().stream().allMatch(id -> slots.get(id).isResponsive());
  }

  /// Whether `holds` says so of every running node, asked on its own loop; those that stand still are left out.
  public synchronized boolean allMatch(Predicate<Node> holds) {
    for (NodeSlot slot : slots) {
      NodeHost host = slot.running();
      if (host != null && slot.pausedMetrics == null && !host.call(holds::test)) {
        return false;
      }
    }
    return true;
  }

  /// Runs `action` on a running node's own loop, and returns when it is over.
  public void on(int id, Consumer<Node> action) {
    slots.get(id).required().run(action);
  }

  /// Has a node's loop, which must be its own, stand still until `end` has an outcome.
  public synchronized void standStill(int id, CompletableFuture<Void> end) {
    NodeSlot slot = slots.get(id);
    NodeHost host = slot.running();
    if (host == null || slot.pausedMetrics != null) {
      throw new IllegalStateException("node " + id + " is already off or paused");
    }
    slot.pausedMetrics = host.call(Node::metrics);
    slot.loop.executor().execute(end::join);
    CompletableFuture<Void> _ = end.thenRun(() -> goOn(slot));
  }

  private synchronized void goOn(NodeSlot slot) {
    slot.pausedMetrics = null;
  }

  /// Returns when every replica has written what it was sent, or was given what it missed: clients have their answers
  /// once W of them have written. Nobody writes meanwhile. Throws [IllegalStateException] if for a minute none has gone
  /// on. Once a replica has failed, hints are not awaited.
  public void awaitReplicas() {
    Waiting.untilZero(this::backlog, "the replicas to write");
  }

  /// A failed engine takes no hints before its node restarts, so waiting for them would never end.
  private synchronized long backlog() {
    boolean hasFailure = slots.stream().filter(slot -> slot.pausedMetrics == null).map(NodeSlot::running)
        .anyMatch(host -> host != null && host.call(node -> node.replica().failure() != null));
    return metrics().stream()
        .mapToLong(node -> hasFailure ? node.coordinator().unansweredReplicaWrites() : NodeHost.backlog(node)).sum();
  }

  /// Runs one round of anti-entropy, led by the first running node, and returns when it has ended.
  public RepairReport repair() {
    int leaderId = IntStream.range(0, slots.size()).filter(this::isOn).findFirst().orElse(0);
    CompletableFuture<RepairReport> report = new CompletableFuture<>();
    on(leaderId, node -> node.antiEntropy().repair(report::complete));
    return report.join();
  }

  /// Purges tombstones, and returns one line on what holds the fence back, empty on success.
  public String purge() {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    on(IntStream.range(0, slots.size()).filter(this::isOn).findFirst().orElse(0), node -> node.purges().request()
        .onDone(failure -> outcome.complete(failure == null ? "" : String.valueOf(failure.getMessage()))));
    return outcome.join();
  }

  /// Moves what all engines have in memory to disk, and returns when it is there.
  public void flushAll() {
    onAll(Replica::flush);
  }

  /// Returns when no engine owes background work or a cleanup; nobody writes meanwhile.
  public void settleAll() {
    for (int id : IntStream.range(0, slots.size()).filter(this::isOn).toArray()) {
      CompletableFuture<Void> clean = new CompletableFuture<>();
      on(id, node -> node.cleanup().whenIdle(() -> clean.complete(null)));
      clean.join();
    }
    onAll(Replica::settle);
  }

  /// Returns when the background work that the writes so far have started has ended.
  public void awaitIdle() {
    onAll(Replica::awaitIdle);
  }

  /// Returns when every running node has made these reads.
  public void preload(Preload reads) {
    onAll(replica -> replica.preload(reads));
  }

  /// See [Replica#setDeletionsLimited]; for the nodes that run now.
  public void setDeletionsLimited(boolean isLimited) {
    IntStream.range(0, slots.size()).filter(this::isOn)
        .forEach(id -> on(id, node -> node.replica().setDeletionsLimited(isLimited)));
  }

  /// Reorganises every engine completely, and returns when that is done.
  public void compactAll() {
    onAll(Replica::compactAll);
  }

  private void onAll(Function<Replica, JobHandle> action) {
    List<CompletableFuture<Void>> pending = new ArrayList<>();
    for (NodeSlot slot : slots) {
      NodeHost host = slot.running();
      if (host != null) {
        pending.add(host.begin(node -> action.apply(node.replica()).completion()));
      }
    }
    pending.forEach(TcpLoop::await);
  }

  /// Stops one node and closes its storage; the others keep running.
  public void stop(int id) {
    end(id, NodeHost::close);
  }

  /// Ends one node as `kill -9` does: on its loop `stopDisk` has its storage refuse every call from now on, and its
  /// connections close. Returns when its directory can be opened again.
  public void kill(int id, Runnable stopDisk) {
    end(id, host -> host.kill(stopDisk));
  }

  private void end(int id, Consumer<NodeHost> ending) {
    NodeSlot slot = slots.get(id);
    NodeHost host;
    synchronized (this) {
      host = slot.host;
      slot.host = null;
    }
    if (host != null) {
      ending.accept(host);
    }
    slot.loop.release(slot.member.address()); // It may have ended before it listened.
  }

  /// Starts a stopped node again, at its address and from its storage, and returns when it serves.
  public void restart(int id) {
    TcpLoop.await(begin(id));
    Waiting.until(this::isFullyConnected, "node " + id + " to connect");
  }

  /// Begins to start a stopped node again; the outcome comes when it serves.
  public CompletableFuture<Void> begin(int id) {
    NodeSlot slot = slots.get(id);
    if (isOn(id)) {
      throw new IllegalStateException("node " + id + " is running");
    }
    stop(id);
    reserveAgain(slot);
    open(slot);
    return launch(slot);
  }

  /// Retries for a second, because the JDK frees the port of a closed listener only at the loop's next select.
  private static void reserveAgain(NodeSlot slot) {
    for (int attempt = 1; ; attempt++) {
      try {
        slot.loop.reserve(slot.member.address());
        return;
      } catch (IllegalArgumentException e) {
        if (attempt == MAX_BIND_ATTEMPTS || !(e.getCause() instanceof BindException)) {
          throw e;
        }
        LockSupport.parkNanos(BIND_RETRY_NANOS);
      }
    }
  }

  /// Closes clients, nodes, storages and loops. Idempotent.
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    for (AttachedClient attached : clients) {
      attached.loop.run(attached.client::close);
    }
    for (int id = 0; id < slots.size(); id++) {
      stop(id);
    }
    loops.forEach(TcpLoop::close);
  }
}
