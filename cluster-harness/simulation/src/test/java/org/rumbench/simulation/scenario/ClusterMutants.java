package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.Fault.Kind;
import org.rumbench.testkit.mutant.SourceMutant;

/// The bugs planted into the quorum store, with the seed that found each last.
final class ClusterMutants {
  private static final String CLUSTER = "org/rumbench/cluster/";
  private static final Predicate<Scenario> LWW = run -> !run.versionMode().hasSiblings() && !run.isSloppy();
  private static final Predicate<Scenario> OUTAGE = lasting(2_000, Kind.KILL, Kind.POWER_CUT, Kind.ISOLATE)
      .and(run -> run.writeQuorum() < run.replicas() && run.load().deletePercent() > 0);
  private static final Predicate<Scenario> HINTS = LWW.and(OUTAGE).and(run -> run.keepsHints()
      && !run.options().repairsPeriodically() && run.options().hintAgeMillis() > 60_000);
  private static final Predicate<Scenario> STALE = LWW.and(OUTAGE).and(run -> !run.keepsHints());
  private static final Predicate<Scenario> READ_REPAIR = STALE.and(run -> run.readRepair() != ReadRepair.NONE);
  private static final Predicate<Scenario> ANTI_ENTROPY = STALE.and(run -> run.options().repair() != null);
  private static final Predicate<Scenario> UNREPAIRED = LWW.and(run -> !run.options().repairsPeriodically());
  private static final Predicate<Scenario> BAD_BLOCK = lasting(3_000, Kind.BAD_BLOCK)
      .and(run -> run.design().matches("leveled|size-tiered|lazy-leveled|unified|universal") && run.options().isMiniature());

  /// A bug, and a seed with which a judge finds it.
  ///
  /// @param needs what a scenario must have to expose the bug; a search skips the others
  record Planted(
      SourceMutant mutant, long seed, Class<? extends LongFunction<List<Violation>>> judge, Predicate<Scenario> needs) {
    Planted(SourceMutant mutant, long seed, Predicate<Scenario> needs) {
      this(mutant, seed, SeedJudge.class, needs);
    }
  }

  private ClusterMutants() {}

  private static Predicate<Scenario> with(int count, Predicate<Fault> isWanted) {
    return run -> ScenarioDraw.faults(run).faults().stream().filter(isWanted).count() >= count;
  }

  private static Predicate<Scenario> lasting(long millis, Kind... kinds) {
    return with(1, fault -> List.of(kinds).contains(fault.kind()) && fault.endMillis() - fault.beginMillis() >= millis);
  }

  private static Predicate<Scenario> joinsDuring(Kind kind) {
    return run -> {
      FaultSchedule faults = ScenarioDraw.faults(run);
      return faults.of(Kind.JOIN).stream().anyMatch(
          join -> faults.of(kind).stream().filter(fault -> fault.isOnAt(join.beginMillis())).count() >= run.nodes());
    };
  }

  static List<Planted> all() {
    return List.of(
        new Planted(
            SourceMutant.of("version-not-observed", "a coordinator gives writes versions by its own clock alone")
                .with(CLUSTER + "coordinator/Coordinator.java", "private final Peers peers;",
                    "private final Peers peers;\n  private final org.rumbench.runtime.Clock wall;")
                .with(CLUSTER + "coordinator/Coordinator.java", "this.peers = peers;",
                    "this.peers = peers;\n    wall = environment.clock();")
                .with(CLUSTER + "coordinator/Coordinator.java", "writes.begin(message, sink);",
                    "message.version = wall.wallMillis() << 21 | peers.localId();\n      writes.begin(message, sink);"),
            2, LWW),
        new Planted(
            SourceMutant.of("sight-not-observed", "a client writes versions below those it has read")
                .with(CLUSTER + "client/ClusterClient.java", "if (isOk) {\n      versions.observe(operation.key, version);",
                    "if (isOk) {"),
            5452, LWW.and(with(1, fault -> fault.amount() < -70_000 && fault.endMillis() - fault.beginMillis() > 1_000
                && !SimCluster.isNode(fault.targets().getFirst())))),
        new Planted(
            SourceMutant.of("clock-bound-missing", "a replica takes versions however far ahead they are")
                .with(CLUSTER + "replica/WriteQueue.java",
                    "versions.isBeyond(message.version)",
                    "message.key.length() < 0"),
            402, with(1, fault -> fault.amount() > 70_000 && !SimCluster.isNode(fault.targets().getFirst()))
                .and(with(2, fault -> fault.amount() > 70_000).negate())),
        new Planted(
            SourceMutant.of("repair-with-its-own-version", "read repair writes what it found as if it were new")
                .with(CLUSTER + "coordinator/Repairs.java", "repair.version = request.answers.version();",
                    "repair.version = versions.newest() + (1 << 21);"),
            25, READ_REPAIR),
        new Planted(
            SourceMutant.of("delete-is-absence", "a replica that deleted a key answers that it knows nothing of it")
                .with(CLUSTER + "replica/ReadTask.java", "case TOMBSTONE -> RecordState.TOMBSTONE;",
                    "case TOMBSTONE -> RecordState.ABSENT;"),
            25, STALE),
        new Planted(
            SourceMutant.of("expired-write-executed", "a replica executes writes that nobody waits for any more")
                .with(CLUSTER + "replica/WriteTask.java", "if (isExpired(replica.nanos())) {", "if (keyBytes < 0) {"),
            8, LWW.and(run -> run.isOverloaded() && !run.keepsHints())),
        new Planted(
            SourceMutant.of("silent-replica-never-replaced", "a node that stands still is asked for ever")
                .with(CLUSTER + "detector/FailureDetector.java", "now - heardNanos[nodeId] >= SILENCE_NANOS",
                    "now - heardNanos[nodeId] < 0")
                .with(CLUSTER + "coordinator/Reads.java",
                    "table.wakeAfter(request, usual.nanos());\n      askAnother(request);", "")
                .with(CLUSTER + "coordinator/Outstanding.java", "boolean isStuck(int nodeId) {",
                    "boolean isStuck(int nodeId) {\n    if (nodeId >= 0) return false;"),
            239, lasting(7_000, Kind.PAUSE).and(run -> run.load().scanPercent() > 0 && run.readQuorum() == 2
                && run.options().heartbeats() == Heartbeats.ALL_TO_ALL)),
        new Planted(
            SourceMutant.of("repair-regresses-a-newer-value", "a replica takes a repair over whatever newer it holds")
                .with(CLUSTER + "replica/WriteTask.java", "keyBytes, message.version, message.expiryMillis",
                    "keyBytes, origin == WriteOrigin.REPAIR ? replica.engine().highestVersion() + 1\n"
                        + "              : message.version, message.expiryMillis"),
            25, READ_REPAIR),
        new Planted(
            SourceMutant.of("answer-of-an-earlier-request", "an answer goes to whoever has the slot of its request now")
                .with(CLUSTER + "flight/FlightTable.java", "request != null && request.id() == id ? request : null",
                    "request"),
            23, Scenario::isLossy),
        new Planted(
            SourceMutant.of("delete-not-hinted", "a replica that missed a deletion is never told")
                .with(CLUSTER + "handoff/Hints.java", "HintLog log = log(nodeId);\n    if (",
                    "HintLog log = log(nodeId);\n    if (write.isDelete || "),
            24, HINTS),
        new Planted(
            SourceMutant.of("hint-counts-for-a-strict-quorum", "a write is acknowledged for what is only kept")
                .with(CLUSTER + "coordinator/Writes.java", "if (!request.need.isMet(request.acknowledged)) {",
                    "if (!request.need.isMet(request.acknowledged | request.to.places() & ~request.asked)) {"),
            24, HINTS),
        new Planted(
            SourceMutant.of("one-observer-convicts", "a node is down when one observer does not reach it")
                .with(CLUSTER + "detector/Suspicions.java", "isConfirmed(id) ? Health.DOWN : Health.SUSPECT",
                    "isConfirmed(id) ? Health.DOWN : Health.DOWN"),
            68, lasting(4_000, Kind.CUT)),
        new Planted(
            SourceMutant.of("hint-with-a-new-version", "what is handed back counts as written now")
                .with(CLUSTER + "handoff/Handback.java", "message.origin = WriteOrigin.HINT;",
                    "message.version += 1L << 31;\n    message.origin = WriteOrigin.HINT;"),
            24, HINTS),
        new Planted(
            SourceMutant.of("hints-forgotten-at-a-restart", "a node that restarts no longer knows what others missed")
                .with(CLUSTER + "handoff/Hints.java", "log(HintDescriptor.nodeId(name)).found(name);",
                    "log(HintDescriptor.nodeId(name));"),
            53, HINTS.and(with(3, fault -> fault.kind().isEndOfLife()))),
        new Planted(
            SourceMutant.of("hint-ended-when-sent", "a hint is gone before the node that returned has written it")
                .with(CLUSTER + "handoff/Handback.java", "isToRepeat = true;\n        }\n      }",
                    "isToRepeat = true;\n        }\n        first = next;\n      }"),
            53, HINTS.and(with(3, fault -> fault.kind().isEndOfLife())).and(lasting(1, Kind.SLOW_DISK))),
        new Planted(
            SourceMutant.of("no-hint-before-detection", "what a dead node just did not answer is not kept")
                .with(CLUSTER + "coordinator/Writes.java", "request.failed |= 1 << target;\n    hint(request, 1 << target);",
                    "request.failed |= 1 << target;")
                .with(CLUSTER + "coordinator/Writes.java", "hint(request, request.unanswered());", ""),
            355, HINTS.and(lasting(5_000, Kind.ISOLATE))),
        new Planted(
            SourceMutant.of("own-pause-not-excused", "a node that stood still takes the others for silent")
                .with(CLUSTER + "detector/FailureDetector.java", "lateNanos > HEARTBEAT_NANOS ? lateNanos : 0", "0"),
            2, lasting(4_000, Kind.PAUSE).and(run -> run.options().heartbeats() == Heartbeats.ALL_TO_ALL)),
        new Planted(
            SourceMutant.of("concurrent-merges-of-one-key", "a write reads ahead of an earlier write of its key")
                .with(CLUSTER + "replica/ConcurrentMerges.java", "if (key == null) {",
                    "if (key == null || !key.isReading) {"),
            122, ReadLanesJudge.class,
            run -> run.versionMode() == VersionMode.DOTTED_VERSION_VECTORS && run.lanes() > 1),
        new Planted(
            SourceMutant.of("replaced-dot-survives", "a merge keeps siblings that the other replica has replaced")
                .with(CLUSTER + "version/DottedVersions.java", "!clock.hasSeen(dot) || isLeft(dot)", "true"),
            14, run -> run.versionMode() == VersionMode.DOTTED_VERSION_VECTORS),
        new Planted(
            SourceMutant.of("two-deletions-are-one", "two deletions with the same version count as one")
                .with(CLUSTER + "client/ClusterClient.java", "? nonces.nextInt() : 0;",
                    "? operation.kind == ClientOperation.Kind.DELETE ? 1 : nonces.nextInt() : 0;"),
            759, run -> run.isOneTag() && run.load().keys() <= 8 && with(1, fault -> fault.kind() == Kind.WALL_CLOCK
                && fault.amount() > 2_000 && fault.amount() < 60_000).test(run)),
        new Planted(
            SourceMutant.of("strong-read-writes-nothing-back", "a strong read answers though only one replica has the record")
                .with(CLUSTER + "coordinator/Reads.java",
                    "(config.reads().repair() != ReadRepair.BLOCKING && !message.isStrong)",
                    "config.reads().repair() != ReadRepair.BLOCKING"),
            215, StrongJudge.class,
            run -> run.isLossy() && run.readRepair() == ReadRepair.NONE && run.load().keys() <= 8),
        new Planted(
            SourceMutant.of("strong-write-learns-nothing", "a strong write has the version that its client's clock gives it")
                .with(CLUSTER + "client/ClusterClient.java", "nextVersion(operation, answer.version)", "time.next()"),
            1, StrongJudge.class, run -> !run.hasEqualClocks() && run.load().keys() <= 8),
        new Planted(
            SourceMutant.of("lost-write-still-counts", "a strong read counts a replica that shows what its disk has lost")
                .with(CLUSTER + "replica/UnsyncedWrites.java", "hasLost |= isLost;", ""),
            215, StrongJudge.class,
            with(3, fault -> fault.kind() == Kind.FAILED_SYNC).and(run -> run.load().keys() <= 8)),
        new Planted(
            SourceMutant.of("stand-in-answers-early", "a stand-in acknowledges a write that is not on its device yet")
                .with(CLUSTER + "handoff/StandIn.java", "} else if (isSynced) {", "} else if (isSynced && file.name().isEmpty()) {"),
            1, StandInJudge.class, _ -> true),
        new Planted(
            SourceMutant.of("deaf-coordinator-kept", "a client keeps a coordinator that gets none of its requests")
                .with(CLUSTER + "client/NodeConnections.java", "++waitingTicks[id] > limitTicks", "limitTicks < 0"),
            237, with(1, fault -> fault.kind() == Kind.CLOG && !SimCluster.isNode(fault.targets().getFirst()))
                .and(lasting(7_000, Kind.CLOG))),
        new Planted(
            SourceMutant.of("tree-ignores-tombstones", "a Merkle tree leaves tombstones out")
                .with(CLUSTER + "antientropy/MerkleForest.java", "if (!partitions.get(",
                    "if (record.isTombstone() || !partitions.get("),
            25, ANTI_ENTROPY),
        new Planted(
            SourceMutant.of("tree-ignores-versions", "a Merkle tree hashes keys without their versions")
                .with(CLUSTER + "antientropy/MerkleForest.java", ": record.version();",
                    ": 0;"),
            26, ANTI_ENTROPY),
        new Planted(
            SourceMutant.of("repair-skips-the-last-leaf", "a pull omits the last leaf that differs")
                .with(CLUSTER + "antientropy/Pull.java", "leafCount = differingLeaves.cardinality();",
                    "differingLeaves.clear(Math.max(0, differingLeaves.length() - 1));"),
            25, ANTI_ENTROPY),
        new Planted(
            SourceMutant.of("copy-from-one-source", "a new owner copies from one old owner only")
                .with(CLUSTER + "change/MoveProgress.java", "for (int oldOwner : joint.ring().preferences(partition)) {",
                    "for (int oldOwner : java.util.Arrays.stream(joint.ring().preferences(partition))"
                        + ".filter(joint::isActive).limit(1).toArray()) {"),
            108, MembershipJudge.class,
            UNREPAIRED.and(run -> !run.keepsHints()).and(lasting(1_000, Kind.KILL, Kind.POWER_CUT))),
        new Planted(
            SourceMutant.of("reads-not-fenced", "a former owner answers reads of an old epoch")
                .with(CLUSTER + "node/ReplicaGate.java", "if (isFenced(read.epoch)) {",
                    "if (read.epoch < 0) {"),
            142, MembershipJudge.class,
            LWW.and(run -> run.nodes() > 4 && run.readQuorum() == 1 && run.options().deployment().virtualNodes() == 1)
                .and(joinsDuring(Kind.CLOG))),
        new Planted(
            SourceMutant.of("parked-writes-not-awaited", "a transfer begins before writes of the old epoch have ended")
                .with(CLUSTER + "node/ReplicaGate.java", "return inFlightBeforeFence == 0;",
                    "return true;"),
            4567, MembershipJudge.class,
            UNREPAIRED.and(run -> run.readQuorum() == 1 && run.load().inFlight() == 3).and(joinsDuring(Kind.STALL))),
        new Planted(
            SourceMutant.of("no-fsync-before-the-final-view", "a new owner reports its copy complete without an fsync")
                .with(CLUSTER + "antientropy/Round.java", "steps.add(() -> call(receiverId, RepairMessage.of(Kind.SYNC",
                    "if (!id.isTransfer()) steps.add(() -> call(receiverId, RepairMessage.of(Kind.SYNC"),
            37, MembershipJudge.class,
            run -> run.durability() == Durability.BUFFERED && run.options().repair() != null && run.readQuorum() == 1),
        new Planted(
            SourceMutant.of("purge-without-a-repair", "tombstones are purged though an owner has missed them")
                .with(CLUSTER + "purge/Purges.java",
                    "antiEntropy.repair(report -> onRepaired(closedEpoch, report.failures()));",
                    "onRepaired(closedEpoch, List.of());"),
            22, PurgeJudge.class, STALE.and(UNREPAIRED)),
        new Planted(
            SourceMutant.of("hint-replayed-after-the-purge", "a late hint is neither awaited by a purge nor dropped")
                .with(CLUSTER + "replica/WriteQueue.java", "if (message.version <= fence.purgedVersion() &&",
                    "message.isBackfill |= message.origin == WriteOrigin.HINT;\n"
                        + "    if (message.version <= fence.purgedVersion() &&")
                .with(CLUSTER + "purge/PurgeMember.java", "hints.hasMarked()", "false")
                .with(CLUSTER + "handoff/Hints.java", "handback.tick();",
                    "if (environment.clock().nanos() / 1_000_000_000 >= 20) handback.tick();"),
            6, PurgeJudge.class,
            HINTS.and(run -> run.options().isMiniature() && run.load().valueBytes() >= 320)),
        new Planted(
            SourceMutant.of("corrupt-range-reads-as-absent", "a replica answers reads of keys whose block it has skipped")
                .with(CLUSTER + "replica/ReadTask.java", "replica.corrupt().check(key, keyLength);", ""),
            2622, MembershipJudge.class, BAD_BLOCK.and(run -> run.readQuorum() == 1)),
        new Planted(
            SourceMutant.of("purge-over-a-corrupt-range", "tombstones are purged while a replica has a range that is not refilled")
                .with(CLUSTER + "purge/PurgeMember.java", "!replica.corrupt().open().isEmpty()", "false")
                .with(CLUSTER + "antientropy/Round.java", "return needsAnother;", "return needsAnother && !isClosing;")
                .with(CLUSTER + "antientropy/Round.java", "private int pulls;", "private int pulls;\n  private boolean isClosing;")
                .with(CLUSTER + "antientropy/Round.java", "building = partitionsByNode.size();",
                    "building = partitionsByNode.size();\n    isClosing = layout.fence().isClosing();"),
            11, PurgeJudge.class, BAD_BLOCK),
        new Planted(
            SourceMutant.of("no-discard", "a former owner keeps a partition, which may return to it after a purge")
                .with(CLUSTER + "purge/Cleanup.java", "token -> !owns(ring, ring.partitionOf(token))", "token -> false"),
            1, PurgeJudge.class, lasting(1, Kind.JOIN)),
        new Planted(
            SourceMutant.of("expiry-by-one-fast-clock", "a replica expires records by its own clock")
                .with(CLUSTER + "replica/ReadTask.java", "long now = replica.expiredMillis();",
                    "long now = replica.wallMillis();"),
            89, PurgeJudge.class,
            with(1, fault -> fault.amount() > 200_000).and(run -> run.readRepair() == ReadRepair.BLOCKING)));
  }
}
