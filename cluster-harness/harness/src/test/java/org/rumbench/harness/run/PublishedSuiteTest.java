package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.Cell;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The README promises that this build's `ycsb-suite` repeats the published numbers.
@Tag("deep")
class PublishedSuiteTest {
  private static final List<Metric> COUNTS = List.of(Metric.ENGINE_WRITE_LOAD, Metric.ENGINE_WRITE,
      Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK, Metric.MEMORY_PER_KEY);

  @Test
  void leveledHasTheCountsOfTheArchive(@TempDir Path directory) throws Exception {
    Path archive = Path.of("../../results/published/ycsb-suite.zip");
    RunRecord published = RunStore.load(RunArchive.unpack(archive, directory)).record();

    // The ageing has the counts. It runs the scans of E between its overwrites, so that point must be selected.
    RunRecord repeated = new SmallRuns(directory)
        .run("ycsb-suite", "engines=leveled points=load,e run.seconds=1 run.rate=100 workload.phaseSamples=0");

    assertThat(counts(repeated)).as("if a change is meant to move them, run results/published/measure ycsb-suite")
        .isEqualTo(counts(published));
  }

  private static List<Double> counts(RunRecord run) {
    Cell ageing = run.cells().stream()
        .filter(cell -> cell.design().equals("leveled") && cell.sweep().containsValue("ageing"))
        .findFirst().orElseThrow();
    return COUNTS.stream().map(metric -> metric.of(ageing).orElseThrow()).toList();
  }
}
