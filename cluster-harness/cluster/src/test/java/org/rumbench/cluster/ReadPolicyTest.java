package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.ReadPolicy.Kind;
import org.rumbench.cluster.message.Outcome;

/// One engine of three takes 20 ms for a read, and the others 0.2 ms.
class ReadPolicyTest {
  private static final long MILLI = 1_000_000;
  private static final long SLOW_NANOS = 20 * MILLI;
  private static final int READS = 300;

  private final long[] costNanos = {MILLI / 5, SLOW_NANOS, MILLI / 5};
  private final long[] engineReads = new long[3];

  private TestCluster start(ReadPolicy policy) {
    TestCluster cluster = TestCluster.create(ClusterConfig.defaults().withReads(ReadRepair.ASYNCHRONOUS, policy), 3, 1);
    cluster.lanes = (id, node) -> new LoopLanes(cluster.runtime.environment("node-" + id + "/lane").scheduler(), node);
    cluster.startAll();
    assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 60_000 * MILLI)).isTrue();
    cluster.runtime.runFor(1_000 * MILLI);
    for (int id = 0; id < 3; id++) {
      int nodeId = id;
      cluster.engine(id).cost = () -> {
        engineReads[nodeId]++;
        cluster.runtime.charge(costNanos[nodeId]);
      };
    }
    return cluster;
  }

  /// The pauses keep the slow engine's queue empty.
  private static long p99Nanos(TestCluster cluster, int reads) {
    long[] latencies = new long[reads];
    for (int i = 0; i < reads; i++) {
      long beginNanos = cluster.runtime.nanos();
      assertThat(cluster.get("key" + i).outcome()).isEqualTo(Outcome.OK);
      latencies[i] = cluster.runtime.nanos() - beginNanos;
      cluster.runtime.runFor(SLOW_NANOS + MILLI);
    }
    Arrays.sort(latencies);
    return latencies[reads * 99 / 100];
  }

  private static long extraReads(TestCluster cluster) {
    return cluster.nodes.stream().mapToLong(node -> node.metrics().coordinator().extraReads()).sum();
  }

  @Test
  void askingRWaitsForTheSlowReplica() {
    TestCluster cluster = start(ReadPolicy.of(Kind.ASK_R));
    assertThat(p99Nanos(cluster, READS)).isGreaterThan(SLOW_NANOS);
    assertThat(extraReads(cluster)).isZero();
  }

  @Test
  void askingAllHidesItForOneExtraReadEach() {
    TestCluster cluster = start(ReadPolicy.of(Kind.ASK_ALL));
    assertThat(p99Nanos(cluster, READS)).isLessThan(2 * MILLI);
    assertThat(extraReads(cluster)).isEqualTo(READS);
  }

  @Test
  void aFixedRetryCostsItsOwnDelay() {
    TestCluster cluster = start(new ReadPolicy(Kind.SPECULATIVE, 99, 3_000));
    assertThat(p99Nanos(cluster, READS)).isBetween(3 * MILLI, 4 * MILLI);
    assertThat(extraReads(cluster)).as("one for each read that asked the slow replica").isEqualTo(engineReads[1]);
  }

  @Test
  void aRetryAtAPercentileHidesAReplicaThatTurnsSlow() {
    costNanos[1] = costNanos[0];
    TestCluster cluster = start(new ReadPolicy(Kind.SPECULATIVE, 50, 0));
    long usualNanos = p99Nanos(cluster, 4 * READS);
    costNanos[1] = SLOW_NANOS;
    assertThat(p99Nanos(cluster, READS / 3)).isLessThan(3 * usualNanos);
  }

  @Test
  void choosingByLatencyAvoidsWhicheverReplicaIsSlow() {
    TestCluster cluster = start(ReadPolicy.of(Kind.FASTEST));
    for (int slowId : new int[] {1, 2, 0}) {
      Arrays.setAll(costNanos, id -> id == slowId ? SLOW_NANOS : MILLI / 5);
      long _ = p99Nanos(cluster, READS / 3);
      long readsBefore = engineReads[slowId];
      assertThat(p99Nanos(cluster, READS)).as("with node %d slow", slowId).isLessThan(2 * MILLI);
      assertThat(engineReads[slowId] - readsBefore).as("its probes").isBetween(1L, READS * 2L / 3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void extraReadsAreAllThatEnginesServedBeyondTheQuorums(Kind kind) {
    TestCluster cluster = start(new ReadPolicy(kind, 50, 0));
    long _ = p99Nanos(cluster, 2 * READS);
    assertThat(extraReads(cluster)).isEqualTo(Arrays.stream(engineReads).sum() - 2 * 2 * READS);
  }
}
