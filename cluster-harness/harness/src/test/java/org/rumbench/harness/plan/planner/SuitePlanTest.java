package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.StoreKeys;

/// The plans of `ycsb-suite`, whose field `ifSimulated` holds what differs between its two targets.
class SuitePlanTest {
  @TempDir
  private Path directory;

  private static PlannedRun suite(Map<String, String> settings) {
    Map<String, String> given = new HashMap<>(Map.of("engines", "leveled", "points", "a"));
    given.putAll(settings);
    return PlannedRun.of("ycsb-suite", PinnedPlans.EXPERIMENTS, given);
  }

  private static Configuration cellOf(Map<String, String> settings) {
    return suite(settings).plan().cells().getLast().configuration();
  }

  private PlannedRun planned(String yaml) throws IOException {
    return PlannedRun.of(Files.writeString(directory.resolve("own.yaml"), yaml).toString(), directory, Map.of());
  }

  @Test
  void aSimulationHasCloudDisksAndAMeasurementTheRealOne() {
    assertThat(cellOf(Map.of()).texts())
        .containsAllEntriesOf(Map.of("target", "simulated", "device", "cloud", "run.commonShare", "0.6"));
    assertThat(cellOf(Map.of("target", "embedded")).texts())
        .containsAllEntriesOf(Map.of("device", "none", "run.commonShare", "0.2"));
  }

  @Test
  void whatOnlyASimulationSetsCountsAsExplicitOnlyThere() {
    PlannedRun simulated = suite(Map.of());
    PlannedRun measured = suite(Map.of("target", "embedded"));

    assertThat(ExplicitKeys.of(simulated.plan(), simulated.given())).contains("device");
    assertThat(ExplicitKeys.of(measured.plan(), measured.given())).doesNotContain("device");
  }

  @Test
  void onlyAMeasuredBaseRateIsRoundedCoarsely() {
    assertThat(CommonRate.baseOf(5_327, cellOf(Map.of()))).isEqualTo(5_300);
    assertThat(CommonRate.baseOf(5_327, cellOf(Map.of("target", "embedded")))).isEqualTo(4_000);
  }

  @ParameterizedTest
  @CsvSource({"workload.seed, 1, 128", "workload.dataBytes, 128MB, 128", "workload.dataBytes, 2GB, 1000",
      "device.burstMillis, 7, 7"})
  void theBurstFollowsTheDataUnlessItIsSet(String key, String value, double millis) {
    assertThat(DeviceSettings.byteBurstMillis(cellOf(Map.of(key, value)))).isEqualTo(millis);
  }

  @Test
  void thePointOfTheLoadDoesNothingElse() {
    PlannedCell load = suite(Map.of("points", "load")).plan().cells().getFirst();

    assertThat(load.phases()).isEmpty();
    assertThat(load.script().load()).hasSize(1);
    assertThat(load.script().warmUp()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"workload.seed, 1, 125123", "workload.ycsb.fieldlength, 10, 125123",
      "workload.ycsb.fieldlength, 1000, 12771", "workload.dataBytes, 1GB, 977518"})
  void theDefaultHas128MegabytesButNoMoreRecordsThanAtOneKilobyte(String key, String value, long records) {
    assertThat(cellOf(Map.of(key, value)).longOf("workload.records")).isEqualTo(records);
  }

  @Test
  void aSimulationLoadsEachDesignOnceOnOneNodeAndStaggersOnlyItsClones() {
    List<PlannedCell> cells = suite(Map.of("points", "load,a,e")).plan().cells();

    assertThat(cells).map(PlannedCell::id)
        .containsExactly("leveled_point=ageing_r1", "leveled_point=a_r1", "leveled_point=e_r1");
    assertThat(cells).map(cell -> cell.configuration().longOf("cluster.nodes")).containsExactly(1L, 3L, 3L);
    assertThat(cells).map(cell -> StoreKeys.JITTER.in(cell.configuration())).containsExactly(0L, 10L, 10L);
    assertThat(cells.getFirst().script().steps(CellScript.Kind.SCANS)).hasSize(24);
    assertThat(cells.getLast().phases()).map(PhasePlan::name).containsExactly("run");
  }

  @Test
  void aMeasurementKeepsItsLoadAndItsClosedLoopAndScansWithTheClustersStorage() {
    List<PlannedCell> cells = suite(Map.of("points", "load,e", "target", "embedded")).plan().cells();

    assertThat(cells).map(PlannedCell::id)
        .containsExactly("leveled_point=load_r1", "leveled_point=ageing_r1", "leveled_point=e_r1");
    assertThat(cells.get(1).configuration().text("storage")).isEqualTo(cells.getLast().configuration().text("storage"));
    assertThat(cells.getLast().phases()).map(PhasePlan::name).containsExactly("max", "run");
  }

  @Test
  void aDesignWithoutSizesRunsUnstaggered() {
    assertThat(StoreKeys.JITTER.in(cellOf(Map.of("engines", "noop")))).isZero();
  }

  @ParameterizedTest
  @CsvSource({"threads, 4", "max.seconds, 2", "points, a-synced", "device, none"})
  void aClosedLoopStaysWhereItIsAskedForOrDiskTimeCannotReplaceIt(String key, String value) {
    assertThat(suite(Map.of(key, value)).plan().cells().getLast().phases()).map(PhasePlan::name).contains("max");
  }

  @Test
  void moreOverwritesForTheAgeingDoNotRaiseTheMemory() {
    Map<String, String> settings = Map.of("engines", "bitcask", "points", "a,d", "workload.overwrites", "12");

    assertThat(cellOf(settings).longOf("memory.budgetMiB")).isEqualTo(16);
  }

  @Test
  void aGivenRateIsNotBlamedOnTheLoad() {
    assertThat(suite(Map.of("points", "load,a", "run.rate", "3000")).plan().notices())
        .noneMatch(notice -> notice.contains("is not run"));
    assertThat(suite(Map.of("points", "load")).plan().notices()).noneMatch(notice -> notice.contains("no effect"));
  }

  @Test
  void filesWithoutHolesGetAHeapAboveThePeakOfASizeTieredTree() {
    Configuration settings = cellOf(Map.of("workload.zeroValues", "false", "workload.dataBytes", "1GB"));

    assertThat(JvmMemory.heapBytes(settings)).isGreaterThan(3 * 4_000_000_000L);
  }

  @Test
  void aSecretOfASimulationIsNotStored() throws IOException {
    PlannedRun run = planned("{designs: [leveled], ifSimulated: {workload.ycsb.db.passwd: hunter2}}");

    assertThat(RunInputs.text(run, "build", Map.of())).contains("ifSimulated").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {ifSimulated: {target: engine}}                                       | cannot choose the target
      {ifSimulated: {device: cloud}, sweep: {target: [engine, simulated]}}  | the points or the sweep choose the target
      """)
  void theFieldNeedsOneTargetForTheWholeFile(String yaml, String problem) {
    assertThatThrownBy(() -> planned(yaml)).isInstanceOf(UserException.class)
        .hasMessageContainingAll("line 1: ifSimulated", problem);
  }
}
