package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.Main;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.cell.Cooldown;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.cell.TurnToken;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.machine.StopSignals;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;

/// Cells that take turns, as real processes.
@Tag("deep")
@Tag(JvmGuard.FORKS)
@EnabledOnOs(OS.LINUX)
@ExtendWith(LargeMachine.class)
class TurnGroupTest {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        turns: on
        target: engine
        storage: memory
        floor: false
        workload: {records: 500, overwrites: 0, update: whole-record}
        engine.leveled.memtableBytes: 64k
        jvm: {heapMiB: 256, gc: serial, compiler: c1}
        max: {seconds: 1, inFlight: 4}
        run: {seconds: 2, commonShare: 0.02}
      phases: [max, run]
      """;

  @TempDir
  private Path directory;

  /// The other cell's turn is longer than the timeout of the requests that the stopped one has in flight.
  @Test
  void aStoppedCellDoesNoWorkAndNoticesNothing() throws Exception {
    Host.assumeIoCounters();
    List<PlannedCell> cells = plan(Map.of("target", "embedded", "cluster.timeoutMillis", "4000", "max.seconds", "3600",
        "workload.records", "200")).cells();
    TurnMember stopped = start(cells.getFirst());
    TurnMember other = start(cells.getLast().with(Map.of("max.inFlight", "1")));
    long beginNanos = System.nanoTime();
    long stopNanos;
    try {
      stopped.giveTurn(new TurnToken(SECOND_NANOS / 2, 0));
      long stopBeginNanos = System.nanoTime();
      long pid = stopped.process().handle().pid();
      String io = Files.readString(Path.of("/proc/" + pid + "/io"));
      double cpuSeconds = ProcessMeter.totalOf(pid).processorSeconds();

      other.giveTurn(new TurnToken(5 * SECOND_NANOS, 0));

      assertThat(Path.of("/proc/" + pid + "/io")).hasContent(io);
      assertThat(ProcessMeter.totalOf(pid).processorSeconds()).isEqualTo(cpuSeconds);
      stopNanos = System.nanoTime() - stopBeginNanos;
      stopped.giveTurn(new TurnToken(SECOND_NANOS, 0));
      assertThat(stopped.report().orElseThrow().phaseNanos())
          .isGreaterThanOrEqualTo(SECOND_NANOS)
          .isLessThanOrEqualTo(System.nanoTime() - beginNanos - stopNanos);
    } finally {
      stopped.end();
      other.end();
      stopped.awaitExit();
      other.awaitExit();
    }

    long awakeNanos = System.nanoTime() - beginNanos - stopNanos;
    Cell cell = Objects.requireNonNull(CellResult.take(directory, cells.getFirst().id())).cell();
    Phase max = cell.phase(Phase.MAX).orElseThrow();
    assertThat(max.durationSeconds()).isBetween(1.0, awakeNanos / 1e9);
    // If the machine has stalled in the cell's own turns for as long as the timeout, then requests must time out.
    if (max.durationSeconds() < 4) {
      assertThat(max.notOkOperations()).isZero();
      assertThat(max.latencies()).allSatisfy(latency -> assertThat(latency.maxNanos()).isLessThan(4 * SECOND_NANOS));
      assertThat(Objects.requireNonNull(cell.replicaWrites()).missedWrites()).isZero();
    }
  }

  /// The only operation ends both the turn and the phase.
  @Test
  void aTurnCountsFromTheStartOfItsPhase() throws Exception {
    PlannedCell planned = plan(Map.of("max.operations", "1", "max.seconds", "3600")).cells().getFirst();
    TurnMember member = start(planned);
    long turnNanos;
    try {
      member.giveTurn(new TurnToken(0, 0));
      turnNanos = member.report().orElseThrow().phaseNanos();
    } finally {
      member.end();
      member.awaitExit();
    }

    Cell cell = Objects.requireNonNull(CellResult.take(directory, planned.id())).cell();
    assertThat(cell.phase(Phase.MAX).orElseThrow().durationSeconds()).isEqualTo(turnNanos / 1e9);
  }

  /// Nightly, because it repeats `QuickstartTurnsTest`, which is a real run in turns, with further checks of its
  /// rounds.
  @Test
  @Tag("nightly")
  void aRunInTurnsVerifiesAndItsSlowestDesignChoosesTheRate() throws Exception {
    RunRecord run = run("turns", Map.of("target", "embedded", "floor", "true", "workload.records", "200",
        "cluster.timeoutMillis", "20000", "max.seconds", "4", "run.seconds", "4"));

    double slowest = run.cells().stream()
        .mapToDouble(cell -> cell.closedLoop().orElseThrow().sustainedOperationsPerSecond()).min().orElseThrow();
    double base = Double.parseDouble(Objects.requireNonNull(run.provenance().configuration().get(CommonRate.BASE)));
    assertThat(base).isEqualTo(CommonRate.baseOf(slowest));
    assertThat(Objects.requireNonNull(run.floor().phases()).getFirst().turns()).isNotNull();
    assertThat(run.cells()).flatMap(Cell::phases).filteredOn(Phase::isMeasured).hasSize(4).allSatisfy(phase -> {
      PhaseTurns turns = Objects.requireNonNull(phase.turns());
      assertThat(phase.durationSeconds()).isGreaterThanOrEqualTo(turns.rounds() / 4.0);
      if (turns.values().isEmpty()) {
        assertThat(turns.rounds()).as("rounds of a phase that long pauses of the machine have spoilt").isEqualTo(48);
      } else {
        // The machine decides how many rounds are dropped and replaced. Only a busy one keeps more than planned.
        assertThat(turns.rounds() - turns.droppedRounds().size()).isBetween(16, turns.isBusy() ? 24 : 16);
        assertThat(turns.values()).allSatisfy(value -> assertThat(value.errors()).hasSize(1));
      }
    });
    Host.assume(
        run.cells().stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
            .noneMatch(phase -> Objects.requireNonNull(phase.turns()).values().isEmpty()),
        "enough undisturbed rounds for paired values");
  }

  /// No memtable is switched until the previous flush and its compaction have ended, so the schedule of the threads
  /// does not decide what a compaction merges. Only the flush that settles the store does not wait.
  ///
  /// Nightly, because it makes two paced runs. `QuickstartTurnsTest` is a real run in turns.
  @Test
  @Tag("nightly")
  void turnsDoNotChangeWhatIsWritten() throws Exception {
    Map<String, String> paced = Map.of("max.operations", "1", "run.rate", "2000", "run.operations", "6000",
        "run.seconds", "60", "max.seconds", "60", "engine.leveled.maxImmutableMemtables", "1",
        "engine.leveled.l0CompactionTrigger", "4", "engine.leveled.l0SlowdownTrigger", "4",
        "engine.leveled.l0StopTrigger", "4");
    Map<String, String> sequential = new TreeMap<>(paced);
    sequential.put("turns", "off");

    RunRecord inTurns = run("turns", paced);
    RunRecord alone = run("alone", sequential);

    for (Cell cell : inTurns.cells()) {
      assertThat(Metric.ENGINE_WRITE.of(cell).orElseThrow()).as(cell.design())
          .isCloseTo(Metric.ENGINE_WRITE.of(alone.cell(cell.id())).orElseThrow(), withinPercentage(5));
    }
  }

  /// SIGTERM takes the path of Ctrl-C, which a process that a build starts may be set to ignore.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noStoppedProcessOutlivesItsParent(boolean isKilled) throws Exception {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(CellProcess.REQUIRED_FLAGS);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
        Main.class.getName(), "run", file().toString(), "--out", directory.resolve("run").toString(),
        "--set", "max.operations=1", "--set", "run.rate=100", "--set", "run.seconds=3600", "--details"));
    Process parent = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<ProcessHandle> children = List.of();
    try (BufferedReader lines = parent.inputReader(UTF_8)) {
      assertThat(lines.lines().filter(line -> line.strip().startsWith("throughput ")).limit(2)).hasSize(2);
      children = parent.children().toList();
      assertThat(children).as("two cells").hasSize(2)
          .as("outside the shell's job").allMatch(child -> processGroup(child) == child.pid());
      List<ProcessHandle> watched = children;
      Waiting.until(() -> watched.stream().anyMatch(StopSignals::isStopped), "a cell to stop");

      assertThat(isKilled ? parent.toHandle().destroyForcibly() : parent.toHandle().destroy()).isTrue();

      String output = String.join("\n", lines.lines().toList());
      Waiting.until(() -> watched.stream().allMatch(child -> child.info().command().isEmpty()), "the cells to end");
      if (!isKilled) {
        assertThat(RunStore.load(directory.resolve("run")).record().cells()).as(output).hasSize(2)
            .allMatch(cell -> cell.hasMark(MarkKind.PARTIAL) && cell.phase(Phase.MAX).isPresent());
      }
    } finally {
      parent.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /// The floor has fewer rounds than the design.
  @Test
  void theFloorsProcessOutlivesTheLastRound() throws Exception {
    PlannedCell design = plan(Map.of("run.rate", "200", "max.operations", "1")).cells().getFirst();
    PlannedCell floor = FloorCell.of(plan(Map.of("floor", "true", "max.operations", "1"))).orElseThrow();
    TurnGroup group = new TurnGroup(1, new Cooldown(System::currentTimeMillis, 0));
    List<Boolean> isFloorAlive = new ArrayList<>();
    TurnMember floorMember = start(floor.with(Map.of("run.seconds", "1", "rate.base", "10000")));
    try {
      group.add(floor, floorMember);
      TurnMember designMember = start(design);
      group.add(design, designMember);

      group.run(design, (_, _, _, _) -> isFloorAlive.add(floorMember.process().handle().isAlive()));

      assertThat(isFloorAlive).hasSizeGreaterThan(4).containsOnly(true);
      assertThat(List.of(floorMember.awaitExit(), designMember.awaitExit())).containsOnly(0);
    } finally {
      group.end();
    }
  }

  @Test
  void noTurnBeginsInTheCooldownAfterACellHasDied() throws Exception {
    List<PlannedCell> cells =
        plan(Map.of("run.rate", "200", "max.operations", "1", "jvm.heapMiB", "512")).cells();
    Cooldown cooldown = new Cooldown(System::currentTimeMillis, 1_500);
    TurnGroup group = new TurnGroup(1, cooldown);
    List<Long> laterRoundMillis = new ArrayList<>();
    TurnMember dying = start(cells.getFirst());
    try {
      group.add(cells.getFirst(), dying);
      TurnMember survivor = start(cells.getLast());
      group.add(cells.getLast(), survivor);
      dying.process().handle().destroyForcibly();
      Waiting.until(() -> cooldown.endMillis() > 0, "the exit to be noticed");
      long endMillis = cooldown.endMillis();

      group.run(cells.getLast(), (phase, _, _, _) -> {
        if (phase.name().equals("run")) {
          laterRoundMillis.add(System.currentTimeMillis());
        }
      });

      assertThat(laterRoundMillis.getFirst()).isGreaterThanOrEqualTo(endMillis);
      assertThat(survivor.awaitExit()).isZero();
    } finally {
      group.end();
    }
  }

  /// Nobody continues the cell that has stopped for its first turn, and so it looks frozen to a parent without turns.
  @Test
  void aFrozenCellIsKilled() throws Exception {
    CellProcess process = CellProcess.start(request(plan(Map.of("run.hangSeconds", "5")).cells().getFirst()));
    try {
      assertThat(process.run(_ -> {}, _ -> {})).isNotZero();

      assertThat(process.abortReason().orElseThrow()).contains("did not respond", "run.hangSeconds");
      Waiting.until(() -> !process.handle().isAlive(), "the cell to end");
    } finally {
      process.handle().destroyForcibly();
    }
  }

  private static long processGroup(ProcessHandle process) {
    String stat = ProcessMeter.lines(Path.of("/proc/" + process.pid() + "/stat")).getFirst();
    return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[2]);
  }

  private CellRequest request(PlannedCell cell) throws IOException {
    return new CellRequest(cell, directory.toString(),
        Files.createDirectory(directory.resolve(cell.id())).toString());
  }

  private TurnMember launch(PlannedCell cell) throws IOException {
    return new TurnMember(CellProcess.start(request(cell)), _ -> {}, _ -> {});
  }

  private TurnMember start(PlannedCell cell) throws IOException, InterruptedException {
    TurnMember member = launch(cell);
    member.awaitStop();
    assertThat(member.report()).as("%s", member.process().lastLines()).isPresent();
    return member;
  }

  private RunRecord run(String name, Map<String, String> given) throws IOException, InterruptedException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    int status = new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, UTF_8))
        .run(file().toString(), given, directory.resolve(name));

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(terminal.toString(UTF_8).contains("[in turns]")).isEqualTo(!given.containsKey("turns"));
    assertThat(RunChecks.verify(directory.resolve(name))).isEmpty();
    return RunStore.load(directory.resolve(name)).record();
  }

  private ExperimentPlan plan(Map<String, String> given) throws IOException {
    return ExperimentPlan.of(ExperimentFile.find(file().toString(), directory), given, Engines.all());
  }

  private Path file() throws IOException {
    return Files.writeString(directory.resolve("turns.yaml"), EXPERIMENT);
  }
}
