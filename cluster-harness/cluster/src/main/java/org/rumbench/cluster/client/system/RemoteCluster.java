package org.rumbench.cluster.client.system;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.control.NodeReport;
import org.rumbench.cluster.control.TagClaim;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.net.system.MutualTls;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.net.system.TcpOptions;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.system.JvmFlags;
import org.rumbench.runtime.system.SystemRuntime;

/// A blocking client of a running cluster. It learns the members and settings from a contact point, and follows
/// membership changes. Thread-safe; close it when no call is in progress. The nodes must be standalone: those of an
/// embedded cluster or of an experiment refuse it.
///
/// A request that fails throws [ClusterException]; one that is too large or not supported, [IllegalArgumentException].
/// Where keys have siblings, a get returns the newest and a write replaces all older ones; [#execute] gives access to
/// siblings and sessions.
public final class RemoteCluster implements AutoCloseable {
  private static final int TAGS = 1 << HybridTime.TAG_BITS;
  /// How long a node that accepts connections but does not answer can delay a client that reaches others.
  private static final long STRAGGLER_NANOS = 2_000_000_000L;

  private final SystemRuntime runtime = SystemRuntime.start(1);
  private final TcpLoop loop;
  private final NodeReport contact;
  private final ClusterClient client;

  /// Connects with the first free version tag from `firstTag` on.
  public RemoteCluster(List<NodeAddress> contactPoints, @Nullable MutualTls tls, int firstTag) {
    loop = TcpLoop.start("client-loop", TcpOptions.of(tls));
    try {
      contact = new ControlClient(loop).describeAny(contactPoints);
      client = connectWithFreeTag(firstTag);
    } catch (RuntimeException e) {
      try (runtime; loop) {
        throw e;
      }
    }
  }

  /// Connects over loopback without TLS. Contact points are `HOST:PORT`, separated by commas.
  public static RemoteCluster connect(String contactPoints) {
    return connect(NodeAddress.parseAll(contactPoints), null);
  }

  /// Connects to all running nodes, through whichever contact point answers first.
  public static RemoteCluster connect(List<NodeAddress> contactPoints, @Nullable MutualTls tls) {
    JvmFlags.checkMinimal();
    return new RemoteCluster(contactPoints, tls, new SecureRandom().nextInt(TAGS));
  }

  private ClusterClient connectWithFreeTag(int firstTag) {
    SecureRandom random = new SecureRandom();
    Layout layout = contact.layout();
    for (int attempt = 0; attempt < TAGS; attempt++) {
      int tag = Math.floorMod(firstTag + attempt, TAGS);
      TagClaim claim = new TagClaim(loop, tag, random.nextLong());
      Environment environment = runtime.environment("client", loop.executor(), Entropy.of(random.nextLong()));
      ClusterClient candidate =
          loop.call(() -> new ClusterClient(contact.config(), layout.view(), environment, claim, tag));
      long startNanos = System.nanoTime();
      Waiting.until(() -> loop.call(() -> claim.isRefused()
          || layout.activeIds().stream().allMatch(id -> claim.isDecided(layout.view().member(id).address()))
          || (candidate.metrics().connected() > 0 && System.nanoTime() - startNanos > STRAGGLER_NANOS)), "the nodes");
      if (!loop.call(claim::isRefused)) {
        return candidate;
      }
      loop.run(candidate::close);
    }
    throw new ClusterException("the cluster already has " + TAGS + " clients, its limit", false);
  }

  /// What the contact point reported when this client connected.
  public NodeReport contact() {
    return contact;
  }

  /// Sets the value of a key.
  public void put(byte[] key, byte[] value, ConsistencyLevel level) {
    put(key, value, level, 0);
  }

  /// Sets a value that expires; see [ClientOperation#ttlMillis(long)].
  public void put(byte[] key, byte[] value, ConsistencyLevel level, long ttlMillis) {
    execute(new ClientOperation().put(new UnsafeBuffer(key), 0, key.length, new UnsafeBuffer(value), 0, value.length)
        .ttlMillis(ttlMillis).overwriting().at(level), ClientOperation::version);
  }

  /// The value of a key; empty if it has none.
  public Optional<byte[]> get(byte[] key, ConsistencyLevel level) {
    return execute(new ClientOperation().get(new UnsafeBuffer(key), 0, key.length).at(level), Replies::value);
  }

  /// Deletes a key, whether it exists or not.
  public void delete(byte[] key, ConsistencyLevel level) {
    execute(new ClientOperation().delete(new UnsafeBuffer(key), 0, key.length).overwriting().at(level),
        ClientOperation::version);
  }

  /// Up to `limit` keys with their values in key order, starting at `from`, or at the first key if that is empty.
  public List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit, ConsistencyLevel level) {
    return execute(new ClientOperation().scan(new UnsafeBuffer(from), 0, from.length, limit).at(level),
        Replies::entries);
  }

  /// Runs any operation. If it succeeds, `result` is applied on the client's loop, while its buffers are valid.
  public <T> T execute(ClientOperation operation, Function<ClientOperation, T> result) {
    CompletableFuture<ClientOperation> ended = new CompletableFuture<>();
    CompletableFuture<T> value = ended.thenApply(done -> {
      if (done.outcome() == Outcome.TOO_LARGE || done.outcome() == Outcome.UNSUPPORTED) {
        throw new IllegalArgumentException(done.text());
      }
      return result.apply(Replies.succeeded(done));
    });
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(() -> client.submit(operation, ended::complete), loop.executor());
    return TcpLoop.await(sent.thenCompose(_ -> value));
  }

  /// The asynchronous client underneath, for [ClusterClient#submitFromOutside].
  public ClusterClient client() {
    return client;
  }

  /// Closes the connections, which frees the version tag.
  @Override
  public void close() {
    try (runtime; loop) {
      loop.run(client::close);
    }
  }
}
