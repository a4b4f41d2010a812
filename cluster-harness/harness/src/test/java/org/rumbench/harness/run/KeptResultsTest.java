package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.Main;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Goal: nothing measured is lost, whatever happens to the run. Method: real runs of two small cells.
class KeptResultsTest {
  private static final String EXPERIMENT = """
      question: Was kostet es für zwei?
      designs: [bitcask, leveled]
      settings:
        target: engine
        floor: false
        workload.records: 12000
        workload.ycsb: {fieldcount: 1, fieldlength: 16}
        data.limitMiB: 48
        max.operations: 500
        jvm: {heapMiB: 64, gc: serial}
      phases: [max]
      """;

  @TempDir
  private Path directory;

  private Path experiment = Path.of(".");
  private Path out = Path.of(".");

  @BeforeEach
  void writeTheExperiment() throws IOException {
    experiment = Files.writeString(directory.resolve("small.yaml"), EXPERIMENT);
    out = directory.resolve("runs/small");
  }

  /// What the run writes after its first cell goes to a device that is always full.
  @Test
  @Tag("deep")
  void aRunOnAFullDiskKeepsTheCellsBefore() throws Exception {
    Watched terminal = new Watched("[2/2]", () -> {
      for (Path draft : drafts()) {
        Files.createSymbolicLink(draft.resolve(".run.json.draft"), Path.of("/dev/full"));
      }
    });
    int status = new ExperimentRun(new Home(directory), "a test", terminal.stream()).run(experiment.toString(), Map.of(), out);

    assertThat(status).isEqualTo(ExperimentRun.FAILED);
    assertThat(terminal.text()).contains("FAILED before the end: ").contains("No space left on device");
    assertThat(cells(out)).containsExactly("bitcask_r1");
    assertThat(drafts()).isEmpty();
  }

  /// Another run takes the name while this one measures.
  @Test
  @Tag("deep")
  void twoRunsOfOneNameAreBothKept() throws Exception {
    Watched terminal = new Watched("[2/2]", () -> {
      Files.createDirectories(out);
      Files.writeString(out.resolve(RunStore.RECORD_FILE), "the other run");
    });
    int status = new ExperimentRun(new Home(directory), "a test", terminal.stream()).run(experiment.toString(), Map.of(), out);

    assertThat(status).isEqualTo(ExperimentRun.FINE);
    assertThat(out.resolve(RunStore.RECORD_FILE)).hasContent("the other run");
    assertThat(cells(out.resolveSibling("small-2"))).containsExactly("bitcask_r1", "leveled_r1");
  }

  /// Kills the steering process while the second cell is measured; a live run beside it is left alone.
  @Test
  @Tag("deep")
  void whatAKilledRunHadMeasuredIsPublishedOnRequest() throws Exception {
    Process killed = start();
    try (BufferedReader lines = killed.inputReader(StandardCharsets.UTF_8)) {
      String line = lines.readLine();
      while (line != null && !line.startsWith("[2/2]")) {
        line = lines.readLine();
      }
      assertThat(line).isNotNull();
      assertThat(tidied()).as("while it lives").isEmpty();
      List<ProcessHandle> measured = killed.children().toList();
      killed.destroyForcibly().waitFor();
      for (ProcessHandle cell : measured) {
        cell.onExit().join();
      }
    }

    assertThat(tidied()).contains(out + " was killed").contains("results " + out).contains("removed ");
    assertThat(cells(out)).contains("bitcask_r1");
    assertThat(drafts()).isEmpty();
    assertThat(tidied()).as("nothing is left").isEmpty();
  }

  private String tidied() throws IOException {
    Watched terminal = new Watched("", () -> {});
    int ignored = new Leftovers(terminal.stream()).tidy(directory.resolve("runs"), true);
    return terminal.text();
  }

  private Process start() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(CellProcess.REQUIRED_FLAGS);
    command.add("-XX:TieredStopAtLevel=1");
    // A test runner may hide the class path in the manifest of a jar of its own.
    String classPath = System.getProperty("java.class.path");
    command.addAll(List.of("-cp", System.getProperty("surefire.test.class.path", classPath),
        "-Drumbench.home=" + directory, Main.class.getName(), "run", experiment.toString(), "--out", out.toString(),
        "--details"));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /// The cells of a published run, whose figures must add up.
  private static List<String> cells(Path run) throws IOException {
    StoredRun stored = RunStore.load(run);
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(run.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8).contains("Was kostet es für zwei?");
    assertThat(stored.record().id()).isEqualTo(run.getFileName().toString());
    return stored.record().cells().stream().filter(cell -> !cell.hasMark(MarkKind.FAILED)).map(Cell::id).toList();
  }

  private List<Path> drafts() throws IOException {
    try (Stream<Path> entries = Files.list(out.getParent())) {
      return entries.filter(entry -> entry.getFileName().toString().startsWith(".")).toList();
    }
  }
}
