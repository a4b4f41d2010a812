package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

class CpuLimitTest {
  private static final String EXPERIMENT = """
      designs: [bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 500, overwrites: 0.1, update: whole-record}
        max: {operations: 2000}
        run: {operations: 2000, rate: 1000}
      phases: [max, run]
      """;

  @TempDir private Path directory;

  /// The columns are the settings, and the busy part that the warning names.
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      max.inFlight=64 link.slowShare=0 | the thread of client
      device=nvme cpu.cores=1 | the cores of node-0
      max.inFlight=1 | none
      device=cloud durability=synced max.inFlight=64 | none
      device=cloud device.burstMillis=1 workload.spec=c device.directReads=true cache=cold max.inFlight=64 | none
      """)
  void aClosedLoopIsMarkedOnlyIfTheCpuCapsIt(String settings, String part) throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT, settings);

    assertThat(reason(cell, "max")).contains(part);
    assertThat(reason(cell, "run")).isEqualTo("none");
  }

  @Test
  void theLoadIsMarkedUnlessItWaitsForTheDisk() throws IOException {
    Cell buffered = TestCells.runLast(directory, EXPERIMENT, "device=nvme");
    Cell synced = TestCells.runLast(directory, EXPERIMENT, "device=cloud durability=synced load.inFlight=64");

    assertThat(Warnings.on(buffered, Metric.LOAD_THROUGHPUT)).contains(MarkKind.HARNESS_LIMIT);
    assertThat(Warnings.on(buffered, Metric.ENGINE_WRITE)).doesNotContain(MarkKind.HARNESS_LIMIT);
    assertThat(reason(synced, "load")).isEqualTo("none");
  }

  @Test
  void anOpenLoopThatOverloadsTheCpuIsMarked() throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT,
        "cpu.taskMicros=1000 max.operations=100 run.operations=0 run.seconds=1");

    assertThat(Warnings.on(cell, Metric.RUN_THROUGHPUT)).contains(MarkKind.HARNESS_LIMIT);
  }

  private static String reason(Cell cell, String phase) {
    assertThat(cell.phase(phase)).isPresent();
    return cell.marks().stream().filter(mark -> mark.kind() == MarkKind.HARNESS_LIMIT && phase.equals(mark.phase()))
        .map(Mark::reason).findFirst().orElse("none");
  }
}
