package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;

class PreparedPlanTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");

  @Test
  void allWorkloadsOfTheGigabyteSuiteShareOneDeepStore() {
    ExperimentPlan plan = suite(Map.of("points", "a,a-synced,b,c,d,e,f"));
    PlannedCell ageing = plan.cells().getFirst();
    PlannedCell a = plan.cells().get(1);
    Configuration settings = a.configuration();
    double memtableBytes = DataSize.bytesOf(new EngineOptions(settings.under("engine.leveled.")), "memtableBytes");

    assertThat(plan.withoutAgeing().cells()).hasSize(7).map(PlannedCell::ageingId)
        .containsOnly(Optional.of(ageing.id()));
    assertThat(ageing.script().overwrites(CellScript.Kind.COUNTED)).isCloseTo(6, within(0.15));
    assertThat(1e9 / MemoryBudget.bytes(settings)).isCloseTo(8, within(0.2));
    assertThat(1e9 / memtableBytes).isGreaterThan(100);
    for (double rate : List.of(500.0, 1_600.0, 50_000.0)) {
      double writtenBytes = PhaseLength.seconds(settings, "run", rate) * rate / 2 * 1_000;
      assertThat(writtenBytes).as("three compactions of four files").isGreaterThan(13 * memtableBytes);
    }
  }

  @Test
  void theOpenLoopsOfAAndFAreLengthenedUnlessTheirLengthIsGiven() {
    assertThat(openLoopSeconds(suite(Map.of()))).containsEntry("a", 135L).containsEntry("f", 135L)
        .containsKeys("b", "c", "d", "e");
    assertThat(openLoopSeconds(suite(Map.of("points", "f", "run.seconds", "400")))).isEqualTo(Map.of("f", 400L));
  }

  private static Map<String, Long> openLoopSeconds(ExperimentPlan plan) {
    Map<String, Long> seconds = new HashMap<>();
    for (PlannedCell cell : plan.cells()) {
      cell.phases().stream().filter(phase -> !phase.isClosed(cell.configuration()))
          .forEach(phase -> seconds.put(cell.sweep().get("point"), PhaseLength.seconds(cell, phase, 0)));
    }
    return seconds;
  }

  @Test
  void eachRepeatHasItsOwnStoreWithTheKeysOfTheWorkload() {
    List<PlannedCell> cells = suite(Map.of("points", "a", "run.repeats", "2", "workload.zipf", "1.1")).cells();

    assertThat(cells.get(3).ageingId()).contains(cells.get(2).id());
    assertThat(cells.get(2).configuration().text("workload.seed"))
        .isEqualTo(cells.get(3).configuration().text("workload.seed"));
    assertThat(WorkloadSettings.workload(cells.get(2).configuration()).requests().zipfExponent()).isEqualTo(1.1);
  }

  @ParameterizedTest
  @CsvSource({"cluster.nodes,5,different keys", "workload.ycsb.ttlseconds,60,TTLs",
      "storage,memory,no files", "workload.overwrites,0,unsettled"})
  void whereNoStoreCanServeThePlanSaysWhy(String key, String value, String reason) {
    ExperimentPlan plan = suite(Map.of("points", "a", key, value));

    assertThat(plan.cells()).singleElement().extracting(cell -> cell.script().load().getFirst().kind())
        .isEqualTo(CellScript.Kind.LOAD);
    assertThat(plan.notices()).anyMatch(line -> line.startsWith("no prepared store") && line.contains(reason));
  }

  @Test
  void replicasTakeSpaceOnlyForWhatTheyWrite() {
    assertThat(DiskForecast.withPreparedStores(suite(Map.of("points", "c")))).isBetween(1e9, 2e9);
    assertThat(DiskForecast.withPreparedStores(suite(Map.of("points", "a")))).isBetween(4e9, 8e9);
  }

  @Test
  void progressMovesWhileRoundsAreDropped() {
    RunProgress progress = new RunProgress(() -> 0);

    progress.onRound(PhasePlan.named("run"), 40, 8, 72);

    assertThat(progress.line()).contains("10 s each, 32 of 40 rounds disturbed");
  }

  private static ExperimentPlan suite(Map<String, String> settings) {
    Map<String, String> given =
        new HashMap<>(Map.of("engines", "leveled", "workload.dataBytes", "1000000000", "target", "embedded"));
    given.putAll(settings);
    return ExperimentPlan.of(ExperimentFile.find("ycsb-suite", EXPERIMENTS), given, Engines.all());
  }
}
