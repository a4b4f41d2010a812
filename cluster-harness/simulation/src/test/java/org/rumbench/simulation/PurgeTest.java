package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.purge.PurgeMetrics;
import org.rumbench.cluster.version.Fence;

/// The purge fence on real nodes. B8, B10 and B11 are bugs of other stores.
class PurgeTest {
  /// riak_kv 311 and 1777.
  @Test
  void b8ATombstoneThatReachedOneReplicaIsPurgedWithoutARead() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN, 3);
    rig.stop(0, 1);
    rig.delete("key1", delete -> delete.quorum(1));
    rig.start(0, 1);
    assertThat(rig.tombstones()).isOne();

    rig.purgeAndCompact();

    rig.assertExact();
  }

  @Test
  void b8NeitherReadsNorRepairsSpreadAPurgedTombstone() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withReads(ReadRepair.BLOCKING, true), 3);
    rig.deleteHalf();
    assertThat(rig.cluster.purge()).isEmpty();
    rig.on(0, node -> node.replica().compactAll());
    rig.store.runSeconds(3);

    rig.assertExact();

    assertThat(rig.cluster.repair().records()).isZero();
    assertThat(List.of(0, 1, 2)).allMatch(id -> rig.store.node(id).metrics().coordinator().repairWrites() == 0);
    assertThat(rig.tombstones()).isEqualTo(2 * 20);
  }

  /// ScyllaDB 23712. The same hint with the guard switched off does resurrect the key.
  @Test
  void b10AHintReplayedAfterThePurgeResurrectsNothing() {
    PurgeRig rig = new PurgeRig(PurgeRig.HINTED, 3);
    long version = rig.store.ask(ChangingCluster.get("key1"), ClientOperation::version);
    rig.delete("key1", delete -> delete);
    rig.purgeAndCompact();
    rig.store.restartAll();

    assertThat(rig.deliver(2, "key1", version, write -> write.origin = WriteOrigin.HINT)).isEqualTo(ReplicaStatus.OK);
    assertThat(rig.deliver(2, "key1", version, _ -> {})).isEqualTo(ReplicaStatus.TOO_OLD);

    rig.assertExact();
    assertThat(rig.store.node(2).metrics().purge()).isEqualTo(new PurgeMetrics(1, 1, 1, 0, 0, false));
    rig.deliver(2, "key1", version, write -> {
      write.origin = WriteOrigin.HINT;
      write.isBackfill = true;
    });
    assertThat(rig.isFound("key1", 3)).isTrue();
  }

  /// ScyllaDB 8970.
  @Test
  void b11AnAbsenceLongerThanTheGracePeriodHoldsTheFenceBack() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withPurge(new PurgeConfig(3_000, 1_000, true)), 3);
    rig.stop(2);
    rig.deleteHalf();
    rig.store.runSeconds(30);
    assertThat(rig.cluster.purge()).isEqualTo("the purge fence is held back: node 2 is unreachable");
    assertThat(rig.store.node(1).purges().status()).endsWith("held back: node 2 is unreachable");
    rig.compactAll();
    assertThat(rig.tombstones()).isEqualTo(2 * 20);

    rig.cluster.powerOn(2);
    for (int i = 0; i < 40; i++) {
      assertThat(rig.isFound("key1", 2)).isFalse();
      rig.cluster.runtime().runFor(ChangingCluster.SECOND / 5);
    }

    rig.compactAll();
    assertThat(rig.tombstones()).isZero();
    rig.assertExact();
  }

  @Test
  void hintsThatAreTheOnlyCopiesAreDeliveredBeforeThePurge() {
    PurgeRig rig = new PurgeRig(PurgeRig.HINTED.withSloppyQuorums(true), 5);
    rig.stop(0, 1, 2);
    rig.store.load(60);
    rig.stop(3, 4);
    rig.cluster.powerOnAll();
    rig.store.until(rig.cluster::isWhole);

    rig.purgeAndCompact();

    rig.store.awaitWhole();
    rig.assertExact();
  }

  @Test
  void aFailedRepairPurgesNothingAndThePurgeResumesAfterAPowerCut() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN, 3);
    rig.stop(2);
    rig.deleteHalf();
    rig.start(2);
    rig.on(1, node -> node.purges().request());
    rig.store.until(() -> rig.store.node(2).antiEntropy().repairMetrics().passes() > 0);
    rig.cluster.setFailingSyncs(2, true);

    assertThat(rig.cluster.purge()).contains("the repair failed: node 2");
    assertThat(rig.cluster.layout().fence().purges()).isZero();

    rig.cluster.setFailingSyncs(2, false);
    rig.store.restartAll();
    assertThat(rig.cluster.layout().fence().purges()).isOne();
    rig.store.restartAll();
    rig.compactAll();
    assertThat(rig.tombstones()).isZero();
    rig.assertExact();
  }

  @Test
  void theSlowestClockChoosesTheFenceAndASessionSurvivesIt() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withPurge(new PurgeConfig(0, 10_000, true)), 3);
    Session session = new Session();
    rig.delete("key1", delete -> delete.in(session));
    rig.cluster.runtime().setWallClock(SimCluster.owner(0), 3_600_000, 0);
    assertThat(rig.cluster.purge()).isEmpty();
    rig.compactAll();
    assertThat(rig.tombstones()).isEqualTo(3);

    rig.store.runSeconds(10);
    rig.purgeAndCompact();

    rig.stop(2);
    assertThat(rig.store.ask(ChangingCluster.get("key1").in(session), ClientOperation::isFound)).isFalse();
  }

  @Test
  void anOldPluginWithEveryCapabilityPurgesNothingAndLosesNothing() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN, 3, new OldPlugin(Designs.named("leveled")));
    rig.deleteHalf();
    assertThat(rig.cluster.purge()).contains("node 0 runs a design that cannot purge");
    rig.compactAll();
    assertThat(rig.tombstones()).isEqualTo(3 * 20);

    rig.store.finish(rig.cluster.join());
    rig.awaitCleanup();

    assertThat(rig.cluster.layout().fence()).isEqualTo(Fence.NONE);
    assertThat(rig.leftovers()).isPositive();
    rig.store.assertReadable(1);
  }
}
