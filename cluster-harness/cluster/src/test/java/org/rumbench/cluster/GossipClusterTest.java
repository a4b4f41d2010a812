package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.node.Node;

class GossipClusterTest {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final ClusterConfig GOSSIP = ClusterConfig.defaults().withHeartbeats(Heartbeats.GOSSIP);

  private static TestCluster start(ClusterConfig config, int nodes) {
    TestCluster cluster = TestCluster.start(config, nodes);
    cluster.runtime.runFor(3 * SECOND_NANOS);
    return cluster;
  }

  private static long framesInTenSeconds(TestCluster cluster) {
    Node node = cluster.nodes.getFirst();
    long before = node.metrics().traffic().framesSent();
    cluster.runtime.runFor(10 * SECOND_NANOS);
    return node.metrics().traffic().framesSent() - before;
  }

  @Test
  void anIdleNodeSendsToThreePeersAndItsClient() {
    assertThat(framesInTenSeconds(start(ClusterConfig.defaults(), 12))).isEqualTo(40 * (11 + 1));
    assertThat(framesInTenSeconds(start(GOSSIP, 12))).isBetween(40L * (3 + 1), 40L * (3 + 1) + 10);
  }

  @Test
  void aHungNodeIsDownEverywhereAndSuspectsNobodyAfterwards() {
    TestCluster cluster = start(GOSSIP, 12);
    cluster.runtime.pause("node-11", 10 * SECOND_NANOS);
    cluster.runtime.runFor(4 * SECOND_NANOS);
    assertThat(cluster.nodes.subList(0, 11)).allMatch(node -> node.health(11) == Health.DOWN && !node.isLive(11));

    Node hung = cluster.nodes.getLast();
    assertThat(cluster.runtime.runUntil(
        () -> cluster.nodes.stream().anyMatch(node -> !hung.isLive(node.id())), 7 * SECOND_NANOS)).isFalse();
    assertThat(cluster.nodes).allMatch(node -> node.health(11) == Health.UP && node.isLive(11));
  }

  @Test
  void routingAndHintsFollowABrokenLinkWhileThePeersCounterAdvances() {
    TestCluster cluster = start(GOSSIP, 3);
    var client = cluster.clientOf(0);
    cluster.network.lose("node-0", "node-2");
    cluster.network.lose("node-2", "node-0");
    for (int i = 0; i < 10; i++) {
      cluster.submitTo(0, client, TestCluster.put("key" + i, "value", 0));
    }
    cluster.runtime.runFor(3 * SECOND_NANOS);

    assertThat(cluster.nodes.get(0).isLive(2)).isFalse();
    assertThat(cluster.nodes.get(0).health(2)).isEqualTo(Health.SUSPECT);
    assertThat(cluster.nodes.get(0).owes(2)).isTrue();
    assertThat(cluster.nodes.get(1).health(2)).isEqualTo(Health.UP);
  }
}
