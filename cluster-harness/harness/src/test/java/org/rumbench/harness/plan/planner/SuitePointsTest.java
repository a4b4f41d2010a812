package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;

/// The points of the suite are what their labels say, whatever the command line sets.
class SuitePointsTest {
  @ParameterizedTest
  @ValueSource(strings = {"simulated", "embedded"})
  void theLoadOnlyLoads(String target) {
    Map<String, String> given = Map.of("points", "load", "target", target, "workload.overwrites", "4",
        "workload.ageing", "5", "workload.prepared", "on");

    assertThat(plan("ycsb-suite", given).cells()).isNotEmpty().map(PlannedCell::script).allSatisfy(script -> {
      assertThat(script.load()).map(CellScript.Step::kind).containsExactly(CellScript.Kind.LOAD);
      assertThat(script.warmUp()).isEmpty();
    });
  }

  @Test
  void anotherMixAtAPointIsRefusedWithTheCommandThatSimulatesIt() {
    Map<String, String> given = new TreeMap<>(Map.of("workload.ycsb.readproportion", "0.8", "points", "e"));
    Map<String, String> model = new TreeMap<>(Map.of("cpu.taskMicros", "1", "device", "cloud",
        "device.directReads", "true", "device.scaleBurst", "true"));
    String options = model.entrySet().stream().map(each -> " --set " + each).collect(Collectors.joining());

    assertThatThrownBy(() -> plan("ycsb-suite", given))
        .hasMessageEndingWith("./rumbench run --set target=simulated" + options);
    given.remove("points");
    given.putAll(model);
    given.put("target", "simulated");
    assertThat(plan("quickstart", given).cells()).isNotEmpty();
  }

  private static ExperimentPlan plan(String experiment, Map<String, String> settings) {
    ExperimentFile file = ExperimentFile.find(experiment, Path.of("../../workloads/experiments"));
    return ExperimentPlan.of(file, settings, Engines.all());
  }
}
