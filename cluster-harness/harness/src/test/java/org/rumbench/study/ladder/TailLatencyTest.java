package org.rumbench.study.ladder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.analysis.StudyView;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.DeviceSettings;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PinnedPlans;
import org.rumbench.harness.plan.PlannedCell;
import org.rumbench.harness.plan.PlannedRun;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

class TailLatencyTest {
  @ParameterizedTest
  @CsvSource({
    "workload.spec,a,1300,125",
    "workload.dataBytes,1GB,1300,1000",
    "workload.ycsb.fieldlength,1000,5000,125",
    "workload.spec,c,2700,125",
    "device,sata,5100,0",
    "device.burstMillis,40,1300,40"})
  void ratesAndBurstFollowFromTheSetUp(String key, String value, double baseRate, double burstMillis) {
    assertThat(plan(Map.of(key, value)).cells()).map(PlannedCell::configuration).allSatisfy(settings -> {
      assertThat(settings.doubleOf(CommonRate.BASE)).isEqualTo(baseRate);
      assertThat(DeviceSettings.BURST.in(settings)).isEqualTo(burstMillis);
    });
  }

  @Test
  void everyDesignRunsWithoutAndWithOneRateLimit() {
    for (PlannedCell cell : plan(Map.of()).cells()) {
      String option = cell.design().equals("bitcask") ? ".mergeBytesPerSecond" : ".compactionBytesPerSecond";
      assertThat(cell.configuration().longOf("engine." + cell.design() + option)).as(cell.id())
          .isEqualTo(cell.sweep().containsValue("limited") ? 50 << 20 : 0);
    }
  }

  @Test
  void theCommonStepCanRunAlone() {
    ExperimentPlan plan = plan(Map.of("ladder.steps", "common"));

    assertThat(plan.cells()).flatMap(PlannedCell::phases).map(PhasePlan::name).containsOnly("run");
    assertThat(plan.notices()).isEmpty();
  }

  @Test
  void aRunWithoutADeviceIsRefused() {
    assertThatThrownBy(() -> plan(Map.of("device", "none"))).hasMessageContaining("needs a modelled device");
  }

  @Test
  @Tag("deep")
  void theFirstScreenHasTheCurveTheTableAndTheCause(@TempDir Path directory) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(output, true, StandardCharsets.UTF_8);
    Map<String, String> small = Map.of("engines", "bitcask", "points", "default", "cluster.nodes", "1",
        "workload.dataBytes", "10MB", "ladder.overwrites", "0", "device.readBytesPerSecond", "40000000",
        "device.writeBytesPerSecond", "40000000");
    Path out = directory.resolve("run");

    assertThat(new ExperimentRun(new Home(Path.of("../..")), "test", terminal).run("tail-latency", small, out))
        .as("%s", output).isZero();
    StoredRun run = RunStore.load(out);
    RunAnswer answer = RunAnswer.of(run.record(), Studies.views(run));
    assertThat(Studies.verify(run.record())).isEmpty();
    assertThat(answer.chart()).isInstanceOfSatisfying(StudyView.Curves.class,
        chart -> assertThat(chart.title()).isEqualTo("Read response p99 (modelled)"));
    assertThat(answer.details()).contains("reads waited longest", "scale model");
    assertThat(answer.table().columns()).map(column -> column.metric().key())
        .contains("ladder.max-rate", "read-p99", "device.utilization", "ladder.space");
  }

  private static ExperimentPlan plan(Map<String, String> given) {
    return PlannedRun.of("tail-latency", PinnedPlans.EXPERIMENTS, given).plan();
  }
}
