package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;

class CellObstaclesTest {
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  @TempDir
  private Path directory;

  private ExperimentRun run() {
    return new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8));
  }

  private String file(String yaml) throws IOException {
    return Files.writeString(directory.resolve("x.yaml"), yaml).toString();
  }

  @Test
  void thePlanNamesEachCellThatIsNotApplicableWithTheRemedy() throws IOException {
    run().printPlan(file("{designs: [leveled, bitcask], sweep: {workload.spec: [a, e]}}"), Map.of());

    assertThat(terminal.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("not applicable")))
        .containsExactly("notice: not applicable at workload.spec=e: bitcask has no ordered scan, which workload e needs; "
            + "choose another design, or a workload without scans");
  }

  @ParameterizedTest
  @CsvSource({
      "bitcask, engine, bitcask has no range deletes; choose",
      "leveled, embedded, leveled has no range deletes in a cluster; set target=engine"})
  void rangeDeletesAreRefusedBeforeAnythingIsWritten(String design, String target, String message) throws IOException {
    String file = file("{designs: [" + design + "], settings: {target: " + target + ", workload.spec: delete, "
        + "workload.ycsb: {deletemethod: range, insertorder: ordered, zeropadding: 10}}}");

    assertThatThrownBy(() -> run().run(file, Map.of(), directory.resolve("out"))).isInstanceOf(UserException.class)
        .hasMessageStartingWith("nothing can be measured: " + message);
    assertThat(directory.resolve("out")).doesNotExist();
  }

  @Test
  void aRunThatCanMeasureNothingIsRefusedBeforeItWritesAnything() throws IOException {
    String file = file("{designs: [bitcask], settings: {workload.spec: e}}");

    assertThatThrownBy(() -> run().run(file, Map.of(), directory.resolve("out")))
        .isInstanceOfSatisfying(UserException.class, e -> assertThat(e.exitStatus()).isEqualTo(2))
        .hasMessageStartingWith("nothing can be measured: bitcask has no ordered scan");
    assertThatThrownBy(() -> run().printPlan(file, Map.of())).isInstanceOf(UserException.class);
    assertThat(directory.resolve("out")).doesNotExist();
  }
}
