package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;

/// One node sends heartbeats but cannot serve: requests must go around it.
class FailoverTest {
  @Test
  void scansAvoidAFailingReplicaWhileOthersCoverItsPartitions() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 5);
    for (int i = 0; i < 20; i++) {
      cluster.put("key" + i, "value");
    }
    cluster.engine(1).isFailing = true;
    for (int coordinator = 0; coordinator < 5; coordinator++) {
      assertThat(cluster.scan("", 100, 2).records()).hasSize(20);
    }
    TestCluster.Result all = cluster.scan("", 100, 3);
    assertThat(all.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(all.text()).contains("scan failed on demand");
  }

  @ParameterizedTest
  @EnumSource
  void aClientLeavesACoordinatorThatDoesNotHearIt(ClientOperation.Kind kind) {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    cluster.network.lose("client", "node-1");
    for (int i = 0; i < 40; i++) {
      TestCluster.Result result = switch (kind) {
        case GET -> cluster.get("key");
        case PUT -> cluster.put("key", "value");
        case DELETE -> cluster.delete("key");
        case SCAN -> cluster.scan("", 1, 0);
      };
      assertThat(result.outcome()).isEqualTo(Outcome.OK);
      cluster.runtime.runFor(100_000_000);
    }
    assertThat(cluster.client().metrics().connected()).isEqualTo(2);
    cluster.heal();
    assertThat(cluster.await(TestCluster.put("key", "value", 0).andThen(put -> put.via(1))).outcome())
        .isEqualTo(Outcome.OK);
  }
}
