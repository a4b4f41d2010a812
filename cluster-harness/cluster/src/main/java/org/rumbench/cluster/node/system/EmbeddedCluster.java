package org.rumbench.cluster.node.system;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.replica.system.ThreadLanes;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.Storage;

/// A whole cluster in one virtual machine, its nodes talking over loopback TCP. Methods block; not for event loops.
///
/// Nodes have ids 0 to n - 1 and share `cluster.eventLoops` loops in turn. Clients run on loops of their own. Nodes can
/// be stopped and started again one by one.
public final class EmbeddedCluster implements AutoCloseable {
  private static final long START_TIMEOUT_SECONDS = 600;
  private static final long SILENCE_NANOS = 60_000_000_000L;
  private static final SecureRandom CHANCE = new SecureRandom();

  private final ClusterConfig config;
  private final SystemRuntime runtime;
  private final Entropy entropy;
  private final List<NodeSpec> specs;
  private final Surroundings surroundings;
  private final @Nullable Tracer tracer;
  /// One for each loop, if there is a tracer.
  private final List<ThreadTimeline> timelines = new ArrayList<>();
  private final List<TcpLoop> loops = new ArrayList<>();
  private final List<Slot> slots = new ArrayList<>();
  private final List<AttachedClient> clients = new ArrayList<>();
  private ClusterView view = new ClusterView(0, List.of(Member.of(0, new NodeAddress("127.0.0.1", 0))));
  private boolean isClosed;

  /// One node and what only it uses.
  private static final class Slot {
    final TcpLoop loop;
    volatile @Nullable Node node;
    @Nullable Storage storage;
    /// Figures of the moment at which it began to stand still; null while it does not.
    @Nullable NodeMetrics stillMetrics;
    /// Background threads of its own; null when it uses those of the process.
    @Nullable SystemRuntime ownRuntime;

    Slot(TcpLoop loop) {
      this.loop = loop;
    }
  }

  private record AttachedClient(ClusterClient client, TcpLoop loop) {}

  private EmbeddedCluster(
      ClusterConfig config, List<NodeSpec> specs, SystemRuntime runtime, Entropy entropy, Surroundings surroundings,
      @Nullable Tracer tracer) {
    this.tracer = tracer;
    this.config = config;
    this.surroundings = surroundings;
    this.specs = List.copyOf(specs);
    this.runtime = runtime;
    this.entropy = entropy;
  }

  /// Starts one node per spec and returns when all serve and know each other. `basePort` is node 0's port, the others
  /// follow; 0 lets the system choose all. On failure everything already started is stopped again; a port in use is an
  /// [IllegalArgumentException] with one clear line.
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
    EmbeddedCluster cluster = new EmbeddedCluster(config, specs, runtime, entropy, surroundings, tracer);
    try {
      cluster.startAll(basePort);
      return cluster;
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  private void startAll(int basePort) {
    for (int i = 0; i < Math.min(config.threads().eventLoops(), specs.size()); i++) {
      loops.add(TcpLoop.start("cluster-loop-" + i));
      if (tracer != null) {
        timelines.add(tracer.newTimeline());
        loops.getLast().onFlush(timelines.getLast()::onFlush);
      }
    }
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < specs.size(); id++) {
      TcpLoop loop = loops.get(id % loops.size());
      slots.add(new Slot(loop));
      int port = basePort == 0 ? 0 : basePort + id;
      members.add(Member.of(id, loop.reserve(new NodeAddress("127.0.0.1", port))));
    }
    view = new ClusterView(1, members);
    List<CompletableFuture<Void>> starts = new ArrayList<>();
    for (int id = 0; id < specs.size(); id++) {
      starts.add(startReserved(id));
    }
    for (CompletableFuture<Void> start : starts) {
      await(start);
    }
    awaitUntil(this::isFullyConnected, "the nodes to connect");
  }

  private CompletableFuture<Void> startReserved(int id) {
    Slot slot = slots.get(id);
    NodeSpec spec = specs.get(id);
    int ownThreads = config.threads().ownBackgroundThreads();
    SystemRuntime used = ownThreads == 0 ? runtime : SystemRuntime.start(ownThreads);
    slot.ownRuntime = ownThreads == 0 ? null : used;
    String owner = "node-" + id;
    Environment environment =
        surroundings.environment(id, used.environment(owner, slot.loop.executor(), entropy));
    Network network = surroundings.network(owner, environment, slot.loop);
    Storage storage = spec.storage().apply(environment);
    slot.storage = storage;
    Lanes lanes =
        config.threads().storageThreads() == 0
            ? Lanes.inline()
            : new ThreadLanes(owner, config.threads().storageThreads(), environment.scheduler());
    CompletableFuture<Void> started = new CompletableFuture<>();
    Node node = call(
        slot.loop,
        () -> new Node(id, config, view, environment, network, storage, spec.engine(), lanes));
    slot.node = node;
    run(slot.loop, () -> {
      if (tracer != null) {
        node.trace(tracer.addNode(id, timelines.get(id % timelines.size())));
      }
      node.started().onDone(failure -> settle(started, failure));
      node.start();
    });
    return started;
  }

  private static void settle(CompletableFuture<Void> future, @Nullable RuntimeException failure) {
    if (failure == null) {
      future.complete(null);
    } else {
      future.completeExceptionally(failure);
    }
  }

  /// Whether every running node has every other running one as a live peer.
  private boolean isFullyConnected() {
    for (Slot slot : slots) {
      Node node = slot.node;
      if (node != null && !call(slot.loop, () -> knowsAll(node))) {
        return false;
      }
    }
    return true;
  }

  private boolean knowsAll(Node node) {
    for (int id = 0; id < slots.size(); id++) {
      if (slots.get(id).node != null && !node.isLive(id)) {
        return false;
      }
    }
    return true;
  }

  /// The members with their real addresses.
  public ClusterView view() {
    return view;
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
    ClusterClient client = call(loop, () -> new ClusterClient(config, view, own, network, number));
    clients.add(new AttachedClient(client, loop));
    int running = (int) slots.stream().filter(slot -> slot.node != null).count();
    awaitUntil(() -> call(loop, () -> client.metrics().connected() >= running), "the client to connect");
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
    for (Slot slot : slots) {
      Node node = slot.node;
      NodeMetrics still = slot.stillMetrics;
      if (still != null) {
        all.add(still);
      } else if (node != null) {
        all.add(call(slot.loop, node::metrics));
      }
    }
    return all;
  }

  /// Whether a node runs.
  public boolean isOn(int id) {
    return slots.get(id).node != null;
  }

  /// Whether every node runs and none stands still.
  public synchronized boolean isWhole() {
    return slots.stream().allMatch(slot -> slot.node != null && slot.stillMetrics == null);
  }

  /// Whether `holds` says so of every running node, asked on its own loop; those that stand still are left out.
  public synchronized boolean allMatch(Predicate<Node> holds) {
    for (Slot slot : slots) {
      Node node = slot.node;
      if (node != null && slot.stillMetrics == null && !call(slot.loop, () -> holds.test(node))) {
        return false;
      }
    }
    return true;
  }

  /// Runs `action` on a running node's own loop, and returns when it is over.
  public void on(int id, Consumer<Node> action) {
    Slot slot = slots.get(id);
    Node node = slot.node;
    if (node == null) {
      throw new IllegalStateException("node " + id + " is off");
    }
    run(slot.loop, () -> action.accept(node));
  }

  /// Has a node's loop, which must be its own, stand still until `end` has an outcome.
  public synchronized void standStill(int id, CompletableFuture<Void> end) {
    Slot slot = slots.get(id);
    Node node = slot.node;
    if (node == null || slot.stillMetrics != null) {
      throw new IllegalStateException("node " + id + " is already off or paused");
    }
    slot.stillMetrics = call(slot.loop, node::metrics);
    slot.loop.executor().execute(end::join);
    CompletableFuture<Void> _ = end.thenRun(() -> goOn(slot));
  }

  private synchronized void goOn(Slot slot) {
    slot.stillMetrics = null;
  }

  /// Returns when every replica has written what it was sent, or was given what it missed: clients have their answers
  /// once W of them have written. Nobody writes meanwhile. Throws [IllegalStateException] if for a minute none has gone
  /// on.
  public void awaitReplicas() {
    long owed = unanswered();
    long sinceNanos = System.nanoTime();
    while (owed > 0) {
      pause("the replicas to write");
      long now = unanswered();
      if (now != owed) {
        owed = now;
        sinceNanos = System.nanoTime();
      } else if (System.nanoTime() - sinceNanos > SILENCE_NANOS) {
        throw new IllegalStateException(
            "replicas have pending writes and made no progress for a minute");
      }
    }
  }

  private long unanswered() {
    return metrics().stream()
        .mapToLong(node -> node.coordinator().unansweredReplicaWrites() + node.hints().waitingBytes()).sum();
  }

  /// Runs one round of anti-entropy, led by the first running node, and returns when it has ended.
  public RepairReport repair() {
    int leaderId = IntStream.range(0, slots.size()).filter(this::isOn).findFirst().orElse(0);
    CompletableFuture<RepairReport> report = new CompletableFuture<>();
    on(leaderId, node -> node.antiEntropy().repair(report::complete));
    return report.join();
  }

  /// Moves what all engines have in memory to disk, and returns when it is there.
  public void flushAll() {
    onAll(Replica::flush);
  }

  /// Returns when no engine owes background work; nobody writes meanwhile.
  public void settleAll() {
    onAll(Replica::settle);
  }

  /// Reorganises every engine completely, and returns when that is done.
  public void compactAll() {
    onAll(Replica::compactAll);
  }

  private void onAll(Function<Replica, JobHandle> action) {
    List<CompletableFuture<Void>> pending = new ArrayList<>();
    for (Slot slot : slots) {
      Node node = slot.node;
      if (node != null) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        pending.add(done);
        JobHandle handle = call(slot.loop, () -> action.apply(node.replica()));
        handle.completion().onDone(failure -> settle(done, failure));
      }
    }
    pending.forEach(EmbeddedCluster::await);
  }

  /// Stops one node and closes its storage; the others keep running.
  public void stop(int id) {
    await(end(id, () -> {}));
    release(id);
  }

  /// Ends one node as `kill -9` does: on its loop `stopDisk` has its storage refuse every call from now on, and its
  /// connections close. Returns when its directory can be opened again.
  public void kill(int id, Runnable stopDisk) {
    // What its engine makes of a disk that is gone concerns nobody.
    end(id, stopDisk).exceptionally(failure -> null).join();
    release(id);
  }

  private CompletableFuture<Void> end(int id, Runnable first) {
    Slot slot = slots.get(id);
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    Node node;
    synchronized (this) {
      node = slot.node;
      slot.node = null;
    }
    if (node == null) {
      stopped.complete(null);
    } else {
      run(slot.loop, () -> {
        first.run();
        node.stop().onDone(failure -> settle(stopped, failure));
      });
    }
    return stopped;
  }

  private void release(int id) {
    Slot slot = slots.get(id);
    if (view.contains(id)) {
      slot.loop.release(view.member(id).address()); // It may have ended before it listened.
    }
    Storage storage = slot.storage;
    if (storage != null) {
      slot.storage = null;
      storage.close();
    }
    SystemRuntime ownRuntime = slot.ownRuntime;
    if (ownRuntime != null) {
      slot.ownRuntime = null;
      ownRuntime.close();
    }
  }

  /// Starts a stopped node again, at its address and from its storage, and returns when it serves.
  public void restart(int id) {
    await(begin(id));
    awaitUntil(this::isFullyConnected, "node " + id + " to connect");
  }

  /// Begins to start a stopped node again; the outcome comes when it serves.
  public CompletableFuture<Void> begin(int id) {
    Slot slot = slots.get(id);
    if (slot.node != null) {
      throw new IllegalStateException("node " + id + " is running");
    }
    slot.loop.reserve(view.member(id).address());
    return startReserved(id);
  }

  /// Closes clients, nodes, storages and loops. Idempotent.
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    for (AttachedClient attached : clients) {
      run(attached.loop, attached.client::close);
    }
    for (int id = 0; id < slots.size(); id++) {
      stop(id);
    }
    loops.forEach(TcpLoop::close);
  }

  private static void run(TcpLoop loop, Runnable action) {
    call(loop, () -> {
      action.run();
      return Boolean.TRUE;
    });
  }

  private static <T> T call(TcpLoop loop, Supplier<T> action) {
    return await(CompletableFuture.supplyAsync(action, loop.executor()));
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.orTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  private static void awaitUntil(BooleanSupplier condition, String what) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("waited 30 s for " + what);
      }
      pause(what);
    }
  }

  private static void pause(String what) {
    try {
      Thread.sleep(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + what, e);
    }
  }
}
