package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.EngineOptions;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;

/// A simulated cluster with synced writes, and a client that remembers what was acknowledged.
final class ChangingCluster {
  static final long SECOND = 1_000_000_000L;
  /// Without hints and read repair only a transfer can bring a record to a new owner.
  static final ClusterConfig PLAIN = ClusterConfig.defaults().withVirtualNodes(16)
      .withHints(ClusterConfig.Hints.NONE).withReads(ReadRepair.NONE, false);

  final SimCluster cluster;
  final Map<String, String> expected = new TreeMap<>();
  final ClusterClient client;
  private final Map<Integer, RottingDisk> disks = new HashMap<>();
  private int writes;

  ChangingCluster(ClusterConfig config, int nodes, long seed) {
    this(config, nodes, seed, Designs.named("leveled"));
  }

  ChangingCluster(ClusterConfig config, int nodes, long seed, EngineFactory factory) {
    this(config, nodes, seed, factory, ScaledOptions.scaledDown(factory));
  }

  ChangingCluster(ClusterConfig config, int nodes, long seed, EngineFactory factory, EngineOptions options) {
    IntFunction<ReplicaSpec> replicas = id -> new ReplicaSpec(
        disks.computeIfAbsent(id, _ -> new RottingDisk(factory)), options, Durability.SYNCED, EngineListener.NONE);
    cluster = SimCluster.withReplicas(
        SimCluster.Spec.of(seed, nodes, config, new ReplicaSpec(factory, options, Durability.SYNCED, EngineListener.NONE)), replicas);
    int centres = config.quorums().perDataCentre().size();
    if (centres > 0) {
      cluster.setSites(id -> new Site("rack-1", "dc-" + (1 + id % centres), 1));
    }
    cluster.powerOnAll();
    cluster.awaitWhole(10 * SECOND);
    Environment environment = cluster.runtime().environment("client");
    List<ClusterClient> made = new ArrayList<>();
    environment.scheduler().execute(
        () -> made.add(new ClusterClient(config, cluster.view(), environment, cluster.network().endpoint("client"))));
    until(() -> !made.isEmpty() && made.getFirst().isConnected());
    client = made.getFirst();
  }

  void until(BooleanSupplier condition) {
    assertThat(cluster.runtime().runUntil(condition, 90 * SECOND)).as(() -> cluster.layout().describe()).isTrue();
  }

  void runSeconds(int seconds) {
    cluster.runtime().runFor(seconds * SECOND);
  }

  Node node(int id) {
    return Objects.requireNonNull(cluster.node(id));
  }

  /// Compacts a node's files, and flips a bit so far into the largest.
  void flip(int id, double share) {
    JobHandle compaction = node(id).replica().compactAll();
    until(compaction::isDone);
    runSeconds(1);
    Objects.requireNonNull(disks.get(id)).flip(share);
  }

  /// Runs a change to its end, which must be a success.
  void finish(MembershipChange change) {
    until(change.done()::isDone);
    change.done().throwIfFailed();
  }

  /// Runs an operation, which must succeed, and returns what `result` takes from it.
  <T> T ask(ClientOperation operation, Function<ClientOperation, T> result) {
    List<T> results = new ArrayList<>();
    client.submitFromOutside(operation, ended -> results.add(result.apply(ended)));
    until(() -> !results.isEmpty());
    assertThat(operation.outcome()).as(operation.text()).isEqualTo(Outcome.OK);
    return results.getFirst();
  }

  static ClientOperation get(String key) {
    return new ClientOperation().get(new ByteRegion().wrapText(key).buffer(), 0, key.length());
  }

  void put(String key, UnaryOperator<ClientOperation> options) {
    String value = "value " + writes++;
    ask(options.apply(new ClientOperation().put(new ByteRegion().wrapText(key).buffer(), 0, key.length(),
        new ByteRegion().wrapText(value).buffer(), 0, value.length())), ClientOperation::outcome);
    expected.put(key, value);
  }

  /// Writes new keys, once each.
  void load(int keys) {
    for (int i = 0; i < keys; i++) {
      put("key" + writes, operation -> operation);
    }
  }

  /// Every acknowledged write is found by gets and by a scan that ask `quorum` replicas.
  void assertReadable(int quorum) {
    Map<String, String> found = new TreeMap<>();
    for (String key : expected.keySet()) {
      // Three times, so that each coordinator takes its turn.
      for (int i = 0; i < 3; i++) {
        String value = ask(get(key).quorum(quorum),
            read -> read.valueBuffer().getStringWithoutLengthUtf8(read.valueOffset(), read.valueLength()));
        assertThat(value).as(key).isEqualTo(expected.get(key));
      }
    }
    PageReader page = ask(new ClientOperation().scan(new ByteRegion().buffer(), 0, 0, 100_000).quorum(quorum),
        ClientOperation::records);
    while (page.next()) {
      found.put(page.buffer().getStringWithoutLengthUtf8(page.keyOffset(), page.keyLength()),
          page.buffer().getStringWithoutLengthUtf8(page.valueOffset(), page.valueLength()));
    }
    assertThat(found).isEqualTo(expected);
  }

  /// Cuts the power of all members, and starts them again.
  void restartAll() {
    cluster.layout().activeIds().stream().filter(id -> cluster.node(id) != null).forEach(cluster::powerCut);
    runSeconds(1);
    cluster.powerOnAll();
    awaitWhole();
  }

  void awaitWhole() {
    cluster.awaitWhole(30 * SECOND);
    runSeconds(2);
    until(client::isConnected);
  }
}
