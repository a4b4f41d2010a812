package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.RunStore;

/// Goal: two runs share no store and no directory. Method: the second one runs while the first is between two cells.
@Tag("deep")
class SeparateRunsTest {
  private static final String EXPERIMENT = """
      question: What does a get cost?
      designs: [leveled]
      settings:
        target: simulated
        floor: false
        workload: {spec: c, records: 1000, prepared: on, ageing: 1, overwrites: 3}
        memory.budgetMiB: 1
        max: {seconds: 1, inFlight: 1}
      phases: [max]
      """;
  private static final String BITS = "engine.leveled.bloomBitsPerKey";
  /// The store is prepared by then, and its clone has not started.
  private static final String AFTER_AGEING = "[2/2]";

  @TempDir private Path directory;
  private String experiment = "";

  @BeforeEach
  void writeTheExperiment() throws IOException {
    experiment = Files.writeString(directory.resolve("gets.yaml"), EXPERIMENT).toString();
    // A checkout stores its runs below itself.
    Files.createFile(directory.resolve("pom.xml"));
  }

  @Test
  void runsThatStartInOneSecondMeasureTheirOwnStores() throws Exception {
    RunStart first = RunStart.of(home(), experiment, Map.of(BITS, "10"), "a test", true);
    RunStart second = startedWith(first, Map.of(BITS, "1"));
    Watched terminal = new Watched(AFTER_AGEING, () -> assertThat(command(quiet()).execute(second, null)).isZero());

    assertThat(command(terminal).execute(first, null)).as(terminal::text).isZero();

    List<Path> runs = new RunStore(home().runs()).list();
    assertThat(runs).hasSize(2);
    assertThat(runs.getLast()).hasFileName(runs.getFirst().getFileName() + "-2");
    Path alone = directory.resolve("alone");
    assertThat(command(quiet()).run(experiment, Map.of(BITS, "10"), alone)).isZero();
    assertThat(cellsOf(runs.getFirst())).isEqualTo(cellsOf(alone)).isNotEqualTo(cellsOf(runs.getLast()));
  }

  @Test
  void theDirectoriesOfALiveRunAreRefusedAndLeftAsTheyAre() throws Exception {
    Path out = directory.resolve("out");
    Map<String, String> given = Map.of("data.dir", directory.resolve("data").toString());
    Watched terminal = new Watched(AFTER_AGEING, () -> {
      List<Path> before = files();
      assertThatThrownBy(() -> command(quiet()).run(experiment, Map.of(), out)).isInstanceOf(UserException.class)
          .hasMessage(out + " belongs to a run that has not ended; give another --out");
      assertThatThrownBy(() -> command(quiet()).run(experiment, given, directory.resolve("other")))
          .isInstanceOf(UserException.class).hasMessageContaining("data belongs to another run");
      assertThat(files()).isEqualTo(before);
    });

    assertThat(command(terminal).run(experiment, given, out)).as(terminal::text).isZero();

    assertThat(terminal.text()).contains(AFTER_AGEING);
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void aResumeDoesNotTakeTheStoresOfAnotherRunThatHadItsName() throws Exception {
    Path out = directory.resolve("out");
    interruptAfterAgeing(out, "10");
    Path aside = Files.move(out, directory.resolve("aside"));
    interruptAfterAgeing(out, "1");
    Directories.delete(out);
    Files.move(aside, out);

    assertThat(command(quiet()).resume(out.toString(), null, Map.of())).isZero();

    Path alone = directory.resolve("alone");
    assertThat(command(quiet()).run(experiment, Map.of(BITS, "10"), alone)).isZero();
    assertThat(cellsOf(out)).isEqualTo(cellsOf(alone));
  }

  private void interruptAfterAgeing(Path out, String bits) throws IOException, InterruptedException {
    AtomicReference<ExperimentRun> run = new AtomicReference<>();
    run.set(command(new Watched(AFTER_AGEING, () -> run.get().interrupt())));
    assertThat(run.get().run(experiment, Map.of(BITS, bits), out)).isEqualTo(ExperimentRun.INTERRUPTED);
  }

  private RunStart startedWith(RunStart other, Map<String, String> given) {
    RunStart own = RunStart.of(home(), experiment, given, "a test", true);
    return new RunStart(own.planned(), other.startTime(), "a test", own.rates(), List.of(), null, null, false);
  }

  private Home home() {
    return new Home(directory);
  }

  private ExperimentRun command(Watched terminal) {
    return new ExperimentRun(home(), "a test", terminal.stream());
  }

  private static Watched quiet() {
    return new Watched("", () -> {});
  }

  private static List<String> cellsOf(Path run) throws IOException {
    return RunStore.load(run).record().cells().stream().map(Cell::digest).toList();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.sorted().toList();
    }
  }
}
