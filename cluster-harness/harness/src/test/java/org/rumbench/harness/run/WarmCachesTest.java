package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;

/// The suite on data that fit in memory, with all their garbage.
@Tag("deep")
class WarmCachesTest {
  private static final String FITTING = "workload.records=1000 workload.ycsb.fieldlength=400 "
      + "cluster.nodes=1 run.seconds=1 run.rate=200 workload.overwrites=3 ";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"on", "off"})
  void getsReadNothingFromDiskAndNoThroughputIsClaimed(String prepared) throws Exception {
    RunRecord run = new SmallRuns(directory)
        .run("ycsb-suite", FITTING + "memory.budgetMiB=12 engines=bitcask points=c workload.prepared=" + prepared);
    CellSummary gets = CellSummary.ofWorkloads(run).getFirst();

    assertThat(gets.median(Metric.DISK_READS)).isLessThan(0.01);
    assertThat(gets.estimate(Saturation.OF_RUN)).isEmpty();
    assertThat(RunText.firstScreen(AnsweredRun.of(new StoredRun(directory, run, List.of()))))
        .containsIgnoringWhitespaces("disk is no limit");
  }

  @Test
  void scansReadHardlyAnythingFromDisk() throws Exception {
    RunRecord run = new SmallRuns(directory).run("ycsb-suite",
        FITTING + "memory.budgetMiB=32 memory.sizesMiB=8 engines=leveled points=e workload.ycsb.maxscanlength=10");

    assertThat(CellSummary.ofWorkloads(run).getFirst().median(Metric.SCAN_DISK_READS)).isLessThan(0.1);
  }
}
