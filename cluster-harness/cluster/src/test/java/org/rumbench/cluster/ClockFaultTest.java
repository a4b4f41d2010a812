package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Environment;

/// The wall clocks of clients and nodes are wrong for a while.
class ClockFaultTest {
  private static final ClusterConfig CONFIG = ClusterConfig.defaults();
  private static final long SECOND = 1_000_000_000L;

  /// A second client of the cluster.
  private static final class OtherClient {
    private final TestCluster cluster;
    private final ClusterClient[] client = new ClusterClient[1];

    OtherClient(TestCluster cluster, int nodes, long aheadMillis) {
      this.cluster = cluster;
      List<Member> members = new ArrayList<>();
      for (int id = 0; id < nodes; id++) {
        members.add(Member.of(id, new NodeAddress("node-" + id, 1)));
      }
      ClusterView view = new ClusterView(1, members);
      Environment environment = cluster.runtime.environment("other");
      cluster.runtime.setWallClock("other", aheadMillis, 0);
      cluster.runtime.deliver("other", 0, "client", () ->
          client[0] = new ClusterClient(CONFIG, view, environment, cluster.network.of("other")));
      assertThat(cluster.runtime.runUntil(() -> client[0] != null && client[0].isConnected(), 10 * SECOND)).isTrue();
    }

    Outcome put(String key, String value) {
      List<Outcome> outcomes = new ArrayList<>();
      ClientOperation operation = new ClientOperation();
      TestCluster.put(key, value, 0).accept(operation);
      cluster.runtime.deliver("other", 0, "put", () ->
          client[0].submit(operation, ended -> outcomes.add(ended.outcome())));
      assertThat(cluster.runtime.runUntil(() -> !outcomes.isEmpty(), 10 * SECOND)).isTrue();
      return outcomes.getFirst();
    }
  }

  /// One client at a time, all nodes well: the program starts again on a machine whose clock is 10 s behind.
  @Test
  void acknowledgedWriteOfAClientWhoseClockIsBehindIsNotLost() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    assertThat(cluster.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.runFor(SECOND);
    OtherClient other = new OtherClient(cluster, 3, -10_000);
    assertThat(other.put("key", "new")).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", 3).value()).isEqualTo("new");
  }

  /// A client's clock is 50 s ahead for one put; ten seconds later, all clocks right, another client writes the key.
  @Test
  void clockAheadForAMomentLosesNoLaterWriteOfOthers() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    OtherClient other = new OtherClient(cluster, 3, 0);
    cluster.runtime.setWallClock("client", 50_000, 0);
    assertThat(cluster.put("key", "wrong clock").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(10 * SECOND);
    assertThat(other.put("key", "new")).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", 3).value()).isEqualTo("new");
  }

  /// A clock that runs away in steps below a minute drags the bound along: 66 minutes in 80 puts.
  @Test
  void clockThatRunsAwayIsRefusedInTheEnd() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    OtherClient other = new OtherClient(cluster, 3, 0);
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    for (int step = 1; step <= 80; step++) {
      cluster.runtime.setWallClock("client", 50_000L * step, 0);
      outcomes.merge(cluster.put("key", "ahead").outcome(), 1, Integer::sum);
    }
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(600 * SECOND);
    assertThat(other.put("key", "ten minutes later")).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", 3).value()).as("%s", outcomes).isEqualTo("ten minutes later");
  }

  /// One client. Nodes' clocks are 2 s apart; the client's is 61 s ahead for one put, which one replica takes and two
  /// refuse.
  @Test
  void writeThatOnlySomeReplicasRefusedDoesNotHideLaterOnes() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    cluster.runtime.setWallClock("node-2", 2_000, 0);
    assertThat(cluster.put("key", "before").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.setWallClock("client", 61_000, 0);
    assertThat(cluster.put("key", "refused").outcome()).isEqualTo(Outcome.CLOCK_AHEAD);
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(SECOND);
    assertThat(cluster.put("key", "after").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", 3).value()).isEqualTo("after");
  }

  /// The clocks of all nodes are equal; what they hold differs, and so what they refuse. The client's clock runs ahead
  /// in steps of 50 s while it writes one key, and is right again.
  private static TestCluster afterRunAwayClock(ReadRepair repair, int steps) {
    TestCluster cluster = TestCluster.start(CONFIG.withReads(repair, false), 5);
    for (int step = 1; step <= steps; step++) {
      cluster.runtime.setWallClock("client", 50_000L * step, 0);
      cluster.put("first", "value");
    }
    return cluster;
  }

  @Test
  void clientCanWriteAllKeysOnceItsClockIsRight() {
    TestCluster cluster = afterRunAwayClock(ReadRepair.ASYNCHRONOUS, 20);
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(600 * SECOND);
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    for (int i = 0; i < 100; i++) {
      outcomes.merge(cluster.put("key" + i, "after").outcome(), 1, Integer::sum);
    }
    assertThat(outcomes).containsOnlyKeys(Outcome.OK);
  }

  /// The same by reading alone: this client's clock was never wrong.
  @Test
  void clientThatReadsWhatAWrongClockWroteCanStillWrite() {
    TestCluster cluster = TestCluster.start(CONFIG, 5);
    OtherClient other = new OtherClient(cluster, 5, 0);
    for (int step = 1; step <= 20; step++) {
      cluster.runtime.setWallClock("other", 50_000L * step, 0);
      other.put("first", "value");
    }
    cluster.runtime.setWallClock("other", 0, 0);
    cluster.get("first");
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    for (int i = 0; i < 100; i++) {
      outcomes.merge(cluster.put("key" + i, "after").outcome(), 1, Integer::sum);
    }
    assertThat(outcomes).containsOnlyKeys(Outcome.OK);
  }

  /// A write that one replica took and two refuse for its clock cannot be repaired, so the key cannot be read.
  @Test
  void keyStaysReadableWithBlockingRepair() {
    TestCluster cluster = TestCluster.start(CONFIG.withReads(ReadRepair.BLOCKING, false), 5);
    for (int i = 0; i < 100; i++) {
      assertThat(cluster.put("key" + i, "before").outcome()).isEqualTo(Outcome.OK);
    }
    for (int step = 1; step <= 20; step++) {
      cluster.runtime.setWallClock("client", 50_000L * step, 0);
      cluster.put("first", "value");
    }
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    cluster.runtime.setWallClock("client", 50_000L * 21, 0);
    for (int i = 0; i < 100; i++) {
      cluster.put("key" + i, "ahead");
    }
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(600 * SECOND);
    for (int i = 0; i < 100; i++) {
      outcomes.merge(cluster.get("key" + i).outcome(), 1, Integer::sum);
    }
    assertThat(outcomes).containsOnlyKeys(Outcome.OK);
  }

  /// One client. Its clock was ten minutes ahead once, which replicas refused; a minute later it steps back by 10 s, as
  /// clocks do, after a put whose answer got lost.
  @Test
  void laterWriteWinsOverOneWhoseAnswerWasLostThoughTheClockSteppedBack() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    cluster.runtime.setWallClock("client", 600_000, 0);
    assertThat(cluster.put("key", "refused").outcome()).isEqualTo(Outcome.CLOCK_AHEAD);
    cluster.runtime.setWallClock("client", 0, 0);
    cluster.runtime.runFor(60 * SECOND);
    for (int id = 0; id < 3; id++) {
      cluster.network.lose("node-" + id, "client");
    }
    assertThat(cluster.put("key", "earlier").outcome()).isNotEqualTo(Outcome.OK);
    cluster.heal();
    cluster.runtime.setWallClock("client", -10_000, 0);
    assertThat(cluster.put("key", "later").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", 3).value()).isEqualTo("later");
  }

  /// The clock of one node is two minutes slow; the two others could take the put.
  @ParameterizedTest
  @EnumSource
  void aPutSucceedsThoughTheClockOfOneReplicaIsSlow(VersionMode mode) {
    TestCluster cluster = TestCluster.create(CONFIG.withVersionMode(mode), 3, 1);
    cluster.runtime.setWallClock("node-0", -120_000, 0);
    cluster.startAll();
    assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 60 * SECOND)).isTrue();
    List<String> ends = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      TestCluster.Result put = cluster.put("name " + i, "Ann");
      ends.add(put.outcome() + " " + put.text());
    }
    assertThat(ends).containsOnly("OK ");
  }

  /// Many of these pairs fall into one millisecond.
  @Test
  void theLaterOfTwoClientsWritesWinsWithEqualClocks() {
    TestCluster cluster = TestCluster.start(CONFIG, 5);
    OtherClient other = new OtherClient(cluster, 5, 0);
    for (int i = 0; i < 50; i++) {
      cluster.put("a" + i, "first");
      other.put("a" + i, "second");
      other.put("b" + i, "first");
      cluster.put("b" + i, "second");
      assertThat(cluster.get("a" + i, 3).value()).isEqualTo("second");
      assertThat(cluster.get("b" + i, 3).value()).isEqualTo("second");
    }
  }

  /// Node 2 is unreachable, so the put is indeterminate. When it returns, the version is less than a minute ahead.
  @Test
  void aWriteRejectedForItsClockIsNotReplayedAsAHint() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    OtherClient other = new OtherClient(cluster, 3, 0);
    cluster.network.lose("node-0", "node-2");
    cluster.runtime.setWallClock("client", 63_000, 0);
    assertThat(cluster.await(TestCluster.put("key", "ahead", 0).andThen(put -> put.via(0))).outcome())
        .isNotEqualTo(Outcome.OK);
    assertThat(other.put("key", "later")).isEqualTo(Outcome.OK);
    cluster.runtime.runFor(5 * SECOND);
    cluster.heal();
    cluster.runtime.runFor(2 * SECOND);
    assertThat(cluster.get("key", 3).value()).isEqualTo("later");
  }

  /// Node 0 and a client on its host are ten minutes ahead for one put, which only node 0 stores.
  private static TestCluster afterWrongHostClock(VersionMode mode, int writeQuorum) {
    TestCluster cluster = TestCluster.start(CONFIG.withVersionMode(mode), 3);
    ClusterClient wrong = cluster.clientOf(0);
    cluster.runtime.setWallClock("node-0", 600_000, 0);
    cluster.runtime.setWallClock("client of node-0", 600_000, 0);
    cluster.submitTo(0, wrong, TestCluster.put("key", "ahead", writeQuorum));
    cluster.runtime.runFor(SECOND / 2);
    cluster.runtime.setWallClock("node-0", 0, 0);
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void readingAVersionFarAheadBlocksOnlyItsKey(VersionMode mode) {
    for (boolean isScan : new boolean[] {false, true}) {
      TestCluster cluster = afterWrongHostClock(mode, 0);
      assertThat(isScan ? cluster.scan("", 9, 3).records().getFirst() : cluster.get("key", 3).value())
          .endsWith("ahead");
      assertThat(cluster.put("other", "value").outcome()).isEqualTo(Outcome.OK);
      assertThat(cluster.put("key", "would be hidden").outcome()).isEqualTo(Outcome.CLOCK_AHEAD);
      assertThat(cluster.put("other", "value").outcome()).isEqualTo(Outcome.OK);
      cluster.runtime.runFor(541 * SECOND);
      assertThat(cluster.put("key", "later").outcome()).isEqualTo(Outcome.OK);
      assertThat(cluster.get("key", 3).value()).isEqualTo("later");
    }
  }

  @Test
  void aHintFarAheadDoesNotBlockLaterHints() {
    TestCluster cluster = afterWrongHostClock(VersionMode.LAST_WRITE_WINS, 1);
    cluster.network.lose("node-0", "node-2");
    cluster.await(TestCluster.put("other", "value", 0).andThen(put -> put.via(0)));
    cluster.heal();
    cluster.runtime.runFor(3 * SECOND);
    assertThat(cluster.held(2, "other")).isEqualTo("value");
  }

  @Test
  void aClientOnAHostWhoseClockWasAheadRecoversForOtherKeys() {
    TestCluster cluster = TestCluster.start(CONFIG, 3);
    List.of("node-0", "client").forEach(owner -> cluster.runtime.setWallClock(owner, 600_000, 0));
    assertThat(cluster.put("key", "ahead").outcome()).isEqualTo(Outcome.CLOCK_AHEAD);
    assertThat(cluster.get("key", 3).value()).isEqualTo("ahead");
    cluster.runtime.runFor(SECOND / 2);
    List.of("node-0", "client").forEach(owner -> cluster.runtime.setWallClock(owner, 0, 0));

    assertThat(cluster.put("other", "value").outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.put("key", "would be hidden").outcome()).isEqualTo(Outcome.CLOCK_AHEAD);
    assertThat(cluster.put("other", "value").outcome()).isEqualTo(Outcome.OK);
  }
}
