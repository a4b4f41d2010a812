package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.function.LongFunction;
import org.rumbench.analysis.history.Violation;
import org.rumbench.testkit.mutant.SourceMutant;

/// The bugs planted into the quorum store, with the seed that found each last.
final class ClusterMutants {
  private static final String CLUSTER = "org/rumbench/cluster/";

  /// A bug, and a seed with which a judge finds it.
  record Planted(SourceMutant mutant, long seed, Class<? extends LongFunction<List<Violation>>> judge) {
    Planted(SourceMutant mutant, long seed) {
      this(mutant, seed, SeedJudge.class);
    }
  }

  private ClusterMutants() {}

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
            2),
        new Planted(
            SourceMutant.of("sight-not-observed", "a client writes versions below those it has read")
                .with(CLUSTER + "client/ClusterClient.java", "if (isOk) {\n      versions.observe(operation.key, version);",
                    "if (isOk) {"),
            632),
        new Planted(
            SourceMutant.of("clock-bound-missing", "a replica takes versions however far ahead they are")
                .with(CLUSTER + "replica/WriteQueue.java",
                    "versions.isBeyond(message.version)",
                    "message.key.length() < 0"),
            64),
        new Planted(
            SourceMutant.of("repair-with-its-own-version", "read repair writes what it found as if it were new")
                .with(CLUSTER + "coordinator/Repairs.java", "repair.version = request.answers.version();",
                    "repair.version = versions.newest() + (1 << 21);"),
            6),
        new Planted(
            SourceMutant.of("delete-is-absence", "a replica that deleted a key answers that it knows nothing of it")
                .with(CLUSTER + "replica/ReadTask.java", "case TOMBSTONE -> RecordState.TOMBSTONE;",
                    "case TOMBSTONE -> RecordState.ABSENT;"),
            2),
        new Planted(
            SourceMutant.of("expired-write-executed", "a replica executes writes that nobody waits for any more")
                .with(CLUSTER + "replica/WriteTask.java", "if (isExpired(replica.nanos())) {", "if (keyBytes < 0) {"),
            8),
        new Planted(
            SourceMutant.of("silent-replica-never-replaced", "a node that stands still is asked for ever")
                .with(CLUSTER + "detector/FailureDetector.java", "now - heardNanos[nodeId] >= SILENCE_NANOS",
                    "now - heardNanos[nodeId] < 0")
                .with(CLUSTER + "coordinator/Reads.java",
                    "table.wakeAfter(request, usual.nanos());\n      askAnother(request);", ""),
            5),
        new Planted(
            SourceMutant.of("repair-regresses-a-newer-value", "a replica takes a repair over whatever newer it holds")
                .with(CLUSTER + "replica/WriteTask.java", "keyBytes, message.version, message.expiryMillis",
                    "keyBytes, origin == WriteOrigin.REPAIR ? replica.engine().highestVersion() + 1\n"
                        + "              : message.version, message.expiryMillis"),
            8),
        new Planted(
            SourceMutant.of("answer-of-an-earlier-request", "an answer goes to whoever has the slot of its request now")
                .with(CLUSTER + "flight/FlightTable.java", "request != null && request.id() == id ? request : null",
                    "request"),
            1),
        new Planted(
            SourceMutant.of("delete-not-hinted", "a replica that missed a deletion is never told")
                .with(CLUSTER + "handoff/Hints.java", "HintLog log = log(nodeId);\n    if (",
                    "HintLog log = log(nodeId);\n    if (write.isDelete || "),
            5),
        new Planted(
            SourceMutant.of("hint-counts-for-a-strict-quorum", "a write is acknowledged for what is only kept")
                .with(CLUSTER + "coordinator/Writes.java", "if (!request.need.isMet(request.acknowledged)) {",
                    "if (!request.need.isMet(request.acknowledged | request.to.places() & ~request.asked)) {"),
            2),
        new Planted(
            SourceMutant.of("one-observer-convicts", "a node is down when one observer does not reach it")
                .with(CLUSTER + "detector/Suspicions.java", "isConfirmed(id) ? Health.DOWN : Health.SUSPECT",
                    "isConfirmed(id) ? Health.DOWN : Health.DOWN"),
            1),
        new Planted(
            SourceMutant.of("hint-with-a-new-version", "what is handed back counts as written now")
                .with(CLUSTER + "handoff/Handback.java", "message.origin = WriteOrigin.HINT;",
                    "message.version += 1L << 31;\n    message.origin = WriteOrigin.HINT;"),
            2),
        new Planted(
            SourceMutant.of("hints-forgotten-at-a-restart", "a node that restarts no longer knows what others missed")
                .with(CLUSTER + "handoff/Hints.java", "log(HintDescriptor.nodeId(name)).found(name);",
                    "log(HintDescriptor.nodeId(name));"),
            53),
        new Planted(
            SourceMutant.of("hint-ended-when-sent", "a hint is gone before the node that returned has written it")
                .with(CLUSTER + "handoff/Handback.java", "isToRepeat = true;\n        }\n      }",
                    "isToRepeat = true;\n        }\n        first = next;\n      }"),
            413),
        new Planted(
            SourceMutant.of("no-hint-before-detection", "what a dead node just did not answer is not kept")
                .with(CLUSTER + "coordinator/Writes.java", "request.failed |= 1 << target;\n    hint(request, 1 << target);",
                    "request.failed |= 1 << target;")
                .with(CLUSTER + "coordinator/Writes.java", "hint(request, request.unanswered());", ""),
            6),
        new Planted(
            SourceMutant.of("own-pause-not-excused", "a node that stood still takes the others for silent")
                .with(CLUSTER + "detector/FailureDetector.java", "lateNanos > HEARTBEAT_NANOS ? lateNanos : 0", "0"),
            5),
        new Planted(
            SourceMutant.of("replaced-dot-survives", "a merge keeps siblings that the other replica has replaced")
                .with(CLUSTER + "version/DottedVersions.java", "!clock.hasSeen(dot) || isLeft(dot)", "true"),
            120),
        new Planted(
            SourceMutant.of("two-deletions-are-one", "two deletions with the same version count as one")
                .with(CLUSTER + "client/ClusterClient.java", "? nonces.nextInt() : 0;",
                    "? operation.kind == ClientOperation.Kind.DELETE ? 1 : nonces.nextInt() : 0;"),
            141),
        new Planted(
            SourceMutant.of("strong-read-writes-nothing-back", "a strong read answers though only one replica has the record")
                .with(CLUSTER + "coordinator/Reads.java",
                    "(config.reads().repair() != ReadRepair.BLOCKING && !message.isStrong)",
                    "config.reads().repair() != ReadRepair.BLOCKING"),
            122, StrongJudge.class),
        new Planted(
            SourceMutant.of("strong-write-learns-nothing", "a strong write has the version that its client's clock gives it")
                .with(CLUSTER + "client/ClusterClient.java", "versions.next(operation.key, answer.version)", "time.next()"),
            1, StrongJudge.class),
        new Planted(
            SourceMutant.of("lost-write-still-counts", "a strong read counts a replica that shows what its disk has lost")
                .with(CLUSTER + "replica/UnsyncedWrites.java", "hasLost |= isLost;", ""),
            209, StrongJudge.class),
        new Planted(
            SourceMutant.of("stand-in-answers-early", "a stand-in acknowledges a write that is not on its device yet")
                .with(CLUSTER + "handoff/StandIn.java", "} else if (isSynced) {", "} else if (isSynced && file.name().isEmpty()) {"),
            1, StandInJudge.class));
  }
}
