package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.node.NodeMetrics;

/// One replica of three does less than the clients ask for.
@Tag("deep")
class SlowReplicaTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long MILLI = 1_000_000;

  private @Nullable LoopLanes slow;

  /// Three nodes whose engines do 5,000 requests a second each, but node 1's, which takes `costNanos` for one.
  private TestCluster cluster(SlowReplicas slowReplicas, int maxQueued, long costNanos) {
    ClusterConfig config =
        ClusterConfig.defaults().withLimits(new ClusterConfig.Limits(2_000, maxQueued, 65_536, 10_240, slowReplicas))
            .withHints(ClusterConfig.Hints.NONE); // What a replica missed it would get afterwards.
    TestCluster cluster = TestCluster.create(config, 3, 1);
    cluster.lanes = (id, node) -> {
      LoopLanes lanes = new LoopLanes(cluster.runtime.environment("node-" + id + "/lane").scheduler(), node);
      slow = id == 1 ? lanes : slow;
      return lanes;
    };
    cluster.startAll();
    assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 60 * SECOND)).isTrue();
    cluster.runtime.runFor(10 * MILLI);
    for (int id = 0; id < 3; id++) {
      setCost(cluster, id, id == 1 ? costNanos : 200_000);
    }
    return cluster;
  }

  private static void setCost(TestCluster cluster, int id, long nanos) {
    cluster.engine(id).cost = () -> cluster.runtime.charge(nanos);
  }

  private int waiting() {
    return Objects.requireNonNull(slow).waiting();
  }

  /// A closed loop of puts, or of gets, for a time; each key is new.
  private static final class Load {
    final Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    private final TestCluster cluster;
    private final IntFunction<String> keys;
    private final boolean isReading;
    private int next;
    private boolean isOver;

    Load(TestCluster cluster, IntFunction<String> keys, boolean isReading) {
      this.cluster = cluster;
      this.keys = keys;
      this.isReading = isReading;
    }

    Load run(int inFlight, long nanos) {
      for (int i = 0; i < inFlight; i++) {
        ClientOperation operation = new ClientOperation();
        cluster.runtime.deliver("client", 0, "begin", () -> submit(operation));
      }
      cluster.runtime.runFor(nanos);
      isOver = true;
      return this;
    }

    private void submit(ClientOperation operation) {
      UnsafeBuffer key = TestCluster.buffer(keys.apply(next++));
      if (isReading) {
        operation.get(key, 0, key.capacity());
      } else {
        operation.put(key, 0, key.capacity(), key, 0, key.capacity());
      }
      cluster.client().submit(operation, ended -> {
        outcomes.merge(ended.outcome(), 1, Integer::sum);
        if (!isOver) {
          submit(ended);
        }
      });
    }

    int count(Outcome outcome) {
      return outcomes.getOrDefault(outcome, 0);
    }
  }

  private static long applied(NodeMetrics node) {
    return node.replica().accepted().row(WriteOrigin.CLIENT).records();
  }

  @Test
  void clientsAreSlowedDownAndNoReplicaIsSparedWork() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 4_096, MILLI);
    Load load = new Load(cluster, i -> "key" + i, false).run(64, 4 * SECOND);
    assertThat(load.outcomes).containsOnlyKeys(Outcome.OK);
    assertThat(load.count(Outcome.OK)).as("what the slow one does in that time").isBetween(3_600, 5_200);
    cluster.runtime.runFor(5 * SECOND);
    long writes = load.count(Outcome.OK);
    for (int id = 0; id < 3; id++) {
      NodeMetrics node = cluster.nodes.get(id).metrics();
      assertThat(applied(node)).as("node %d", id).isEqualTo(writes);
      assertThat(node.coordinator().unansweredReplicaWrites()).isZero();
    }
    assertThat(cluster.nodes.getFirst().metrics().coordinator().slowReplicaWaits()).isPositive();
    assertThat(cluster.nodes.getFirst().metrics().coordinator().slowReplicaWaitNanos()).isPositive();
  }

  /// The replica does 100 writes a second, and the clients keep as many in flight as it does in a second and a half.
  @Test
  void verySlowReplicaIsNotSparedWork() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 4_096, 10 * MILLI);
    Load load = new Load(cluster, i -> "key" + i, false).run(150, 20 * SECOND);
    assertThat(load.outcomes).containsOnlyKeys(Outcome.OK);
    cluster.runtime.runFor(5 * SECOND);
    assertThat(applied(cluster.nodes.get(1).metrics())).isEqualTo(load.count(Outcome.OK));
  }

  /// One write takes the replica longer than the time limit, so waits last until that.
  @Test
  void waitsThatLastToTheDeadlineCountAsWaits() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 480, 50 * MILLI);
    new Load(cluster, i -> "key" + i, false).run(300, 4 * SECOND);
    cluster.runtime.runFor(5 * SECOND);
    long waits = 0;
    long nanos = 0;
    for (int id = 0; id < 3; id++) {
      waits += cluster.nodes.get(id).metrics().coordinator().slowReplicaWaits();
      nanos += cluster.nodes.get(id).metrics().coordinator().slowReplicaWaitNanos();
    }
    assertThat(nanos / MILLI).as("ms of %d waits", waits).isGreaterThan(waits * 1_000);
  }

  @Test
  void whereNobodyWaitsEveryMissedWriteIsCounted() {
    TestCluster cluster = cluster(SlowReplicas.REFUSE, 512, 10 * MILLI);
    Load load = new Load(cluster, i -> "key" + i, false).run(64, 3 * SECOND);
    assertThat(load.outcomes).containsOnlyKeys(Outcome.OK);
    assertThat(load.count(Outcome.OK)).isGreaterThan(12_000);
    cluster.runtime.runFor(5 * SECOND);
    NodeMetrics node = cluster.nodes.get(1).metrics();
    assertThat(node.replica().refusedWrites()).isPositive();
    assertThat(node.replica().expiredWrites()).isPositive();
    assertThat(applied(node) + node.replica().refusedWrites() + node.replica().expiredWrites())
        .isEqualTo(load.count(Outcome.OK));
  }

  @Test
  void stallShorterThanAWriteMayTakeSparesTheReplicaNothing() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 4_096, 200_000);
    cluster.engine(1).isStalled = true;
    cluster.runtime.deliver("node-1", 3 * SECOND / 2, "unstall", () -> cluster.engine(1).unstall());
    Load load = new Load(cluster, i -> "key" + i, false).run(64, 4 * SECOND);
    assertThat(load.outcomes).containsOnlyKeys(Outcome.OK);
    cluster.runtime.runFor(5 * SECOND);
    assertThat(applied(cluster.nodes.get(1).metrics())).isEqualTo(load.count(Outcome.OK));
  }

  /// Whoever answers nothing at all is not waited for.
  @Test
  void replicaWhoseEngineStandsStillSlowsClientsNoLongerThanAWriteMayTake() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 4_096, 200_000);
    cluster.engine(1).isStalled = true;
    Load load = new Load(cluster, i -> "key" + i, false).run(512, 4 * SECOND);
    assertThat(load.outcomes).containsOnlyKeys(Outcome.OK);
    assertThat(load.count(Outcome.OK)).isGreaterThan(3_000);
  }

  /// After the load has gone nothing is done that nobody waits for any more, so the replica is well again at once.
  @Test
  void queueOfTimedOutRequestsDoesNotOutliveTheOverload() {
    for (boolean isReading : new boolean[] {false, true}) {
      TestCluster cluster = cluster(SlowReplicas.REFUSE, 4_096, 5 * MILLI);
      new Load(cluster, i -> "key" + i, isReading).run(1_024, 3 * SECOND);
      assertThat(waiting()).isLessThanOrEqualTo(4_096);
      int applied = cluster.engine(1).applied;
      cluster.runtime.runFor(3 * SECOND);
      assertThat(waiting()).isZero();
      assertThat(cluster.engine(1).applied - applied).as("executed within their time").isLessThan(600);
      assertThat(new Load(cluster, i -> "after" + i, isReading).run(16, SECOND).outcomes).containsOnlyKeys(Outcome.OK);
    }
  }

  @Test
  void stalledReplicaIsNotAwaitedAgainAfterItsWritesExpire() {
    TestCluster cluster = cluster(SlowReplicas.WAIT, 4_096, 200_000);
    cluster.engine(1).isStalled = true;
    new Load(cluster, i -> "key" + i, false).run(128, SECOND);
    cluster.runtime.runFor(3 * SECOND);
    new Load(cluster, i -> "absent" + i, true).run(1, SECOND); // Any request expires the parked writes.
    long waits = cluster.nodes.getFirst().metrics().coordinator().slowReplicaWaits();
    assertThat(waits).isPositive();
    new Load(cluster, i -> "key" + i, false).run(128, SECOND / 4);
    assertThat(cluster.nodes.getFirst().metrics().coordinator().slowReplicaWaits()).isEqualTo(waits);
  }
}
