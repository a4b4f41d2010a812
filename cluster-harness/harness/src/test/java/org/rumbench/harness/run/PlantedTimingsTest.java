package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

/// Real cells whose timings are not the design's, and the warm-up that prevents one cause.
@Tag("deep")
@EnabledOnOs(OS.LINUX)
class PlantedTimingsTest {
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  @TempDir private Path directory;

  /// It does not look whether other tests keep the machine busy.
  private static final class Forking implements CellLauncher {
    @Override
    public RunningCell start(CellRequest request) throws IOException {
      return CellProcess.start(request);
    }

    @Override
    public boolean probesMachine() {
      return false;
    }
  }

  private Cell run(String settings, String phases) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("planted.yaml"), """
        designs: [leveled]
        settings: {target: engine, floor: false, jvm.heapMiB: 128, workload: {records: 2000, overwrites: 0.01}, %s}
        phases: [%s]
        """.formatted(settings, phases));
    Path out = directory.resolve("run");
    PrintStream printed = new PrintStream(terminal, true, StandardCharsets.UTF_8);
    int status = new ExperimentRun(new Home(directory), "run", printed, new Forking())
        .run(file.toString(), Map.of(), out);

    assertThat(RunChecks.verify(out)).isEmpty();
    Cell cell = RunStore.load(out).record().cells().getFirst();
    assertThat(status).as("%s", terminal)
        .isEqualTo(cell.hasMark(MarkKind.OVERLOADED) ? ExperimentRun.OVERLOADED : ExperimentRun.FINE);
    return cell;
  }

  @Test
  void aJvmThatHasJustStartedIsCold() throws IOException, InterruptedException {
    Cell cell = run("jvm.compiler: tiered", "{name: max, seconds: 1}");

    assertThat(Warnings.on(cell, Metric.MAX_THROUGHPUT)).contains(MarkKind.COLD_JVM);
    assertThat(Warnings.on(cell, Metric.ENGINE_WRITE)).doesNotContain(MarkKind.COLD_JVM);
  }

  @Test
  void theJitWarmUpEndsByItselfAndAddsNoRecords() throws IOException, InterruptedException {
    Cell cell = run("workload.spec: d, jvm.compiler: c1, jvm.jitWarmUpSeconds: 3600", "{name: max, seconds: 1}");

    assertThat(cell.phase(Phase.JIT_WARM_UP).orElseThrow().operations()).map(OperationCount::operation)
        .containsExactly("READ", "UPDATE");
    assertThat(cell.closedLoop().orElseThrow().operations()).map(OperationCount::operation)
        .containsExactly("READ", "INSERT");
  }
}
