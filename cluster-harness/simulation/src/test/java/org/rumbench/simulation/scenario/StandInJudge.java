package org.rumbench.simulation.scenario;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.Fence;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.simulation.ScaledOptions;
import org.rumbench.simulation.SimCluster;

/// Two of three replicas are off, and two nodes stand in for them. These lose their power at the moment in which the client
/// learns that its write is done; once everybody is back, the two replicas have to hold it. Found by name, as [SeedJudge] is.
public final class StandInJudge implements LongFunction<List<Violation>> {
  private static final long LIMIT_NANOS = 30_000_000_000L;
  private static final long CONNECTED_NANOS = 1_000_000_000;
  private static final int NODES = 5;
  private static final String KEY = "key";
  private static final String VALUE = "value";

  private final @Nullable WatchedEngine[] engines = new @Nullable WatchedEngine[NODES];

  @Override
  public List<Violation> apply(long seed) {
    ClusterConfig config = ClusterConfig.defaults().withSloppyQuorums(true).withVirtualNodes(8).withThreads(0, 1);
    EngineFactory design = ServiceLoader.load(EngineFactory.class, StandInJudge.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get).filter(each -> each.name().equals("bitcask")).findFirst().orElseThrow();
    ReplicaSpec replica =
        new ReplicaSpec(design, ScaledOptions.scaledDown(design), Durability.SYNCED, EngineListener.NONE);
    SimCluster cluster = SimCluster.withReplicas(SimCluster.Spec.of(seed, NODES, config, replica), id -> new ReplicaSpec(
        new WatchedFactory(design, new EngineFaults(Entropy.of(0).stream("no faults")),
            (_, _, _) -> {}, engine -> engines[id] = engine),
        replica.options(), replica.durability(), replica.listener()));
    cluster.powerOnAll();
    cluster.awaitWhole(LIMIT_NANOS);

    Ring ring = Ring.of(cluster.view(), config.virtualNodes(), config.quorums().replicas());
    UnsafeBuffer key = new UnsafeBuffer(KEY.getBytes(StandardCharsets.US_ASCII));
    int[] replicas = ring.preferences(ring.partitionOf(KeyHash.of(key, 0, key.capacity())));
    int[] absent = Arrays.copyOf(replicas, 2);
    int[] standIns =
        IntStream.range(0, NODES).filter(id -> Arrays.stream(replicas).noneMatch(each -> each == id)).toArray();
    Arrays.stream(absent).forEach(cluster::powerCut);
    await(cluster, () -> Arrays.stream(absent).allMatch(id -> isDownForAll(cluster, id)));
    write(cluster, key);
    Arrays.stream(standIns).forEach(cluster::powerCut);

    cluster.runtime().runFor(cluster.spec().noticeNanos());
    Arrays.stream(standIns).forEach(cluster::powerOn);
    Arrays.stream(absent).forEach(cluster::powerOn);
    cluster.awaitWhole(LIMIT_NANOS);
    await(cluster, () -> IntStream.range(0, NODES).mapToObj(cluster::node)
        .allMatch(node -> node != null && node.metrics().hints().waitingBytes() == 0));
    return missing(absent);
  }

  private static void await(SimCluster cluster, BooleanSupplier condition) {
    if (!cluster.runtime().runUntil(condition, LIMIT_NANOS)) {
      throw new IllegalStateException("what the run waits for does not happen");
    }
  }

  private static boolean isDownForAll(SimCluster cluster, int id) {
    return IntStream.range(0, NODES).mapToObj(cluster::node)
        .allMatch(node -> node == null || node.health(id) == Health.DOWN);
  }

  /// Returns at the moment in which the client has its answer.
  private static void write(SimCluster cluster, UnsafeBuffer key) {
    Environment environment = cluster.runtime().environment("client");
    ClientOperation put = new ClientOperation();
    UnsafeBuffer value = new UnsafeBuffer(VALUE.getBytes(StandardCharsets.US_ASCII));
    put.put(key, 0, key.capacity(), value, 0, value.capacity());
    List<Outcome> outcomes = new ArrayList<>();
    environment.scheduler().execute(() -> {
      ClusterClient client =
          new ClusterClient(cluster.spec().config(), cluster.view(), environment, cluster.network().endpoint("client"));
      environment.scheduler().schedule(
          CONNECTED_NANOS, () -> client.submit(put.quorum(3), ended -> outcomes.add(ended.outcome())));
    });
    await(cluster, () -> !outcomes.isEmpty());
    if (outcomes.getFirst() != Outcome.OK) {
      throw new IllegalStateException("the write ended as " + outcomes + ": " + put.text());
    }
  }

  private List<Violation> missing(int[] replicas) {
    List<Violation> missing = new ArrayList<>();
    for (int id : replicas) {
      WatchedEngine engine = engines[id];
      Copy copy = engine == null ? null : engine.copy(id, KEY, Fence.NONE);
      if (copy == null || !copy.value().equals(VALUE)) {
        missing.add(new Violation("handed back", "node " + id + " holds " + copy, List.of()));
      }
    }
    return missing;
  }
}
