package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Outage;
import org.rumbench.result.OutageStage;
import org.rumbench.result.Relation;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.StageKind;

/// Cells whose nodes have declared faults, in virtual time and over sockets.
class FaultedCellTest {
  private static final String EXPERIMENT = """
      name: faulted
      question: What does a lost node cost?
      designs: [bitcask]
      settings:
        target: simulated
        workload.records: 300
        workload.overwrites: 0
        cluster: {nodes: 5, readRepair: off}
        run.seconds: 12
        run.rate: 300
        jvm.heapMiB: 256
        floor: false
      phases: [run]
      faults: [{kind: kill, node: 1, at: 2, for: 5}]
      """;

  @TempDir
  private Path directory;

  /// No read mends anything here, so what the node missed can only have come to it as hints.
  @ParameterizedTest
  @CsvSource({"buffered, leveled", "synced, leveled", "buffered, bitcask", "synced, bitcask"})
  @Tag("deep")
  void nothingFailsAfterASecondAndTheNodeGetsWhatItMissed(String durability, String design) throws IOException {
    Map<String, String> given = Map.of("durability", durability, "engines", design);
    Cell cell = run(given).cell();
    FaultOutcome faults = Objects.requireNonNull(cell.faults());
    Outage outage = faults.outages().getFirst();
    assertThat(outage.lateFailures()).isZero();
    assertThat(outage.endSeconds() - outage.beginSeconds()).isEqualTo(5);
    assertThat(outage.recoverySeconds()).isBetween(0.0, 2.0);
    assertThat(outage.catchUpSeconds()).isBetween(0.0, 3.0);
    assertThat(outage.stages()).extracting(OutageStage::kind).containsExactly(StageKind.values());
    assertThat(outage.stage(StageKind.AWAY).orElseThrow().okOperations()).isGreaterThan(1_000);
    assertThat(outage.stage(StageKind.AWAY).orElseThrow().writtenIssuedBytesByPurpose().get("HINTED_HANDOFF"))
        .isGreaterThan(100_000L);
    Agreement agreement = Objects.requireNonNull(faults.agreement());
    assertThat(agreement.keys()).isEqualTo(300);
    assertThat(agreement.examples()).isEmpty();
    assertThat(agreement.droppedHints()).isZero();
    assertThat(cell.marks()).noneMatch(mark -> mark.kind() == MarkKind.FAILED || mark.kind() == MarkKind.OVERLOADED);
    if (design.equals("bitcask")) {
      assertThat(run(given).cell()).as("run again").isEqualTo(cell);
    }
  }

  /// Without hints the replica stays behind: the comparison must say so.
  @Test
  void aNodeThatIsGivenNothingDiffers() throws IOException {
    Cell cell = run(Map.of("cluster.hintMiB", "0")).cell();
    Agreement agreement = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).agreement());
    assertThat(agreement.differingKeys()).isBetween(10L, 300L);
    assertThat(agreement.examples()).hasSize((int) Math.min(100, agreement.differingKeys()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"power node=2 at=2 for=3", "pause node=2 at=2 for=3", "slow-disk node=2 at=2 for=3 times=50",
      "cut node=2 at=2 for=3", "cut node=2 to=nodes at=2 for=3", "cut node=2 to=3 way=out at=2 for=3",
      "clock node=2 at=2 for=3 millis=5000"})
  @Tag("deep")
  void everyFaultPasses(String fault) throws IOException {
    Cell cell = run(Map.of("faults", fault, "durability", "synced")).cell();
    FaultOutcome faults = Objects.requireNonNull(cell.faults());
    assertThat(faults.outages().getFirst().fault()).startsWith(fault.substring(0, 6));
    assertThat(faults.outages().getFirst().recoverySeconds()).isNotNull();
    assertThat(Objects.requireNonNull(faults.agreement()).examples()).isEmpty();
    assertThat(cell.hasMark(MarkKind.FAILED)).isFalse();
  }

  /// The same over sockets, files and threads. Times are the machine's and decide nothing.
  @ParameterizedTest
  @ValueSource(strings = {"kill node=1 at=1 for=1",
      "power node=1 at=0.5 for=0.7; pause node=2 at=2 for=0.7; cut node=3 at=3 for=0.7; slow-disk node=4 at=0 for=2 times=3; "
          + "pause node=1 at=3 for=0.3; kill node=1 at=3.3 for=0.1; kill node=1 at=3.4 for=0.1; clock node=0 at=1 for=1 millis=700"})
  @Tag("deep")
  void aRunOverSocketsVerifies(String fault) throws IOException, InterruptedException {
    Path run = directory.resolve("run");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(text, true, StandardCharsets.UTF_8);
    Map<String, String> given = Map.of("target", "embedded", "faults", fault, "durability", "synced", "run.seconds", "4");
    int status = new ExperimentRun(new Home(directory), "./rumbench run faulted", terminal).run(file().toString(), given, run);
    assertThat(status).as("%s", text).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(run)).isEmpty();
    Cell cell = RunStore.load(run).record().cells().getFirst();
    Agreement agreement = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).agreement());
    if (!fault.contains(";")) {
      // With several faults a coordinator can die while it sends to a node that is cut off, and nobody knows of it.
      assertThat(agreement.examples()).isEmpty();
    }
  }

  /// Each figure of an outage is held against another, so that none can be altered and only the digest would tell.
  @Test
  @Tag("deep")
  void figuresOfAnOutageAreCheckedAgainstOthers() throws IOException, InterruptedException {
    Path run = directory.resolve("run");
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    int status = new ExperimentRun(new Home(directory), "./rumbench run faulted", terminal).run(file().toString(), Map.of(), run);
    assertThat(status).isZero();
    assertThat(RunChecks.verify(run)).isEmpty();
    String json = Files.readString(run.resolve(RunStore.RECORD_FILE));
    assertThat(run.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8)
        .contains("The cluster served requests in every second of the fault, and no operation failed.",
            "kill node=1 at=2 for=5");
    int section = json.indexOf("\"outages\"");
    assertThat(section).isPositive();
    for (String field : List.of("beginSeconds", "endSeconds", "recoverySeconds", "catchUpSeconds", "lateFailures",
        "beginSecond", "endSecond", "okOperations", "failedOperations", "silentSeconds", "count", "p999Nanos", "HINTED_HANDOFF")) {
      Matcher number = Pattern.compile("\"" + field + "\"\\s*:\\s*([0-9.E]+)").matcher(json);
      assertThat(number.find(section)).as(field).isTrue();
      String altered = json.substring(0, number.start(1)) + "9" + json.substring(number.start(1));
      Files.writeString(run.resolve(RunStore.RECORD_FILE), altered);
      assertThat(RunChecks.verify(run).getFirst().relation()).as(field).isNotEqualTo(Relation.DIGEST);
    }
  }

  /// With quorums of three, operations fail for as long as the node is away: none stands under another stage, and the
  /// late ones are all but those of the first second.
  @Test
  void failuresStandWhereTheyBelong() throws IOException {
    Cell cell = run(Map.of("faults", "kill node=1 at=3.5 for=2", "cluster.readQuorum", "3")).cell();
    Outage outage = Objects.requireNonNull(cell.faults()).outages().getFirst();
    assertThat(outage.stage(StageKind.BEFORE).orElseThrow().failedOperations()).isZero();
    assertThat(outage.stage(StageKind.AFTER).orElseThrow().failedOperations()).isZero();
    assertThat(outage.lateFailures()).isBetween(outage.failedOperations() / 4, outage.failedOperations() - 1);
    assertThat(cell.marks()).noneMatch(mark -> mark.kind() == MarkKind.FAILED || mark.kind() == MarkKind.OVERLOADED);
  }

  /// Stages are whole seconds, so the last failures before a node is back belong to the stage in which it catches up.
  @Test
  @Tag("deep")
  void failuresJustBeforeANodeIsBackPassVerification() throws IOException, InterruptedException {
    Path out = directory.resolve("run");
    Map<String, String> given = Map.of("faults", "kill node=1 at=0.1 for=1.3; kill node=2 at=1.15 for=0.4",
        "cluster.nodes", "3", "run.seconds", "4");
    new ExperimentRun(new Home(directory), "test", System.out).run(file().toString(), given, out);
    Cell cell = RunStore.load(out).record().cells().getFirst();
    Outage outage = Objects.requireNonNull(cell.faults()).outages().getFirst();
    assertThat(outage.lateFailures()).isGreaterThan(outage.stage(StageKind.AWAY).orElseThrow().failedOperations());
    assertThat(RunChecks.verify(out)).isEmpty();
  }

  private CellResult run(Map<String, String> given) throws IOException {
    ExperimentPlan plan =
        ExperimentPlan.of(ExperimentFile.find(file().toString(), directory), new TreeMap<>(new HashMap<>(given)), Engines.all());
    PlannedCell cell = plan.cells().getFirst();
    CellRequest order =
        new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(), directory.toString());
    return new CellRun(order, line -> {}).run();
  }

  private Path file() throws IOException {
    return Files.writeString(directory.resolve("faulted.yaml"), EXPERIMENT);
  }
}
