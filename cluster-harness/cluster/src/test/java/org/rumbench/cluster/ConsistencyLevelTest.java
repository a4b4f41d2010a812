package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.TestCluster.Result;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;

/// What each level of a request promises, and what it does not.
class ConsistencyLevelTest {
  private static final int NODES = 3;
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults().withReads(ReadRepair.NONE, false).withHints(ClusterConfig.Hints.NONE);

  private static Consumer<ClientOperation> get(String key) {
    UnsafeBuffer bytes = TestCluster.buffer(key);
    return operation -> operation.get(bytes, 0, bytes.capacity());
  }

  /// Leaves a write on one replica: it was sent while no node could reach another.
  private static void leaveOnOneReplica(TestCluster cluster, String key, String value) {
    for (int from = 0; from < NODES; from++) {
      for (int to = 0; to < NODES; to++) {
        cluster.network.lose("node-" + from, "node-" + to);
      }
    }
    Result lonely = cluster.put(key, value);
    assertThat(lonely.outcome()).isNotEqualTo(Outcome.OK);
    assertThat(lonely.isIndeterminate()).isTrue();
    cluster.heal();
    assertThat(List.of(0, 1, 2)).filteredOn(id -> cluster.held(id, key).equals(value)).isNotEmpty().hasSizeLessThan(NODES);
  }

  /// Times that a read shows "old" after an earlier one has shown "new".
  private static int stepsBack(TestCluster cluster, Consumer<ClientOperation> level) {
    int stepsBack = 0;
    for (int key = 0; key < 10; key++) {
      String name = "key" + key;
      assertThat(cluster.put(name, "old").outcome()).isEqualTo(Outcome.OK);
      cluster.runtime.runFor(10_000_000);
      leaveOnOneReplica(cluster, name, "new");
      List<String> seen = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        seen.add(String.valueOf(cluster.await(get(name).andThen(level)).value()));
      }
      int first = seen.indexOf("new");
      stepsBack += first < 0 ? 0 : (int) seen.subList(first, seen.size()).stream().filter("old"::equals).count();
    }
    return stepsBack;
  }

  /// R + W > N is not enough: a read that meets the one replica with the newer record may be followed by one that does not.
  @Test
  void quorumReadsGoBackwardsWithoutRepairAndStrongOnesDoNot() {
    assertThat(stepsBack(TestCluster.start(CONFIG, NODES), operation -> operation.at(ConsistencyLevel.QUORUM))).isPositive();
    assertThat(stepsBack(TestCluster.start(CONFIG, NODES), operation -> operation.at(ConsistencyLevel.STRONG))).isZero();
  }

  @Test
  void readsOfASessionNeverGoBackwards() {
    for (ConsistencyLevel level : List.of(ConsistencyLevel.ONE, ConsistencyLevel.QUORUM)) {
      Session session = new Session();
      assertThat(stepsBack(TestCluster.start(CONFIG, NODES), operation -> operation.at(level))).isPositive();
      assertThat(stepsBack(TestCluster.start(CONFIG, NODES), operation -> operation.at(level).in(session))).isZero();
    }
  }

  /// Only the replica that is gone has what the session wrote.
  @Test
  void aReadIsUnavailableWhenNobodyHasWhatItsSessionSaw() {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    assertThat(cluster.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    leaveOnOneReplica(cluster, "key", "new");
    Session session = new Session();
    for (int i = 0; i < 12; i++) {
      cluster.await(get("key").andThen(operation -> operation.at(ConsistencyLevel.ONE).in(session)));
    }
    int holder = List.of(0, 1, 2).stream().filter(id -> cluster.held(id, "key").equals("new")).findFirst().orElseThrow();
    cluster.stop(holder);
    Result refused = cluster.await(get("key").andThen(operation -> operation.at(ConsistencyLevel.ONE).in(session)));
    assertThat(refused.outcome()).isEqualTo(Outcome.UNAVAILABLE);
    assertThat(refused.text()).contains("session");
    assertThat(cluster.await(get("key").andThen(operation -> operation.at(ConsistencyLevel.ONE))).value()).isEqualTo("old");
  }

  /// All replicas show a write that none has synced yet.
  @Test
  void aSessionSeesNothingThatThePowerCouldTake() {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    assertThat(cluster.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.runFor(10_000_000);
    List<Integer> ids = List.of(0, 1, 2);
    ids.forEach(id -> cluster.engine(id).isPending = true);
    List<Result> written = cluster.submit(TestCluster.put("key", "new", 0));
    cluster.runtime.runFor(10_000_000);
    Consumer<ClientOperation> read = get("key").andThen(operation -> operation.at(ConsistencyLevel.ONE));
    assertThat(cluster.await(read).value()).isEqualTo("new");
    List<Result> seen = cluster.submit(read.andThen(operation -> operation.in(new Session())));
    cluster.runtime.runFor(100_000_000);
    assertThat(seen).isEmpty();
    ids.forEach(id -> cluster.engine(id).sync());
    assertThat(cluster.await(seen).value()).isEqualTo("new");
    assertThat(cluster.await(written).outcome()).isEqualTo(Outcome.OK);
  }

  /// Only node 0 takes a write, and cannot sync it. Its engine still shows it, until the power goes.
  @Test
  void aReplicaThatLostAWriteCountsForNoStrongReadUntilItIsOpenedAgain() {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    assertThat(cluster.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.runFor(10_000_000);
    cluster.engine(0).isPending = true;
    cluster.engine(1).isStalled = true;
    cluster.engine(2).isStalled = true;
    List<Result> written = cluster.submit(TestCluster.put("key", "new", 0));
    cluster.runtime.runFor(10_000_000);
    cluster.engine(0).failSync();
    assertThat(cluster.await(written).outcome()).isNotEqualTo(Outcome.OK);
    cluster.runtime.runFor(5_000_000_000L);
    cluster.engine(0).isPending = false;
    cluster.engine(1).unstall();
    cluster.engine(2).unstall();
    assertThat(cluster.held(0, "key")).isEqualTo("new");
    assertThat(cluster.held(1, "key")).isEqualTo("old");

    Consumer<ClientOperation> read = get("key").andThen(operation -> operation.at(ConsistencyLevel.STRONG));
    for (int i = 0; i < 12; i++) {
      assertThat(cluster.await(read).value()).isEqualTo("old");
    }
    cluster.stop(2);
    assertThat(cluster.await(read).outcome()).isNotEqualTo(Outcome.OK);
    cluster.stop(0);
    cluster.nodes.set(0, cluster.startNode(0, 2, cluster.media.get(0)));
    cluster.runtime.runFor(2_000_000_000L);
    assertThat(cluster.await(read).value()).isEqualTo("old");
  }

  /// Node 0 is 20 s ahead, and takes a write of a client that is 75 s ahead; the others refuse to hold that key.
  @Test
  void aVersionThatIsTooFarAheadHoldsUpNoOtherKey() {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    cluster.runtime.setWallClock("node-0", 20_000, 0);
    cluster.runtime.setWallClock("client of node-0", 75_000, 0);
    ClusterClient wrong = cluster.clientOf(0);
    List<ClientOperation> ended = cluster.submitTo(0, wrong, TestCluster.put("key", "wrong", 1));
    assertThat(cluster.runtime.runUntil(() -> !ended.isEmpty(), 10_000_000_000L)).isTrue();
    assertThat(ended.getFirst().outcome()).isEqualTo(Outcome.OK);
    int learned = 0;
    for (int i = 0; i < 10; i++) {
      learned += cluster.await(strongPut("key")).outcome() == Outcome.OK ? 0 : 1;
      assertThat(cluster.await(strongPut("other" + i)).outcome()).isEqualTo(Outcome.OK);
    }
    assertThat(learned).as("puts that met the version").isPositive();
  }

  private static Consumer<ClientOperation> strongPut(String key) {
    return TestCluster.put(key, "right", 0).andThen(operation -> operation.at(ConsistencyLevel.STRONG));
  }

  /// A clock that lags by seconds makes older versions; a strong write learns what it has to beat.
  @Test
  void aStrongWriteWinsOverAllBeforeItWhateverItsClock() {
    assertThat(lostToClocks(ConsistencyLevel.QUORUM)).isPositive();
    assertThat(lostToClocks(ConsistencyLevel.STRONG)).isZero();
  }

  /// Keys of which the second of two writes is lost, because another client made it, whose clock is slow.
  private static int lostToClocks(ConsistencyLevel level) {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    cluster.runtime.setWallClock("client of node-0", -5_000, 0);
    ClusterClient slow = cluster.clientOf(0);
    int lost = 0;
    for (int i = 0; i < 20; i++) {
      String key = "key" + i;
      assertThat(cluster.put(key, "first").outcome()).isEqualTo(Outcome.OK);
      List<ClientOperation> ended =
          cluster.submitTo(0, slow, operation -> TestCluster.put(key, "second", 0).andThen(each -> each.at(level)).accept(operation));
      assertThat(cluster.runtime.runUntil(() -> !ended.isEmpty(), 10_000_000_000L)).isTrue();
      assertThat(ended.getFirst().outcome()).isEqualTo(Outcome.OK);
      lost += "second".equals(cluster.get(key, NODES).value()) ? 0 : 1;
      cluster.runtime.runFor(1_000_000_000L);
    }
    return lost;
  }

  @ParameterizedTest
  @EnumSource
  void aLevelWaitsForItsReplicas(ConsistencyLevel level) {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    Result written = cluster.await(TestCluster.put("key", "value", 0).andThen(operation -> operation.at(level)));
    assertThat(written.outcome()).isEqualTo(Outcome.OK);
    assertThat(written.answered()).isGreaterThanOrEqualTo(level.quorumOf(NODES));
    cluster.runtime.runFor(10_000_000);
    cluster.stop(2);
    boolean needsAll = level == ConsistencyLevel.ALL;
    Result read = cluster.await(get("key").andThen(operation -> operation.at(level)));
    assertThat(read.outcome()).isEqualTo(needsAll ? Outcome.UNAVAILABLE : Outcome.OK);
    assertThat(read.value()).isEqualTo(needsAll ? null : "value");
  }

  @Test
  void strongIsRefusedWhereItCannotHold() {
    ClusterConfig sloppy = ClusterConfig.defaults().withSloppyQuorums(true);
    ClusterConfig siblings = ClusterConfig.defaults().withVersionMode(VersionMode.DOTTED_VERSION_VECTORS);
    for (ClusterConfig config : List.of(sloppy, siblings)) {
      Result refused = TestCluster.start(config, NODES).await(get("key").andThen(each -> each.at(ConsistencyLevel.STRONG)));
      assertThat(refused.outcome()).isEqualTo(Outcome.UNSUPPORTED);
      assertThat(refused.text()).contains("STRONG needs");
    }
  }

  /// Stand-ins would keep from the replicas what a session has seen.
  @Test
  void strongIsRefusedByNodesThatDoNotFsync() {
    TestCluster cluster = TestCluster.create(CONFIG, NODES, 1);
    cluster.factories.forEach(factory -> factory.durability = Durability.BUFFERED);
    cluster.startAll();
    cluster.runtime.runFor(2_000_000_000L);

    assertThat(cluster.await(strongPut("key")).text()).contains("durability=synced");
    assertThat(cluster.await(get("key").andThen(each -> each.at(ConsistencyLevel.STRONG))).text()).contains("durability=synced");
  }

  @Test
  void aSessionIsRefusedWhereItCannotHold() {
    ClusterConfig sloppy = ClusterConfig.defaults().withSloppyQuorums(true);
    ClusterConfig siblings = ClusterConfig.defaults().withVersionMode(VersionMode.DOTTED_VERSION_VECTORS);
    for (ClusterConfig config : List.of(sloppy, siblings)) {
      Result refused = TestCluster.start(config, NODES).await(get("key").andThen(each -> each.in(new Session())));
      assertThat(refused.outcome()).isEqualTo(Outcome.UNSUPPORTED);
      assertThat(refused.text()).contains("a session needs");
    }
  }

  /// The client's clock is minutes slow. It has read what it replaces, or has written it itself.
  @ParameterizedTest
  @EnumSource(names = {"QUORUM", "STRONG"})
  void aLaterWriteOfAClientWinsWhateverTheLevelOfItsRead(ConsistencyLevel level) {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    assertThat(cluster.put("key", "first").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.setWallClock("client of node-0", -300_000, 0);
    ClusterClient slow = cluster.clientOf(0);
    Session session = new Session();
    List<ClientOperation> read = cluster.submitTo(0, slow, get("key").andThen(each -> each.at(level).in(session)));
    assertThat(cluster.runtime.runUntil(() -> !read.isEmpty(), 10_000_000_000L)).isTrue();
    assertThat(read.getFirst().outcome()).isEqualTo(Outcome.OK);
    List<ClientOperation> put = cluster.submitTo(0, slow,
        TestCluster.put("key", "second", 0).andThen(each -> each.at(ConsistencyLevel.QUORUM).in(session)));
    assertThat(cluster.runtime.runUntil(() -> !put.isEmpty(), 10_000_000_000L)).isTrue();
    assertThat(put.getFirst().outcome()).isEqualTo(Outcome.OK);
    assertThat(cluster.get("key", NODES).value()).isEqualTo("second");
  }

  /// A write that waits for stalled engines is shown by none of them, so no read has to wait for it.
  @ParameterizedTest
  @EnumSource(names = {"QUORUM", "STRONG"})
  void aReadDoesNotWaitForAWriteThatNoEngineHasTaken(ConsistencyLevel level) {
    TestCluster cluster = TestCluster.start(CONFIG, NODES);
    assertThat(cluster.put("key", "old").outcome()).isEqualTo(Outcome.OK);
    cluster.runtime.runFor(10_000_000);
    List.of(0, 1, 2).forEach(id -> cluster.engine(id).isStalled = true);
    cluster.submit(TestCluster.put("key", "new", 0));
    cluster.runtime.runFor(1_000_000);
    long begin = cluster.runtime.nanos();
    Result read = cluster.await(get("key").andThen(operation -> operation.at(level)));
    assertThat(read.value()).isEqualTo("old");
    assertThat(cluster.runtime.nanos() - begin).isLessThan(100_000_000);
  }
}
