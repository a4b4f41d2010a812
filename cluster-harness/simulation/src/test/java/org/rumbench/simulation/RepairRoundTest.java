package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;

/// What a repair or a transfer promises when it reports that it is complete, and that it says when it is not.
final class RepairRoundTest {
  private static final long SECOND = RepairRig.SECOND;
  private static final int KEYS = 200;
  private static final ClusterConfig SMALL =
      ClusterConfig.defaults().withVirtualNodes(2).withRepair(RepairConfig.DEFAULT.withLeaves(64));
  /// A pass over [#KEYS] keys and versions, 19 bytes each, takes a second.
  private static final ClusterConfig SLOW = SMALL.withRepair(new RepairConfig(0, 19 * KEYS, 64, 1 << 20));

  static Stream<String> designs() {
    return Designs.real().stream().map(EngineFactory::name);
  }

  /// Nodes 0 and 1 hold keys that node 2 lacks.
  private static RepairRig withEmptyNode(String design, ClusterConfig config) {
    RepairRig rig = new RepairRig(1, design, 3, config, Durability.NONE);
    IntStream.range(0, KEYS).forEach(key -> rig.write(key, 1, key % 5 == 0, 0, 1));
    rig.drain();
    return rig;
  }

  @Test
  void anyDivergenceConvergesInOneRoundWithTinyTreesListingsAndQueues() {
    Seeds.of(12).forEach(seed -> {
      RandomGenerator random = Entropy.of(seed).stream("divergence");
      List<String> designs = designs().toList();
      ClusterConfig config = SMALL.withVersionMode(VersionMode.values()[Math.floorMod(seed, 3)])
          .withThreads(random.nextInt(3), 1)
          .withLimits(new ClusterConfig.Limits(2_000, random.nextInt(1, 20), 100, 1_000, SlowReplicas.WAIT))
          .withRepair(new RepairConfig(0, 1 << 30, 1 << random.nextInt(10), 64L << random.nextInt(8)));
      RepairRig rig = new RepairRig(seed, designs.get(random.nextInt(designs.size())), 5, config, Durability.SYNCED);
      Map<Integer, Integer> newest = new HashMap<>();
      for (int version = 1; version < 200; version++) {
        int key = random.nextInt(80);
        ReplicaWrite put = rig.put(key, version);
        put.expiryMillis = random.nextBoolean() ? 0 : Long.MAX_VALUE / 2;
        rig.submit(rig.owners(key)[random.nextInt(3)], put);
        newest.put(key, version);
      }

      assertThat(rig.repair().failures()).as("seed %d", seed).isEmpty();

      List<Map<String, String>> held = IntStream.range(0, 5).mapToObj(rig::records).toList();
      newest.forEach((key, version) ->
          assertThat(IntStream.of(rig.owners(key)).mapToObj(id -> held.get(id).get(RepairRig.key(key))).distinct())
              .as("seed %d", seed).singleElement().asString().contains(key + " in version " + version));
      assertThat(held.stream().mapToInt(Map::size).sum()).as("seed %d", seed).isEqualTo(3 * newest.size());
      assertThat(rig.repair().records()).as("seed %d", seed).isZero();
    });
  }

  @ParameterizedTest
  @MethodSource("designs")
  void aCompleteRepairSurvivesAPowerCutOfAllNodes(String design) {
    RepairRig rig = withEmptyNode(design, SMALL);
    Map<String, String> expected = rig.records(0);

    assertThat(rig.repair().failures()).isEmpty();

    IntStream.range(0, 3).forEach(rig.cluster::powerCut);
    rig.cluster.powerOnAll();
    rig.cluster.awaitWhole(60 * SECOND);
    IntStream.range(0, 3).forEach(id -> assertThat(rig.records(id)).isEqualTo(expected));
  }

  @ParameterizedTest
  @MethodSource("designs")
  void noRoundIsCompleteAfterAFailedFsync(String design) {
    RepairRig rig = withEmptyNode(design, SMALL);
    rig.cluster.setFailingSyncs(2, true);
    assertThat(rig.repair().failures()).anyMatch(line -> line.startsWith("node 2 cannot write"));

    rig.cluster.setFailingSyncs(2, false);
    assertThat(rig.repair().isComplete()).as("even if the trees are equal now").isFalse();
  }

  @Test
  void aRefusedRecordFailsTheRoundButNotTheOtherRecords() {
    RepairRig rig = withEmptyNode("bitcask", SMALL);
    rig.cluster.runtime().setWallClock("node-0", 3_600_000, 0);
    rig.submit(0, rig.put(KEYS, new HybridTime(rig.cluster.runtime().environment("node-0").clock(), 0).next()));

    assertThat(rig.repair().failures()).hasSize(2).allMatch(line -> line.contains("s ahead"));
    assertThat(rig.records(2)).hasSize(KEYS);
  }

  @Test
  void aTransferTakesFromEverySourceAndIsCountedApart() {
    RepairRig rig = withEmptyNode("bitcask", SMALL);
    rig.write(KEYS, 1, false, 0);
    IntStream.range(0, 10).forEach(key -> rig.write(key, 2, true, 1));
    long framesBytes = rig.node(2).metrics().traffic().bytesReceived();

    RepairReport report = rig.end(rig.transfer(2, 0, 1));

    assertThat(report.isComplete()).isTrue();
    List<Long> records = report.exchanges().stream().map(RepairReport.Exchange::records).toList();
    assertThat(records.subList(0, 2)).as("the streams").allMatch(count -> count > KEYS / 3);
    assertThat(records.getLast()).as("tombstones in the share of node 0").isBetween(1L, 9L);
    assertThat(rig.records(2).values()).hasSize(KEYS + 1).filteredOn(each -> each.startsWith("2 TOMBSTONE"))
        .hasSize(10);
    NodeMetrics receiver = rig.node(2).metrics();
    assertThat(receiver.replica().accepted().row(WriteOrigin.TRANSFER).records())
        .isEqualTo(records.stream().mapToLong(Long::longValue).sum());
    assertThat(receiver.transfer().bytesReceived()).isEqualTo(receiver.traffic().bytesReceived() - framesBytes);
    assertThat(rig.sum(node -> node.repair().bytesSent() + node.ledger().row(IoPurpose.REPAIR).readCalls())).isZero();
    assertThat(rig.end(rig.transfer(2)).isComplete()).as("without sources").isTrue();
  }

  /// The fault comes while the trees are built, or while the sources stream.
  @ParameterizedTest
  @CsvSource({"kill,500", "kill,1500", "pause,500", "pause,1500", "cancel,500", "cancel,1500"})
  void anInterruptedTransferSaysSoAndCanBeRetried(String fault, int afterMillis) {
    RepairRig rig = withEmptyNode("bitcask", SLOW);
    List<RepairReport> reports = rig.transfer(2, 0, 1);
    rig.cluster.runtime().runFor(afterMillis * 1_000_000L);
    switch (fault) {
      case "kill" -> {
        rig.cluster.kill(0);
        rig.cluster.powerOn(0);
      }
      case "pause" -> rig.cluster.runtime().pause("node-0", 30 * SECOND);
      default -> rig.on(2, node -> node.antiEntropy().cancelTransfer());
    }

    assertThat(rig.end(reports).isComplete()).isFalse();

    rig.cluster.awaitWhole(60 * SECOND);
    int missing = KEYS - rig.records(2).size();
    RepairReport retry = rig.end(rig.transfer(2, 0, 1));
    assertThat(retry.failures()).isEmpty();
    assertThat(retry.records()).isEqualTo(missing);
    assertThat(reports).hasSize(1);
  }

  /// Node 1's heartbeats still arrive.
  @ParameterizedTest
  @EnumSource(Heartbeats.class)
  void aPeerThatReceivesNothingDoesNotBlockTheRound(Heartbeats heartbeats) {
    RepairRig rig = withEmptyNode("bitcask", SMALL.withHeartbeats(heartbeats));
    rig.cluster.network().clog("node-0", "node-1");
    List<RepairReport> reports = new ArrayList<>();
    rig.on(0, node -> node.antiEntropy().repair(reports::add));

    assertThat(rig.end(reports).failures()).containsExactly("node 0 cannot reach node 1");
    assertThat(rig.records(2)).hasSize(KEYS);
  }

  @Test
  void aLongPassIsNoFailure() {
    RepairReport report = withEmptyNode("bitcask", SMALL.withRepair(new RepairConfig(0, KEYS, 64, 1 << 20))).repair();

    assertThat(report.failures()).isEmpty();
    assertThat(report.durationNanos()).isGreaterThan(30 * SECOND);
  }

  @Test
  void aStoppedLeaderEndsItsRepairAndThePassesOfOthers() {
    RepairRig rig = withEmptyNode("leveled", SLOW);
    rig.on(1, node -> node.replica().flush());
    rig.cluster.runtime().runFor(SECOND);
    List<RepairReport> reports = new ArrayList<>();
    rig.on(0, node -> node.antiEntropy().repair(reports::add));
    rig.cluster.runtime().runFor(SECOND / 100);
    rig.write(1, 2, false, 1);
    rig.drain();
    rig.on(1, node -> node.replica().compactAll());
    rig.cluster.runtime().runFor(SECOND / 10);
    long heldBytes = rig.node(1).metrics().ledger().space().live().logicalBytes();

    rig.on(0, Node::stop);
    rig.cluster.runtime().runFor(SECOND / 10);

    assertThat(rig.end(reports).failures()).containsExactly("node 0 has stopped");
    assertThat(rig.node(1).metrics().ledger().space().live().logicalBytes()).as("the compaction's input is removed")
        .isLessThan(heldBytes * 2 / 3);
  }

  /// All trees differ, as under a write load. With one pair at a time, the ratio would be over 4.
  @Test
  void twiceTheNodesAndDataTakeAboutTwiceAsLong() {
    assertThat(durationNanosWithAllPairsDiffering(8) / durationNanosWithAllPairsDiffering(4)).isLessThan(3);
  }

  private static double durationNanosWithAllPairsDiffering(int nodes) {
    RepairRig rig = new RepairRig(1, "bitcask", nodes, SLOW.withVirtualNodes(16), Durability.NONE);
    for (int key = 0; key < 50 * nodes; key++) {
      for (int owner : rig.owners(key)) {
        rig.write(key, 1 + owner, false, owner);
      }
    }
    RepairReport report = rig.repair();
    assertThat(report.failures()).isEmpty();
    assertThat(report.exchanges()).hasSize(nodes * (nodes - 1));
    return (double) report.durationNanos();
  }

  @Test
  void theThrottleBoundsTheBytesRead() {
    RepairRig rig = withEmptyNode("leveled", SLOW);
    rig.on(0, node -> node.replica().flush());
    rig.cluster.runtime().runFor(SECOND);

    double seconds = rig.end(rig.transfer(2, 0)).durationNanos() / 1e9;

    long readBytes = rig.node(0).metrics().ledger().row(IoPurpose.TRANSFER).requestedBytes();
    assertThat(readBytes / seconds / SLOW.repair().bytesPerSecond()).isBetween(0.5, 1.02);
  }

  @Test
  void theLowestLiveNodeLeadsPeriodicRounds() {
    RepairRig rig = withEmptyNode("bitcask", SMALL.withRepair(new RepairConfig(2_000, 1 << 20, 64, 1 << 20)));
    rig.cluster.runtime().runFor(5 * SECOND - rig.cluster.runtime().nanos());
    assertThat(rig.sum(node -> node.repair().completeRounds())).isEqualTo(2);

    rig.cluster.kill(0);
    rig.write(KEYS, 1, false, 1);
    rig.cluster.runtime().runFor(3 * SECOND);

    assertThat(rig.node(1).metrics().repair().incompleteRounds()).isOne();
    assertThat(rig.records(2)).hasSize(KEYS + 1);
  }

  @Test
  void aRepairDuringAJoinIsNotComplete() {
    RepairRig rig = withEmptyNode("bitcask", SLOW.withVirtualNodes(16));
    MembershipChange join = rig.cluster.join();
    rig.await(() -> rig.node(0).topology().layout().isChanging());
    assertThat(rig.repair().failures()).contains("a membership change or a purge overlapped it");

    rig.await(join.done()::isDone);
    rig.cluster.runtime().runFor(SECOND);
    assertThat(rig.repair().failures()).isEmpty();
  }
}
