package org.rumbench.analysis.csv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.result.Cell;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Goal: other tools read the figures as they are. Method: the table of a run with a sweep, line by line.
final class SummaryCsvTest {
  @Test
  void hasOneRowACellAndAColumnAFigure(@TempDir Path root) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(root), new RunFixture.Plan("r", 5, List.of("leveled", "tiered"),
        "workload.valueBytes", List.of("100", "1000"), 2, 4, 1_800, "tiered", "")).record();
    List<String> lines = SummaryCsv.of(run).lines().toList();
    assertThat(lines).hasSize(1 + run.cells().size());
    List<String> header = List.of(lines.getFirst().split(",", -1));
    assertThat(header).startsWith("cell", "design", "repeat", "marks", "workload.valueBytes", "max-throughput")
        .hasSize(5 + MetricCatalogue.of(run).size() + 2 * Intervals.METRICS.size())
        .containsSequence(MetricCatalogue.of(run).stream().map(Metric::key).toList())
        .contains("disk-reads-low", "disk-reads-high");
    Cell first = run.cells().getFirst();
    List<String> row = List.of(lines.get(1).split(",", -1));
    assertThat(row).hasSameSizeAs(header).startsWith(first.id(), first.design(), "1");
    assertThat(Double.parseDouble(row.get(header.indexOf("engine-write"))))
        .isEqualTo(Metric.ENGINE_WRITE.of(first).orElseThrow());
  }

  @Test
  void theTitlesSayWhyTwoColumnsOfTheSameScansDiffer() {
    assertThat(Metric.SCAN_P50.title()).endsWith("closed loop");
    assertThat(Metric.SCAN_P50.in("rush").title()).isEqualTo("Time per scan p50, rush");
    assertThat(Metric.SCAN_FILE_READS.title()).endsWith("on all replicas");
    assertThat(Metric.REQUEST_FILE_READS.title()).endsWith("at one replica");
  }

  /// Response times are not lost because a phase is not called `run`.
  @Test
  void phasesHaveColumnsOfTheirOwnName(@TempDir Path root) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(root), new RunFixture.Plan("r", 5, List.of("leveled"), "", List.of(), 1, 4,
        1_200, "", "")).record();
    List<String> lines = SummaryCsv.of(RunFixture.withPhase(run, "rush")).lines().toList();
    List<String> header = List.of(lines.getFirst().split(",", -1));
    List<String> row = List.of(lines.get(1).split(",", -1));
    assertThat(header).contains("rush.throughput", "rush.read-p99", "rush.write-max");
    assertThat(Double.parseDouble(row.get(header.indexOf("rush.read-p99"))))
        .isEqualTo(Metric.READ_P99.of(run.cells().getFirst()).orElseThrow());
    assertThat(row.get(header.indexOf("read-p99"))).isEmpty();
  }

  @Test
  void textThatLooksLikeAFormulaStaysText(@TempDir Path root) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(root), new RunFixture.Plan("r", 5, List.of("leveled"), "workload.spec",
        List.of("=1"), 1, 4, 80, "", "")).record();
    assertThat(SummaryCsv.of(run).lines().toList().get(1)).contains(",'=1,");
  }
}
