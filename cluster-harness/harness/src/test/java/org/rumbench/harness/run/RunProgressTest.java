package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.cell.LiveFigures;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;

/// Goal: one line says where a run is and how long it still takes. Method: an invented clock over two planned cells, each
/// of 2 s to start, 10 s to load, 100 s to run and 4 s to drain.
class RunProgressTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        target: engine
        workload.records: 600000
        workload.overwrites: 0
        workload.ycsb: {fieldcount: 1, fieldlength: 16}
        run.seconds: 100
      phases: [{name: run, rate: 1000}]
      """;

  @TempDir
  private Path directory;

  private List<PlannedCell> cells = List.of();
  private long nanos;
  private final RunProgress progress = new RunProgress(() -> nanos);

  @BeforeEach
  void planTwoCells() throws IOException {
    Path file = Files.writeString(directory.resolve("two.yaml"), EXPERIMENT);
    cells = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), new TreeMap<>(), Engines.all()).cells();
    progress.onPlan(cells);
  }

  private void pass(long seconds) {
    nanos += seconds * 1_000_000_000L;
  }

  @Test
  void cellsThatRunSideBySideTakeLessTimeAndShowNoRate() {
    progress.onBatches(List.of(Batch.of(cells, 2)));
    progress.onCell(1, cells.getFirst());
    assertThat(progress.line()).isEqualTo("[1/2] leveled  start  about 3 min left");

    progress.onFigures(new LiveFigures("run", false, 0.5, 1000, 1_000_000));
    assertThat(progress.line()).contains("latency").doesNotContain("op/s", "p99");
  }

  @Test
  void saysWhatIsDoneOutsideTheCellsToo() {
    progress.onWork("looking at the machine");
    assertThat(progress.line()).isEqualTo("looking at the machine");
    progress.onCell(1, cells.getFirst());
    assertThat(progress.line()).isEqualTo("[1/2] leveled  start  about 4 min left");
    progress.onWork("");
    assertThat(progress.line()).isEmpty();
  }

  @Test
  void showsTheFiguresOfTheLatestSecond() {
    progress.onCell(2, cells.getLast());
    progress.onFigures(new LiveFigures("run", false, 0.5, 29_535, 16_740_000));
    assertThat(progress.line()).startsWith("[2/2] bitcask  latency  29,535 op/s  p99 16.7 ms  about ");
    progress.onFigures(new LiveFigures("run", false, 0.6, 0, 0));
    assertThat(progress.line()).as("a stalled engine").startsWith("[2/2] bitcask  latency  0 op/s  about ");
    progress.onFigures(new LiveFigures("load", true, 1, 29_535, 16_740_000));
    assertThat(progress.line()).startsWith("[2/2] bitcask  load, settling  about ");
  }

  @Test
  void thePresentPhaseGoesOnAtItsPace() {
    progress.onCell(2, cells.getLast());
    pass(2);
    progress.onFigures(LiveFigures.begin("load"));
    pass(30);
    progress.onFigures(new LiveFigures("load", false, 0.25, 1, 1));
    assertThat(progress.line()).as("90 + 100 + 4 s").endsWith("about 3 min left");
    pass(60);
    progress.onFigures(new LiveFigures("load", false, 0.9, 1, 1));
    assertThat(progress.line()).as("10 + 100 + 4 s").endsWith("about 2 min left");
  }

  /// A virtual second may last long.
  @Test
  void theTimeLeftDoesNotGrowWhileNothingNewIsKnown() {
    progress.onCell(2, cells.getLast());
    progress.onFigures(LiveFigures.begin("run"));
    pass(15);
    progress.onFigures(new LiveFigures("run", false, 0.25, 500, 1));
    assertThat(progress.line()).as("45 + 4 s").endsWith("about 50 s left");
    pass(15);
    progress.onFigures(new LiveFigures("run", false, 0.25, 500, 1));
    assertThat(progress.line()).as("30 + 4 s").endsWith("about 40 s left");
  }

  /// Loading takes eight times as long as was forecast.
  @Test
  void laterCellsAreExpectedToTakeWhatEarlierOnesTook() {
    progress.onCell(1, cells.getFirst());
    pass(2);
    progress.onFigures(LiveFigures.begin("load"));
    pass(80);
    progress.onFigures(LiveFigures.begin("run"));
    pass(100);
    progress.onFigures(LiveFigures.begin("drain"));
    pass(4);
    assertThat(progress.line()).as("2 + 80 + 100 + 4 s").endsWith("about 3 min left");
    progress.onCell(2, cells.getLast());
    progress.onFigures(LiveFigures.begin("load"));
    pass(76);
    assertThat(progress.line()).as("4 + 100 + 4 s").endsWith("about 2 min left");
  }

  /// Its engine stores nothing.
  @Test
  void theFloorSaysNothingOfTheCells() {
    progress.onCell(0, cells.getFirst());
    progress.onFigures(LiveFigures.begin("load"));
    pass(500);
    progress.onFigures(LiveFigures.begin("drain"));
    assertThat(progress.line()).as("4 + 2 * 116 s").isEqualTo("[no-op engine]  drain  about 4 min left");
  }
}
