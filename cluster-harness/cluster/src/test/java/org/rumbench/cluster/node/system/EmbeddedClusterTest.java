package org.rumbench.cluster.node.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.TestEngine;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.client.OperationListener;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.net.system.BareExchange;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.MemoryMedium;

/// Real sockets, real threads.
@Tag("deep")
class EmbeddedClusterTest {
  private static final ClusterConfig.Limits LIMITS =
      new ClusterConfig.Limits(20_000, 1_000, 1_000, 100_000, SlowReplicas.WAIT);

  private static List<NodeSpec> specs(int count) {
    List<NodeSpec> specs = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      specs.add(new NodeSpec(new MemoryMedium()::open, new TestEngine.Factory().spec()));
    }
    return specs;
  }

  /// Puts keys, then gets each, with several operations at a time.
  private static final class Load implements OperationListener {
    private final ClusterClient client;
    private final int keys;
    private final AtomicInteger wrong = new AtomicInteger();
    private final CompletableFuture<Integer> done = new CompletableFuture<>();
    private int next;
    private int ended;

    Load(ClusterClient client, int keys) {
      this.client = client;
      this.keys = keys;
    }

    private static UnsafeBuffer text(String text) {
      return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Values of very different lengths, so that frames are cut everywhere.
    private static String value(int number) {
      return ("value" + number).repeat(1 + number * 37 % 1000);
    }

    void submit(ClientOperation operation) {
      if (next == 2 * keys) {
        return;
      }
      int number = next++;
      UnsafeBuffer key = text("key" + number % keys);
      if (number < keys) {
        UnsafeBuffer value = text(value(number));
        operation.put(key, 0, key.capacity(), value, 0, value.capacity());
      } else {
        operation.get(key, 0, key.capacity()).quorum(3);
      }
      client.submit(operation, this);
    }

    @Override
    public void onCompleted(ClientOperation operation) {
      if (operation.outcome() != Outcome.OK) {
        wrong.incrementAndGet();
      } else if (operation.kind() == ClientOperation.Kind.GET) {
        byte[] value = new byte[operation.valueLength()];
        operation.valueBuffer().getBytes(operation.valueOffset(), value);
        String found = new String(value, StandardCharsets.US_ASCII);
        if (!operation.isFound() || found.length() < 6 || !found.startsWith("value")) {
          wrong.incrementAndGet();
        }
      }
      if (++ended == 2 * keys) {
        done.complete(wrong.get());
      } else {
        submit(operation);
      }
    }
  }

  private static int run(ClusterClient client, TcpLoop loop, int keys) {
    Load load = new Load(client, keys);
    loop.executor().execute(() -> {
      for (int i = 0; i < 32; i++) {
        load.submit(new ClientOperation());
      }
    });
    return load.done.join();
  }

  private static void holds(ClusterConfig config, int nodes) {
    try (SystemRuntime runtime = SystemRuntime.start(1);
        TcpLoop loop = TcpLoop.start("driver");
        EmbeddedCluster cluster = EmbeddedCluster.start(config, specs(nodes), runtime, Entropy.of(1), 0)) {
      ClusterClient client = cluster.connect(loop);
      assertThat(run(client, loop, 2_000)).isZero();
      cluster.flushAll();
      cluster.settleAll();
      cluster.compactAll();
      assertThat(cluster.repair().failures()).isEmpty();
      var metrics = cluster.metrics();
      assertThat(metrics.stream().mapToLong(node -> node.replica().accepted().row(WriteOrigin.CLIENT).records()).sum())
          .isEqualTo(6_000);
      assertThat(metrics).allSatisfy(node -> {
        assertThat(node.ledger().row(IoPurpose.NODE_METADATA).appendedBytes()).as("identity and views").isBetween(1_000L, 20_000L);
        assertThat(node.traffic().refusedFrames()).isZero();
      });
    }
  }

  @Test
  void aNodeStartsAgainRightAfterItWasKilled() {
    ClusterConfig config = ClusterConfig.defaults().withLimits(LIMITS);
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster = EmbeddedCluster.start(config, specs(3), runtime, Entropy.of(1), 0)) {
      for (int round = 0; round < 100; round++) {
        cluster.kill(1, () -> {});
        CompletableFuture<Void> _ = cluster.begin(1);
      }
      cluster.stop(1);
      cluster.restart(1);

      assertThat(cluster.isOn(1)).isTrue();
    }
  }

  /// What tells the first put of the first client from others with the same version.
  private static int nonceOfFirstPut(Entropy entropy) {
    ClusterConfig config =
        ClusterConfig.defaults().withLimits(LIMITS).withVersionMode(VersionMode.DOTTED_VERSION_VECTORS);
    try (SystemRuntime runtime = SystemRuntime.start(1);
        TcpLoop loop = TcpLoop.start("driver");
        EmbeddedCluster cluster = EmbeddedCluster.start(config, specs(3), runtime, entropy, 0)) {
      ClusterClient client = cluster.connect(loop);
      UnsafeBuffer text = Load.text("milk");
      CompletableFuture<ClientOperation> put = new CompletableFuture<>();
      client.submitFromOutside(
          new ClientOperation().put(text, 0, text.capacity(), text, 0, text.capacity()), put::complete);
      assertThat(put.join().outcome()).isEqualTo(Outcome.OK);
      return put.join().nonce();
    }
  }

  /// If its clock was set back meanwhile, a put can have the version of an earlier one, and must not pass for that.
  @Test
  void aProgramThatStartsAgainWithItsSeedMakesOtherWrites() {
    assertThat(nonceOfFirstPut(Entropy.of(1))).isNotEqualTo(nonceOfFirstPut(Entropy.of(1)));
  }

  @Test
  void threeNodesOnOneLoop() {
    holds(ClusterConfig.defaults().withLimits(LIMITS), 3);
  }

  @Test
  void fiveNodesOnTwoLoopsWithStorageThreads() {
    holds(ClusterConfig.defaults().withLimits(LIMITS).withThreads(2, 2).withOwnBackgroundThreads(1), 5);
  }

  @Test
  void stoppedNodeIsMissedAndComesBack() {
    try (SystemRuntime runtime = SystemRuntime.start(1);
        TcpLoop loop = TcpLoop.start("driver");
        EmbeddedCluster cluster = EmbeddedCluster.start(
            ClusterConfig.defaults().withLimits(LIMITS), specs(3), runtime, Entropy.of(1), 0)) {
      ClusterClient client = cluster.connect(loop);
      cluster.stop(1);
      Load load = new Load(client, 100);
      loop.executor().execute(() -> load.submit(new ClientOperation()));
      // The gets ask for all three replicas, of which one is down: each is refused at once.
      assertThat(load.done.join()).isBetween(100, 101);
      cluster.restart(1);
      assertThat(cluster.metrics().get(1).incarnation()).isEqualTo(2);
    }
  }

  @Test
  void aRemoteClientIsToldThatTheNodesCannotServeIt() {
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster =
            EmbeddedCluster.start(ClusterConfig.defaults(), specs(3), runtime, Entropy.of(1), 0)) {
      NodeAddress address = cluster.view().member(0).address();

      assertThatThrownBy(() -> RemoteCluster.connect(List.of(address), null)).isInstanceOf(ClusterException.class)
          .hasMessageContaining(address + ": this node serves only the program that started it")
          .hasMessageNotContaining("TLS");
    }
  }

  @Test
  void portInUseIsOneClearError() {
    try (TcpLoop other = TcpLoop.start("other");
        SystemRuntime runtime = SystemRuntime.start(1)) {
      NodeAddress taken = other.reserve(new NodeAddress("127.0.0.1", 0));
      assertThatIllegalArgumentException()
          .isThrownBy(() ->
              EmbeddedCluster.start(ClusterConfig.defaults(), specs(3), runtime, Entropy.of(1), taken.port()))
          .withMessageStartingWith("cannot listen on " + taken + ": ");
    }
  }

  @Test
  void moreReplicasThanNodesAreRefused() {
    try (SystemRuntime runtime = SystemRuntime.start(1)) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> EmbeddedCluster.start(ClusterConfig.defaults(), specs(2), runtime, Entropy.of(1), 0))
          .withMessage("cluster.replicas is 3 but the cluster has 2 nodes");
    }
  }

  @Test
  void bareExchangeRuns() {
    assertThat(BareExchange.run(50, 16, 100)).isPositive();
    assertThat(BareExchange.runReplicated(50, 16, 100)).isPositive();
  }
}
