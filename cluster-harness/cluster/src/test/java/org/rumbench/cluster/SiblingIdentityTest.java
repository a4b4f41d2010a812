package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;

/// Where a key can have siblings, a write stays one write however often it is sent and whichever replicas count it, and
/// the writes of two clients stay two, though they have the same version.
class SiblingIdentityTest {
  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1_000 * MILLI;
  private static final UnsafeBuffer KEY = TestCluster.buffer("name");

  private static ClusterConfig config(VersionMode mode) {
    return ClusterConfig.defaults().withVersionMode(mode).withReads(ReadRepair.NONE, false);
  }

  /// Coordinators do not wait for replicas that fall behind.
  private static ClusterConfig impatient() {
    ClusterConfig config = config(VersionMode.DOTTED_VERSION_VECTORS);
    ClusterConfig.Limits limits = config.limits();
    return config.withLimits(new ClusterConfig.Limits(
        limits.requestTimeoutMillis(), limits.maxQueuedRequests(), limits.maxRequestsInFlight(),
        limits.maxRecordBytes(), SlowReplicas.REFUSE));
  }

  private static ClientOperation end(TestCluster cluster, List<ClientOperation> ended) {
    assertThat(cluster.runtime.runUntil(() -> !ended.isEmpty(), 60 * SECOND)).isTrue();
    return ended.getFirst();
  }

  private static ClientOperation done(TestCluster cluster, List<ClientOperation> ended) {
    ClientOperation operation = end(cluster, ended);
    assertThat(operation.outcome()).as(operation.text()).isEqualTo(Outcome.OK);
    return operation;
  }

  private static List<ClientOperation> beginPut(
      TestCluster cluster, int node, ClusterClient client, String value, VectorClock context) {
    UnsafeBuffer bytes = TestCluster.buffer(value);
    return cluster.submitTo(node, client, operation ->
        operation.put(KEY, 0, KEY.capacity(), bytes, 0, bytes.capacity()).after(context));
  }

  private static List<ClientOperation> beginDelete(
      TestCluster cluster, int node, ClusterClient client, VectorClock context) {
    return cluster.submitTo(node, client, operation -> operation.delete(KEY, 0, KEY.capacity()).after(context));
  }

  private static VectorClock seenBy(TestCluster cluster, int node, ClusterClient client) {
    return done(cluster, cluster.submitTo(node, client, operation -> operation.get(KEY, 0, KEY.capacity()))).context();
  }

  /// What all replicas together have.
  private static List<String> readAll(TestCluster cluster) {
    List<String> texts = new ArrayList<>();
    ClientOperation read = new ClientOperation();
    boolean[] isOver = new boolean[1];
    cluster.runtime.deliver("client", 0, "get", () ->
        cluster.client().submit(read.get(KEY, 0, KEY.capacity()).quorum(3), ended -> {
          ended.siblings().forEach(sibling -> texts.add(sibling.isDelete() ? "deleted" : sibling.text()));
          isOver[0] = true;
        }));
    assertThat(cluster.runtime.runUntil(() -> isOver[0], 60 * SECOND)).isTrue();
    assertThat(read.outcome()).as(read.text()).isEqualTo(Outcome.OK);
    return texts;
  }

  /// Ann has read one sibling and Bob the other. Both delete what they have read at the same wall time, with the same
  /// tag, and Bob's replica has Ann's deletion by then.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void twoDeletionsWithTheSameVersionBothCount(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withQuorums(3, 1, 1), 3);
    ClusterClient ann = cluster.clientOf(0, 7);
    ClusterClient bob = cluster.clientOf(1, 7);
    cluster.network.lose("node-0", "node-1");
    cluster.network.lose("node-1", "node-0");
    done(cluster, beginPut(cluster, 0, ann, "milk", VectorClock.NONE));
    VectorClock milk = seenBy(cluster, 0, ann);
    done(cluster, beginPut(cluster, 1, bob, "eggs", VectorClock.NONE));
    VectorClock eggs = seenBy(cluster, 1, bob);
    cluster.heal();
    cluster.runtime.runFor(5 * SECOND);
    assertThat(readAll(cluster)).containsExactlyInAnyOrder("milk", "eggs");
    long beginNanos = cluster.runtime.nanos();
    ClientOperation first = done(cluster, beginDelete(cluster, 0, ann, milk));
    rewindBobsClock(cluster, beginNanos);
    ClientOperation second = done(cluster, beginDelete(cluster, 1, bob, eggs));
    assertThat(second.version()).isEqualTo(first.version());
    cluster.runtime.runFor(SECOND);
    // With plain clocks a write replaces nothing if its client has not read everything.
    assertThat(readAll(cluster)).containsExactlyInAnyOrder(mode == VersionMode.VECTOR_CLOCKS
        ? new String[] {"milk", "eggs", "deleted", "deleted"}
        : new String[] {"deleted", "deleted"});
  }

  /// As a workload writes: neither client has read, and each replaces what is older.
  @Test
  void twoBlindPutsWithTheSameVersionBothCount() {
    TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS), 3);
    ClusterClient ann = cluster.clientOf(0, 7);
    ClusterClient bob = cluster.clientOf(1, 7);
    long beginNanos = cluster.runtime.nanos();
    ClientOperation first = done(cluster, cluster.submitTo(0, ann, blindPut("Ann")));
    rewindBobsClock(cluster, beginNanos);
    ClientOperation second = done(cluster, cluster.submitTo(1, bob, blindPut("Bob")));
    assertThat(second.version()).isEqualTo(first.version());
    assertThat(readAll(cluster)).containsExactlyInAnyOrder("Ann", "Bob");
  }

  private static Consumer<ClientOperation> blindPut(String value) {
    return TestCluster.put("name", value, 0).andThen(ClientOperation::overwriting);
  }

  /// The replica that is asked first is slow. Another one counts the put, but nothing is heard of it before the first
  /// one answers.
  @Test
  void aRetriedPutMayReturnAsASiblingButIsNotTheResolvedValue() {
    TestCluster cluster = TestCluster.start(impatient(), 3);
    ClusterClient ann = cluster.clientOf(0);
    int[] applied = IntStream.range(0, 3).map(id -> cluster.engine(id).applied).toArray();
    cluster.engine(0).isStalled = true;
    cluster.engine(1).isPending = true;
    cluster.engine(2).isPending = true;
    List<ClientOperation> put = beginPut(cluster, 0, ann, "Ann", VectorClock.NONE);
    cluster.runtime.runFor(150 * MILLI);
    int away = cluster.engine(1).applied > applied[1] ? 1 : 2;
    assertThat(cluster.engine(away).applied).isEqualTo(applied[away] + 1);
    assertThat(cluster.engine(3 - away).applied).isEqualTo(applied[3 - away]);
    cutOff(cluster, away);
    cluster.engine(3 - away).isPending = false;
    cluster.engine(0).unstall();
    done(cluster, put);
    comeBack(cluster, away);
  }

  /// With W of 1 the put is answered by the second replica, while the first is slow. That one counts it too, and is cut
  /// off then, as the only one that serves Ann.
  @Test
  void withoutHintsAReplicaThatAnswersLateLearnsThatAPutWasSentAgain() {
    TestCluster cluster =
        TestCluster.start(impatient().withQuorums(3, 1, 1).withHints(ClusterConfig.Hints.NONE), 3);
    ClusterClient ann = cluster.clientOf(0);
    cluster.engine(0).isStalled = true;
    done(cluster, beginPut(cluster, 0, ann, "Ann", VectorClock.NONE));
    cluster.engine(0).unstall();
    cluster.runtime.runFor(SECOND);
    cutOff(cluster, 1);
    cutOff(cluster, 2);
    cluster.runtime.runFor(3 * SECOND);
    for (int i = 0; i < 12; i++) {
      done(cluster, beginPut(cluster, 0, ann, "later " + i, seenBy(cluster, 0, ann)));
      cluster.runtime.runFor(2 * SECOND);
    }
    cluster.heal();
    assertThat(readAll(cluster)).containsExactly("later 11");
  }

  @Test
  void aPutOfAHotKeySucceedsWhileItsFirstReplicaHangs() {
    TestCluster cluster = TestCluster.start(impatient(), 3);
    done(cluster, beginOvertakenPut(cluster));
    assertThat(cluster.held(1, "name")).contains("Ann", "Bob 39").hasSizeLessThan(100);
  }

  /// W is 1 and there are no hints: the client has its answer before the other replicas make their events.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void replicasThatAnswerLateStillGetThePut(VersionMode mode) {
    TestCluster cluster = TestCluster.start(
        impatient().withVersionMode(mode).withQuorums(3, 1, 1).withHints(ClusterConfig.Hints.NONE), 3);
    List<ClientOperation> put = beginOvertakenPut(cluster);
    stallTheOthers(cluster);
    assertThat(put).isEmpty();
    cluster.engine(0).unstall();
    done(cluster, put);
    cluster.engine(1).unstall();
    cluster.engine(2).unstall();
    cluster.runtime.runFor(30 * SECOND);
    assertThat(cluster.held(0, "name")).contains("Ann");
    assertThat(cluster.held(1, "name")).contains("Ann");
    assertThat(cluster.held(2, "name")).contains("Ann");
  }

  /// 20 puts at once, whose coordinator's own engine takes 300 ms to sync. There are no hints.
  @Test
  void putsThatWaitForTheLocalReplicaEndOnce() {
    TestCluster cluster = TestCluster.start(
        config(VersionMode.DOTTED_VERSION_VECTORS).withHints(ClusterConfig.Hints.NONE), 3);
    ClusterClient ann = cluster.clientOf(0);
    cluster.engine(0).isPending = true;
    List<List<ClientOperation>> puts = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      puts.add(cluster.submitTo(0, ann, TestCluster.put("key " + i, "value", 0)));
    }
    cluster.runtime.runFor(300 * MILLI);
    cluster.engine(0).isPending = false;
    cluster.engine(0).sync();
    puts.forEach(put -> done(cluster, put));
  }

  /// Node 0 is slow. Meanwhile the key is written 40 times.
  private static List<ClientOperation> beginOvertakenPut(TestCluster cluster) {
    cluster.engine(0).isStalled = true;
    List<ClientOperation> put = beginPut(cluster, 0, cluster.clientOf(0), "Ann", VectorClock.NONE);
    ClusterClient bob = cluster.clientOf(1);
    for (int i = 0; i < 40; i++) {
      VectorClock seen = i == 0 ? VectorClock.NONE : seenBy(cluster, 1, bob);
      done(cluster, beginPut(cluster, 1, bob, "Bob " + i, seen));
    }
    return put;
  }

  /// They are asked while they are slow too: a write that waits for the engine holds up those that follow.
  private static void stallTheOthers(TestCluster cluster) {
    for (int id = 1; id < 3; id++) {
      cluster.engine(id).isStalled = true;
      cluster.submitTo(id, cluster.clientOf(id), TestCluster.put("other", "milk", 0));
    }
    cluster.runtime.runFor(2 * SECOND / 5);
  }

  private static void cutOff(TestCluster cluster, int away) {
    for (int id = 0; id < 3; id++) {
      cluster.network.lose("node-" + id, "node-" + away);
      cluster.network.lose("node-" + away, "node-" + id);
    }
  }

  /// The put is replaced. Then the replica is reached again.
  private static void comeBack(TestCluster cluster, int away) {
    int near = away == 0 ? 1 : 0;
    ClusterClient bob = cluster.clientOf(near);
    cluster.runtime.runFor(3 * SECOND);
    for (int i = 0; i < 40; i++) {
      VectorClock seen = seenBy(cluster, near, bob);
      done(cluster, beginPut(cluster, near, bob, "later " + i, seen));
      cluster.runtime.runFor(SECOND);
    }
    cluster.engine(away).isPending = false;
    cluster.engine(away).sync();
    cluster.heal();
    assertThat(readAll(cluster)).containsExactly("Ann", "later 39");
    assertThat(cluster.get("name", 3).value()).isEqualTo("later 39");
  }

  private static void rewindBobsClock(TestCluster cluster, long toNanos) {
    cluster.runtime.runFor(toNanos + MILLI - cluster.runtime.nanos());
    cluster.runtime.setWallClock("client of node-1", -1, 0);
  }
}
