package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.budget.BudgetedFactory;

/// Moves together with purges: former owners discard partitions, and own them again.
class CleanupTest {
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask", "wisckey"})
  void aJoinAfterAPurgeGetsEveryRecordAndPartitionsReturnWithoutDeletedKeys(String design) {
    checkRoundTrip(Designs.named(design));
  }

  @ParameterizedTest
  @ValueSource(strings = {"size-tiered", "lazy-leveled", "universal", "unified", "time-window", "two-component"})
  @Tag("deep")
  void soDoTheOtherDesignsUnderAMemoryBudget(String design) {
    checkRoundTrip(new BudgetedFactory(Designs.named(design), 64 << 20));
  }

  private static void checkRoundTrip(EngineFactory design) {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN, 3, design);
    rig.deleteHalf();
    rig.purgeAndCompact();

    rig.store.finish(rig.cluster.join());
    assertThat(rig.leftovers()).isPositive();
    rig.awaitCleanup();
    rig.assertExact();

    rig.deleteHalf();
    rig.purgeAndCompact();
    rig.store.finish(rig.cluster.leave(3));
    rig.store.restartAll();
    rig.assertExact();
  }

  @Test
  void aPurgeForcesTheCleanupThatIsSwitchedOffEvenAfterARestart() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withPurge(new PurgeConfig(0, 0, false)), 3);
    rig.store.finish(rig.cluster.join());
    rig.store.restartAll();
    rig.deleteHalf();
    rig.awaitCleanup();
    assertThat(rig.leftovers()).isPositive();

    rig.purgeAndCompact();
    rig.store.finish(rig.cluster.leave(3));

    rig.assertExact();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartitionReturnsDuringItsCleanup(boolean isPowerCut) {
    PurgeRig rig = new PurgeRig(PurgeRig.HINTED, 3);
    rig.store.finish(rig.cluster.join());
    rig.store.until(() -> rig.store.node(0).cleanup().isRunning());
    MembershipChange leave = rig.cluster.change(1, ChangeRequest.leave(3));
    if (isPowerCut) {
      rig.stop(0);
      rig.cluster.powerOn(0);
    }
    rig.store.finish(leave);
    rig.store.load(10);

    rig.awaitCleanup();
    rig.assertExact();
  }

  @Test
  void theReceiversOfAnAbortedMoveCleanUp() {
    PurgeRig rig = new PurgeRig(PurgeRig.HINTED, 5);
    rig.stop(4);
    rig.cluster.leave(3);
    rig.store.runSeconds(1);
    rig.store.load(40);
    rig.store.finish(rig.cluster.abort());
    assertThat(rig.leftovers()).isPositive();

    rig.start(4);
    rig.awaitCleanup();

    assertThat(rig.leftovers()).isZero();
    rig.store.assertReadable(2);
  }

  @Test
  void siblingsAreCleanedUpButNeverPurged() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withVersionMode(VersionMode.VECTOR_CLOCKS), 3);
    assertThat(rig.cluster.purge()).startsWith("only last-write-wins");

    rig.store.finish(rig.cluster.join());
    rig.awaitCleanup();

    rig.assertExact();
  }

  /// A coordinator may be ahead of the replica or behind it. The join is epoch 2, and ends with epoch 3.
  @Test
  void aFormerOwnerRefusesWritesThatItsCleanupCouldMissOrDestroy() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN, 3);
    rig.store.finish(rig.cluster.join());
    rig.store.runSeconds(1);
    assertThat(admittedEpochs(rig, false)).isEmpty();
    assertThat(admittedEpochs(rig, true)).containsExactly(2, 3, 4, 5, 6);

    rig.awaitCleanup();
    rig.store.runSeconds(1);

    assertThat(admittedEpochs(rig, false)).as("only a move that follows directly").containsExactly(4);
  }

  private static IntStream admittedEpochs(PurgeRig rig, boolean isOwned) {
    Layout layout = rig.cluster.layout();
    ReplicaWrite write = new ReplicaWrite();
    while (layout.holds(0, layout.ring().partitionOf(write.keyHash)) != isOwned) {
      write.keyHash += 1L << 56;
    }
    return IntStream.rangeClosed(2, 6).filter(epoch -> {
      write.epoch = epoch;
      return rig.store.node(0).cleanup().admit(write) == ReplicaStatus.OK;
    });
  }

  /// Its quorums would be a stale owner, the new owner before its transfer, and the former owner after its cleanup.
  @Test
  void aReadThatOutlastsAMoveDoesNotCountADiscardedPartition() {
    ClusterConfig.Limits limits = PurgeRig.PLAIN.limits();
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withLimits(new ClusterConfig.Limits(20_000, limits.maxQueuedRequests(),
        limits.maxRequestsInFlight(), limits.maxRecordBytes(), limits.slowReplicas())), 3);
    rig.stop(2);
    rig.store.expected.clear();
    rig.store.load(80);
    rig.start(2);
    SimNetwork network = rig.cluster.network();
    rig.cluster.join();
    rig.store.until(() -> rig.cluster.layout().isChanging());
    network.clog(SimCluster.owner(1), SimCluster.owner(3));
    rig.store.runSeconds(3);
    Ring next = rig.cluster.layout().next();
    String key = rig.store.expected.keySet().stream().filter(each -> next.rankOf(
        next.partitionOf(KeyHash.of(new ByteRegion().wrapText(each).buffer(), 0, each.length())), 0) < 0)
        .findFirst().orElseThrow();

    IntStream.of(0, 1).forEach(id -> network.clog(SimCluster.owner(2), SimCluster.owner(id)));
    List<String> answers = new ArrayList<>();
    rig.store.client.submitFromOutside(
        ChangingCluster.get(key).quorum(2).via(2), read -> answers.add(read.outcome() + " " + read.isFound()));
    rig.cluster.runtime().runFor(ChangingCluster.SECOND / 2);
    network.heal(SimCluster.owner(1), SimCluster.owner(3));
    rig.store.until(() -> rig.store.node(0).cleanup().finished() > 0);
    assertThat(answers).isEmpty();
    network.heal(SimCluster.owner(2), SimCluster.owner(0));
    rig.store.until(() -> !answers.isEmpty());
    assertThat(answers).containsExactly("OK true");
  }

  /// Otherwise a context from before the discard would cover the new event.
  @Test
  void aDotIsNotReusedAfterItsKeyWasDiscarded() {
    PurgeRig rig = new PurgeRig(PurgeRig.PLAIN.withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 3);
    rig.store.put("a", put -> put.quorum(3).via(0));
    VectorClock before = rig.store.ask(ChangingCluster.get("a"), ClientOperation::context);
    IntStream.range(0, 3).forEach(id -> rig.on(id, node -> node.replica().discard(_ -> true)));
    rig.store.until(() -> IntStream.range(0, 3).noneMatch(id -> rig.store.node(id).replica().isDiscarding()));

    rig.store.put("a", put -> put.quorum(3).via(0));
    assertThat(rig.store.ask(ChangingCluster.get("a"), ClientOperation::context)).matches(before::conflictsWith);
  }
}
