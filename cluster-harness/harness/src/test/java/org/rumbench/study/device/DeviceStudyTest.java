package org.rumbench.study.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.study.Studies;

/// Cells on a modelled device, from the settings to the stored record.
class DeviceStudyTest {
  private static final String EXPERIMENT = """
      designs: [leveled]
      settings:
        target: simulated
        device: single-queue
        slowRequests: open-loop
        memory: {budgetMiB: 1, dataRatio: 4}
        workload: {update: whole-record, distribution: uniform, overwrites: 0}
        run: {rate: 1500, seconds: 3}
        jvm: {heapMiB: 384, gc: serial, compiler: c1}
      phases: [run]
      """;

  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
  @TempDir private Path directory;
  private int runs;

  @Test
  void aPresetFillsWhatIsNotSet() throws IOException {
    Configuration settings = plan(Map.of("device.syncMicros", "2ms")).cells().getFirst().configuration();

    assertThat(DeviceSettings.model(settings)).isEqualTo(
        new DeviceModel(DeviceModel.Cost.THROTTLED, 131_072_000, 131_072_000, 3000, 3000, 300_000, 2_000_000));
    assertThat(settings.texts()).containsEntry("link.slowShare", "0").containsEntry("memory.budgetMiB", "1");
    assertThat(plan(Map.of("device", "none", "device.readIops", "50")).notices())
        .containsExactly("device.readIops has no effect: device is none");
  }

  @Test
  void cloudHasABurstUnlessItIsSetToZero() throws IOException {
    assertThat(model(Map.of("device", "cloud"))).isEqualTo(DeviceModel.GP3);
    assertThat(model(Map.of("device", "cloud", "device.burstMillis", "12.5")).burstNanos()).isEqualTo(12_500_000);
    assertThat(model(Map.of("device", "cloud", "device.burstMillis", "0"))).isEqualTo(DeviceModel.CLOUD);
    assertThat(model(Map.of("device", "sata", "device.burstMillis", "5"))).isEqualTo(DeviceModel.SATA);
  }

  @Test
  void anEarlierCalibrationKeepsTheModelThatItWasFittedTo() throws IOException {
    assertThat(model(Map.of("device", "cloud", "device.readBytesPerSecond", "2000000",
        "device.writeBytesPerSecond", "1000000", "device.readIops", "200", "device.writeIops", "100",
        "device.latencyMicros", "7.000", "device.syncMicros", "9.000")))
        .isEqualTo(new DeviceModel(DeviceModel.Cost.THROTTLED, 2_000_000, 1_000_000, 200, 100, 7_000, 9_000));
  }

  @Tag("deep")
  @Test
  void onCloudReadsWaitBehindCompactionOnlyOnceTheBurstIsSpent() throws Exception {
    Cell unthrottled = run(Map.of("device", "cloud"));
    Cell throttled = run(Map.of("device", "cloud", "device.burstMillis", "2"));

    assertThat(value(unthrottled, "slow.behind-compaction")).isZero();
    assertThat(value(throttled, "slow.behind-compaction")).isPositive();
    assertThat(value(throttled, "slow.unattributed-share")).isLessThan(1);
    assertThat(value(unthrottled, "device.utilization")).isBetween(15.0, value(unthrottled, "device.peak-utilization"));
  }

  /// Files that `calibrate` writes have only the one latency.
  @ParameterizedTest
  @CsvSource({"device.syncMicros, 66700, 16400", "device.latencyMicros, 90000, 90000",
      "device.writeLatencyMicros, 66700, 90000"})
  void aGivenLatencyAppliesToWritesUnlessTheyHaveTheirOwn(String key, long readNanos, long writeNanos)
      throws IOException {
    DeviceModel model =
        DeviceSettings.model(plan(Map.of("device", "sata", key, "90us")).cells().getFirst().configuration());

    assertThat(model.latencyNanos()).isEqualTo(readNanos);
    assertThat(model.writeLatencyNanos()).isEqualTo(writeNanos);
  }

  @ParameterizedTest
  @CsvSource({"target, processes", "memory.budgetMiB, 0", "device.readIops, 0", "device.dirtyShare, 1.5",
      "device.writeBackDepth, 0", "cpu.cores, 99999999999", "link.slowShare, 2"})
  void thePlanRefusesWhatCannotWork(String key, String value) {
    assertThatThrownBy(() -> plan(Map.of(key, value))).isInstanceOf(UserException.class).hasMessageContaining(key);
  }

  @Tag("deep")
  @Test
  void readsWaitBehindCompactionUnlessTheyGoFirstAndTracingChangesNothing() throws Exception {
    Cell traced = run(Map.of());
    Cell untraced = run(Map.of("slowRequests", "off"));
    Cell readsFirst = run(Map.of("device.order", "reads-first"));

    assertThat(untraced.studyResults().get("device")).isNotNull().isEqualTo(traced.studyResults().get("device"));
    assertThat(value(untraced, "read-p99")).isEqualTo(value(traced, "read-p99"))
        .isGreaterThan(value(readsFirst, "read-p99"));
    assertThat(value(traced, "slow.behind-compaction")).isGreaterThan(value(readsFirst, "slow.behind-compaction"));
    assertThat(value(traced, "slow.unattributed-share")).isLessThan(1);
    assertThat(value(traced, "device.reads-per-get")).isBetween(0.5, 1.5);
    assertThat(value(traced, "memory.over-budget")).isZero();
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains("modelled", "device.writeBackBytes=262144");
  }

  @Tag("deep")
  @Test
  void theClusterSurvivesFaultsAndRepeatsExactly() throws Exception {
    Map<String, String> settings = Map.of("durability", "synced", "run.rate", "300", "run.seconds", "14", "faults",
        "power node=0 at=1 for=1; kill node=1 at=5 for=1; pause node=2 at=9 for=1; "
            + "slow-disk node=0 times=3 at=11 for=1");
    Cell cell = run(settings);

    assertThat(value(cell, "run-throughput")).isGreaterThan(280);
    assertThat(run(settings).studyResults()).isEqualTo(cell.studyResults());
  }

  @Tag("deep")
  @Test
  void aLostDiskKeepsItsShareOfTheUtilization() throws Exception {
    Cell cell = run(Map.of("membership", "lose-disk node=1 at=0.5; replace node=1 at=1"));

    assertThat(value(cell, "device.utilization")).isBetween(10.0, value(cell, "device.peak-utilization"));
  }

  private DeviceModel model(Map<String, String> settings) throws IOException {
    return DeviceSettings.model(plan(settings).cells().getFirst().configuration());
  }

  private String file() throws IOException {
    return Files.writeString(directory.resolve("device.yaml"), EXPERIMENT).toString();
  }

  private ExperimentPlan plan(Map<String, String> settings) throws IOException {
    return ExperimentPlan.of(ExperimentFile.find(file(), directory), settings, Engines.all());
  }

  private Cell run(Map<String, String> settings) throws IOException, InterruptedException {
    Path out = directory.resolve("run-" + runs++);
    assertThat(new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run(file(), settings, out)).as("%s", terminal).isZero();
    RunRecord run = RunStore.load(out).record();
    assertThat(Studies.verify(run)).isEmpty();
    return run.cells().getFirst();
  }

  private static double value(Cell cell, String key) {
    List<Metric> metrics = MetricCatalogue.of(List.of(), MetricCatalogue.ofStudies(List.of(cell)));
    return MetricCatalogue.find(metrics, key).orElseThrow().of(cell).orElseThrow();
  }
}
