package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.testkit.mutant.PatchedSources;
import org.rumbench.testkit.mutant.SourceMutant;

/// Scenarios that once failed, stored whole. Each passes, and fails again with its bug restored.
class RegressionScheduleTest {
  private static final String CLUSTER = "org/rumbench/cluster/";
  private static final String CHECKS = "org/rumbench/simulation/scenario/";
  private static final List<Path> SOURCES = Stream.of(".", "../cluster")
      .map(module -> Path.of(module, "src/main/java")).toList();

  /// Each has the name of its file.
  static List<SourceMutant> bugs() {
    return List.of(
        SourceMutant.of("refused-put-returns-as-hint", "a put that was refused for its clock is kept as a hint")
            .with(CLUSTER + "coordinator/Writes.java",
                "isIndeterminate && request.failure != ReplicaStatus.CLOCK_AHEAD && !versions.isBeyond(request.version)",
                "isIndeterminate"),
        SourceMutant.of("failed-fsync-counts-as-copy", "blocking read repair counts a copy whose fsync failed")
            .with(CLUSTER + "coordinator/Reads.java", "(holders > 0 || message.isInSession)",
                "(message.isStrong || message.isInSession)"),
        SourceMutant.of("future-key-blocks-others", "a client follows a version further than all replicas accept")
            .with(CLUSTER + "version/HybridTime.java", "MOST_APART_MILLIS = 3_000", "MOST_APART_MILLIS = 0"),
        SourceMutant.of("no-hint-for-successor", "a write of an earlier epoch keeps no hint for a lost node")
            .with(CLUSTER + "coordinator/Writes.java", "isGone(owner) || request.to.epoch != topology.epoch()",
                "isGone(owner)"),
        SourceMutant.of("hints-fill-the-queue", "hints that several coordinators replay leave no room for clients")
            .with(CLUSTER + "replica/Replica.java", "maxQueued - maxQueued / 4", "maxQueued"),
        SourceMutant.of("slow-clock-drops-own-hints", "a node whose clock stepped back drops the hints for its own replica")
            .with(CLUSTER + "handoff/Hints.java", "replicaId == localId &&", "replicaId < 0 &&"),
        SourceMutant.of("stale-cleanup-failure", "a cleanup that found no room holds back purges long after there is room")
            .with(CLUSTER + "purge/Cleanup.java", "soon.\n        pauseTicks = DELAY_TICKS;", "soon."),
        SourceMutant.of("joiner-confirms-down", "a joining node reports a peer that does not know it yet as unreachable")
            .with(CLUSTER + "node/PeerLinks.java", "isExpected = accepting.get(nodeId)", "isExpected = met.get(nodeId)"),
        SourceMutant.of("failed-and-cut-off", "a client stays with a coordinator that has a failed disk and a cut link")
            .with(CLUSTER + "coordinator/KeyRequest.java", "&& unreachable != 0", "&& unreachable < 0"),
        SourceMutant.of("scan-failed-and-cut-off", "a scan fails at a coordinator that has a bad block and a cut link")
            .with(CLUSTER + "coordinator/Scans.java", "&& isBetterElsewhere(request)",
                "&& !isBetterElsewhere(request)"),
        SourceMutant.of("write-outlives-a-pause", "a replica deducts too little of its own pause from a write's timeout")
            .with(CLUSTER + "replica/Replica.java", "tickNanos - FailureDetector", "tickNanos - 2 * FailureDetector"),
        SourceMutant.of("pause-before-heartbeat", "the expiry check expects a replica to know all of its pause")
            .with(CHECKS + "Verdicts.java", "TRANSIT_NANOS + FailureDetector.HEARTBEAT_NANOS", "TRANSIT_NANOS"),
        SourceMutant.of("late-stall-detection", "the liveness check expects a stall to be known before the first write")
            .with(CHECKS + "Verdicts.java", "&& !isDelayedByStall(operation)", ""),
        SourceMutant.of("paused-observer", "the suspicion check counts an observer's pause towards its grace period")
            .with(CHECKS + "SuspicionWatch.java", "millis < graceEndMillis(fault, observer, judge)",
                "millis < fault.endMillis() + GRACE_MILLIS"),
        SourceMutant.of("failed-write-lost-with-disk", "the sibling check expects a failed write to survive the loss of its disk")
            .with(CHECKS + "SiblingCheck.java", "&& !mayHaveLostReplacer(earlier, read, write, replacers)", ""),
        SourceMutant.of("clock-once-a-year-ahead", "the clock check does not know of the clock step of a future record")
            .with(CHECKS + "ClockSkew.java", "? ScenarioNodes.YEAR_MILLIS : 0", "? 0 : 0"),
        SourceMutant.of("power-cut-over-quota", "the simulated disk has no room for what a power cut brings back")
            .with("org/rumbench/simulation/SimDisk.java", "medium.ignoringQuota(() -> disk.powerCut(powerCuts));",
                "disk.powerCut(powerCuts);"),
        SourceMutant.of("join-handshake", "the liveness check counts on a joining node before it has connected")
            .with(CHECKS + "Verdicts.java", "&& !needsJoiningNode(operation)", ""));
  }

  private static String stored(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/scenarios", name + ".json"));
  }

  @Test
  void everyFileHasABugThatStillApplies() throws IOException {
    try (PatchedSources sources = new PatchedSources(SOURCES, List.of());
        Stream<Path> files = Files.list(Path.of("src/test/resources/scenarios"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(bugs().stream().map(bug -> bug.name() + ".json").toList());
      bugs().forEach(bug -> assertThat(sources.patched(bug)).isNotEmpty());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("deep")
  void aStoredScenarioPasses(SourceMutant bug) throws IOException {
    assertThat(new FileJudge().apply(stored(bug.name()))).isEmpty();
  }

  /// Nightly, because it compiles each mutant, and tests the scenarios instead of the product.
  @ParameterizedTest
  @MethodSource("bugs")
  @SuppressWarnings("unchecked")
  @Tag("nightly")
  void aStoredScenarioFailsWithItsBug(SourceMutant bug) throws IOException, ReflectiveOperationException {
    try (PatchedSources sources = new PatchedSources(SOURCES, List.of("org.rumbench"))) {
      Object judge = sources.loader(bug).loadClass(FileJudge.class.getName()).getDeclaredConstructor().newInstance();
      assertThat(((Function<String, List<String>>) judge).apply(stored(bug.name()))).as(bug.name()).isNotEmpty();
    }
  }

  @Test
  void aPutRefusedForItsClockDoesNotReturnAsAHint() throws IOException {
    ScenarioFile file = ScenarioFile.parse(stored("refused-put-returns-as-hint"));

    Coverage coverage = run(file.scenario(), file.faults());

    assertThat(coverage.count(Coverage.Event.CLOCK_REFUSALS)).isPositive();
    assertThat(coverage.count(Coverage.Event.REFUSED_PUTS_READ)).isZero();
  }

  @Test
  void oneHostWithAWrongClockAffectsOnlyTheKeysItWrote() throws IOException {
    Scenario scenario = ScenarioFile.parse(stored("refused-put-returns-as-hint")).scenario();

    Coverage coverage = run(scenario, FaultSchedule.parse(
        List.of("1000 1500 wall-clock node-0 600000", "1000 1500 wall-clock client-0 600000"), scenario.owners()));

    assertThat(coverage.count(Coverage.Event.FUTURE_KEYS)).isBetween(1L, 32L);
  }

  private static Coverage run(Scenario scenario, FaultSchedule faults) {
    ScenarioRun.Result result = new SeedJudge().run(scenario, faults);
    assertThat(result.violations()).as(result.line()).isEmpty();
    return result.coverage();
  }
}
