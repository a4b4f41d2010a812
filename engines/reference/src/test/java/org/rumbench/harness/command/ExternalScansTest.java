package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.result.Cell;
import org.rumbench.runtime.Host;
import org.rumbench.study.BuiltInRun;

/// A run has the file reads of RocksDB's scans, and says why it lacks those of another external engine.
@Tag("deep")
@EnabledOnOs(OS.LINUX)
final class ExternalScansTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource("engine, direct-reads")
  void rocksdbHasAValueAndSqliteAReason(String target, String storage) throws IOException, InterruptedException {
    Host.assumeIoCounters();
    Host.assume(storage.equals("channel") || DirectReads.temporaryParent().isPresent(), "direct I/O");
    Files.writeString(directory.resolve("scans.yaml"), """
        name: scans
        designs: [rocksdb-leveled, sqlite]
        settings:
          floor: false
          reads.report: true
          engine.rocksdb-leveled: {memtableBytes: 128k, blockCacheBytes: 0}
          workload: {spec: e, records: 2000, update: whole-record}
        phases:
          - {name: run, arrival: uniform, rate: 100, seconds: 1, mix: scan=1}
        """);
    BuiltInRun run = BuiltInRun.of(directory, "scans.yaml", "target=" + target, "storage=" + storage);

    List<CellSummary> summaries = CellSummary.of(run.stored().record());
    Cell rocksdb = summaries.getFirst().shown();
    assertThat(Metric.SCAN_FILE_READS.of(rocksdb).orElseThrow()).isBetween(3.0, 300.0);
    if (storage.equals("channel")) {
      assertThat(Metric.SCAN_FILE_BYTES.of(rocksdb).orElseThrow()).isGreaterThan(30_000);
    } else {
      assertThat(Metric.SCAN_FILE_BYTES.of(rocksdb)).isEmpty();
    }
    assertThat(Metric.SCAN_FILE_READS.of(summaries.getLast().shown())).isEmpty();
    assertThat(MissingValue.reason(Metric.SCAN_FILE_READS, summaries.getLast())).isEqualTo(Absence.NOT_COUNTED);
    assertThat(run.view().finding()).contains("sqlite counted no such reads").doesNotContain("rocksdb");
  }

  /// Nightly, because it starts a cluster for each engine. The test above counts the same scans on one.
  @ParameterizedTest
  @CsvSource("embedded, channel")
  @Tag("nightly")
  void soHaveTheirClusters(String target, String storage) throws IOException, InterruptedException {
    rocksdbHasAValueAndSqliteAReason(target, storage);
  }
}
