package org.rumbench.analysis.metric;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.Workload;

@Tag("deep")
final class CellSummaryTest {
  @Test
  void makesOneRowOfTheRepeatsOfEachPoint(@TempDir Path root) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 5, List.of("leveled", "tiered", "bitcask"), "workload.valueBytes",
        List.of("100", "1000"), 3, 4, 1_800, "tiered", "bitcask");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    List<CellSummary> summaries = CellSummary.of(run);
    assertThat(summaries).hasSize(6);
    CellSummary first = summaries.getFirst();
    assertThat(first.cells()).hasSize(3);
    Estimate throughput = first.estimate(Metric.MAX_THROUGHPUT).orElseThrow();
    double[] values = first.cells().stream()
        .mapToDouble(cell -> cell.phase(Phase.MAX).orElseThrow().achievedOperationsPerSecond())
        .toArray();
    assertThat(throughput.median()).isEqualTo(MedianInterval.median(values));
    assertThat(throughput.count()).isEqualTo(3);
    assertThat(first.isOverloaded()).isFalse();
    assertThat(summaries.get(2).isOverloaded()).isTrue();
    assertThat(summaries.get(2).marks()).contains(MarkKind.NOT_STEADY);
    assertThat(summaries.get(4).marks()).containsExactly(MarkKind.NOT_APPLICABLE);
    assertThat(Metric.core()).allMatch(metric -> summaries.get(4).estimate(metric).isEmpty());
    // The fixture's store is opened once, its updates read nothing before, and its writes are not synced.
    assertThat(Metric.core()).filteredOn(metric -> first.estimate(metric).isEmpty()).containsExactlyInAnyOrder(
        Metric.OPEN_TIME, Metric.OPEN_BYTES, Metric.PUT_P99, Metric.SCAN_P50,
            Metric.READ_P999, Metric.WRITE_P999, Metric.STORAGE_WRITE, Metric.TABLE_WRITE, Metric.TABLE_READ,
        Metric.WRITE_OVER_CLEANING_COST, Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_RESERVED, Metric.FALSE_POSITIVES,
        Metric.REPLICA_READ_P50, Metric.REPLICA_READ_P99, Metric.REPLICA_READ_P999, Metric.REPLICA_WRITE_P50,
        Metric.REPLICA_WRITE_P99, Metric.REPLICA_WRITE_P999, Metric.REPLICA_SCAN_P50, Metric.REPLICA_SCAN_P99,
        Metric.REPLICA_SCAN_P999, Metric.DRAINED_THROUGHPUT, Metric.SCAN_FILE_READS, Metric.SCAN_FILE_BYTES,
        Metric.READ_P95, Metric.WRITE_P95, Metric.JIT_CPU, Metric.WRITE_SERVICE_P999, Metric.CLUSTER_SPACE_MEAN,
        Metric.DISK_READS, Metric.SCAN_DISK_READS, Metric.REQUEST_DISK_READS, Metric.CLUSTER_DISK_READS);
  }

  /// Goal: what was cut short is no sample. Method: marks on repeats of one design, by repeat.
  @Test
  void countsOnlyWhatWasMeasuredToTheEnd(@TempDir Path root) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 5, List.of("leveled"), "", List.of(), 4, 4, 1_200, "", "");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    CellSummary summary = summary(run, List.of(MarkKind.PARTIAL, MarkKind.NOT_STEADY, MarkKind.OVERLOADED,
        MarkKind.FAILED), false);
    assertThat(summary.cells()).hasSize(4);
    assertThat(summary.kind()).isEqualTo("range of 2 repeats");
    assertThat(summary.values(Metric.MAX_THROUGHPUT)).containsExactly(
        Metric.MAX_THROUGHPUT.of(run.cells().get(1)).orElseThrow(),
        Metric.MAX_THROUGHPUT.of(run.cells().get(2)).orElseThrow());
    assertThat(summary.values(Metric.READ_P99)).containsExactly(Metric.READ_P99.of(run.cells().get(1)).orElseThrow());
  }

  @Test
  void leavesOutADisturbedTimingOnceSevenOthersRemain(@TempDir Path root) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 5, List.of("leveled"), "", List.of(), 8, 4, 150, "", "");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    List<MarkKind> marks = new ArrayList<>(Collections.nCopies(8, MarkKind.OWN_COUNTERS));
    marks.set(2, MarkKind.DISTURBED);
    CellSummary once = summary(run, marks, false);
    marks.set(5, MarkKind.DISTURBED);
    CellSummary twice = summary(run, marks, false);

    assertThat(once.values(Metric.MAX_THROUGHPUT)).containsExactly(run.cells().stream().filter(cell -> cell.repeat() != 3)
        .mapToDouble(cell -> Metric.MAX_THROUGHPUT.of(cell).orElseThrow()).toArray());
    assertThat(once.doubts(Metric.MAX_THROUGHPUT)).isEmpty();
    assertThat(once.marks()).contains(MarkKind.DISTURBED);
    assertThat(once.values(Metric.ENGINE_WRITE)).hasSize(8);
    assertThat(twice.values(Metric.MAX_THROUGHPUT)).hasSize(8);
    assertThat(twice.doubts(Metric.MAX_THROUGHPUT)).containsExactly(MarkKind.DISTURBED);
  }

  /// Simulated repeats of one seed are equal to the last digit; those of older runs all had the seed of the run.
  @Test
  void countsSimulatedCopiesOnce(@TempDir Path root) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 5, List.of("leveled"), "", List.of(), 4, 4, 1_200, "", "");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    List<MarkKind> marks = List.of(MarkKind.PARTIAL, MarkKind.NOT_STEADY, MarkKind.NOT_STEADY, MarkKind.NOT_STEADY);
    assertThat(summary(run, marks, false).kind()).isEqualTo("range of 3 repeats");
    assertThat(summary(run, marks, true).kind()).isEqualTo("1 repeat");
  }

  private static CellSummary summary(RunRecord run, List<MarkKind> marks, boolean isOfOneSeed) {
    List<Cell> cells = run.cells().stream().map(cell -> {
      Workload asked = cell.workload();
      Workload workload = isOfOneSeed
          ? new Workload(asked.spec(), asked.updateMode(), asked.operationStreamHash(), asked.records(),
              asked.keyBytes(), asked.valueBytes(), asked.userKeyBytesAccepted(), asked.userValueBytesAccepted(), null)
          : asked;
      return new Cell(cell.id(), cell.design(), cell.sweep(), cell.repeat(), cell.target(), cell.durability(),
          cell.storage(), true, List.of(new Mark(marks.get(cell.repeat() - 1), "")), workload, cell.phases(),
          cell.ledger(), cell.amplifications(), cell.forecasts(), cell.space(), cell.memory(), cell.drain(),
          cell.shapes(), cell.events(), cell.stalls(), cell.replicaWrites(), null, "");
    }).toList();
    return CellSummary.of(RunRecord.sealed(run.id(), run.provenance(), run.experiment(), run.floor(), cells)).getFirst();
  }
}
