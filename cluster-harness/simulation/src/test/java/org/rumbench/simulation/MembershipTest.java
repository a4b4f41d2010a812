package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.simulation.ChangingCluster.PLAIN;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;

/// Nodes join, leave and are replaced while the cluster serves.
class MembershipTest {
  /// A transfer of a hundred records takes seconds.
  private static final ClusterConfig SLOW = PLAIN.withRepair(new RepairConfig(0, 1_024, 64, 256));

  private static ChangingCluster loaded(ClusterConfig config, int nodes) {
    ChangingCluster test = new ChangingCluster(config, nodes, Seeds.one(1));
    test.load(100);
    return test;
  }

  @ParameterizedTest
  @EnumSource(VersionMode.class)
  void writesDuringChangesSucceedAndSurvive(VersionMode mode) {
    ChangingCluster test = loaded(PLAIN.withVersionMode(mode), 3);
    SimCluster cluster = test.cluster;
    List<Supplier<MembershipChange>> changes =
        List.of(cluster::join, () -> cluster.leave(0), () -> cluster.replace(1), () -> cluster.replace(2));
    for (Supplier<MembershipChange> begin : changes) {
      MembershipChange change = begin.get();
      for (int i = 0; i < 100 && !change.done().isDone(); i++) {
        test.load(1);
      }
      test.finish(change);
      test.awaitWhole();
    }
    test.restartAll();
    assertThat(cluster.layout().activeIds()).containsExactly(3, 4, 5);
    test.assertReadable(2);
  }

  @Test
  void readModifyWritesDuringAJoinMakeNoSiblings() {
    ChangingCluster test = loaded(PLAIN.withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 3);
    MembershipChange join = test.cluster.join();
    int duringMove = 0;
    for (int i = 0; i < 200; i++) {
      DottedVersions found = test.ask(ChangingCluster.get("key" + i % 4), ClientOperation::found);
      assertThat(found.siblings()).hasSize(1);
      test.put("key" + i % 4, put -> put.after(found.context()));
      duringMove += test.cluster.layout().isChanging() ? 1 : 0;
    }
    assertThat(duringMove).isPositive();
    test.finish(join);
    test.assertReadable(2);
  }

  /// Each survivor has missed other writes, so neither is enough as a source.
  @Test
  void aReplacementCopiesFromAllOldOwners() {
    ChangingCluster test = loaded(PLAIN, 3);
    for (int away : new int[] {0, 2}) {
      test.cluster.kill(away);
      test.load(30);
      test.cluster.powerOn(away);
      test.awaitWhole();
    }
    test.cluster.loseDisk(1);
    test.finish(test.cluster.replace(1));
    test.restartAll();
    test.assertReadable(2);
  }

  @Test
  void aReplacementRepeatsNoDot() {
    ChangingCluster test = loaded(PLAIN.withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 3);
    test.put("blind", put -> put.via(1));
    test.cluster.loseDisk(1);
    test.finish(test.cluster.replace(1));
    test.awaitWhole();
    test.put("blind", put -> put.via(3));
    List<Sibling> siblings = test.ask(ChangingCluster.get("blind").quorum(3), ClientOperation::siblings);
    assertThat(siblings).hasSize(2).flatMap(Sibling::dots).map(dot -> dot.actor().node()).containsExactly(1, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aTransferResumesAfterEitherEndLosesPower(int victim) {
    ChangingCluster test = loaded(SLOW, 3);
    MembershipChange join = test.cluster.join();
    test.until(() -> test.node(3).metrics().replica().writes() > 0);
    test.cluster.powerCut(victim);
    test.runSeconds(10);
    assertThat(test.node(1).changeProgress()).contains("of nodes [3]; nodes [" + victim + "] are unreachable");
    test.cluster.powerOn(victim);
    test.finish(join);
    test.restartAll();
    test.assertReadable(1);
  }

  @Test
  void aNodeWithoutItsDataDecidesNoRead() {
    ChangingCluster test = loaded(SLOW, 3);
    test.cluster.join();
    test.until(() -> test.node(0).isLive(3));
    test.assertReadable(1);
    assertThat(test.node(3).metrics().replica().writes()).isZero();
  }

  static LongStream seeds() {
    return Seeds.of(4);
  }

  /// Three proposers compete, and power cuts fall into their votes.
  @ParameterizedTest
  @MethodSource("seeds")
  void concurrentJoinsTakeTurns(long seed) {
    ChangingCluster test = new ChangingCluster(PLAIN, 3, seed);
    SimCluster cluster = test.cluster;
    test.load(30);
    test.runSeconds(1);
    Map<Integer, String> decided = new TreeMap<>();
    IntConsumer watch = id -> {
      Topology topology = test.node(id).topology();
      topology.onChange(() -> {
        String layout = topology.epoch() == 0 ? "" : topology.layout().describe();
        assertThat(decided.computeIfAbsent(topology.epoch(), _ -> layout)).isEqualTo(layout);
      });
    };
    List<MembershipChange> joins =
        IntStream.range(0, 3).mapToObj(id -> cluster.join(Site.DEFAULT, -1, List.of(id))).toList();
    IntStream.range(0, 6).forEach(watch);
    RandomStream random = Entropy.of(seed).stream("cuts");
    for (int cut = 0; cut < 8; cut++) {
      int victim = random.nextInt(6);
      // Just after a vote or a view was written.
      LongSupplier written = () -> test.node(victim).metrics().ledger().row(IoPurpose.NODE_METADATA).appendedBytes();
      long before = written.getAsLong();
      cluster.runtime().runUntil(() -> written.getAsLong() > before, ChangingCluster.SECOND);
      cluster.runtime().runFor(1 + random.nextLong(8_000_000));
      cluster.powerCut(victim);
      cluster.powerOn(victim);
      watch.accept(victim);
    }
    joins.forEach(test::finish);
    test.awaitWhole();
    assertThat(cluster.layout().describe()).isEqualTo("epoch 7, nodes [0, 1, 2, 3, 4, 5]");
    test.assertReadable(1);
  }

  @Test
  void theOthersCarryOnWhenAnOldOwnerIsLostDuringAJoin() {
    ChangingCluster test = loaded(SLOW, 4);
    MembershipChange join = test.cluster.join();
    test.until(() -> test.node(1).isLive(4));
    test.cluster.loseDisk(0);
    test.finish(test.cluster.replace(0));
    test.finish(join);
    test.awaitWhole();
    assertThat(test.cluster.layout().activeIds()).containsExactly(1, 2, 3, 4, 5);
    test.assertReadable(1);
  }

  @Test
  void twoLostNodesAreReplacedAndRemoved() {
    ChangingCluster test = loaded(PLAIN.withQuorums(3, 1, 3), 5);
    test.cluster.loseDisk(0);
    test.cluster.loseDisk(1);
    MembershipChange replacement = test.cluster.replace(0);
    test.until(() -> test.cluster.layout().isChanging());
    test.finish(test.cluster.remove(1));
    test.finish(replacement);
    test.awaitWhole();
    test.assertReadable(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAbortedJoinRestoresTheTableAndLosesNothing(boolean isRequested) {
    ChangingCluster test = loaded(SLOW, 3);
    int[][] table = test.cluster.layout().ring().table();
    MembershipChange join = test.cluster.join();
    test.until(() -> test.node(0).isLive(3));
    test.load(20);
    if (isRequested) {
      test.finish(test.cluster.abort());
    } else {
      test.cluster.kill(3);
    }
    assertThatThrownBy(() -> test.finish(join)).hasMessage("the join of node 3 was aborted");
    test.until(() -> test.cluster.node(3) == null);
    assertThat(test.cluster.layout().ring().table()).isDeepEqualTo(table);
    test.assertReadable(2);
  }

  @Test
  void refusedChangesChangeNothing() {
    ChangingCluster test = loaded(PLAIN, 3);
    SimCluster cluster = test.cluster;
    assertThatThrownBy(() -> cluster.leave(1)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("2 nodes for 3 replicas");
    assertThatThrownBy(() -> cluster.leave(7)).hasMessage("node 7 is not a member; the members are [0, 1, 2]");
    assertThatThrownBy(cluster::abort).hasMessage("no membership change is in progress");
    assertThatThrownBy(() -> test.finish(cluster.join(Site.DEFAULT, 1, List.of())))
        .hasMessage("node 1 is running; stop it before it is replaced or removed");
    cluster.kill(1);
    assertThatThrownBy(() -> cluster.replace(2)).hasMessageStartingWith("replacing node 2 needs a majority");
    cluster.kill(2);
    assertThatThrownBy(() -> test.finish(cluster.join()))
        .hasMessageStartingWith("a membership change needs a majority, but node 0 reaches only 1 of 3 members");
    test.restartAll();
    test.runSeconds(10);
    assertThat(cluster.layout().epoch()).isOne();
  }

  /// Nobody dials node 0 any more, and it dials nobody.
  @Test
  void aReplacedNodeThatReturnsStopsItself() {
    ChangingCluster test = loaded(PLAIN, 3);
    test.finish(test.cluster.replace(0));
    test.cluster.powerOn(0);
    Node returned = test.node(0);
    test.until(returned.removed()::isDone);
    assertThat(returned.state()).isEqualTo(NodeState.STOPPED);
  }

  /// With N=1 the hints are the only copies, and some are on the node that leaves.
  @Test
  void hintsFollowTheirPartitions() {
    ClusterConfig sloppy = ClusterConfig.defaults().withVirtualNodes(32).withQuorums(1, 1, 1).withSloppyQuorums(true);
    ChangingCluster test = new ChangingCluster(sloppy, 4, Seeds.one(1));
    test.cluster.loseDisk(0);
    test.runSeconds(2);
    test.load(100);
    assertThat(test.node(1).owes(0)).isTrue();
    MembershipChange replacement = test.cluster.replace(0);
    test.until(() -> test.cluster.layout().isChanging());
    test.finish(test.cluster.leave(1));
    test.finish(replacement);
    test.awaitWhole();
    test.assertReadable(1);
    assertThat(test.node(2).owes(0)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void anEmptyDirectoryNeverServes(int id) {
    ChangingCluster test = loaded(PLAIN.withQuorums(3, 1, 3), 3);
    test.finish(test.cluster.join());
    test.awaitWhole();
    test.cluster.loseDisk(id);
    for (int start = 0; start < 3; start++) {
      test.cluster.layout().activeIds().stream().filter(other -> other != id).forEach(test.cluster::powerCut);
      test.cluster.powerOn(id);
      test.runSeconds(2);
      test.cluster.layout().activeIds().stream().filter(other -> other != id).forEach(test.cluster::powerOn);
      test.until(test.node(id).started()::isDone);
      assertThat(test.node(id).started().failure())
          .hasMessageContaining(id == 3 ? "already used by another directory" : "older or empty directory");
      test.cluster.kill(id);
    }
    test.runSeconds(3);
    test.assertReadable(1);
  }

  /// With siblings one replica is asked first. While that waits for its disk, the leaving node stops.
  @Test
  void writesToAllReplicasStartAgainWhenOneOfThemHasLeft() {
    for (long seed = 1; seed <= 5; seed++) {
      ChangingCluster rig =
          new ChangingCluster(ChangingCluster.PLAIN.withQuorums(3, 1, 3).withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 4, seed);
      rig.cluster.setDiskSlowness(1, 100);
      MembershipChange leave = rig.cluster.leave(0);
      List<String> failures = new ArrayList<>();
      int sent = 0;
      while (!leave.done().isDone()) {
        ByteRegion key = new ByteRegion().wrapText("key" + sent++);
        rig.client.submitFromOutside(new ClientOperation().put(key.buffer(), 0, key.length(), key.buffer(), 0, 1).via(1),
            ended -> failures.addAll(ended.outcome() == Outcome.OK ? List.of() : List.of(ended.text())));
        rig.cluster.runtime().runFor(1_000_000);
      }
      rig.runSeconds(5);

      assertThat(failures).as("seed %d", seed).isEmpty();
    }
  }
}
