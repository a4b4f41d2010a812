package org.rumbench.harness.plan.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.sizing.Turns;

class EmulationTest {

  @Test
  void aDeviceOnTheRealClockImpliesDirectReadsAndTakesNoTurns() {
    ExperimentPlan plan = plan("quickstart", Map.of("device", "cloud"));

    assertThat(plan.base().texts()).containsEntry("storage", "direct-reads").containsEntry("device.readIops", "3000")
        .containsEntry("cluster.storageThreads", "17");
    assertThat(Turns.groups(plan.cells())).noneMatch(Turns.Group::isInTurns);
    assertThat(Emulation.directories(plan.base(), Path.of("/cell"))).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void aGivenDeviceReplacesTheStorageOfTheFile() {
    assertThat(plan("tour", Map.of("device", "cloud")).base().text("storage")).isEqualTo("direct-reads");
  }

  @Test
  void aLadderIsDilatedAndRunsOnlyItsCommonStepUnlessAskedForAll() {
    PlannedCell cell = plan("tail-latency", Map.of("target", "embedded")).cells().getFirst();

    assertThat(cell.phases()).map(PhasePlan::name).containsExactly("probe", "gauge", "run");
    assertThat(Emulation.dilation(cell.configuration())).isEqualTo(10);
    assertThat(plan("tail-latency", Map.of("target", "embedded", "ladder.steps", "all")).cells().getFirst().phases())
        .hasSizeGreaterThan(3);
  }

  @ParameterizedTest
  @CsvSource({
    "device,nvme,too fast to emulate",
    "device.readIops,50000,too fast to emulate",
    "device.latencyMicros,20,too fast to emulate",
    "device,hdd,only cloud and single-queue",
    "device.order,reads-first,needs device.order=arrival",
    "device.directReads,false,needs device.directReads=true",
    "storage,mapped,needs storage=direct-reads",
    "target,processes,needs target=engine or"})
  void refusesWhatItCannotFollow(String key, String value, String message) {
    Map<String, String> given = new TreeMap<>(Map.of("device", "cloud"));
    given.put(key, value);

    assertThatThrownBy(() -> plan("quickstart", given)).isInstanceOf(UserException.class).hasMessageContaining(message);
  }

  private static ExperimentPlan plan(String name, Map<String, String> given) {
    return PlannedRun.of(name, PinnedPlans.EXPERIMENTS, given).plan();
  }
}
