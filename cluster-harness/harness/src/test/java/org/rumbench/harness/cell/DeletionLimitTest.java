package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;

/// The rate limit for deleting obsolete SSTables holds in the measured phases, but not while a cell counts.
class DeletionLimitTest {
  /// The load is too small for a compaction, and no backlog of obsolete files lifts the limit.
  private static final String EXPERIMENT = """
      designs: [leveled, wisckey]
      settings:
        target: engine
        floor: false
        max.operations: 1
        jvm: {heapMiB: 128, compiler: c1}
        workload: {records: 100, update: whole-record, ageing: 3, overwrites: 8}
        workload.ycsb: {fieldcount: 1, fieldlength: 1000}
        engine.*: {deleteBytesPerSecond: 1, deleteBacklogShare: 1000}
        engine.leveled: {memtableBytes: 64k, logReserveBytes: 64k, tableBytes: 64k, baseLevelBytes: 256k}
        engine.wisckey: {segmentBytes: 64k, memtableBytes: 8k, tableBytes: 8k, baseLevelBytes: 32k}
      phases: [{name: reads, seconds: 1, rate: 10, mix: read=1}, {name: max, mix: read=1}]
      """;

  @TempDir private Path directory;

  /// At a byte per second, each obsolete file would take hours.
  @ParameterizedTest
  @ValueSource(strings = {"engines=leveled", "engines=wisckey"})
  void ageingAndWarmUpDoNotWaitForIt(String settings) throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT, settings);

    assertThat(cell.isComplete()).as("%s", cell.marks()).isTrue();
    assertThat(cell.phase(Phase.WARM_UP).orElseThrow().background().compactions()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "processes"})
  @Tag("deep")
  void norDoThoseOfACluster(String target) throws IOException {
    ageingAndWarmUpDoNotWaitForIt("engines=leveled cluster.nodes=1 target=" + target);
  }

  /// Compactions leave over 10 MB of obsolete files, which would take minutes. A stalled tree has under 3 MB in all.
  @Test
  @Tag("deep")
  void aMeasuredPhaseKeepsItButTheDrainDoesNotWait() throws IOException {
    Cell cell = TestCells.runLast(directory, EXPERIMENT,
        "engines=leveled engine.*.deleteBytesPerSecond=32k max.operations=15000 max.seconds=200 max.mix=update=1");

    assertThat(cell.isComplete()).as("%s", cell.marks()).isTrue();
    assertThat(Objects.requireNonNull(cell.space()).burstBytes()).isGreaterThan(5_000_000);
  }
}
