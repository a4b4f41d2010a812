package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.simulation.ChangingCluster.PLAIN;
import static org.rumbench.simulation.ChangingCluster.SECOND;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.runtime.Seeds;

/// Membership changes that meet power cuts, partitions and the loss of a local quorum.
class InterruptedChangeTest {
  private static final Map<String, Integer> TWO_CENTRES = Map.of("dc-1", 3, "dc-2", 3);

  /// Only the node that has left, and will never vote again, has stored the final view.
  @Test
  void theLastOfTwoNodesFinishesALeaveAlone() {
    ChangingCluster test = new ChangingCluster(PLAIN.withQuorums(1, 1, 1), 2, Seeds.one(1));
    test.load(20);
    test.cluster.leave(0);
    test.until(() -> test.node(0).topology().layout().isGone(0));
    test.cluster.powerCut(1);
    test.until(() -> test.cluster.node(0) == null);
    test.cluster.powerOn(1);
    test.awaitWhole();
    test.assertReadable(1);
  }

  @Test
  void aMemberThatWasIsolatedDoesNotAbortTheJoinThatWaitedForIt() {
    ChangingCluster test = new ChangingCluster(PLAIN, 3, Seeds.one(1));
    SimNetwork network = test.cluster.network();
    test.load(20);
    MembershipChange join = test.cluster.join();
    test.until(() -> test.node(0).topology().layout().isChanging());
    List.of("node-1", "node-2", "node-3").forEach(peer -> network.clog(peer, "node-0"));
    test.runSeconds(35);
    List.of("node-1", "node-2").forEach(peer -> network.heal(peer, "node-0"));
    test.runSeconds(1);
    network.heal("node-3", "node-0");
    test.finish(join);
    test.assertReadable(1);
  }

  @Test
  void aClientStaysFailedOverWhileItsDataCentreIsRebuilt() {
    ChangingCluster test = new ChangingCluster(PLAIN.withReplicasPerDataCentre(TWO_CENTRES), 6, Seeds.one(1));
    test.load(20);
    test.cluster.loseDisk(0);
    test.cluster.loseDisk(2);
    test.cluster.replace(0);
    test.until(() -> test.node(1).isLive(6));
    test.runSeconds(2);
    test.put("during", put -> put.at(ConsistencyLevel.LOCAL_QUORUM));
    assertThat(test.cluster.layout().joiningId()).isEqualTo(6);
  }

  /// The other data centre hangs. Each local write misses one replica, and no hint or read repair fills the gap.
  @Test
  void localQuorumsServeDuringAJoinAndOverlapAfterIt() {
    ChangingCluster test = new ChangingCluster(PLAIN.withReplicasPerDataCentre(TWO_CENTRES), 6, Seeds.one(1));
    SimCluster cluster = test.cluster;
    MembershipChange join = cluster.join(Site.of(cluster.view().member(0)));
    test.until(() -> test.node(2).isLive(6) && test.node(4).isLive(6));
    List.of(1, 3, 5).forEach(id -> cluster.runtime().pause(SimCluster.owner(id), 5 * SECOND));
    cluster.kill(0);
    long startNanos = cluster.runtime().nanos();
    for (int i = 0; i < 20; i++) {
      test.put("key" + i, put -> put.at(ConsistencyLevel.LOCAL_QUORUM));
    }
    assertThat(cluster.runtime().nanos() - startNanos).isLessThan(SECOND);
    assertThat(cluster.layout().isChanging()).isTrue();
    cluster.powerOn(0);
    test.finish(join);
    test.awaitWhole();
    cluster.kill(2);
    for (String key : test.expected.keySet()) {
      boolean isFound = test.ask(ChangingCluster.get(key).at(ConsistencyLevel.LOCAL_QUORUM), ClientOperation::isFound);
      assertThat(isFound).as(key).isTrue();
    }
  }

  /// With N=1 the hints are the only copies. A joining node would take them along.
  @Test
  void hintsOutliveAnAbortedReplacementOfTheOnlyOwner() {
    ClusterConfig sloppy = ClusterConfig.defaults().withVirtualNodes(8).withQuorums(1, 1, 1).withSloppyQuorums(true);
    ChangingCluster test = new ChangingCluster(sloppy, 3, Seeds.one(1));
    SimCluster cluster = test.cluster;
    cluster.loseDisk(0);
    test.runSeconds(2);
    test.load(40);
    cluster.replace(0);
    test.until(() -> test.node(1).isLive(3));
    cluster.setDiskFull(2, true); // It cannot vote, so the replacement cannot finish.
    test.runSeconds(2);
    List.of(1, 2, 3).forEach(cluster::kill);
    cluster.setDiskFull(2, false);
    List.of(1, 2).forEach(cluster::powerOn);
    test.runSeconds(2);
    test.finish(cluster.abort());
    test.finish(cluster.remove(0));
    test.awaitWhole();
    test.assertReadable(1);
  }
}
