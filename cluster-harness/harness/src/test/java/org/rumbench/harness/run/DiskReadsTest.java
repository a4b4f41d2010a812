package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.result.Cell;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;

/// On a simulated disk, an answer has the reads that reach it.
@Tag("deep")
class DiskReadsTest {
  private static final String RECENT = """
      designs: [leveled, bitcask]
      settings:
        target: simulated
        device: cloud
        device.directReads: true
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        memory.budgetMiB: 4
        workload: {spec: d, records: 8000, overwrites: 0}
      phases: [{name: run, seconds: 8, rate: 2000}]
      """;

  @TempDir private Path directory;

  @Test
  void theUnwrittenTailOfALogIsFreeLikeAMemtable() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    RunRecord run = runs.run(RECENT, "floor=false");
    ValueTable table = RunAnswer.of(run, List.of()).table();

    assertThat(table.metrics()).map(Metric::key).contains("disk-reads").doesNotContain("file-reads");
    assertThat(RunText.firstScreen(AnsweredRun.of(runs.last()))).containsPattern("(?s)disk reads.*per get");
    assertThat(SmallRuns.value(run, "bitcask", "disk-reads"))
        .isLessThan(0.9 * SmallRuns.value(run, "bitcask", "file-reads"))
        .isCloseTo(SmallRuns.value(run, "bitcask", "device.reads-per-get"), withinPercentage(1));
    assertThat(SmallRuns.value(run, "leveled", "disk-reads"))
        .isCloseTo(SmallRuns.value(run, "leveled", "file-reads"), withinPercentage(1));
    assertThat(RunAnswer.of(SmallRuns.without(run, "diskReads"), List.of()).table().metrics())
        .contains(Metric.FILE_READS);
  }

  /// One scan of WiscKey needs more requests than a bucket that had shrunk with these data would hold.
  @Test
  void aScaleModelKeepsTheBurstOfRequests() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    String scans = "engines=wisckey workload.spec=e run.rate=15 run.seconds=80 ";
    RunRecord scaled = runs.run(RECENT, scans + "device.scaleBurst=true");
    RunRecord whole = runs.run(RECENT, scans + "device.scaleBurst=false");

    assertThat(SmallRuns.value(scaled, "wisckey", "read-p99"))
        .isLessThan(1.5 * SmallRuns.value(whole, "wisckey", "read-p99"));
    assertThat(SmallRuns.value(scaled, "wisckey", "scan-disk-reads"))
        .isCloseTo(SmallRuns.value(scaled, "wisckey", "scan-file-reads"), withinPercentage(5));
    RunRecord older = RunJson.read(RunJson.write(SmallRuns.without(scaled, "device.byteBurstMillis"))
        .replaceAll("(device.burstMillis\" *: *\"?)1000", "$18"));
    assertThat(SmallRuns.unjudged(older, scaled)).contains("read-p99");
    assertThat(RunComparison.of(older, scaled).changes())
        .filteredOn(change -> change.metric().key().equals("scan-disk-reads")).singleElement()
        .extracting(FigureChange::verdict).isEqualTo(FigureChange.Verdict.NO_CHANGE);
  }

  @Test
  void theTableOfWorkloadsAndTheClusterHaveThemToo() throws Exception {
    RunRecord run = new SmallRuns(directory).run("ycsb-suite", "points=a,c engines=bitcask workload.records=2000 "
        + "workload.overwrites=3 workload.ageing=2 memory.budgetMiB=1 max.seconds=1 run.seconds=1 run.rate=100 "
        + "workload.prepared=off");
    Cell updated = run.cells().getFirst();
    Metric reads = MetricCatalogue.find(MetricCatalogue.of(run), "request-disk-reads").orElseThrow();

    assertThat(RunAnswer.of(run, List.of()).table().rows()).map(ValueTable.Row::group)
        .contains("Disk reads per get or scan, at one replica");
    assertThat(Intervals.of(reads, updated).orElseThrow().value()).isEqualTo(reads.of(updated).orElseThrow());
    assertThat(SmallRuns.value(run, "bitcask", "cluster-disk-reads"))
        .isCloseTo(2 * reads.of(updated).orElseThrow(), withinPercentage(5));
  }
}
