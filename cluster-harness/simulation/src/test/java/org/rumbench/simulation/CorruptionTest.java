package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeProblem;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.runtime.JobHandle;

/// A bad block harms its own keys on its own node, until a repair refills them.
@Tag("deep")
final class CorruptionTest {
  private static ChangingCluster loaded(String design, int nodes) {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN, nodes, 1, Designs.named(design));
    IntStream.range(0, 1_500).forEach(i -> rig.put("key" + (1_000 + i), operation -> operation.quorum(3)));
    return rig;
  }

  private static List<String> problems(ChangingCluster rig, int id) {
    return rig.node(id).problems().stream().map(NodeProblem::text).toList();
  }

  private static void compact(ChangingCluster rig, int id) {
    JobHandle compaction = rig.node(id).replica().compactAll();
    rig.until(compaction::isDone);
    compaction.completion().throwIfFailed();
  }

  /// The keys whose read at all replicas fails; every other one must be right.
  private static List<String> refused(ChangingCluster rig) {
    return rig.expected.keySet().stream().filter(key -> {
      List<Boolean> isOk = new ArrayList<>();
      rig.client.submitFromOutside(ChangingCluster.get(key).quorum(3), read -> isOk.add(read.outcome() == Outcome.OK));
      rig.until(() -> !isOk.isEmpty());
      return !isOk.getFirst();
    }).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered"})
  void aRangeIsRefusedAcrossCompactionAndRestartUntilARepairRefillsIt(String design) {
    ChangingCluster rig = loaded(design, 3);
    rig.flip(1, 0.3);
    rig.load(300);
    compact(rig, 1);
    rig.restartAll();

    assertThat(problems(rig, 1)).singleElement().asString().startsWith("has corrupt keys 'key").endsWith("run repair");
    List<String> refused = refused(rig);
    assertThat(refused).hasSizeBetween(1, 300);
    rig.put(refused.getFirst(), operation -> operation);
    rig.put("other", operation -> operation.quorum(3));
    assertThat(rig.cluster.purge()).contains("corrupt");

    RepairReport report = rig.cluster.repair();

    assertThat(report.failures()).isEmpty();
    rig.restartAll();
    assertThat(problems(rig, 1)).isEmpty();
    assertThat(rig.cluster.purge()).isEmpty();
    rig.assertReadable(3);
    rig.assertReadable(1);
  }

  @Test
  void aReplacementNamesTheRangeWithoutAReadQuorumAndWaitsForTheOperator() {
    ChangingCluster rig = loaded("leveled", 3);
    rig.flip(1, 0.3);
    rig.cluster.kill(0);

    MembershipChange replacement = rig.cluster.replace(0);
    rig.runSeconds(60);

    assertThat(replacement.done().isDone()).isFalse();
    Node added = rig.node(replacement.nodeId());
    assertThat(added.changeProgress()).contains("are corrupt on node 1, and only 1 of the 2", "accept");
    assertThat(added.metrics().transfer().incompleteRounds()).as("attempts in a minute").isBetween(2L, 8L);
    rig.cluster.runtime().deliver(SimCluster.owner(added.id()), 0, "accept", () -> assertThat(added.acceptUnreadable()).hasSize(1));
    rig.finish(replacement);
    rig.awaitWhole();
    assertThat(rig.cluster.repair().failures()).isEmpty();
    rig.assertReadable(1);
  }

  @Test
  void aJoinNeedsNoOperatorWhileAReadQuorumHasEveryKey() {
    ChangingCluster rig = loaded("leveled", 3);
    rig.flip(1, 0.3);

    rig.finish(rig.cluster.join());

    rig.awaitWhole();
    assertThat(rig.cluster.repair().failures()).isEmpty();
    rig.assertReadable(1);
  }

  @Test
  void aBlockThatGoesBadDuringARepairIsRefilledWithWhatWasWrittenMeanwhile() {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN.withRepair(new RepairConfig(0, 1_500, 65_536, 32 << 20)), 3, 1);
    IntStream.range(0, 1_500).forEach(i -> rig.put("key" + (1_000 + i), operation -> operation.quorum(3)));
    List<RepairReport> reports = new ArrayList<>();
    rig.cluster.runtime().deliver(SimCluster.owner(0), 0, "repair", () -> rig.node(0).antiEntropy().repair(reports::add));
    rig.runSeconds(1);
    IntStream.range(0, 100).forEach(i -> rig.put("key" + (1_000 + 15 * i) + "x", operation -> operation.quorum(3)));
    rig.flip(1, 0.3);
    assertThat(refused(rig)).isNotEmpty();

    assertThat(rig.cluster.runtime().runUntil(() -> !reports.isEmpty(), 900 * ChangingCluster.SECOND)).isTrue();

    assertThat(reports.getFirst().failures()).isEmpty();
    rig.assertReadable(1);
  }

  @Test
  void aMoveCopiesWhatFollowsACorruptValue() {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN.withQuorums(2, 1, 2), 3, 1, Designs.named("bitcask"));
    rig.load(1_500);
    rig.flip(1, 0.12);
    rig.cluster.kill(0);
    MembershipChange replacement = rig.cluster.replace(0);
    rig.runSeconds(30);
    Node added = rig.node(replacement.nodeId());

    rig.cluster.runtime().deliver(SimCluster.owner(added.id()), 0, "accept", () -> assertThat(added.acceptUnreadable()).hasSize(1));

    rig.finish(replacement);
    rig.awaitWhole();
    rig.cluster.kill(1);
    rig.runSeconds(5);
    assertThat(rig.expected.keySet().stream().filter(key -> !rig.ask(ChangingCluster.get(key), ClientOperation::isFound))).hasSize(1);
  }

  /// Trees hash no values, so the two sources that have the records look alike.
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aMoveTakesFromTheNextSourceWhatOneCannotRead(int corruptId) {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN.withQuorums(4, 1, 2), 4, 1, Designs.named("bitcask"));
    loadWithout(rig, 0, 3);
    rig.flip(corruptId, 0.12);
    BitSet all = new BitSet();
    all.set(0, Ring.of(rig.cluster.view(), ChangingCluster.PLAIN.virtualNodes(), 4).partitionCount());
    List<RepairReport> reports = new ArrayList<>();

    rig.cluster.runtime().deliver(SimCluster.owner(3), 0, "move",
        () -> rig.node(3).antiEntropy().transfer(new TreeMap<>(Map.of(0, all, 1, all, 2, all)), reports::add));
    rig.until(() -> !reports.isEmpty());

    int records = 0;
    try (Cursor cursor = rig.node(3).replica().entries(KeyPredicate.ALL)) {
      while (cursor.next()) {
        records++;
      }
    }
    assertThat(records).isEqualTo(rig.expected.size());
  }

  private static void loadWithout(ChangingCluster rig, int... absentIds) {
    IntStream.of(absentIds).forEach(rig.cluster::kill);
    rig.runSeconds(5);
    rig.load(1_500);
    IntStream.of(absentIds).forEach(rig.cluster::powerOn);
    rig.awaitWhole();
  }

  /// Its pass reads a snapshot, which may show a value that the refill has found to be deleted.
  @Test
  void aSourceThatIsRefilledDuringARoundSendsNoMore() {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN.withRepair(new RepairConfig(0, 1_500, 65_536, 32 << 20)), 3, 1);
    loadWithout(rig, 2);
    rig.flip(0, 0.3);
    assertThat(refused(rig)).isNotEmpty();
    List<RepairReport> reports = new ArrayList<>();
    rig.cluster.runtime().deliver(SimCluster.owner(1), 0, "repair", () -> rig.node(1).antiEntropy().repair(reports::add));
    rig.runSeconds(1);

    Replica source = rig.node(0).replica();
    rig.cluster.runtime().deliver(SimCluster.owner(0), 0, "refill", () -> source.onRefilled(source.corrupt().open()));

    assertThat(rig.cluster.runtime().runUntil(() -> !reports.isEmpty(), 900 * ChangingCluster.SECOND)).isTrue();
    assertThat(reports.getFirst().failures()).anyMatch(line -> line.contains("was refilled by another repair"));
  }

  @Test
  void aRecordFromTheFutureThatMayHideTheLastCopyNeedsTheOperator() {
    RepairRig rig = new RepairRig(1, "leveled", 3, ChangingCluster.PLAIN, Durability.SYNCED);
    rig.write(7, 1, false, 1, 2);
    putAYearAhead(rig);
    rig.cluster.kill(1);

    MembershipChange replacement = rig.cluster.replace(1);

    rig.await(() -> rig.node(replacement.nodeId()).changeProgress().contains("accept"));
    assertThat(rig.node(replacement.nodeId()).changeProgress()).contains(RepairRig.key(7), "dated in the future on node 2");
  }

  private static void putAYearAhead(RepairRig rig) {
    rig.cluster.runtime().setWallClock(SimCluster.owner(2), 365L * 24 * 3_600_000, 0);
    rig.submit(2, rig.put(7, new HybridTime(rig.cluster.runtime().environment(SimCluster.owner(2)).clock(), 0).next()));
    rig.drain();
    rig.cluster.runtime().setWallClock(SimCluster.owner(2), 0, 0);
  }

  @Test
  void aRecordFromTheFutureIsNamedAndHoldsUpNothing() {
    RepairRig rig = new RepairRig(1, "leveled", 3, ClusterConfig.defaults().withPurge(new PurgeConfig(0, 0, true)), Durability.SYNCED);
    putAYearAhead(rig);
    rig.write(8, 1, false, 2);

    RepairReport report = rig.repair();

    assertThat(report.failures()).isEmpty();
    assertThat(report.notes()).singleElement().asString().contains(RepairRig.key(7), "on node 2");
    assertThat(rig.records(0)).containsOnlyKeys(RepairRig.key(8));
    assertThat(rig.node(2).problems()).singleElement().asString().contains("has a record dated");
    assertThat(rig.cluster.purge()).isEmpty();
    MembershipChange join = rig.cluster.join();
    rig.await(join.done()::isDone);
    join.done().throwIfFailed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bitcask", "wisckey"})
  void aDesignThatCannotSkipABlockFailsItsNodeAndIsReplaced(String design) {
    ChangingCluster rig = loaded(design, 3);
    rig.flip(1, 0.3);
    // Until then, WiscKey has the intact block in its cache.
    rig.restartAll();

    assertThat(refused(rig)).isNotEmpty();

    assertThat(rig.node(1).problems()).first().matches(problem -> problem.isFailure() && problem.text().endsWith("replace it"));
    rig.cluster.kill(1);
    rig.finish(rig.cluster.replace(1));
    rig.awaitWhole();
    assertThat(refused(rig)).isEmpty();
  }
}
