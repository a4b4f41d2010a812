package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.TestCellLauncher;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.VariantCells;

/// A rate from an estimate of the saturation throughput may need a correction.
@Tag("deep")
class RateCorrectionTest {
  private static final String SUITE = """
      answer: {metrics: [max-throughput], distinct: true}
      settings:
        target: simulated
        device: cloud
        device.directReads: true
        saturation: true
        cpu.taskMicros: 1
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 1000, update: whole-record, ageing: 3, prepared: on}
        workload.ycsb: {fieldcount: 1, fieldlength: 2000}
        memory.budgetMiB: 1
      phases: [{name: run, seconds: 1, commonShare: 0.6}]
      points:
        c: {settings: {workload.spec: c}}
      variants:
        another seed: {workload.seed: 2}
      """;

  @TempDir private Path directory;

  @Test
  void variantsFollowTheCorrectedRateAndOneThatStillMissesGetsANotice() throws Exception {
    Path growing = Files.writeString(directory.resolve("growing.properties"),
        "readproportion=0.8\nupdateproportion=0\ninsertproportion=0.2\n");
    SmallRuns runs = new SmallRuns(directory);
    // The first design chooses the rate, and the gets of the second are dearer.
    RunRecord run = runs.run(SUITE, "whatIf=true workload.overwrites=1 engines=bitcask,no-bloom "
        + "engine.no-bloom.design=size-tiered engine.no-bloom.bloomBitsPerKey=0 workload.spec=" + growing);

    assertThat(runs.told()).contains("[again]");
    assertThat(run.cells()).hasSize(4).noneMatch(cell -> cell.hasMark(MarkKind.OVERLOADED));
    List<Double> rates =
        run.cells().stream().map(cell -> cell.phase(Phase.RUN).orElseThrow().targetOperationsPerSecond()).toList();
    assertThat(rates).allSatisfy(rate -> assertThat(rate).isCloseTo(rates.getFirst(), withinPercentage(5)));
    // So short a phase gives only a rough throughput, which two corrections may miss.
    List<Cell> defaults = VariantCells.defaults(run).cells();
    assertThat(runs.told().contains("notice: the base rate at growing is "))
        .isEqualTo(ChosenRates.missedThroughput(defaults).isPresent());
  }

  @Test
  void anInterruptKeepsTheStoreOfAFinishedCloneWhoseRateMayStillChange() throws Exception {
    Path file = Files.writeString(directory.resolve("small.yaml"), SUITE);
    Path out = directory.resolve("run");
    AtomicReference<ExperimentRun> running = new AtomicReference<>();
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream()) {
      @Override
      public void println(String line) {
        if (line.startsWith("[4/4]")) {
          running.get().interrupt();
        }
      }
    };
    running.set(new ExperimentRun(new Home(directory), "./rumbench run small", terminal, new TestCellLauncher()));

    assertThat(running.get().run(file.toString(), Map.of("engines", "leveled,bitcask"), out))
        .isEqualTo(ExperimentRun.INTERRUPTED);
    assertThat(RunStore.load(out).record().cells()).filteredOn(Cell::isComplete).hasSize(3);
    assertThat(new PreparedDirectory(out).find().orElseThrow())
        .isDirectoryContaining("glob:**/leveled_*").isDirectoryContaining("glob:**/bitcask_*");
  }
}
