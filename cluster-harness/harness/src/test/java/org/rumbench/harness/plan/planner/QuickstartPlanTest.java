package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.run.PlanText;

/// Where the quickstart and the runs that are based on it spend their time.
final class QuickstartPlanTest {
  private static ExperimentPlan plan(String experiment, Map<String, String> given) {
    return PlannedRun.of(experiment, Path.of("../../workloads/experiments"), given).plan();
  }

  @ParameterizedTest
  @CsvSource({"workload.spec, a, 3200, 8", "workload.spec, a, 1600, 14", "workload.spec, a, 100, 32",
      "workload.spec, b, 1600, 14", "workload.spec, c, 1000, 11", "run.seconds, 5, 100, 5", "max.seconds, 9, 1600, 14"})
  void theLatencyPhaseLastsUntilItsTailsHaveTheirSamples(String key, String value, double rate, long seconds) {
    assertThat(PhaseLength.seconds(plan("quickstart", Map.of(key, value)).base(), "run", rate)).isEqualTo(seconds);
  }

  @ParameterizedTest
  @CsvSource({"quickstart, workload.records, 20000, 6", "quickstart, workload.records, 200000, 3",
      "tour, workload.records, 200000, 6", "quickstart, workload.sharp, true, 12", "tour, workload.overwrites, 4, 4",
      "quickstart, workload.spec, c, 2", "tour, workload.sharp, false, 3"})
  void onlyALargeClusterCountsFewerThanSixOverwrites(String experiment, String key, String value, double overwrites) {
    assertThat(MethodKeys.OVERWRITES.in(plan(experiment, Map.of(key, value)).base())).isEqualTo(overwrites);
  }

  @Test
  void theFloorOnlyRehearses() {
    CellScript floor = FloorCell.of(plan("quickstart", Map.of())).orElseThrow().script();

    assertThat(floor.warmUp()).isEmpty();
    assertThat(floor.jit().rehearsalSeconds()).isEqualTo(3);
  }

  @Test
  void thePlanNamesAnyCompilerButTheUsualOne() {
    assertThat(PlanText.lines(plan("tour", Map.of()))).noneMatch(line -> line.startsWith("JIT compiler"));
    assertThat(PlanText.lines(plan("tour", Map.of("jvm.compiler", "c1"))))
        .anyMatch(line -> line.startsWith("JIT compiler: C1 only"));
  }
}
