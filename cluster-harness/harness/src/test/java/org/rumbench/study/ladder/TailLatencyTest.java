package org.rumbench.study.ladder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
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
  void theForecastAndTheBurstFollowFromTheSetUp(String key, String value, double baseRate, double burstMillis) {
    assertThat(plan(Map.of(key, value)).cells()).map(PlannedCell::configuration).allSatisfy(settings -> {
      assertThat(CommonRate.FORECAST.in(settings)).isEqualTo(baseRate);
      assertThat(DeviceSettings.byteBurstMillis(settings)).isEqualTo(burstMillis);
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

    assertThat(plan.cells()).flatMap(PlannedCell::phases).map(PhasePlan::name).containsOnly("probe", "gauge", "run");
    assertThat(plan.notices()).isEmpty();
  }

  @Test
  void theRateLimitIsAShareOfTheTighterLimit() {
    PlannedCell cell = plan(Map.of("device.readIops", "150", "device.writeIops", "150", "points", "limited")).cells()
        .getFirst();

    assertThat(cell.configuration().longOf("engine.leveled.compactionBytesPerSecond")).isEqualTo(60 * 128 * 1024);
  }

  @Test
  void thePlannedDurationFollowsAGivenRate() {
    PlannedCell slow = plan(Map.of("run.rate", "100")).cells().getFirst();
    PlannedCell fast = plan(Map.of("run.rate", "1000")).cells().getFirst();

    // Twelve overwrites of 13,600 records, with half of the operations writing.
    assertThat(slow.configuration().longOf("run.seconds")).isEqualTo(3264);
    assertThat(fast.configuration().longOf("run.seconds")).isEqualTo(328);
  }

  @Test
  void theWholeLadderStaysAvailable() {
    assertThat(plan(Map.of()).cells().getFirst().phases()).map(PhasePlan::name)
        .containsExactly("probe", "gauge", "run", "own90");
    assertThat(plan(Map.of("ladder.steps", "all")).cells().getFirst().phases()).map(PhasePlan::name)
        .containsExactly("probe", "gauge", "step1", "run", "step3", "step4", "step5", "step6", "step7", "step8");
  }

  @Test
  void aFileWithoutAProbeKeepsItsStepsAndRates(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("earlier.yaml"),
        Files.readString(PinnedPlans.EXPERIMENTS.resolve("tail-latency.yaml"))
            .replaceAll(".*name: (probe|gauge|own).*\n", ""));
    PlannedCell cell = PlannedRun.of(file.toString(), directory, Map.of()).plan().cells().getFirst();

    assertThat(cell.phases()).hasSize(8);
    assertThat(cell.configuration().texts()).containsEntry(CommonRate.BASE, "1300").containsEntry("run.seconds", "68");
  }

  @Test
  void withoutTheDiskOnlyTheStepsOfACommonRateRun() {
    assertThat(plan(Map.of("ladder.fitDevice", "false", CommonRate.BASE, "1000")).cells().getFirst().phases())
        .map(PhasePlan::name).containsExactly("step1", "run", "step3", "step4", "step5", "step6", "step7", "step8");
  }

  @Test
  void aRunWithoutADeviceIsRefused() {
    assertThatThrownBy(() -> plan(Map.of("device", "none"))).hasMessageContaining("needs a modelled device");
  }

  /// Runs one node at the default point. `arguments` are those of `--set`, with spaces between them.
  private static StoredRun run(Path directory, String arguments) throws IOException, InterruptedException {
    Map<String, String> given = new TreeMap<>(Map.of("points", "default", "cluster.nodes", "1",
        "workload.overwrites", "0.5", "workload.preconditioning", "1"));
    Stream.of(arguments.split(" ", -1)).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
    return run("tail-latency", given, directory);
  }

  private static StoredRun run(String experiment, Map<String, String> given, Path directory)
      throws IOException, InterruptedException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(output, true, StandardCharsets.UTF_8);
    Path out = directory.resolve("run");
    assertThat(new ExperimentRun(new Home(Path.of("../..")), "test", terminal).run(experiment, given, out))
        .as("%s", output).isZero();
    StoredRun run = RunStore.load(out);
    assertThat(Studies.verify(run.record())).isEmpty();
    return run;
  }

  private static RunAnswer answer(StoredRun run) {
    return RunAnswer.of(run.record(), Studies.views(run));
  }

  private static double utilisation(StoredRun run, String step) {
    return DiskLoad.utilisation(
        step, Objects.requireNonNull(run.record().cells().getFirst().studyResults().get("ladder")).observations());
  }

  @Test
  @Tag("deep")
  void theFirstScreenHasTheLoadThatFillsTheDiskWhichAHigherStepConfirms(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.dataBytes=40MB ladder.overwrites=3");
    RunAnswer answer = answer(run);

    assertThat(utilisation(run, "run")).isBetween(0.5, 0.8);
    assertThat(utilisation(run, "own90")).isBetween(0.83, 0.97);
    assertThat(answer.metrics()).map(Metric::key).containsExactly("ladder.disk-load", "read-p99");
    assertThat(Studies.views(run).getFirst().blocks().get(1)).isInstanceOfSatisfying(StudyView.Curves.class, chart -> {
      assertThat(chart.title()).isEqualTo("Read response p99 (modelled)");
      assertThat(chart.lines()).map(StudyView.Line::name).containsExactly("bitcask (default)", "target, 20 ms");
      assertThat(chart.xTicks().keySet()).allMatch(tick -> tick % 500 == 0);
    });
    assertThat(answer.details()).contains("reads, by default, lost the most time", "scale model");
    assertThat(answer.table().metrics()).map(Metric::key)
        .startsWith("ladder.disk-load", "ladder.disk-load-space", "read-p99");
    assertThat(answer.table().rows().getFirst().fields().getFirst().first().estimate().hasEnds()).isTrue();
    assertThat(RunText.firstScreen(AnsweredRun.of(run)))
        .containsPattern("limited by(?s).*\nbitcask .* (bandwidth|IOPS) ");
    assertThat(run.directory().resolve("report.html")).content()
        .contains("<option value=\"0\">READ, response time, latency phase", "keep the disk fully busy");
  }

  @Test
  @Tag("deep")
  void ratesThatTheSimulatedCpuLimitsAreNotCompared(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=leveled,bitcask workload.ycsb.fieldlength=64 workload.dataBytes=300kB "
        + "workload.ycsb.readproportion=0 workload.ycsb.updateproportion=1 ladder.steps=common "
        + "gauge.seconds=1 run.seconds=1");

    assertThat(answer(run).sentence()).containsPattern("at least [0-9,]+\\*? op/s \\(limited by CPU\\) for leveled");
    assertThat(answer(run).table().rows()).hasSize(2).allSatisfy(row -> {
      assertThat(row.label()).isEqualTo("CPU");
      assertThat(row.fields().getFirst().first().verdicts()).isNotEmpty().noneMatch(PairVerdict::isCompared);
    });
  }

  @Test
  @Tag("deep")
  void theRateLimitedPointHasTheCommonStepOfTheDefaultOne(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=leveled points=default,limited workload.dataBytes=20MB "
        + "ladder.steps=common gauge.seconds=2 run.seconds=1 workload.preconditioning=0");

    assertThat(run.record().cells()).map(cell -> CommonRate.ofStudy(cell, "rate.run").orElseThrow()).hasSize(2)
        .containsOnly(Double.valueOf(run.record().provenance().configuration().getOrDefault(CommonRate.BASE, "")));
  }

  /// Nightly, because the deep tier has other runs of this experiment, and others with scans.
  @Test
  @Tag("nightly")
  void scansGetAUsableStep(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=leveled workload.spec=e workload.dataBytes=40MB ladder.overwrites=1");

    assertThat(run.record().cells().getFirst().phase("run").orElseThrow().isOverloaded()).isFalse();
    assertThat(utilisation(run, "run")).isBetween(0.4, 0.9);
  }

  /// A step meets one shape of the tree, and the scans of a size-tiered tree differ between its shapes.
  @Test
  @Tag("deep")
  void aLadderHasTheSaturationThroughputOfAPlainRunOverAllShapes(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("scans.yaml"), """
        designs: [size-tiered]
        settings:
          target: simulated
          device: cloud
          device.directReads: true
          device.scaleBurst: true
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
          workload: {spec: e, records: 3000, ageing: 3}
          memory.budgetMiB: 1
        phases: [{name: run, rate: 100, seconds: 8}]
        points:
          ladder: {settings: {ladder: {target: 20ms, fitDevice: true}}}
          plain: {settings: {saturation: true}}
        """);
    StoredRun run = run(file.toString(), Map.of(), directory);
    List<CellSummary> points = CellSummary.of(run.record());

    assertThat(points.getFirst().median(LadderStudy.DISK_LOAD))
        .isEqualTo(points.getLast().median(Saturation.OF_RUN))
        .isNotCloseTo(100 / utilisation(run, "run"), withinPercentage(5));
  }

  @Test
  @Tag("deep")
  void aDesignThatWaitsIsNotLimitedByTheCpu(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.dataBytes=10MB cluster.storageThreads=0 "
        + "device.latencyMicros=5000 ladder.steps=common gauge.seconds=2 run.seconds=2 workload.preconditioning=0");

    assertThat(answer(run).table().rows().getFirst().label()).isEqualTo("stalls");
    assertThat(run.record().cells().getFirst().marks()).filteredOn(mark -> !Phase.LOAD.equals(mark.phase()))
        .noneMatch(mark -> mark.kind() == MarkKind.HARNESS_LIMIT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("deep")
  void oneClientThreadIsNoLimitOfTheDesign(boolean isInFile, @TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("one-thread.properties"),
        "readproportion=0.5\nupdateproportion=0.5\nfieldcount=1\nfieldlength=10000\nthreadcount=1\n");
    String threads = isInFile ? "workload.spec=" + file : "threads=1";
    StoredRun run = run(directory, threads + " engines=bitcask workload.dataBytes=20MB ladder.steps=common "
        + "gauge.seconds=2 run.seconds=2 workload.preconditioning=0");

    assertThat(answer(run).table().rows().getFirst().label()).isIn("IOPS", "bandwidth");
    assertThat(answer(run).sentence()).doesNotContain("at least");
    assertThat(utilisation(run, "run")).isBetween(0.55, 0.8);
  }

  @Test
  @Tag("deep")
  void aSlowCpuIsNotTakenForStalls(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.dataBytes=10MB cpu.taskMicros=500 ladder.steps=common "
        + "gauge.seconds=2 run.seconds=2 workload.preconditioning=0");

    assertThat(answer(run).table().rows().getFirst().label()).isEqualTo("CPU");
    assertThat(RunText.firstScreen(AnsweredRun.of(run)))
        .containsIgnoringWhitespaces("reached the limit of the simulated client, CPU");
  }

  @Test
  @Tag("deep")
  void aLadderOfFixedRatesSaysThatTheCpuEndedIt(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.dataBytes=5MB cpu.taskMicros=500 ladder.fitDevice=false "
        + "rate.base=2000 step1.seconds=1 workload.preconditioning=0");

    assertThat(CellSummary.of(run.record()).getFirst().warnings(Metric.stored(LadderStudy.SUSTAINED_RATE)))
        .contains(MarkKind.HARNESS_LIMIT);
  }

  @Test
  @Tag("deep")
  void aDesignThatSustainsNoRateHasItsReason(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask,leveled engine.leveled.compactionBytesPerSecond=8MB/s "
        + "workload.dataBytes=10MB ladder.steps=common probe.seconds=1 gauge.seconds=6 run.seconds=1 "
        + "workload.preconditioning=0");

    assertThat(answer(run).table().rows().getLast().label()).matches("backlog grows at [0-9,]+ op/s");
    assertThat(answer(run).sentence()).containsPattern("none \\(backlog grows at [0-9,]+ op/s\\) for leveled");
    assertThat(MissingValue.reason(Metric.READ_P99, CellSummary.of(run.record()).getLast()))
        .isEqualTo(Absence.BACKLOG_GROWS);
  }

  @Test
  @Tag("deep")
  void theAnswerHasTheReasonIfNoDesignSustainsARate(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.dataBytes=20MB ladder.steps=common probe.seconds=1 "
        + "gauge.rate=12000 gauge.seconds=1 run.rate=13000 workload.preconditioning=0");

    assertThat(answer(run).sentence()).contains("none (overloaded at 12,000 op/s) for bitcask");
  }

  @Test
  @Tag("deep")
  void anOverloadedFastDiskIsAResultAndNoFailure(@TempDir Path directory) throws Exception {
    StoredRun run = run(directory, "engines=bitcask workload.spec=b device=nvme workload.dataBytes=20MB "
        + "ladder.steps=all probe.seconds=1 gauge.seconds=1 step1.seconds=1 run.seconds=1 step3.seconds=1 "
        + "step4.seconds=1");

    assertThat(run.record().cells().getFirst().hasMark(MarkKind.OVERLOADED)).isTrue();
    assertThat(answer(run).table().rows()).singleElement().satisfies(row -> assertThat(row.label()).isEqualTo("CPU"));
  }

  private static ExperimentPlan plan(Map<String, String> given) {
    return PlannedRun.of("tail-latency", PinnedPlans.EXPERIMENTS, given).plan();
  }
}
