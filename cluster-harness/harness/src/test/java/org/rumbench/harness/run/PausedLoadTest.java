package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.storage.sim.DeviceModel;

/// A load pays for its compactions.
@Tag("deep")
class PausedLoadTest {
  private static final String LOAD = "points=load workload.records=6000 engines=";
  private static final String WITH_PHASE = """
      designs: [leveled]
      settings:
        target: simulated
        device: cloud
        device.directReads: true
        device.burstMillis: 1
        cpu.taskMicros: 1
        memory.budgetMiB: 4
        engine.leveled: {memtableBytes: 128k, baseLevelBytes: 512k}
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 6000, overwrites: 0}
      phases: [{name: run, seconds: 1, rate: 10}]
      """;

  @TempDir private Path directory;

  @Test
  void itWritesWhatASlowLoadDoesAndIsNoFasterThanItsDisk() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    RunRecord run = runs.run("ycsb-suite", LOAD + "leveled,size-tiered,bitcask");
    RunRecord slow = runs.run("ycsb-suite", LOAD + "leveled load.inFlight=1");

    assertThat(SmallRuns.value(run, "leveled", "engine-write-load"))
        .isCloseTo(SmallRuns.value(slow, "leveled", "engine-write-load"), withinPercentage(3));
    assertThat(run.cells()).allSatisfy(PausedLoadTest::assertTakesItsDiskTime)
        .noneMatch(cell -> cell.hasMark(MarkKind.HARNESS_LIMIT));
    assertThat(RunAnswer.of(run, List.of()).table().metrics())
        .containsExactly(Metric.ENGINE_WRITE_LOAD, Saturation.of(Metric.LOAD_THROUGHPUT));
    assertThat(SmallRuns.unjudged(SmallRuns.without(run, "settleSeconds", "hasLoadPauses"), run))
        .contains("engine-write-load", Saturation.OF_LOAD.key()).doesNotContain("engine-space");
  }

  @Test
  void itsThroughputHasItsSettlingAndItPausesIfItIsAskedFor() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    RunRecord incidental = runs.run(WITH_PHASE, "floor=false");
    RunRecord asked = runs.run(WITH_PHASE + "figures: [engine-write-load]", "floor=false");

    assertTakesItsDiskTime(incidental.cells().getFirst());
    assertThat(SmallRuns.value(asked, "leveled", "engine-write-load"))
        .isGreaterThan(SmallRuns.value(incidental, "leveled", "engine-write-load"));
    assertThat(SmallRuns.unjudged(incidental, asked)).containsOnly("engine-write-load", "load-throughput");
  }

  /// A burst of up to 13 % of the data is free, and so is a log that is deleted before its write-back.
  private static void assertTakesItsDiskTime(Cell cell) {
    double movedBytes = cell.ledger().stream()
        .filter(section -> section.layer() == Layer.ENGINE && section.window().equals(Phase.LOAD))
        .mapToLong(section -> section.total().writtenIssuedBytes() + section.total().readTransferredBytes())
        .average().orElseThrow();
    double seconds = (double) cell.workload().records() / Metric.LOAD_THROUGHPUT.of(cell).orElseThrow();

    assertThat(movedBytes / seconds).as(cell.design())
        .isLessThan(1.15 * (double) DeviceModel.GP3.writeBytesPerSecond());
  }
}
