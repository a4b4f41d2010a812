package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.Main;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Resumes and reruns a simulated run, whose cells must equal those of an uninterrupted one digest for digest.
@Tag("deep")
@Tag(JvmGuard.FORKS)
class ResumeTest {
  private static final String EXPERIMENT = """
      designs: [bitcask, leveled]
      settings:
        target: simulated
        device: sata
        slowRequests: open-loop
        workload: {spec: mine.properties, overwrites: 0}
        jvm: {heapMiB: 128, gc: serial, compiler: c1}
        max.operations: 300
        run.operations: 200
        own.operations: 200
      phases: [max, {name: run, commonShare: 0.1}, {name: own, rateShare: 0.2}]
      """;

  @TempDir private static Path shared;
  @TempDir private Path directory;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeAll
  static void runWithoutInterruption() throws Exception {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    new ExperimentRun(new Home(shared), "test", new PrintStream(text, true, StandardCharsets.UTF_8))
        .run(writeExperiment(shared), Map.of(), shared.resolve("whole"));
    Directories.delete(shared.resolve("files"));
    assertThat(whole().record().cells()).as(text.toString(StandardCharsets.UTF_8)).hasSize(2)
        .allMatch(cell -> cell.isComplete() && !cell.studyResults().isEmpty());
  }

  @Test
  void aKilledRunResumesAndRerunsToTheSameCells() throws Exception {
    Path run = directory.resolve("runs/killed");
    Path data = directory.resolve("data");
    Process process = start("run", writeExperiment(directory), "--out", run.toString(), "--set", "data.dir=" + data);
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      assertThat(lines.lines().anyMatch(line -> line.startsWith("[1/2]"))).isTrue();
      refused(run, Map.of(), "is still running");
      assertThat(lines.lines().dropWhile(line -> !line.startsWith("[2/2]")).skip(1).findFirst()).isPresent();
    } finally {
      kill(process);
    }
    assertThat(run).doesNotExist();
    Directories.delete(directory.resolve("files"));

    assertThat(finish("run", "--resume", run.toString(), "--set", "data.dir=" + data))
        .contains("1 of 2 cells finished", "[2/2]").doesNotContain("[1/2]");
    assertEqualsWhole(run);
    assertThat(names(directory.resolve("runs"))).containsExactly("killed");

    Path moved = Files.move(run, directory.resolve("from a colleague"));
    // The recorded data directory would be refused now.
    Files.writeString(Files.createDirectories(data).resolve("occupied"), "");
    assertThat(finish("rerun", moved.toString(), "--out", directory.resolve("again").toString()))
        .contains("setup: the recorded build", "no change (");
    assertEqualsWhole(directory.resolve("again"));
  }

  /// Nightly, because it starts the run three times. `PreparedStoresTest` resumes a run with prepared
  /// stores, and the test above kills one.
  @Test
  @Tag("nightly")
  void aRunThatIsKilledDuringTheAgeingAndAgainDuringAWorkloadResumes() throws Exception {
    String file = Files.writeString(directory.resolve("prepared.yaml"), PreparedStoresTest.EXPERIMENT).toString();
    Path run = directory.resolve("runs/killed");
    String data = "--set=data.dir=" + directory.resolve("data");

    killAfterLoadOf("[1/3]", start("run", file, "--out", run.toString(), data));
    killAfterLoadOf("[3/3]", start("run", "--resume", run.toString(), data));

    assertThat(finish("run", "--resume", run.toString(), data)).contains("[3/3]").doesNotContain("[1/3]", "[2/3]");
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(RunStore.load(run).record().cells()).hasSize(3).allMatch(Cell::isComplete);
    assertThat(names(directory.resolve("runs"))).containsExactly("killed");
    assertThat(directory.resolve("data")).isEmptyDirectory();
  }

  /// Nightly, because it starts the suite four times. The last run has one cell at a time, and the others two.
  @Test
  @Tag("nightly")
  void aSimulatedSuiteThatIsKilledDuringTheAgeingAndAfterItResumesToTheSameCells() throws Exception {
    String suite = Path.of("../../workloads/experiments/ycsb-suite.yaml").toAbsolutePath().toString();
    Stream<String> settings = Stream.of("workload.records=3000", "engines=leveled,bitcask,named", "points=a,e",
        "engine.named.design=wisckey", "run.seconds=1", "jvm.heapMiB=256").map("--set="::concat);
    List<String> command = Stream.concat(Stream.of("run", suite), settings).toList();
    Path run = directory.resolve("runs/killed");
    Path whole = directory.resolve("runs/whole");

    killAfterLoadOf("[2/9]", start(with(command, "--out", run.toString())));
    killAfterLoadOf("[5/9]", start("run", "--resume", run.toString()));
    assertThat(finish("run", "--resume", run.toString())).contains("[9/9]").doesNotContain("[3/9]");
    finish(with(command, "--out", whole.toString(), "--set=" + Settings.SHARED_JVM + "=false"));

    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(RunStore.load(run).record().cells()).hasSize(9)
        .containsExactlyInAnyOrderElementsOf(RunStore.load(whole).record().cells());
  }

  private static String[] with(List<String> command, String... more) {
    return Stream.concat(command.stream(), Stream.of(more)).toArray(String[]::new);
  }

  private static void killAfterLoadOf(String cell, Process process) throws IOException, InterruptedException {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      assertThat(lines.lines().dropWhile(line -> !line.startsWith(cell)).skip(1).findFirst()).isPresent();
    } finally {
      kill(process);
    }
  }

  private static void kill(Process process) throws InterruptedException {
    List<ProcessHandle> cells = process.children().toList();
    process.destroyForcibly().waitFor();
    cells.forEach(ProcessHandle::destroyForcibly);
    cells.forEach(cell -> cell.onExit().join());
  }

  @Test
  void anInterruptedResumeLosesNothingAndTheNextOneAddsTheRepeats() throws Exception {
    Path run = copyOfWhole();
    Files.writeString(Files.createDirectory(run.resolve("figures")).resolve("notes.txt"), "mine");
    ExperimentRun interrupted = command();
    interrupted.interrupt();
    assertThat(interrupted.resume(run.toString(), null, Map.of("run.repeats", "2"))).isEqualTo(ExperimentRun.INTERRUPTED);
    assertThat(RunStore.load(run).record().cells()).isEqualTo(whole().record().cells());

    command().resume(run.toString(), null, Map.of());

    RunRecord record = RunStore.load(run).record();
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(record.cells()).hasSize(4).containsAll(whole().record().cells());
    assertThat(record.experiment().plan()).filteredOn(line -> line.startsWith("offered rate"))
        .singleElement().asString().contains("chosen from bitcask_r1");
    assertThat(record.experiment().plan()).filteredOn(line -> line.contains("resumed at")).hasSize(2);
    assertThat(run.resolve("figures/notes.txt")).hasContent("mine");
    assertThat(names(directory)).containsExactly("copy");
    refused(run, Map.of("run.repeats", "1"), "run.repeats at 2 or more");
  }

  @Test
  void aFailedCellRunsAgainAndItsFailureStaysOnRecord() throws Exception {
    Path run = copyOfWhole();
    edit(run, record -> RunJson.write(RunRecord.sealed(record.id(), record.provenance(), record.experiment(),
        record.floor(), List.of(record.cells().getFirst(),
            record.cells().getLast().withMarks(List.of(new Mark(MarkKind.FAILED, "disk full")))))));
    Files.writeString(run.resolve("leveled_r1.stale.hlog"), "");

    command().resume(run.toString(), null, Map.of());

    assertEqualsWhole(run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8)
        .contains("leveled_r1 had failed: disk full");
  }

  @Test
  void aSlowerRerunIsOfferedTheRecordedRates() throws Exception {
    Path out = directory.resolve("slower");

    command().rerun(copyOfWhole(), null, Map.of("engines", "leveled", "max.inFlight", "1"), out);

    Cell before = whole().record().cell("leveled_r1");
    StoredRun rerun = RunStore.load(out);
    Cell after = rerun.record().cell("leveled_r1");
    assertThat(after.closedLoop().orElseThrow().sustainedOperationsPerSecond())
        .isLessThan(before.closedLoop().orElseThrow().sustainedOperationsPerSecond() / 2);
    for (String phase : List.of("run", "own")) {
      // A phase records the rate that its arrivals came to; compare takes rates within 1 % as equal.
      assertThat(after.phase(phase).orElseThrow().targetOperationsPerSecond()).isCloseTo(
          Objects.requireNonNull(before.phase(phase).orElseThrow().targetOperationsPerSecond()), withinPercentage(1));
    }
    assertThat(output.toString(StandardCharsets.UTF_8)).contains("differs (recorded / now): max.inFlight 64 / 1");
    Home home = new Home(directory);
    assertThat(RunStart.rerun(home, rerun, null, Map.of(), "").rates().texts()).hasSize(2)
        .isEqualTo(RunInputs.read(out).rates())
        .isEqualTo(RunStart.resume(home, out.toString(), null, Map.of()).rates().texts());
    assertThat(RunStart.rerun(home, rerun, null, Map.of("own.rateShare", "0.5"), "").rates().texts()).isEmpty();
  }

  @Test
  void anotherSetupIsRefusedAndChangesNothing() throws Exception {
    Path run = copyOfWhole();
    Map<String, String> more = Map.of("run.repeats", "2");
    command().resume(run.toString(), writeExperiment(directory), Map.of());
    assertThat(output.toString(StandardCharsets.UTF_8)).contains("is complete");
    Files.writeString(directory.resolve("files/small.yaml"), EXPERIMENT.replace("sata", "hdd"));
    assertThatThrownBy(() -> command().resume(run.toString(), directory.resolve("files/small.yaml").toString(), more))
        .hasMessageContaining("differs from the run's inputs.yaml");
    refused(run, Map.of("workload.seed", "2"), "keeps its settings");
    refused(directory.resolve("nope"), more, "no run");
    Path summary = directory.resolve("files/summary.zip");
    RunArchive.packSummary(run, summary, Map.of());
    refused(RunArchive.unpack(summary, directory.resolve("files/cache")), more, "is a summary");

    Path inputs = run.resolve(RunInputs.FILE);
    Files.writeString(inputs, Files.readString(inputs).replace(BuildDigest.current(), "other"));
    refused(run, more, "build other / ");
    for (String field : List.of("commit", "host")) {
      edit(run, record -> RunJson.write(record).replaceFirst("(\"" + field + "\" : )\".*\"", "$1\"other\""));
      refused(run, more, "is corrupt");
      edit(run, record -> RunJson.write(
          RunRecord.sealed(record.id(), record.provenance(), record.experiment(), record.floor(), record.cells())));
      refused(run, more, field + " other / ");
    }
    assertEqualsWhole(run);
    assertThat(names(directory)).containsExactly("copy", "files");
  }

  @Test
  void aRerunWithoutTheDesignThatChoseKeepsTheBaseRate() throws Exception {
    assertThat(RunStart.rerun(new Home(directory), whole(), null, Map.of("engines", "wisckey"), "").rates().texts())
        .containsEntry(CommonRate.BASE, whole().record().provenance().configuration().get(CommonRate.BASE));
  }

  @Test
  void leftoversKeepTheOrderThatChoseTheRates() throws Exception {
    RunRecord record = whole().record();
    List<String> order = record.provenance().cellOrder().reversed();
    try (PendingRun killed = new RunStore(directory).create("killed")) {
      for (String name : names(whole().directory())) {
        Files.copy(shared.resolve("whole").resolve(name), killed.path().resolve(name));
      }
      killed.save(RunRecord.sealed("killed", record.provenance().withCellOrder(order), record.experiment(),
          record.floor(), record.cells()), whole().timeline());
    }
    new Leftovers(new PrintStream(output, true, StandardCharsets.UTF_8)).tidy(directory, true);
    assertThat(RunStore.load(directory.resolve("killed")).record().provenance().cellOrder()).isEqualTo(order);
  }

  @Test
  void aPropertyAddedToTheWorkloadIsADifference() throws Exception {
    Path workload = Path.of(writeExperiment(directory)).resolveSibling("mine.properties");
    Files.writeString(workload, Files.readString(workload) + "\nfieldlength=7");
    refused(copyOfWhole(), Map.of("run.repeats", "2", "workload.spec", workload.toString()), "ycsb.fieldlength");
  }

  @Test
  void aCrashBetweenTheTwoRenamesLosesNoCell() throws Exception {
    Path run = copyOfWhole();
    StoredRun old = RunStore.load(run);
    try (PendingRun successor = new RunStore(directory).createSuccessor("copy")) {
      for (String name : names(run)) {
        successor.copy(old, name);
      }
      successor.save(old.record(), old.timeline());
      Files.move(run, Path.of(successor.path() + ".replaced"));
    }
    command().resume(run.toString(), null, Map.of());
    assertEqualsWhole(run);
  }

  private static void edit(Path run, Function<RunRecord, String> change) throws IOException {
    Files.writeString(run.resolve(RunStore.RECORD_FILE), change.apply(RunStore.load(run).record()));
  }

  private void refused(Path run, Map<String, String> given, String message) {
    assertThatThrownBy(() -> command().resume(run.toString(), null, given))
        .isInstanceOf(UserException.class).hasMessageContaining(message);
  }

  private static void assertEqualsWhole(Path run) throws IOException {
    StoredRun stored = RunStore.load(run);
    StoredRun whole = whole();
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(run.resolve(RunStore.SUMMARY_FILE)).hasSameTextualContentAs(whole.directory().resolve(RunStore.SUMMARY_FILE));
    assertThat(stored.record().cells()).map(Cell::digest)
        .isEqualTo(whole.record().cells().stream().map(Cell::digest).toList());
    assertThat(stored.timeline()).isEqualTo(whole.timeline());
    assertThat(stored.record().provenance().configuration().get(CommonRate.BASE))
        .isEqualTo(whole.record().provenance().configuration().get(CommonRate.BASE));
    assertThat(names(run)).isEqualTo(names(whole.directory()));
  }

  private static StoredRun whole() throws IOException {
    return RunStore.load(shared.resolve("whole"));
  }

  private Path copyOfWhole() throws IOException {
    Path copy = Files.createDirectory(directory.resolve("copy"));
    for (String name : names(shared.resolve("whole"))) {
      Files.copy(shared.resolve("whole").resolve(name), copy.resolve(name));
    }
    return copy;
  }

  private static List<String> names(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private static String writeExperiment(Path parent) throws IOException {
    Path files = Files.createDirectory(parent.resolve("files"));
    Files.writeString(files.resolve("mine.properties"),
        "recordcount=200\nfieldcount=1\nreadproportion=0.7\nupdateproportion=0.3\ndb.passwd=made-up");
    return Files.writeString(files.resolve("small.yaml"), EXPERIMENT).toString();
  }

  private ExperimentRun command() {
    return new ExperimentRun(new Home(directory), "test", new PrintStream(output, true, StandardCharsets.UTF_8));
  }

  private String finish(String... arguments) throws Exception {
    Process process = start(arguments);
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(CellProcess.REQUIRED_FLAGS);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        "-Drumbench.home=" + directory, Main.class.getName()));
    command.addAll(List.of(arguments));
    if (arguments[0].equals("run")) {
      command.add("--details");
    }
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
