package org.rumbench.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.TestCluster;
import org.rumbench.cluster.TestEngine;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;

/// Nodes that start with other directories, settings or addresses than the cluster knows.
class RestartTest {
  private static final ClusterConfig CONFIG = ClusterConfig.defaults().withVirtualNodes(8);
  private static final long SECOND = 1_000_000_000L;

  private final TestCluster cluster = TestCluster.start(CONFIG, 3);

  private static Member at(int id, int port) {
    return Member.of(id, new NodeAddress("node-" + id, port));
  }

  /// Starts the first of `known`, and gives it time to meet the others.
  private Node start(ClusterConfig config, MemoryMedium disk, List<NodeAddress> seeds, Member... known) {
    String owner = "node-" + known[0].id();
    Environment environment = cluster.runtime.environment(owner);
    Node node = new Node(known[0].id(), config, new ClusterView(1, List.of(known)), environment,
        cluster.network.of(owner), disk.open(environment), new TestEngine.Factory().spec(), Lanes.inline());
    node.joinThrough(seeds, -1);
    environment.scheduler().execute(node::start);
    cluster.runtime.runFor(10 * SECOND);
    return node;
  }

  private MemoryMedium backUp(int id) {
    MemoryMedium backup = new MemoryMedium();
    Environment environment = cluster.runtime.environment("backup");
    try (Storage from = cluster.media.get(id).open(environment); Storage to = backup.open(environment)) {
      for (String name : from.sub("node").list()) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) from.sub("node").lengthBytes(name)]);
        from.sub("node").open(name, IoPurpose.HARNESS).read(0, bytes, 0, bytes.capacity(), IoPurpose.HARNESS);
        to.sub("node").create(name, IoPurpose.HARNESS).append(bytes, 0, bytes.capacity());
      }
    }
    return backup;
  }

  @Test
  void aBackupIsRefusedAtEveryStartAndTheRealDirectoryStillServes() {
    cluster.stop(1);
    MemoryMedium backup = backUp(1);
    cluster.nodes.set(1, start(CONFIG, cluster.media.get(1), List.of(), at(1, 1)));
    cluster.stop(1);
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThat(start(CONFIG, backup, List.of(), at(1, 1)).failure()).hasMessageContaining("older or empty directory");
    }
    start(CONFIG, cluster.media.get(1), List.of(), at(1, 1));
    assertThat(cluster.await(TestCluster.put("key", "value", 3)).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void membersAndJoiningNodesRefuseOtherSettings() {
    cluster.stop(1);
    Map.of(CONFIG.withVersionMode(VersionMode.VECTOR_CLOCKS), "set version.mode=last-write-wins",
        CONFIG.withQuorums(2, 1, 2), "set cluster.replicas=3").forEach((config, advice) -> {
          assertThat(start(config, cluster.media.get(1), List.of(), at(1, 1)).failure()).hasMessageEndingWith(advice);
          assertThat(start(config, new MemoryMedium(), List.of(at(0, 1).address()), at(3, 1)).joined().failure())
              .hasMessageEndingWith(advice);
        });
    assertThat(cluster.nodes.getFirst().topology().epoch()).isOne();
  }

  @Test
  void firstMembersMustAgreeAndCanBeStartedAgainWhenTheyDo() {
    ClusterConfig pair = CONFIG.withQuorums(2, 1, 2);
    List<MemoryMedium> disks = List.of(new MemoryMedium(), new MemoryMedium());
    Node first = start(pair, disks.get(0), List.of(), at(7, 1), at(8, 1));
    assertThat(first.state()).isEqualTo(NodeState.STARTING);
    start(pair.withVirtualNodes(9), disks.get(1), List.of(), at(8, 1), at(7, 1));
    assertThat(first.failure()).hasMessageStartingWith("node 7 and node 8 differ in");
    start(pair, disks.get(0), List.of(), at(7, 1), at(8, 1));
    assertThat(start(pair, disks.get(1), List.of(), at(8, 1), at(7, 1)).state()).isEqualTo(NodeState.SERVING);
  }

  @Test
  void aClientInAnotherVersionModeIsRefused() {
    ClusterClient client = new ClusterClient(CONFIG.withVersionMode(VersionMode.VECTOR_CLOCKS),
        cluster.nodes.getFirst().topology().view(), cluster.runtime.environment("other"), cluster.network.of("other"));
    cluster.runtime.runFor(SECOND);
    ClientOperation put = new ClientOperation();
    TestCluster.put("key", "value", 0).accept(put);
    client.submitFromOutside(put, _ -> {});
    cluster.runtime.runFor(SECOND);
    assertThat(put.text()).endsWith("set version.mode=last-write-wins");
    assertThat(cluster.get("key").value()).isNull();
  }

  @Test
  void nodesAndClientsFindTwoNodesThatMovedAtOnce() {
    cluster.stop(0);
    cluster.stop(1);
    Node first = start(CONFIG, cluster.media.get(0), List.of(), at(0, 2));
    start(CONFIG, cluster.media.get(1), List.of(), at(1, 2));
    assertThat(List.of(0, 1, 2)).allMatch(first::isLive).allMatch(cluster.nodes.get(2)::isLive);
    assertThat(cluster.client().isConnected()).isTrue();
  }

  @Test
  void aJoiningNodeGivesUpOnSeedsThatDoNotAnswer() {
    Node node = start(CONFIG, new MemoryMedium(), List.of(at(0, 9).address()), at(3, 1));
    cluster.runtime.runFor(25 * SECOND);
    assertThat(node.joined().failure()).hasMessageStartingWith("no member of cluster rumbench answers at [node-0:9]");
  }
}
