package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.Cell;

class LinkRateTest {
  private static final double VALUE_BITS = 8 * 250_000;
  /// Reads of large values from the page cache.
  private static final String EXPERIMENT = """
      designs: [bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        device: nvme
        memory.budgetMiB: 64
        workload: {spec: c, records: 20, overwrites: 0}
        workload.ycsb: {fieldcount: 1, fieldlength: 250000}
        max: {operations: 300}
      phases: [max]
      """;

  @Test
  void aNodeAnswersFarMoreThanTenGigabitsPerSecond(@TempDir Path directory) throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT, "max.inFlight=16");

    assertThat(VALUE_BITS * Metric.MAX_THROUGHPUT.of(cell).orElseThrow()).isGreaterThan(20e9);
  }
}
