package org.rumbench.harness.cell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.cell.FaultyFactory.Fault;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

/// No thread of a cell or node dies in silence, and no cell hangs. The phase is far longer than a test's timeout.
@Timeout(240)
@Tag("deep")
class CellAbortTest {
  private static final int HANG_SECONDS = 6;
  private static final String EXPERIMENT = """
      designs: [faulty]
      settings:
        target: engine
        floor: false
        workload: {records: 200, overwrites: 0, update: whole-record}
        run: {seconds: 3600, rate: 200}
        jvm.heapMiB: 128
      phases: [run]
      """;

  private final String classPath = System.getProperty("java.class.path");
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  @TempDir
  private Path directory;

  @AfterEach
  void uninstallPlugin() {
    System.setProperty("java.class.path", classPath);
  }

  @ParameterizedTest
  @CsvSource({
      "SAMPLER_THROWS, java.util.ConcurrentModificationException",
      "SAMPLER_THROWS_ILLEGAL_STATE, java.lang.IllegalStateException: not on this thread"})
  void anExceptionInTheSamplerFailsTheCell(Fault fault, String exception) throws Exception {
    assertThat(failure(fault)).isEqualTo("uncaught exception in thread sampler: " + exception);
  }

  @Test
  @Tag(JvmGuard.FORKS)
  void anErrorOnAReaderThreadFailsACellProcess() throws Exception {
    assertThat(failure(Fault.GET_THROWS, "readThreads=2"))
        .startsWith("uncaught exception in thread engine-lane-")
        .contains("OutOfMemoryError", "jvm.directMiB")
        .doesNotContain("second line");
    assertThat(terminal.toString(UTF_8)).contains("FaultyEngine.get(");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anErrorOnAReplicaFailsTheCell(int storageThreads) throws Exception {
    assertThat(failure(Fault.GET_THROWS, "target=embedded", "cluster.storageThreads=" + storageThreads))
        .contains("OutOfMemoryError");
  }

  @Test
  void anExceptionInANodeProcessFailsTheCell() throws Exception {
    assertThat(failure(Fault.OWN_THREAD_THROWS, "target=processes"))
        .contains("node-", "uncaught exception in thread compactor: java.lang.ArithmeticException: planted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"readThreads=0", "target=simulated"})
  @Tag(JvmGuard.FORKS)
  void aCellThatHangsFails(String setting) throws Exception {
    assertThat(failure(Fault.GET_HANGS, "run.hangSeconds=" + HANG_SECONDS, setting))
        .contains(HANG_SECONDS + " s in phase run", "run.hangSeconds");
    assertThat(terminal.toString(UTF_8)).contains("FaultyEngine.get(");
  }

  @Test
  void neitherSlowBackgroundWorkNorAnIdleDriverIsAHang() throws Exception {
    int status = run(Fault.SETTLES_SLOWLY, "run.hangSeconds=3", "run.arrival=uniform", "run.rate=0.1",
        "run.seconds=" + FaultyFactory.SLOW_SECONDS);

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
  }

  /// Write 199 ends the load, which then waits for the replicas; write 220 is in the phase.
  @ParameterizedTest
  @CsvSource({
      "engine, 220", "embedded, 199", "embedded, 220", "simulated, 199", "simulated, 220", "processes, 199"})
  void aStoppedEngineFailsTheCellWithItsFirstException(String target, int write) throws Exception {
    assertThat(failure(Fault.STOPS, "target=" + target, "engine.faulty.faultyWrite=" + write))
        .matches("(engine|node-\\d): first failure");
  }

  @Test
  @Tag(JvmGuard.FORKS)
  void aStoppedEngineThatBlocksIsNotWaitedFor() throws Exception {
    assertThat(failure(Fault.STOPS_AND_HANGS, "run.hangSeconds=0")).isEqualTo("engine: first failure");
  }

  @ParameterizedTest
  @CsvSource({"embedded, run.hangSeconds", "simulated, first failure"})
  @Tag(JvmGuard.FORKS)
  void hintsThatNoEngineTakesAreNoProgress(String target, String reason) throws Exception {
    assertThat(failure(Fault.STOPS_SILENTLY, "target=" + target, "engine.faulty.faultyWrite=199",
        "run.hangSeconds=" + HANG_SECONDS)).contains(reason);
  }

  @Test
  void aPhaseGoesOnUnderADiskQuota() throws Exception {
    assertThat(failure(Fault.STOPS, "target=embedded", "data.limitMiB=500", "run.seconds=2")).endsWith("first failure");

    Cell cell = RunStore.load(directory.resolve("run")).record().cells().getFirst();
    assertThat(cell.phase("run").orElseThrow().offeredOperations()).isGreaterThan(300);
  }

  @Test
  void aCopyOfAPreparedStoreHasItsEmptyDirectories() throws Exception {
    int status = run(Fault.NEEDS_EMPTY_DIRECTORY, "target=embedded", "workload.prepared=on", "workload.overwrites=3",
        "run.seconds=1");

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunStore.load(directory.resolve("run")).record().cells()).anyMatch(AgedStore::isPrepared);
  }

  @Test
  void whatAKilledNodeThrowsIsNoFailure() throws Exception {
    int status = run(Fault.CALLBACK_AFTER_KILL, "run.seconds=1");

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
  }

  /// The thread stands for one that an earlier test has left behind. It throws while the cell reports its load.
  @Test
  void aThreadThatTheCellHasNotStartedDoesNotAbortIt() throws Exception {
    Path file = Files.writeString(directory.resolve("faulty.yaml"), EXPERIMENT);
    Map<String, String> given = Map.of("engines", "leveled", "run.operations", "1");
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
    String output = Files.createDirectory(directory.resolve("run")).toString();
    RunningCell cell = new InProcessCell(new CellRequest(plan.cells().getFirst(), output, directory.toString()));
    Thread stranger = Thread.ofPlatform().name("stranger").unstarted(() -> {
      throw new IllegalStateException("planted outside the cell");
    });

    int status = cell.run(_ -> {
      if (stranger.getState() == Thread.State.NEW) {
        stranger.start();
        Waiting.until(() -> !stranger.isAlive(), "the thread to end");
      }
    }, _ -> {});

    assertThat(stranger.getState()).isEqualTo(Thread.State.TERMINATED);
    assertThat(cell.abortReason()).isEmpty();
    assertThat(status).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = "GET_THROWS")
  @Tag(JvmGuard.FORKS)
  void aSimulatedCellThatFailsInTheSharedJvmFailsAlone(Fault fault) throws Exception {
    int status = run(fault, "target=simulated", "engines=leveled,faulty,bitcask", "run.seconds=2",
        "run.hangSeconds=" + HANG_SECONDS, "jvm.compiler=c1");

    assertThat(status).as("%s", terminal).isEqualTo(ExperimentRun.FAILED);
    assertThat(terminal.toString(UTF_8)).contains("runs again alone", "FaultyEngine.get(");
    assertThat(RunChecks.verify(directory.resolve("run"))).isEmpty();
    assertThat(RunStore.load(directory.resolve("run")).record().cells()).map(Cell::isComplete)
        .containsExactly(true, false, true);
  }

  /// The hang ends the shared JVM, with the cells that run in it or wait for it.
  ///
  /// Nightly, because it waits out the hang twice. `aCellThatHangsFails` has a simulated cell that hangs.
  @ParameterizedTest
  @EnumSource(names = "GET_HANGS")
  @Tag("nightly")
  @Tag(JvmGuard.FORKS)
  void soDoesOneThatHangs(Fault fault) throws Exception {
    aSimulatedCellThatFailsInTheSharedJvmFailsAlone(fault);
  }

  /// The first warning of the cell, which must have failed.
  private String failure(Fault fault, String... settings) throws IOException, InterruptedException {
    int status = run(fault, settings);

    assertThat(status).as("%s", terminal).isEqualTo(ExperimentRun.FAILED);
    assertThat(RunChecks.verify(directory.resolve("run"))).isEmpty();
    Cell cell = RunStore.load(directory.resolve("run")).record().cells().getFirst();
    assertThat(cell.isComplete()).isFalse();
    String reason =
        cell.marks().stream().filter(mark -> mark.kind() == MarkKind.FAILED).findFirst().orElseThrow().reason();
    assertThat(terminal.toString(UTF_8)).contains("FAILED: " + reason);
    return reason;
  }

  private int run(Fault fault, String... settings) throws IOException, InterruptedException {
    Path jar = FaultyFactory.writeJar(directory);
    Map<String, String> given =
        new TreeMap<>(Map.of(Plugins.PATH, jar.toString(), "engine.faulty.fault", fault.name()));
    for (String setting : settings) {
      given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
    }
    Path file = Files.writeString(directory.resolve("faulty.yaml"), EXPERIMENT);
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    try {
      return new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, UTF_8))
          .run(file.toString(), given, directory.resolve("run"));
    } finally {
      Thread.currentThread().setContextClassLoader(loader);
    }
  }
}
