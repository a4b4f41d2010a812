package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.simulation.ChangingCluster.SECOND;
import static org.rumbench.simulation.ChangingCluster.get;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.runtime.JobHandle;
import org.rumbench.testkit.Design;

/// Values with a TTL on each path that a record takes through a cluster.
final class TtlTest {
  private static final long TTL_MILLIS = 30_000;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final ClusterConfig PLAIN = ChangingCluster.PLAIN.withVirtualNodes(2)
      .withRepair(RepairConfig.DEFAULT.withLeaves(64)).withPurge(new PurgeConfig(0, 1_000, true));

  private static ClientOperation put(String key) {
    DirectBuffer bytes = new ByteRegion().wrapText(key).buffer();
    return new ClientOperation().put(bytes, 0, key.length(), bytes, 0, key.length());
  }

  private static ClientOperation scan(int count) {
    return new ClientOperation().scan(new ByteRegion().buffer(), 0, 0, count);
  }

  private static boolean isFound(ChangingCluster rig, ClientOperation read) {
    return rig.ask(read.quorum(3), ClientOperation::isFound);
  }

  /// The expiry of each record in a node's engine; -1 for a tombstone.
  private static List<Long> expiries(ChangingCluster rig, int id) {
    List<Long> expiries = new ArrayList<>();
    try (Cursor cursor = rig.node(id).replica().entries(KeyPredicate.ALL)) {
      while (cursor.next()) {
        expiries.add(cursor.outcome() == ReadOutcome.TOMBSTONE ? -1 : cursor.expiryMillis());
      }
    }
    return expiries;
  }

  private static void compact(SimCluster cluster, int id) {
    List<JobHandle> jobs = new ArrayList<>();
    cluster.runtime().deliver(SimCluster.owner(id), 0, "compact",
        () -> jobs.add(Objects.requireNonNull(cluster.node(id)).replica().compactAll()));
    assertThat(cluster.runtime().runUntil(() -> !jobs.isEmpty() && jobs.getFirst().isDone(), 60 * SECOND)).isTrue();
  }

  @Test
  void anExpiredValueHidesOlderVersionsAndALaterPutClearsTheTtl() {
    ChangingCluster rig = new ChangingCluster(PLAIN, 3, 1);
    rig.put("a", put -> put.quorum(3));
    rig.cluster.kill(2);
    rig.runSeconds(1);
    long version = rig.ask(put("a").ttlMillis(TTL_MILLIS), ClientOperation::version);
    rig.put("b", put -> put.ttlMillis(TTL_MILLIS));
    rig.put("b", put -> put);
    rig.restartAll();
    assertThat(isFound(rig, get("a"))).isTrue();

    rig.runSeconds(30);
    ClientOperation read = get("a");
    assertThat(isFound(rig, read)).isFalse();
    assertThat(read.version()).isEqualTo(version);
    assertThat(read.valueLength()).isZero();
    assertThat(isFound(rig, scan(1))).as("an expired value does not count against the limit").isTrue();
    rig.expected.remove("a");
    rig.assertReadable(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hint", "read repair", "anti-entropy", "streaming"})
  void aReplicaThatMissedTheWriteGetsTheSameExpiry(String path) {
    ClusterConfig config = path.equals("hint") ? PLAIN.withHints(ClusterConfig.defaults().hints()) : PLAIN;
    ChangingCluster rig = new ChangingCluster(config.withReads(ReadRepair.BLOCKING, false), 3, 2);
    rig.cluster.kill(2);
    rig.runSeconds(1);
    ClientOperation write = put("a").ttlMillis(TTL_MILLIS);
    long expiry = HybridTime.millisOf(rig.ask(write, ClientOperation::version)) + TTL_MILLIS;
    rig.cluster.powerOn(2);
    rig.awaitWhole();
    assertThat(expiries(rig, 2)).hasSize(path.equals("hint") ? 1 : 0);
    switch (path) {
      case "read repair" -> assertThat(isFound(rig, get("a"))).isTrue();
      case "anti-entropy" -> assertThat(rig.cluster.repair().records()).isOne();
      case "streaming" -> rig.finish(rig.cluster.replace(2));
      default -> {}
    }
    assertThat(write.expiryMillis()).isEqualTo(expiry);
    assertThat(expiries(rig, path.equals("streaming") ? 3 : 2)).containsExactly(expiry);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void oneFastClockHidesAValueButDeletesItNowhere(int fastId) {
    ChangingCluster rig = new ChangingCluster(PLAIN.withReads(ReadRepair.BLOCKING, true), 3, 3);
    long expiry = rig.ask(put("a").ttlMillis(TTL_MILLIS).quorum(3), ClientOperation::expiryMillis);
    rig.cluster.runtime().setWallClock(SimCluster.owner(fastId), HOUR_MILLIS, 0);
    rig.runSeconds(3);
    for (int id = 0; id < 3; id++) {
      assertThat(isFound(rig, get("a").via(id))).isEqualTo(id != fastId);
      assertThat(isFound(rig, scan(1).via(id))).isEqualTo(id != fastId);
    }
    assertThat(rig.cluster.purge()).isEmpty();
    for (int id = 0; id < 3; id++) {
      compact(rig.cluster, id);
      assertThat(expiries(rig, id)).containsExactly(expiry);
    }
    rig.cluster.runtime().setWallClock(SimCluster.owner(fastId), 0, 0);
    assertThat(isFound(rig, get("a").via(fastId))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void expiryTriggersFollowThePurgeFenceAndNotAFastClock(String name) {
    Design design = Design.miniature(Designs.named(name)).with(Map.of("dropExpired", "true"))
        .with(name.equals("bitcask") ? Map.of() : Map.of("periodicCompactionMillis", "1000"));
    ChangingCluster rig = new ChangingCluster(PLAIN, 3, 9, design.factory(), design.engineOptions());
    int keys = 300;
    IntStream.range(0, keys).forEach(key -> rig.ask(
        put("a key that is also a long value " + key).ttlMillis(TTL_MILLIS).quorum(3), ClientOperation::version));
    rig.cluster.runtime().setWallClock(SimCluster.owner(1), HOUR_MILLIS, 0);
    for (int purge = 0; purge < 2; purge++) {
      rig.runSeconds(3);
      assertThat(rig.cluster.purge()).isEmpty();
    }
    rig.runSeconds(40);
    IntStream.range(0, 3).forEach(id -> assertThat(expiries(rig, id)).as("expired, but not behind the fence")
        .hasSize(keys).doesNotContain(-1L));

    assertThat(rig.cluster.purge()).isEmpty();
    rig.runSeconds(3);

    IntStream.range(0, 3).forEach(id ->
        assertThat(expiries(rig, id)).as("all but the write buffer, without a write").hasSizeLessThan(keys / 4));
  }

  @Test
  void aPurgedValueStaysExpiredWhenAClockStepsBack() {
    ChangingCluster rig = new ChangingCluster(PLAIN, 3, 4);
    rig.put("a", put -> put.ttlMillis(1));
    rig.runSeconds(2);
    assertThat(rig.cluster.purge()).isEmpty();
    rig.cluster.runtime().setWallClock(SimCluster.owner(0), -HOUR_MILLIS, 0);
    rig.restartAll();
    assertThat(isFound(rig, get("a").via(0))).isFalse();
    assertThat(isFound(rig, scan(1).via(0))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "time-window", "bitcask", "wisckey"})
  void repairDoesNotUndoWhatOneReplicaDidWithExpiredValues(String design) {
    RepairRig rig = new RepairRig(5, design, 3, PLAIN, Durability.SYNCED);
    for (int key = 0; key < 3; key++) {
      if (key == 2) { // Its version is above the fence, so Bitcask rewrites it as a tombstone.
        rig.cluster.runtime().runFor(2 * SECOND);
        assertThat(rig.cluster.purge()).isEmpty();
      }
      ReplicaWrite put = rig.put(key, key + 1);
      put.expiryMillis = key == 0 ? Long.MAX_VALUE / 2 : 1;
      IntStream.range(0, 3).forEach(id -> rig.submit(id, put));
      rig.drain();
    }
    compact(rig.cluster, 0);
    assertThat(rig.records(0)).containsOnlyKeys(RepairRig.key(0), RepairRig.key(2));
    assertThat(rig.repair().records()).isZero();
    assertThat(rig.sum(node -> node.repair().listingBytesSent())).isZero();
  }

  @Test
  void aPutThatAFenceFromTheFutureWouldHideIsNotAcknowledged() {
    ChangingCluster rig = new ChangingCluster(PLAIN, 3, 8);
    IntStream.range(0, 3).forEach(id -> rig.cluster.runtime().setWallClock(SimCluster.owner(id), HOUR_MILLIS, 0));
    assertThat(rig.cluster.purge()).isEmpty();
    IntStream.range(0, 3).forEach(id -> rig.cluster.runtime().setWallClock(SimCluster.owner(id), 0, 0));
    rig.put("a", put -> put);
    rig.put("b", put -> put.ttlMillis(2 * HOUR_MILLIS));

    ClientOperation put = put("a").ttlMillis(TTL_MILLIS);
    rig.client.submitFromOutside(put, _ -> {});
    rig.runSeconds(3);
    rig.assertReadable(3);
    assertThat(put.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(put.text()).contains("purge fence");
  }

  @Test
  void siblingsRefuseATtl() {
    ChangingCluster rig = new ChangingCluster(PLAIN.withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 3, 6);
    assertRefused(rig, put("a").ttlMillis(TTL_MILLIS), "last-write-wins");
  }

  @Test
  void anEngineWithoutExpiryRefusesATtl() {
    EngineFactory design = Designs.named("leveled");
    EngineFactory limited = (EngineFactory) Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {EngineFactory.class}, (_, method, arguments) ->
            method.getName().equals("capabilities") ? Set.of(Capability.VERSIONED) : method.invoke(design, arguments));
    assertRefused(new ChangingCluster(PLAIN, 3, 7, limited), put("a").ttlMillis(TTL_MILLIS), "no expiry");
  }

  private static void assertRefused(ChangingCluster rig, ClientOperation put, String text) {
    rig.client.submitFromOutside(put, _ -> {});
    rig.runSeconds(1);
    assertThat(put.outcome()).isEqualTo(Outcome.UNSUPPORTED);
    assertThat(put.text()).contains(text);
    assertThat(put.isIndeterminate()).isFalse();
    assertThat(isFound(rig, get("a"))).isFalse();
  }
}
