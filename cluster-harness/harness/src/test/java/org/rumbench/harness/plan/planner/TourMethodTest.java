package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;

/// The tour counts a workload that hardly writes as the suite does without clones.
class TourMethodTest {
  @ParameterizedTest
  @ValueSource(strings = {"d", "e"})
  void itAgesAndCountsLikeTheSuite(String workload) {
    CellScript tour = cell("tour", Map.of("workload.spec", workload, "workload.records", "22000")).script();
    CellScript suite = cell("ycsb-suite",
        Map.of("points", workload, "workload.records", "22000", "workload.prepared", "off")).script();

    assertThat(tour.load()).isEqualTo(suite.load());
    assertThat(tour.warmUp()).isEqualTo(suite.warmUp());
  }

  @Test
  void onlyItsScansReadDirectly() {
    String direct = cell("quickstart", Map.of()).configuration().text("storage");

    assertThat(cell("tour", Map.of("workload.spec", "e")).configuration().text("storage")).isEqualTo(direct);
    assertThat(cell("tour", Map.of()).configuration().text("storage")).isEqualTo("channel");
  }

  private static PlannedCell cell(String experiment, Map<String, String> settings) {
    ExperimentFile file = ExperimentFile.find(experiment, Path.of("../../workloads/experiments"));
    return ExperimentPlan.of(file, settings, Engines.all()).cells().getLast();
  }
}
