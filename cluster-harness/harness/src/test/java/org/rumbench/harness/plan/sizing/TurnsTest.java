package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.run.PlanText;

@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@ExtendWith(LargeMachine.class)
@Tag("deep")
class TurnsTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings: {storage: direct-reads, workload.records: 1000, jvm.heapMiB: 128}
      phases: [max, run]
      """;

  @TempDir
  private Path directory;

  private List<String> plan(String... settings) throws IOException {
    return PlanText.lines(new Plans(directory).of(EXPERIMENT, settings));
  }

  @Test
  void thePlanSaysHowTheCellsRun() throws IOException {
    assertThat(plan()).contains("order: alternately");
    assertThat(plan("storage=channel", "workload.spec=c")).contains("order: alternately");
    assertThat(plan("storage=channel", "turns=on")).contains("order: alternately");
    assertThat(plan("turns=off")).noneMatch(line -> line.matches(".*(turns|alternately).*"));
    assertThat(plan("engines=leveled")).noneMatch(line -> line.matches(".*(turns|alternately).*"));
  }

  @Test
  void pointsShareTheirTurnsIfOnlyEngineOptionsDiffer() throws IOException {
    String sweep = "sweep: {workload.spec: [a, b], engine.leveled.memtableBytes: [64k, 128k]}\n";
    ExperimentPlan plan = new Plans(directory).of(EXPERIMENT + sweep, "engines=leveled", "run.repeats=2");

    assertThat(Turns.groups(plan.cells())).hasSize(4).allSatisfy(group -> {
      assertThat(group.isInTurns()).isTrue();
      assertThat(group.cells()).extracting(cell -> cell.sweep().get("engine.leveled.memtableBytes"))
          .hasSize(2).doesNotHaveDuplicates();
    });
  }

  @Test
  void theReadCachesOfAllCellsCountUnderDirectReads() throws IOException {
    List<PlannedCell> cells = new Plans(directory)
        .of(EXPERIMENT, "workload.records=2000000", "memory.budgetMiB=1000", "jvm.heapMiB=1536").cells();

    long heapsMib = 3 * 1536;
    long cachesMib = 2 * 3 * 1000;
    assertThat(Turns.neededMib(cells)).isBetween(heapsMib + cachesMib, heapsMib + cachesMib + 1000);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "storage=channel | storage=direct-reads",
      "target=processes | other processes",
      "faults=kill node=1 at=1 for=1 | faults",
      "membership=join at=1 | membership",
      "jvm.heapMiB=100000000 | jvm.heapMiB",
      "cluster.basePort=20000 | cluster.basePort",
      "ladder.target=20ms | ladder.target"})
  void cellsThatCannotTakeTurnsRunOneAfterAnother(String setting, String reason) throws IOException {
    assertThat(plan(setting, "run.rate=100"))
        .anyMatch(line -> line.contains("one after another"))
        .anyMatch(line -> line.startsWith("notice: not measured alternately: ") && line.contains(reason));
  }
}
