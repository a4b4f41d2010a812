package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;

class SloppyQuorumTest {
  private static final long SECOND = 1_000_000_000;
  private static final int NODES = 5;
  private static final ClusterConfig STRICT =
      ClusterConfig.defaults().withVirtualNodes(4).withReads(ReadRepair.NONE, false);
  static final ClusterConfig SLOPPY = STRICT.withSloppyQuorums(true);

  /// The replicas of a key, the first of the preference list first.
  static int[] replicasOf(String key) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < NODES; id++) {
      members.add(Member.of(id, new NodeAddress("node-" + id, 1)));
    }
    Ring ring = Ring.of(new ClusterView(1, members), 4, 3);
    return ring.preferences(ring.partitionOf(KeyHash.of(TestCluster.buffer(key), 0, key.length())));
  }

  private static void stop(TestCluster cluster, int... ids) {
    for (int id : ids) {
      cluster.stop(id);
    }
    cluster.runtime.runFor(SECOND);
    for (Node node : cluster.nodes) {
      boolean isStopped = Arrays.stream(ids).anyMatch(id -> id == node.id());
      for (int id : ids) {
        assertThat(isStopped ? Health.DOWN : node.health(id)).isEqualTo(Health.DOWN);
      }
    }
  }

  private static void startAgain(TestCluster cluster, int... ids) {
    for (int id : ids) {
      cluster.nodes.set(id, cluster.startNode(id, 2, cluster.media.get(id)));
    }
    cluster.heal();
    cluster.runtime.runFor(2 * SECOND);
  }

  @Test
  void standInsCountWhereStrictQuorumsFail() {
    int[] replicas = replicasOf("key");
    TestCluster strict = TestCluster.start(STRICT, NODES);
    stop(strict, replicas[0], replicas[1]);
    assertThat(strict.put("key", "value").outcome()).isEqualTo(Outcome.UNAVAILABLE);

    TestCluster sloppy = TestCluster.start(SLOPPY, NODES);
    assertThat(sloppy.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    stop(sloppy, replicas[0], replicas[1]);
    assertThat(sloppy.await(TestCluster.put("key", "value", 3)).outcome()).isEqualTo(Outcome.OK);
    assertThat(sloppy.get("key", 3).value()).isEqualTo("value");
    assertThat(sloppy.nodes.stream().mapToLong(node -> node.metrics().hints().kept()).sum()).isEqualTo(2);

    startAgain(sloppy, replicas[0], replicas[1]);
    assertThat(sloppy.held(replicas[0], "key")).isEqualTo("value");
    assertThat(sloppy.held(replicas[1], "key")).isEqualTo("value");
    assertThat(sloppy.nodes.stream().mapToLong(node -> node.metrics().hints().waitingBytes()).sum()).isZero();
  }

  /// All replicas are gone: what was written since is found, and what was written before is not called absent.
  @Test
  void standInsAloneAnswerOnlyWhatTheyKeep() {
    int[] replicas = replicasOf("key");
    String other = IntStream.range(0, 1_000).mapToObj(i -> "other" + i)
        .filter(key -> Arrays.equals(replicasOf(key), replicas)).findFirst().orElseThrow();
    TestCluster cluster = TestCluster.start(SLOPPY, NODES);
    cluster.put("key", "old");
    cluster.put(other, "old");
    cluster.stop(replicas[0]);
    cluster.stop(replicas[1]);
    cluster.runtime.runFor(SECOND);
    cluster.stop(replicas[2]);
    cluster.runtime.runFor(SECOND);
    assertThat(cluster.put("key", "new").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key").value()).isEqualTo("new");
    assertThat(cluster.delete("key").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key").value()).isNull();
    assertThat(cluster.get(other).outcome()).isEqualTo(Outcome.UNAVAILABLE);
    assertThat(cluster.get(other).text()).contains("fallback node");
  }

  @Test
  void whoeverOneNodeAloneDoesNotReachGetsNoStandIn() {
    int[] replicas = replicasOf("key");
    TestCluster cluster = TestCluster.start(SLOPPY, NODES);
    cluster.network.lose("node-" + replicas[0], "node-" + replicas[1]);
    cluster.network.lose("node-" + replicas[1], "node-" + replicas[0]);
    cluster.runtime.runFor(3 * SECOND);
    assertThat(cluster.nodes.get(replicas[0]).health(replicas[1])).isEqualTo(Health.SUSPECT);
    assertThat(cluster.nodes.get(replicas[2]).health(replicas[1])).isEqualTo(Health.UP);
    for (int i = 0; i < 10; i++) {
      assertThat(cluster.put("key", "value" + i).outcome()).isEqualTo(Outcome.OK);
    }
    cluster.heal();
    cluster.runtime.runFor(2 * SECOND);
    for (int replica : replicas) {
      assertThat(cluster.held(replica, "key")).isEqualTo("value9");
    }
  }

  /// A stand-in that has restarted does not know what it kept before, and does not say that there is nothing.
  @Test
  void standInsThatHaveRestartedSayWhatTheyDoNotKnow() {
    int[] replicas = replicasOf("key");
    TestCluster cluster = TestCluster.start(SLOPPY, NODES);
    stop(cluster, replicas);
    cluster.put("key", "value");
    for (int id = 0; id < NODES; id++) {
      int standIn = id;
      if (Arrays.stream(replicas).noneMatch(replica -> replica == standIn)) {
        cluster.stop(standIn);
        cluster.nodes.set(standIn, cluster.startNode(standIn, 2, cluster.media.get(standIn)));
      }
    }
    cluster.runtime.runFor(3 * SECOND);
    assertThat(cluster.get("key").outcome()).isEqualTo(Outcome.UNAVAILABLE);
    startAgain(cluster, replicas);
    assertThat(cluster.get("key", 3).value()).isEqualTo("value");
  }

  /// The hints are the only copies. All clocks jump past the hints' age limit, or back.
  @ParameterizedTest
  @ValueSource(longs = {4, -4})
  void hintsThatCountedForTheQuorumAreNeverDropped(long hours) {
    int[] replicas = replicasOf("key");
    TestCluster cluster = TestCluster.start(SLOPPY, NODES);
    stop(cluster, replicas);
    assertThat(cluster.put("key", "value").outcome()).isEqualTo(Outcome.OK);
    IntStream.range(0, NODES).forEach(id -> cluster.runtime.setWallClock("node-" + id, hours * 3_600_000, 0));
    startAgain(cluster, replicas);
    IntStream.range(0, NODES).forEach(id -> cluster.runtime.setWallClock("node-" + id, 0, 0));
    cluster.runtime.runFor(SECOND);
    assertThat(cluster.get("key").value()).isEqualTo("value");
  }
}
