package org.rumbench.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.client.system.Replies;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.NodeSpec;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.coding.system.ThreadScratch;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineListener;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.targets.BudgetLimits;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.LedgerSnapshot;

/// A cluster, in this process or elsewhere, with one client that all threads share. Its writes replace what is older,
/// as those of `./rumbench run` do.
public final class ClusterStore implements Store {
  private final ClusterClient client;
  /// Null if the nodes run elsewhere.
  private final @Nullable EmbeddedCluster nodes;
  /// Null if the nodes run elsewhere.
  private final @Nullable StoreDirectory directory;
  private final Runnable onClose;
  /// Sent with each request, because running nodes may have other defaults.
  private final ClusterConfig.Quorums quorums;
  private final @Nullable ConsistencyLevel level;
  /// What all threads together have seen, if they are to remember it; belongs to the client's loop.
  private final @Nullable Session session;
  private final ThreadScratch<ClientOperation> requests = new ThreadScratch<>(ClientOperation::new);
  private final VirtualThreadLimit callers = new VirtualThreadLimit();
  private final LongAdder clientBytes = new LongAdder();
  /// Requests share it, and settling and closing exclude them: a request to a closed loop would never end.
  private final ReadWriteLock use = new ReentrantReadWriteLock();
  private boolean isClosed;

  private ClusterStore(ClusterClient client, @Nullable EmbeddedCluster nodes, Configuration settings,
      @Nullable StoreDirectory directory, Runnable onClose) {
    this.client = client;
    this.nodes = nodes;
    this.directory = directory;
    this.onClose = onClose;
    this.quorums = StoreSettings.cluster(settings).quorums();
    this.level = Levels.ofRequests(settings);
    this.session = settings.booleanOf("cluster.session") ? new Session() : null;
  }

  /// A store of running nodes, which closes `cluster`. It has neither [#settle] nor [#bytes].
  public static ClusterStore of(RemoteCluster cluster, Configuration settings) {
    return new ClusterStore(cluster.client(), null, settings, null, cluster::close);
  }

  /// Starts the nodes that have their data in `directory`, or makes new ones there.
  static ClusterStore start(StoreSetup setup, StoreDirectory directory) {
    List<NodeSpec> specs = directory.nodes().stream().map(node -> setup.node(node, EngineListener.NONE)).toList();
    SystemRuntime runtime = SystemRuntime.startWithFlushPool(setup.settings().intOf("cluster.backgroundThreads"));
    TcpLoop loop = TcpLoop.start("client-loop");
    EmbeddedCluster started = null;
    try {
      EmbeddedCluster cluster = EmbeddedCluster.start(
          setup.cluster(), specs, runtime, Entropy.of(1), setup.settings().intOf("cluster.basePort"));
      started = cluster;
      checkClock(cluster, runtime.environment("store", loop.executor(), Entropy.of(1)).clock());
      return new ClusterStore(cluster.connect(loop), cluster, setup.settings(), directory, () -> {
        try (directory; runtime; loop; cluster) {
          drain(cluster, setup.durability());
        }
      });
    } catch (RuntimeException | Error e) {
      try (runtime; loop; EmbeddedCluster _ = started) {
        throw e;
      }
    }
  }

  /// A client does not follow versions that are far ahead of its clock, so its writes would lose against them.
  private static void checkClock(EmbeddedCluster cluster, Clock clock) {
    LongAccumulator newest = new LongAccumulator(Math::max, 0);
    cluster.layout().activeIds().forEach(id -> cluster.on(id, node -> newest.accumulate(node.newestVersion())));
    if (new HybridTime(clock, 0).isAhead(newest.get())) {
      throw new IllegalStateException("the cluster has a record dated "
          + Instant.ofEpochMilli(HybridTime.millisOf(newest.get()))
          + ", which new writes would not replace; correct the clock, or wait until then");
    }
  }

  private static void drain(EmbeddedCluster cluster, Durability durability) {
    try {
      // The next user may ask fewer replicas than this one did.
      cluster.awaitReplicas();
    } finally {
      if (durability == Durability.NONE) {
        cluster.flushAll();
      }
    }
  }

  @Override
  public void put(byte[] key, byte[] value) {
    Arguments.checkKey(key);
    if (directory != null) {
      directory.beforePut();
    }
    execute(request -> request.put(new UnsafeBuffer(key), 0, key.length, new UnsafeBuffer(value), 0, value.length)
        .overwriting(), ClientOperation::outcome);
    clientBytes.add((long) key.length + value.length);
  }

  @Override
  public void delete(byte[] key) {
    Arguments.checkKey(key);
    if (directory != null) {
      directory.beforeDelete(this, key.length, false);
    }
    execute(request -> request.delete(new UnsafeBuffer(key), 0, key.length).overwriting(), ClientOperation::outcome);
    clientBytes.add(key.length);
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    throw new UnsupportedOperationException("a cluster has no range deletes; delete each key");
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    Arguments.checkKey(key);
    return execute(request -> request.get(new UnsafeBuffer(key), 0, key.length), Replies::value);
  }

  @Override
  public List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit) {
    Arguments.checkLimit(limit);
    return execute(request -> request.scan(new UnsafeBuffer(from), 0, from.length, limit), Replies::entries);
  }

  /// `result` runs on the client's loop, where the reply's buffers are valid.
  private <T> T execute(UnaryOperator<ClientOperation> prepare, Function<ClientOperation, T> result) {
    callers.enter();
    try {
      ClientOperation request = requests.take();
      T value = submit(prepare.apply(request), result);
      // That of a scan has grown to hold all its records.
      if (request.kind() != ClientOperation.Kind.SCAN) {
        requests.giveBack(request);
      }
      return value;
    } finally {
      callers.leave();
    }
  }

  private <T> T submit(ClientOperation request, Function<ClientOperation, T> result) {
    if (level != null) {
      request.at(level);
    } else {
      request.quorum(switch (request.kind()) {
        case GET, SCAN -> quorums.readQuorum();
        case PUT, DELETE -> quorums.writeQuorum();
      });
    }
    if (session != null) {
      request.in(session);
    }
    CompletableFuture<ClientOperation> ended = new CompletableFuture<>();
    CompletableFuture<T> value = ended.thenApply(done -> result.apply(succeeded(done)));
    Lock lock = lockOpen(use.readLock());
    try {
      client.submitFromOutside(request, ended::complete);
      return TcpLoop.await(value);
    } finally {
      lock.unlock();
    }
  }

  private static ClientOperation succeeded(ClientOperation done) {
    if (done.outcome() == Outcome.TOO_LARGE) {
      throw new IllegalArgumentException(done.text() + "; raise cluster.maxRecordBytes");
    }
    if (done.outcome() == Outcome.UNSUPPORTED) {
      throw new UnsupportedOperationException(done.text());
    }
    return Replies.succeeded(done);
  }

  private Lock lockOpen(Lock lock) {
    lock.lock();
    if (isClosed) {
      lock.unlock();
      throw new IllegalStateException("the store is closed");
    }
    return lock;
  }

  @Override
  public void settle() {
    Lock lock = lockOpen(use.writeLock());
    try {
      ownNodes().awaitReplicas();
      ownNodes().flushAll();
      ownNodes().settleAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public ByteCounts bytes() {
    Lock lock = lockOpen(use.readLock());
    try {
      return ByteCounts.of(clientBytes.sum(), ledgers());
    } finally {
      lock.unlock();
    }
  }

  List<LedgerSnapshot> ledgers() {
    return ownNodes().metrics().stream().map(NodeMetrics::ledger).toList();
  }

  long memoryBytesOfFullestEngine() {
    return ownNodes().metrics().stream().mapToLong(node -> BudgetLimits.usedBytes(node.replica())).max().orElse(0);
  }

  private EmbeddedCluster ownNodes() {
    if (nodes == null) {
      throw new UnsupportedOperationException("the nodes run in other processes");
    }
    return nodes;
  }

  @Override
  public void close() {
    // A pending interrupt would end the wait for the replicas.
    boolean wasInterrupted = Thread.interrupted();
    use.writeLock().lock();
    try {
      if (!isClosed) {
        isClosed = true;
        onClose.run();
      }
    } finally {
      use.writeLock().unlock();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
