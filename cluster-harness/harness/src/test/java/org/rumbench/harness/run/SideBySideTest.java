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
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.Main;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.FaultyFactory;
import org.rumbench.harness.cell.FaultyFactory.Fault;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Cells that only count, two at a time: each run is a process that sees two cores.
@Tag("deep")
@Tag(JvmGuard.FORKS)
class SideBySideTest {
  private static final String COUNTED = """
      designs: [faulty, leveled, bitcask]
      timings: false
      settings:
        target: engine
        floor: false
        storage: channel
        jvm: {heapMiB: 128, compiler: c1, gc: serial}
        workload: {records: 300, update: whole-record}
      phases: [{name: max, seconds: 1, inFlight: 1, mix: read=1}]
      """;
  /// No operation runs beside background work: the load starts none, and with only 32 operations each, preconditioning
  /// and the counted window pause after every one. A compaction copies at most the three live records, which are under
  /// a quarter of what each design holds before it, so the peak is close whether or not a sample sees that copy.
  private static final String REPEATABLE = """
      designs: [leveled, size-tiered, bitcask, wisckey]
      timings: false
      settings:
        target: engine
        floor: false
        storage: channel
        mappedLog: false
        jvm: {heapMiB: 128, compiler: c1, gc: serial}
        workload: {records: 3, preconditioning: 10.6, overwrites: 5.2, update: whole-record, distribution: uniform}
        workload.ycsb: {fieldcount: 1, fieldlength: 16000}
        cluster.backgroundThreads: 1
        memory.budgetMiB: 16
        engine.leveled: {memtableBytes: 208k, logReserveBytes: 4k}
        engine.size-tiered: {memtableBytes: 208k, logReserveBytes: 4k}
        engine.bitcask: {segmentBytes: 64k, mergeMinimumDeadBytes: 320k, smallSegmentBytes: 0}
        engine.wisckey: {segmentBytes: 320k, memtableBytes: 12k}
      phases: [{name: max, seconds: 1, inFlight: 1, mix: read=1}]
      """;
  private static final int COUNTED_OPERATIONS = 32;
  private static final String PREPARED = """
      designs: [faulty, leveled, bitcask]
      settings:
        target: embedded
        floor: false
        jvm: {heapMiB: 128, compiler: c1, gc: serial}
        workload: {records: 300, update: whole-record, prepared: on, ageing: 3}
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        max.operations: 100
      phases: [max]
      """;

  @TempDir private Path directory;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void endWhatIsLeft() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void countsAgreeWithThoseOfASerialRunAndNoTimingIsGiven() throws Exception {
    long seed = 1;
    String arguments = "run " + write(REPEATABLE) + " --set workload.seed=" + seed + " --out runs/";
    String output = finish(0, arguments + "beside");
    assertThat(finish(0, arguments + "alone --set jvm.shared=false")).contains("one after another", "op/s");
    RunRecord beside = verified("beside");
    RunRecord alone = verified("alone");

    for (Cell cell : beside.cells()) {
      assertAgree(cell, alone.cell(cell.id()), seed);
      assertThat(cell.phases()).allMatch(phase -> phase.process() == null);
      assertThat(cell.marks()).noneMatch(mark -> mark.kind() == MarkKind.DISTURBED);
      assertThat(MetricCatalogue.of(beside)).filteredOn(Metric::isTimed).allMatch(each -> each.of(cell).isEmpty());
      assertThat(Metric.MAX_THROUGHPUT.of(alone.cell(cell.id()))).isPresent();
    }
    assertThat(output).contains("side by side, 2 at a time").doesNotContain("op/s", "runs again");
    assertThat(Files.readAllLines(run("beside").resolve(RunStore.PERCENTILES_FILE))).hasSize(1);
    assertThat(Files.readString(run("beside").resolve(RunStore.REPORT_FILE)))
        .doesNotContain("Closed loops: throughput", "Resource use by the kernel");
    for (RunComparison comparison : List.of(RunComparison.of(alone, beside), RunComparison.of(beside, alone))) {
      assertThat(comparison.differences()).isEmpty();
      assertThat(comparison.changes()).isNotEmpty().noneMatch(change -> change.metric().isTimed());
    }
  }

  private static void assertAgree(Cell beside, Cell alone, long seed) {
    assertThat(List.of(beside, alone)).map(cell -> cell.sampledSpace().orElseThrow().samples())
        .as("samples of %s, one in each pause", alone.id()).allMatch(samples -> samples > COUNTED_OPERATIONS);
    for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.FILE_READS)) {
      // Metadata may differ by a few bytes. One record is about 6 % of the writes.
      assertThat(metric.of(beside).orElseThrow()).as("%s of %s, seed %d", metric, alone.id(), seed)
          .isPositive().isCloseTo(metric.of(alone).orElseThrow(), withinPercentage(0.5));
    }
    assertThat(Metric.ENGINE_SPACE_PEAK.of(beside).orElseThrow()).as("peak of %s, seed %d", alone.id(), seed)
        .isCloseTo(Metric.ENGINE_SPACE_PEAK.of(alone).orElseThrow(), withinPercentage(25));
  }

  @ParameterizedTest
  @CsvSource({"STOPS, first failure", "OWN_THREAD_THROWS, planted"})
  void aCellThatFailsByItselfGetsNoSecondAttempt(Fault fault, String reason) throws Exception {
    String output = finish(ExperimentRun.FAILED, faulty(COUNTED, fault));

    assertThat(output).contains(reason);
    assertThat(verified("run").cells()).map(Cell::isComplete).containsExactly(false, true, true);
    assertThat(verified("run").cells().getFirst().ranSideBySide()).as(output).isTrue();
  }

  @Test
  void aCellThatEndsTheSharedJvmLosesNoOther() throws Exception {
    String output = finish(ExperimentRun.FAILED, faulty(COUNTED, Fault.HALTS_THE_JVM));

    assertThat(output).contains("runs again alone");
    assertThat(verified("run").cells()).map(Cell::isComplete).containsExactly(false, true, true);
  }

  @Test
  void aCellInItsOwnProcessThatFindsTheDiskFullRunsAgainAlone() throws Exception {
    finish(0, faulty(COUNTED, Fault.DISK_IS_FULL_ONCE) + " --engines faulty,leveled --set durability=synced");

    List<Cell> cells = verified("run").cells();
    assertThat(cells).allMatch(Cell::isComplete).map(Cell::ranSideBySide).containsExactly(false, true);
    assertThat(cells.getLast().phases()).allMatch(phase -> phase.process() != null);
  }

  @Test
  void aLoneCellThatFindsTheDiskFullLeavesARunThatAResumeFinishes() throws Exception {
    finish(1, faulty(COUNTED, Fault.DISK_IS_FULL_ONCE) + " --engines faulty");

    assertThat(verified("run").cells().getFirst().marks()).anyMatch(mark -> mark.cause() == MarkCause.HOST_RESOURCES);
    finish(0, "run --resume runs/run --plugins faulty.jar --set data.dir=data");
    assertThat(verified("run").cells()).singleElement().matches(Cell::isComplete);
  }

  /// Nightly, because it runs prepared stores twice. `PreparedStoresTest` resumes such a run.
  @Test
  @Tag("nightly")
  void anInterruptKeepsTheStoreThatWasAgedAheadAndTheResumeTimesItsCellsAlone() throws Exception {
    Process process = start(faulty(PREPARED, Fault.CRAWLS_ONCE) + " --details");
    BufferedReader lines = process.inputReader(UTF_8);
    awaitStart(lines, "bitcask_point=ageing_r1");
    process.toHandle().destroy();
    assertThat(lines.lines().toList()).anyMatch(line -> line.startsWith("  ./rumbench run --resume "));
    process.waitFor();
    RunRecord interrupted = verified("run");
    assertThat(interrupted.cell("faulty_point=ageing_r1").hasMark(MarkKind.PARTIAL)).isTrue();
    assertThat(interrupted.cell("leveled_point=ageing_r1").isComplete()).isTrue();

    Process resumed = start("run --resume runs/run --plugins faulty.jar --set data.dir=data --details");
    List<Long> processes = resumed.inputReader(UTF_8).lines().filter(line -> line.startsWith("      throughput "))
        .map(_ -> resumed.children().count()).toList();

    assertThat(resumed.waitFor()).isZero();
    assertThat(processes).hasSize(3).allMatch(count -> count <= 1);
    RunRecord whole = verified("run");
    assertThat(whole.cell("leveled_point=ageing_r1")).isEqualTo(interrupted.cell("leveled_point=ageing_r1"));
    assertThat(whole.cells()).hasSize(6)
        .allMatch(cell -> cell.isComplete() && cell.ranSideBySide() == cell.id().contains("ageing"));
    assertThat(Files.readString(run("run").resolve(RunStore.REPORT_FILE)))
        .contains("events over time of leveled").doesNotContainPattern("events over time of [^\"<]*Overwrites");
  }

  /// Nightly, because it starts the run twice. `ResumeTest` kills and resumes a run.
  @Test
  @Tag("nightly")
  void aKilledRunLeavesNoProcessAndNoDataAndCanBeResumed() throws Exception {
    Process process = start(faulty(COUNTED, Fault.CRAWLS_ONCE) + " --set load.inFlight=1 --details");
    awaitStart(process.inputReader(UTF_8), "bitcask_r1");
    List<ProcessHandle> children = process.children().toList();
    process.destroyForcibly().waitFor();
    children.forEach(child -> child.onExit().join());
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    assertThat(new Leftovers(new PrintStream(output, true, UTF_8)).tidy(directory.resolve("runs"), true)).isOne();

    assertThat(directory.resolve("data")).as("%s", output).isEmptyDirectory();
    assertThat(verified("run").cells()).hasSizeGreaterThan(1)
        .allMatch(cell -> cell.ranSideBySide() && cell.hasMark(MarkKind.PARTIAL));
    finish(0, "run --resume runs/run --plugins faulty.jar --set data.dir=data");
    assertThat(verified("run").cells()).hasSize(3).allMatch(cell -> cell.isComplete() && cell.ranSideBySide());
  }

  /// Waits until the third cell has opened its engine. The first one crawls, so the second has then finished.
  private void awaitStart(BufferedReader lines, String third) throws IOException, InterruptedException {
    assertThat(lines.lines().anyMatch(line -> line.startsWith("[1/"))).isTrue();
    Path data = directory.resolve("data").resolve(third);
    try (WatchService watch = data.getFileSystem().newWatchService()) {
      data.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      while (!Files.exists(data.resolve("engine"))) {
        watch.take().reset();
      }
    }
  }

  private String faulty(String experiment, Fault fault) throws IOException {
    return "run " + write(experiment) + " --plugins " + FaultyFactory.writeJar(directory).getFileName()
        + " --set engine.faulty.fault=" + fault + " --set data.dir=data --out runs/run";
  }

  private Path write(String experiment) throws IOException {
    return Files.writeString(directory.resolve("x.yaml"), experiment).getFileName();
  }

  private Path run(String name) {
    return directory.resolve("runs").resolve(name);
  }

  private RunRecord verified(String name) throws IOException {
    assertThat(RunChecks.verify(run(name))).isEmpty();
    return RunStore.load(run(name)).record();
  }

  private String finish(int status, String arguments) throws IOException, InterruptedException {
    Process process = start(arguments);
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isEqualTo(status);
    return text;
  }

  private Process start(String arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(CellProcess.REQUIRED_FLAGS);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:ActiveProcessorCount=2", "-cp",
        System.getProperty("java.class.path"), "-Drumbench.home=" + directory, Main.class.getName()));
    command.addAll(List.of(arguments.split(" ", -1)));
    started.add(new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start());
    return started.getLast();
  }
}
