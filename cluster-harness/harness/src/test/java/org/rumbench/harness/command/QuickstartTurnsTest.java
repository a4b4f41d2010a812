package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// A run in turns: a shortened quickstart, with a JVM for each design and for the floor.
@ExtendWith(LargeMachine.class)
class QuickstartTurnsTest {
  private static final List<String> SHORT = List.of(
      "engines=leveled,bitcask", "turns=on", "workload.records=300", "workload.overwrites=0",
      "cluster.timeoutMillis=20000", "jvm.heapMiB=256", "jvm.warmUpSeconds=0", "jvm.jitWarmUpSeconds=0",
      "max.seconds=1", "run.seconds=1", "run.commonShare=0.05");

  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  @EnabledOnOs(OS.LINUX)
  void theQuickstartTakesTurns(@TempDir Path directory) throws IOException {
    StringWriter terminal = new StringWriter();
    Path out = directory.resolve("run");
    List<String> command =
        new ArrayList<>(List.of("run", "../../workloads/experiments/quickstart.yaml", "--out", out.toString()));
    SHORT.forEach(setting -> command.addAll(List.of("--set", setting)));

    int status = RumbenchCommand.execute(new PrintWriter(terminal, true), command.toArray(String[]::new));

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(out)).isEmpty();
    RunRecord run = RunStore.load(out).record();
    assertThat(run.cells()).flatMap(Cell::phases).filteredOn(Phase::isMeasured).hasSize(4)
        .allSatisfy(phase -> assertThat(Objects.requireNonNull(phase.turns()).rounds()).isGreaterThan(1));
    assertThat(Objects.requireNonNull(run.floor().phases()).getFirst().turns()).isNotNull();
    assertThat(out.resolve(RunStore.REPORT_FILE)).content().contains("leveled", "bitcask", "<svg");
    HistogramLogChecks.assertReadable(RunStore.load(out));
    HistogramLogChecks.assertOneTimeBase(RunStore.load(out));
  }
}
