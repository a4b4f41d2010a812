package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.RunStore;

/// The simulation of the quickstart names an external design, and leaves it out.
@Tag("deep")
class ExternalQuickstartTest {
  private final ByteArrayOutputStream told = new ByteArrayOutputStream();

  @TempDir private Path directory;

  private ExperimentRun run(Path home) {
    return new ExperimentRun(new Home(home), "test", new PrintStream(told, true, UTF_8));
  }

  @Test
  void theOtherDesignsAreSimulated() throws IOException, InterruptedException {
    Path experiments = Files.createDirectories(new Home(directory).experiments());
    Files.writeString(experiments.resolve("quickstart.yaml"), """
        settings: {target: engine, floor: false, workload: {records: 300, overwrites: 1}, max.operations: 100}
        phases: [max]
        """);
    Files.writeString(experiments.resolve("quickstart-tails.yaml"), """
        settings: {target: simulated, workload: {records: 100, overwrites: 0}}
        phases: [{name: run, rate: 1300, seconds: 2}]
        answer: {metrics: [read-p99]}
        """);
    Path out = directory.resolve("run");

    assertThat(run(directory).run("quickstart", Map.of("engines", "leveled,rocksdb-leveled"), out)).isZero();

    assertThat(told.toString(UTF_8)).contains("notice: the simulation leaves out rocksdb-leveled")
        .containsIgnoringWhitespaces("Left out, since an external engine cannot be simulated: rocksdb-leveled.");
    assertThat(RunText.firstScreen(AnsweredRun.of(RunStore.load(out))))
        .containsPattern("\nrocksdb-leveled  .*not simulated\n");
    assertThat(RunStore.load(out.resolve(RunStore.SIMULATION_DIRECTORY)).record().experiment().designs())
        .containsExactly("leveled");
  }

  @Test
  void withoutAnotherDesignThereIsNoSimulation() {
    run(Path.of("../..")).printPlan("quickstart", Map.of("engines", "rocksdb-leveled"));

    assertThat(told.toString(UTF_8)).doesNotContain("simulation: ")
        .contains("notice: no tails are simulated, because that is impossible for rocksdb-leveled");
  }
}
