package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.TestTraces;
import org.rumbench.result.Cell;
import org.rumbench.result.RunJson;

/// Hashes of whole simulated records, which a refactoring of the harness must not change. A change to an engine or to
/// the record needs new ones.
@Tag("deep")
class PinnedCellsTest {
  private static final String EXPERIMENT = """
      designs: [leveled]
      settings:
        target: simulated
        workload.forcedFlushes: true
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        max: {seconds: 1, inFlight: 1}
        run: {operations: 200, rateShare: 0.5}
        engine.leveled: {memtableBytes: 32k, logReserveBytes: 32k, tableBytes: 32k, baseLevelBytes: 128k}
      phases: [max, run]
      variants:
        later: {engine.leveled.l0CompactionTrigger: 6}
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "workload.spec=a, 314309213",
    "workload.spec=b, 791244637",
    "workload.spec=b workload.ageing=3, -1627677430",
    "workload.spec=d workload.ageing=3, -2065045072",
    "whatIf=true, 1315842798"})
  void generatedWorkload(String settings, int hash) throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT, "workload.records=300 " + settings);

    assertThat(RunJson.writeCell(cell).hashCode()).isEqualTo(hash);
  }

  @Test
  void trace() throws IOException {
    Path trace = TestTraces.write(directory.resolve("small.trace"), 1_000, 0);
    Cell cell = TestCells.runLast(directory, "designs: [leveled]\nphases: [max]",
        "target=simulated workload.trace=" + trace);

    assertThat(RunJson.writeCell(cell).hashCode()).isEqualTo(1993544737);
  }
}
