package org.rumbench.harness.plan.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.StoreRole;

class MethodChoiceTest {
  private static final String PREPARED = "phases: [max], settings: {target: embedded, workload.prepared: on";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"preconditioning,PRECONDITIONING", "ageing,PRECONDITIONING", "overwrites,COUNTED"})
  void aSettingAgesAPreparedStoreAlikeFromAFileAndFromTheCommandLine(String name, Kind kind) throws IOException {
    Plans plans = new Plans(directory);
    CellScript ofFile = first(plans.of(Plans.leveled(PREPARED + ", workload." + name + ": 10}")));

    assertThat(ofFile).isEqualTo(first(plans.of(Plans.leveled(PREPARED + "}"), "workload." + name + "=10")));
    assertThat(ofFile.agesForOthers()).isTrue();
    assertThat(ofFile.overwrites(kind)).isCloseTo(10, within(0.3));
  }

  @Test
  void pointsOfDifferentAgesHaveTheirOwnStores() throws IOException {
    ExperimentPlan plan = new Plans(directory).of(Plans.leveled(PREPARED
        + "}, points: {fresh: {settings: {workload.ageing: 0}}, old: {settings: {workload.ageing: 20}}}"));

    assertThat(plan.withoutAgeing().cells()).map(cell -> Math.round(cell.script().ageingOverwrites()))
        .containsExactly(4L, 24L);
  }

  @ParameterizedTest
  @CsvSource({"b,100,OWN", "b,1000,PREPARED", "c,1000,PREPARED_WITHOUT_AMPLIFICATION", "d,1000,OWN"})
  void aWorkloadGetsAPreparedStoreOnlyWhereThatPaysAndThePlanStatesThePrice(String spec, long mb, StoreRole role) {
    ExperimentPlan plan = plan(AdHocExperiment.NAME, spec, "workload.dataBytes", mb + "000000");

    assertThat(first(plan.withoutAgeing()).store().role()).isEqualTo(role);
    assertThat(PlanText.lines(plan)).filteredOn(line -> line.matches("prepared stores: .*compared.*takes about.*"))
        .hasSize(role == StoreRole.OWN ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "off"})
  void preconditioningIsCalledIneffectiveOnlyIfNoCellDoesIt(String prepared) {
    ExperimentPlan plan =
        plan(AdHocExperiment.NAME, "c", "workload.prepared", prepared, "workload.preconditioning", "6");

    assertThat(plan.notices()).filteredOn(notice -> notice.contains("workload.preconditioning has no effect"))
        .hasSize(first(plan).overwrites(Kind.PRECONDITIONING) >= 6 ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"c,3", "d,3", "e,3"})
  void theQuickstartPreparesAWorkloadAsARunWithoutAnExperimentDoes(String spec, double ageing) {
    CellScript script = first(plan("quickstart", spec));

    assertThat(script).isEqualTo(first(plan(AdHocExperiment.NAME, spec)));
    assertThat(script.overwrites(Kind.AGEING)).isEqualTo(ageing);
    assertThat(script.growth(WorkloadSettings.workload(plan("quickstart", spec).base()))).isLessThan(0.6);
  }

  @ParameterizedTest
  @CsvSource({"workload.overwrites,2,2", "workload.sharp,true,12"})
  void theSuiteKeepsOneStoreAtAnyLength(String key, String value, double overwrites) {
    Map<String, String> given =
        Map.of("engines", "leveled", "workload.dataBytes", "20MB", "target", "embedded", key, value);

    assertThat(PlannedRun.of("ycsb-suite", PinnedPlans.EXPERIMENTS, given).plan().cells())
        .map(PlannedCell::script).filteredOn(CellScript::agesForOthers).singleElement()
        .satisfies(script -> assertThat(script.overwrites(Kind.COUNTED)).isCloseTo(overwrites, within(0.3)));
  }

  @Test
  void sequentialKeysCountTheirOwnWrites() {
    ExperimentPlan plan =
        plan(AdHocExperiment.NAME, "a", "workload.prepared", "on", "workload.distribution", "sequential");

    assertThat(first(plan).store().role()).isEqualTo(StoreRole.OWN);
    assertThat(plan.notices()).anyMatch(notice -> notice.matches("no prepared store.*sequential keys.*"));
  }

  private static CellScript first(ExperimentPlan plan) {
    return plan.cells().getFirst().script();
  }

  private static ExperimentPlan plan(String experiment, String spec, String... keysAndValues) {
    Map<String, String> given = new TreeMap<>(Map.of("engines", "bitcask", "workload.spec", spec));
    for (int i = 0; i < keysAndValues.length; i += 2) {
      given.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return PlannedRun.of(experiment, PinnedPlans.EXPERIMENTS, given).plan();
  }
}
