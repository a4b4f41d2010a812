package org.rumbench.harness.plan.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.rumbench.harness.plan.planner.Plans.leveled;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;

/// Settings as people write them.
class OrdinaryFormsTest {
  private final Plans plans;

  OrdinaryFormsTest(@TempDir Path directory) {
    plans = new Plans(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{read: 95, read-modify-write: 5}", "'read=95% readmodifywrite=5 %'",
      "'readproportion=0.95, readmodifywriteproportion=0.05'"})
  void aMix(String mix) throws IOException {
    for (String fields : new String[] {"phases: [{name: max, mix: MIX}]", "phases: [max], settings: {max.mix: MIX}"}) {
      ExperimentPlan plan = plans.of(leveled(fields.replace("MIX", mix)));

      assertThat(PlanText.lines(plan)).anyMatch(line -> line.endsWith("(95 % read, 5 % read-modify-write)"));
      assertThat(String.valueOf(new LocalSettings(plan.experiment()).storedExperiment().plain())).contains("95");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[a, b, c, d]", "a b c d", "\"a,\\nb, c,d,\""})
  void hosts(String hosts) throws IOException {
    ExperimentPlan plan =
        plans.of(leveled("settings: {target: processes, nodes: {hosts: " + hosts + "}}"), "nodes.launch=launch {host}");

    assertThat(NodeHosts.of(plan.base())).containsExactly("a", "b", "c");
    assertThat(PlanText.lines(plan)).anyMatch(line -> line.contains("the last 1 of nodes.hosts"));
  }

  @Test
  void aDataSizeReplacesTheRecordsOfALowerLayerOnly() throws IOException {
    String file = leveled("settings: {workload.records: 7, cluster.nodes: 6}");

    assertThat(WorkloadSettings.workload(plans.of(file, "workload.dataBytes=50MB").base()).loadedBytes())
        .isCloseTo(100_000_000L, withinPercentage(1));
    assertThat(plans.of(file, "workload.dataBytes=50MB", "workload.records=9").base().longOf("workload.records"))
        .isEqualTo(9);
  }

  @Test
  void theRecordsThatANoticeAsksForFillTheWriteBuffer() throws IOException {
    String file = leveled("settings: {workload.records: 1000}");
    String notice = PlanText.lines(plans.of(file)).stream().filter(line -> line.contains("fills too seldom"))
        .findFirst().orElseThrow();

    assertThat(notice).startsWith("notice: leveled: the write buffer of 2 MiB fills too seldom");
    assertThat(PlanText.lines(plans.of(file, "workload.records=" + notice.replaceFirst(".* ", ""))))
        .noneMatch(line -> line.contains("fills too seldom"));
  }
}
