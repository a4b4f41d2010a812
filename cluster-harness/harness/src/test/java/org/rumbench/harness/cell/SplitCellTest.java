package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.runtime.Texts.inOrder;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Conflicts;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.Split;
import org.rumbench.result.SplitSide;

/// Goal: a split network does to each point of the experiment `cap-partition` what the point promises. Method: the
/// experiment's own file, with fewer records and a shorter split.
@Tag("deep")
class SplitCellTest {
  private static final Path EXPERIMENT = Path.of("../../workloads/experiments/cap-partition.yaml");
  private static final Map<String, String> SHORT = Map.of(
      "faults", "cut node=2 to=nodes at=1 for=4", "run.seconds", "5", "run.rate", "500", "workload.records", "200",
      "workload.overwrites", "0", "jvm.heapMiB", "256");

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask"})
  void writesToAllAreRefusedOnBothSides(String design) throws IOException {
    Split split = split("write-all", design);
    for (SplitSide side : split.sides()) {
      assertThat(side.answered(true)).isEqualTo(side.asked(true)).isGreaterThan(200);
      assertThat(side.answered(false)).isZero();
      assertThat(side.asked(false)).isGreaterThan(200);
      assertThat(side.staleReads()).isZero();
    }
    assertThat(split.conflicts()).isEqualTo(new Conflicts(0, 0, 0, 0, 0, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask"})
  void aMajorityGoesOnWhereItIs(String design) throws IOException {
    Split split = split("majority", design);
    SplitSide majority = split.sides().getFirst();
    SplitSide alone = split.sides().getLast();
    assertThat(majority.nodes()).containsExactly("node-0", "node-1");
    assertThat(majority.answered(true)).isEqualTo(majority.asked(true)).isGreaterThan(400);
    assertThat(majority.answered(false)).isEqualTo(majority.asked(false)).isGreaterThan(400);
    assertThat(majority.staleReads()).isZero();
    assertThat(alone.nodes()).containsExactly("node-2");
    assertThat(alone.answered(true) + alone.answered(false)).isZero();
    assertThat(alone.asked(true) + alone.asked(false)).isGreaterThan(400);
    Conflicts conflicts = Objects.requireNonNull(split.conflicts());
    assertThat(conflicts.contestedKeys() + conflicts.lostWrites() + conflicts.missingWrites()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask"})
  void bothSidesGoOnAndTheOlderWritesAreLost(String design) throws IOException {
    Split split = split("newest-wins", design);
    assertThat(available(split).contestedKeys()).isGreaterThan(50);
    Conflicts conflicts = available(split);
    assertThat(conflicts.siblingKeys()).isZero();
    assertThat(conflicts.lostWrites()).isEqualTo(conflicts.contestedKeys());
    assertThat(conflicts.missingWrites() + conflicts.overtakenWrites()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask"})
  void bothSidesGoOnAndBothValuesStay(String design) throws IOException {
    Conflicts conflicts = available(split("siblings", design));
    assertThat(conflicts.contestedKeys()).isGreaterThan(50);
    assertThat(conflicts.siblingKeys()).isEqualTo(conflicts.contestedKeys());
    assertThat(conflicts.lostWrites() + conflicts.missingWrites() + conflicts.overtakenWrites()).isZero();
  }

  private static Conflicts available(Split split) {
    for (SplitSide side : split.sides()) {
      assertThat(side.answered(true)).isEqualTo(side.asked(true)).isGreaterThan(200);
      assertThat(side.answered(false)).isEqualTo(side.asked(false)).isGreaterThan(200);
      assertThat(side.staleReads()).isGreaterThan(50);
    }
    return Objects.requireNonNull(split.conflicts());
  }

  /// Nobody has to find what clients of another node have written.
  @Test
  void clientsOfEachNodeHaveASessionOfTheirOwn() throws IOException {
    List<String> lines = Files.readAllLines(EXPERIMENT);
    lines.subList(lines.indexOf("goals:"), lines.size()).clear();
    lines.removeIf(line -> line.strip().startsWith("siblings: {")); // Sessions are for the other points.
    Path withoutSiblings = Files.write(directory.resolve("sessions.yaml"), lines);
    Cell cell = cell(withoutSiblings, "newest-wins", "bitcask", Map.of("cluster.session", "true"));
    available(Objects.requireNonNull(Objects.requireNonNull(cell.faults()).split()));
  }

  /// What is not handed over makes no siblings where the newer value wins.
  @ParameterizedTest
  @ValueSource(strings = {"newest-wins", "siblings"})
  void replicasThatWereNotHandedWhatTheyMissedDiffer(String point) throws IOException {
    FaultOutcome faults =
        Objects.requireNonNull(cell(point, "bitcask", Map.of("cluster.hintMiB", "0")).faults());
    Conflicts conflicts = available(Objects.requireNonNull(faults.split()));
    assertThat(conflicts.contestedKeys()).isGreaterThan(50);
    assertThat(conflicts.siblingKeys() + conflicts.lostWrites() + conflicts.missingWrites()).isZero();
    assertThat(Objects.requireNonNull(faults.agreement()).differingKeys()).isEqualTo(conflicts.writtenKeys());
  }

  /// The load goes on for two seconds after the split, and replaces most of what it left.
  @Test
  void keysWrittenAfterTheSplitAreNotJudged() throws IOException {
    Cell cell = cell("newest-wins", "bitcask", Map.of("run.seconds", "7"));
    Conflicts conflicts = available(Objects.requireNonNull(Objects.requireNonNull(cell.faults()).split()));
    assertThat(conflicts.unjudgedKeys()).isGreaterThan(100).isLessThanOrEqualTo(conflicts.writtenKeys());
    assertThat(conflicts.isMostlyUnjudged()).isTrue();
  }

  /// Clients that ask any node go around the split, so that there are none on both sides.
  @Test
  void withoutHomesNothingIsSaidOfSides() throws IOException {
    Cell cell = cell("majority", "bitcask", Map.of("cluster.coordinator", "any"));
    assertThat(Objects.requireNonNull(cell.faults()).split()).isNull();
  }

  /// Over sockets, files and threads a busy machine may let any operation time out. What must not happen does not.
  @ParameterizedTest
  @ValueSource(strings = {"majority", "siblings"})
  void noPromiseIsBrokenOverSockets(String point) throws IOException {
    // Like the experiment's, this partition outlasts the connections, so no delayed blind put crosses it afterwards.
    Cell cell = cell(point, "bitcask", point.equals("siblings")
        ? Map.of("target", "embedded", "faults", "cut node=2 to=nodes at=1 for=8", "run.seconds", "9")
        : Map.of("target", "embedded"));
    Split split = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).split());
    Conflicts conflicts = Objects.requireNonNull(split.conflicts());
    assertThat(split.sides()).allSatisfy(side -> assertThat(side.asked(true)).isPositive());
    assertThat(conflicts.missingWrites()).isZero();
    switch (point) {
      case "write-all" -> assertThat(split.sides()).allSatisfy(side -> assertThat(side.answered(false)).isZero());
      case "majority" -> {
        assertThat(split.sides().getLast().answered(true) + split.sides().getLast().answered(false)).isZero();
        assertThat(conflicts.lostWrites()).isZero();
      }
      case "newest-wins" -> assertThat(conflicts.siblingKeys()).isZero();
      default -> assertThat(conflicts.lostWrites()).isZero();
    }
  }

  /// Nightly, because each point runs in real time. The tests above simulate all four.
  @ParameterizedTest
  @ValueSource(strings = {"write-all", "newest-wins"})
  @Tag("nightly")
  void norIsOneAtTheOtherPoints(String point) throws IOException {
    noPromiseIsBrokenOverSockets(point);
  }

  /// A run that is stored is also verified and reported.
  @Test
  void theAnswerIsTold() throws IOException, InterruptedException {
    Path run = directory.resolve("run");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Map<String, String> given = new HashMap<>(SHORT);
    given.putAll(Map.of("engines", "bitcask", "target", "simulated"));
    int status = new ExperimentRun(new Home(directory), "./rumbench run cap-partition",
        new PrintStream(printed, true, StandardCharsets.UTF_8)).run(EXPERIMENT.toString(), given, run);
    assertThat(status).isEqualTo(ExperimentRun.FINE);
    assertThat(RunChecks.verify(run)).isEmpty();
    String report = Files.readString(run.resolve(RunStore.REPORT_FILE));
    assertThat(report).contains("on both sides (newest-wins, siblings)", "on neither side (write-all)",
        "on the side of node-0 and node-1 alone (majority)", "acknowledged writes lost", "keys with siblings");
    assertThat(report).contains("All replicas converged.");
    assertThat(report).containsPattern(inOrder("id=\"answer\"",
        "from 0 (write-all and majority) to 100 % (newest-wins and siblings)",
        "id=\"study-partition\"", "on both sides (newest-wins"));
    assertThat(report)
        .containsPattern("lost writes from 0 \\(write-all, majority and siblings\\) to [1-9][0-9]* \\(newest-wins\\)");
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("Main side: node-0 and node-1", "written on both");
  }

  /// No update of node 2 gets as far as its write, because none can read.
  @Test
  void updatesThatCouldNotReadAreNotOfUnknownOutcome() throws IOException {
    Cell cell = cell("majority", "bitcask",
        Map.of("workload.update", "read-modify-write", "cluster.timeoutMillis", "300"));
    SplitSide alone = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).split()).sides().getLast();
    assertThat(alone.answered(true) + alone.answered(false)).isZero();
    assertThat(alone.unknownWrites()).isZero();
  }

  /// The first step of a strong write, which only reads, fails on node 2; its client is told that nothing was written.
  @Test
  void strongWritesThatLearnedNothingAreNotOfUnknownOutcome() throws IOException {
    List<String> lines = Files.readAllLines(EXPERIMENT);
    lines.subList(lines.indexOf("goals:"), lines.size()).clear();
    lines.removeIf(line -> line.strip().startsWith("siblings: {") || line.strip().startsWith("write-all: {")
        || line.strip().startsWith("newest-wins: {"));
    lines.replaceAll(line -> line.replace("{cluster.level: quorum}", "{cluster.level: strong}"));
    Path strong = Files.write(directory.resolve("strong.yaml"), lines);
    Cell cell = cell(strong, "majority", "bitcask", Map.of("durability", "synced", "cluster.timeoutMillis", "300"));
    SplitSide alone = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).split()).sides().getLast();
    assertThat(alone.answered(false)).isZero();
    assertThat(alone.unknownWrites()).isZero();
  }

  private Split split(String point, String design) throws IOException {
    Cell cell = cell(point, design, Map.of());
    assertThat(cell.hasMark(MarkKind.FAILED)).isFalse();
    FaultOutcome faults = Objects.requireNonNull(cell.faults());
    Agreement agreement = Objects.requireNonNull(faults.agreement());
    assertThat(agreement.examples()).as("keys with diverged replicas").isEmpty();
    assertThat(agreement.keys()).isEqualTo(200);
    return Objects.requireNonNull(faults.split());
  }

  private Cell cell(String point, String design, Map<String, String> more) throws IOException {
    return cell(EXPERIMENT, point, design, more);
  }

  private Cell cell(Path experiment, String point, String design, Map<String, String> more) throws IOException {
    Map<String, String> given = new HashMap<>(SHORT);
    given.putAll(Map.of("target", "simulated", "engines", design));
    given.putAll(more);
    ExperimentPlan plan =
        ExperimentPlan.of(ExperimentFile.find(experiment.toString(), directory), given, Engines.all());
    PlannedCell cell =
        plan.cells().stream().filter(each -> each.sweep().containsValue(point)).findFirst().orElseThrow();
    CellRequest order =
        new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(), directory.toString());
    return new CellRun(order, line -> {}).run().cell();
  }
}
