package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The default tier's run in turns: a shortened quickstart, with a JVM for each design and for the floor.
class QuickstartTurnsTest {
  private static final Map<String, String> SHORT = Map.ofEntries(
      Map.entry("engines", "leveled,bitcask"),
      Map.entry("turns", "on"),
      Map.entry("workload.records", "300"),
      Map.entry("workload.overwrites", "0"),
      Map.entry("cluster.timeoutMillis", "20000"),
      Map.entry("jvm.heapMiB", "256"),
      Map.entry("jvm.warmUpSeconds", "0"),
      Map.entry("max.seconds", "1"),
      Map.entry("run.seconds", "1"),
      Map.entry("run.commonShare", "0.05"));

  @Test
  @Tag(JvmGuard.FORKS)
  @EnabledOnOs(OS.LINUX)
  void theQuickstartTakesTurns(@TempDir Path directory) throws IOException, InterruptedException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    Path out = directory.resolve("run");

    int status = new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run("../../workloads/experiments/quickstart.yaml", SHORT, out);

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(out)).isEmpty();
    RunRecord run = RunStore.load(out).record();
    assertThat(run.cells()).flatMap(Cell::phases).filteredOn(Phase::isMeasured).hasSize(4)
        .allSatisfy(phase -> assertThat(Objects.requireNonNull(phase.turns()).rounds()).isGreaterThan(1));
    assertThat(Objects.requireNonNull(run.floor().phases()).getFirst().turns()).isNotNull();
    assertThat(out.resolve(RunStore.REPORT_FILE)).content().contains("leveled", "bitcask", "<svg");
  }
}
