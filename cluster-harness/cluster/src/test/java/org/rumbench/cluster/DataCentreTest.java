package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.cluster.ConsistencyLevel.EACH_QUORUM;
import static org.rumbench.cluster.ConsistencyLevel.LOCAL_QUORUM;
import static org.rumbench.cluster.ConsistencyLevel.QUORUM;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.VersionMode;

/// Three replicas in each of two data centres: even nodes and the client are in dc-1, odd nodes in dc-2.
class DataCentreTest {
  private static final long SECOND = 1_000_000_000L;
  private static final UnsafeBuffer KEY = TestCluster.buffer("key");
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults().withVirtualNodes(4).withReplicasPerDataCentre(Map.of("dc-1", 3, "dc-2", 3));

  private static Consumer<ClientOperation> put(String value, ConsistencyLevel level) {
    return TestCluster.put("key", value, 0).andThen(operation -> operation.overwriting().at(level));
  }

  private static Consumer<ClientOperation> get(ConsistencyLevel level) {
    return operation -> operation.get(KEY, 0, KEY.capacity()).at(level);
  }

  private static Consumer<ClientOperation> scan(ConsistencyLevel level) {
    return operation -> operation.scan(KEY, 0, 0, 10).at(level);
  }

  private static void pause(TestCluster cluster, long seconds, int... ids) {
    IntStream.of(ids).forEach(id -> cluster.runtime.pause("node-" + id, seconds * SECOND));
  }

  private static long coordinatedIn(TestCluster cluster, int centre) {
    return cluster.nodes.stream().filter(node -> node.id() % 2 == centre - 1).map(node -> node.metrics().coordinator())
        .mapToLong(metrics -> metrics.reads() + metrics.writes() + metrics.scans()).sum();
  }

  /// The remote nodes hang but are not suspected yet, and their backlog exceeds the backpressure window.
  @ParameterizedTest
  @EnumSource
  void localRequestsNeverWaitForTheOtherDataCentre(VersionMode mode) {
    TestCluster cluster = TestCluster.start(CONFIG.withVersionMode(mode).withReads(ReadRepair.BLOCKING, false), 8);
    pause(cluster, 1, 1, 3, 5, 7);
    for (int i = 0; i < 100; i++) {
      long beginNanos = cluster.runtime.nanos();
      assertThat(cluster.await(put("v" + i, LOCAL_QUORUM)).outcome()).isEqualTo(Outcome.OK);
      assertThat(cluster.await(get(LOCAL_QUORUM)).value()).isEqualTo("v" + i);
      assertThat(cluster.await(scan(LOCAL_QUORUM)).records()).containsExactly("key=v" + i);
      assertThat(cluster.runtime.nanos() - beginNanos).isLessThan(SECOND / 200);
    }
    cluster.runtime.runFor(3 * SECOND);
    assertThat(cluster.await(get(LOCAL_QUORUM).andThen(get -> get.via(1))).value()).isEqualTo("v99");
  }

  @ParameterizedTest
  @EnumSource
  void remoteReplicasDoNotMakeUpForFailingLocalOnes(VersionMode mode) {
    TestCluster cluster = TestCluster.start(CONFIG.withVersionMode(mode), 6);
    cluster.engine(0).isFailing = true;
    cluster.engine(2).isFailing = true;
    for (var request : List.of(put("value", LOCAL_QUORUM), get(LOCAL_QUORUM), scan(LOCAL_QUORUM))) {
      assertThat(cluster.await(request).outcome()).isIn(Outcome.FAILED, Outcome.UNAVAILABLE);
    }
    assertThat(cluster.await(get(QUORUM)).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void hedgesStayLocal() {
    TestCluster cluster = TestCluster.start(CONFIG, 6);
    List<Integer> asked = new ArrayList<>();
    IntStream.range(0, 6).forEach(id -> cluster.engine(id).cost = () -> asked.add(id));
    cluster.runtime.pause("node-0", SECOND / 2);
    cluster.runtime.pause("node-2", SECOND / 2);
    Stream.generate(() -> cluster.submit(get(LOCAL_QUORUM))).limit(6).toList()
        .forEach(get -> assertThat(cluster.await(get).outcome()).isEqualTo(Outcome.OK));
    assertThat(asked).containsOnly(0, 2, 4);
  }

  @Test
  void eachQuorumNeedsAMajorityInBoth() {
    TestCluster cluster = TestCluster.start(CONFIG, 6);
    var requests = List.of(put("value", EACH_QUORUM), get(EACH_QUORUM), scan(EACH_QUORUM));
    cluster.stop(1);
    requests.forEach(request -> assertThat(cluster.await(request).outcome()).isEqualTo(Outcome.OK));
    cluster.stop(3);
    requests.forEach(request -> assertThat(cluster.await(request).outcome()).isEqualTo(Outcome.UNAVAILABLE));
    assertThat(cluster.await(get(QUORUM)).value()).isEqualTo("value");
  }

  @Test
  void aClientFailsOverWithItsPendingRequestsAndReturns() {
    TestCluster cluster = TestCluster.start(CONFIG, 6);
    cluster.await(put("before", EACH_QUORUM));
    pause(cluster, 5, 0, 2, 4);
    Stream.of(put("during", LOCAL_QUORUM), get(LOCAL_QUORUM), scan(LOCAL_QUORUM)).map(cluster::submit).toList()
        .forEach(pending -> assertThat(cluster.await(pending).outcome()).isEqualTo(Outcome.OK));
    assertThat(coordinatedIn(cluster, 2)).isEqualTo(3);
    cluster.runtime.runFor(7 * SECOND);
    assertThat(cluster.await(get(LOCAL_QUORUM)).value()).isEqualTo("during");
    assertThat(coordinatedIn(cluster, 2)).isEqualTo(3);
  }

  @Test
  void aSessionDoesNotReadBackwardsInAnotherDataCentre() {
    TestCluster cluster = TestCluster.start(CONFIG, 6);
    Session session = new Session();
    IntStream.of(1, 3, 5).forEach(id -> cluster.network.lose("node-0", "node-" + id));
    cluster.await(put("value", LOCAL_QUORUM).andThen(put -> put.via(0).in(session)));
    cluster.client().setDataCentre("dc-2");
    assertThat(cluster.await(get(LOCAL_QUORUM))).returns(Outcome.OK, TestCluster.Result::outcome)
        .returns(0L, TestCluster.Result::version);
    assertThat(cluster.await(get(LOCAL_QUORUM).andThen(get -> get.in(session))).outcome())
        .isEqualTo(Outcome.UNAVAILABLE);
    assertThatThrownBy(() -> cluster.client().setDataCentre("dc-3")).hasMessageContaining("known: dc-2, dc-1");
  }

  @Test
  void fallbackNodesAreLocal() {
    TestCluster cluster = TestCluster.start(CONFIG.withSloppyQuorums(true), 8);
    cluster.stop(0);
    cluster.stop(2);
    cluster.runtime.runFor(SECOND);
    pause(cluster, 5, 1, 3, 5, 7);
    for (int i = 0; i < 30; i++) {
      assertThat(cluster.await(TestCluster.put("key" + i, "value", 0).andThen(put -> put.at(LOCAL_QUORUM))).outcome())
          .isEqualTo(Outcome.OK);
    }
  }
}
