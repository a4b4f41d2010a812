package org.rumbench.study.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.study.BuiltInRun;

@Tag("deep")
class ReplicationStudyTest {
  @TempDir private Path directory;

  private List<CellSummary> run(String yaml) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("x.yaml"), yaml);
    return CellSummary.of(BuiltInRun.of(directory, "x.yaml").stored().record());
  }

  @Test
  @Tag("deep")
  void theFindingPlacesEachClusterAgainstOneNode() throws IOException, InterruptedException {
    BuiltInRun run = BuiltInRun.of(directory, "quorum-tail", "points=one-node,r3,jitter-ask-all", "engines=leveled",
        "workload.overwrites=0", "run.seconds=24");

    assertThat(run.view().finding())
        .matches("Against [0-9.]+ ms\\*? on one node, the modelled read p99 of leveled was lower with jitter.*")
        .containsPattern("; not (compared|significantly different) with R=3");
    assertThat(CellSummary.of(run.stored().record())).map(each -> each.median(ReplicationStudy.EXTRA_READS))
        .containsExactly(0.0, 0.0, 1.0);
  }

  /// Nightly, because it simulates the whole grid. The test above runs the same experiment with one design.
  @Test
  @Tag("nightly")
  void severalDesignsGetAGridOfOverlapsAndGains() throws IOException, InterruptedException {
    BuiltInRun run = BuiltInRun.of(directory, "quorum-tail", "engines=leveled,bitcask",
        "memory.budgetMiB=1", "workload.overwrites=1", "run.seconds=6");

    assertThat(run.view().finding())
        .startsWith("On the device single-queue, the background work of two replicas overlaps ")
        .contains(" On the device nvme, ");
    assertThat(run.blocks(StudyView.Grid.class).getFirst().rows()).hasSize(8)
        .allSatisfy(row -> assertThat(row.tiles()).hasSize(2).noneMatch(tile -> tile.text().equals("–")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void jitterKeepsReplicasFromWorkingTogether(String design) throws IOException, InterruptedException {
    List<CellSummary> points = run("""
        designs: [%s]
        settings:
          {target: simulated, device: nvme, floor: false, replication.report: true, memory.budgetMiB: 2,
           workload: {records: 3000, overwrites: 0, update: whole-record, distribution: uniform},
           workload.ycsb: {readproportion: 0, updateproportion: 1}, run: {rate: 1000, seconds: 15}}
        phases: [run]
        sweep: {cluster.jitterPercent: [0, 33]}
        """.formatted(design));

    assertThat(points.getLast().median(ReplicationStudy.OVERLAP))
        .isLessThan(points.getFirst().median(ReplicationStudy.OVERLAP) / 2);
  }

  /// With a fixed number of reads, one at a time, none is in flight when the phase ends.
  @Test
  @Tag(JvmGuard.FORKS)
  void nodeProcessesFollowTheReadPolicy() throws IOException, InterruptedException {
    List<CellSummary> points = run("""
        designs: [bitcask]
        settings:
          {target: processes, floor: false, jvm: {heapMiB: 256, compiler: c1}, cluster.readPolicy: ask-all,
           cluster.timeoutMillis: 20000, workload: {spec: c, records: 200, overwrites: 0},
           run: {arrival: closed, inFlight: 1, operations: 200, seconds: 300}}
        phases: [run]
        """);

    assertThat(points.getFirst().median(ReplicationStudy.EXTRA_READS)).isCloseTo(1, within(0.1));
  }
}
