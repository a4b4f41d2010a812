package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;

/// Which cells run side by side, how many at a time, and what the plan says of it.
@ExtendWith(LargeMachine.class)
class BatchesTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final long MEMORY_MIB = 64 << 10;
  private static final long DISK_BYTES = 1L << 40;
  private static final Batches LARGE = new Batches(16, MEMORY_MIB, DISK_BYTES, false);
  private static final String COUNTED = """
      designs: [leveled, size-tiered, bitcask, wisckey]
      timings: false
      settings: {target: engine, floor: false, storage: channel, jvm.heapMiB: 1000, max.seconds: 1}
      phases: [max]
      """;

  @TempDir private Path directory;

  @Test
  @Tag("deep")
  void theTourRunsOnAllCoresAndIsForecastToBeShorter() {
    ExperimentPlan tour = builtIn("tour", "whatIf=true");

    assertThat(lines(tour, LARGE))
        .contains("cells: 29, for 4 designs and 25 variants, 1 point, 1 repeat", "order: side by side, 16 at a time");
    assertThat(minutes(tour, 2)).isBetween(0.5 * minutes(tour, 1), 0.7 * minutes(tour, 1));
    assertThat(lines(tour, new Batches(1, MEMORY_MIB, DISK_BYTES, false)))
        .contains("order: one after another");
  }

  @Test
  @Tag("deep")
  void ofATimedSuiteOnlyTheAgeingOfEachRepeatDoes() {
    ExperimentPlan suite =
        builtIn("ycsb-suite", "target=embedded workload.dataBytes=20MB points=a run.repeats=2 turns=off");

    assertThat(LARGE.of(suite)).hasSize(2).allSatisfy(batch ->
        assertThat(batch.cells()).hasSize(4).allMatch(cell -> cell.script().agesForOthers()));
    assertThat(lines(suite, LARGE))
        .contains("order: one after another, but the ageing side by side, 4 at a time");
    assertThat(LARGE.of(builtIn("quickstart", "turns=off"))).isEmpty();
  }

  /// A machine has a little less than its nominal memory.
  @ParameterizedTest
  @CsvSource({"workload.dataBytes=1GB, 7600, 2", "floor=false, 7600, 2", "floor=false, 3800, 2",
      "floor=false, 2000, 1"})
  void theSimulatedSuiteFitsASmallMachine(String settings, long memoryMib, int width) {
    ExperimentPlan suite = builtIn("ycsb-suite", settings);

    new MachineLimits(memoryMib, 65_536).check(suite);
    assertThat(new Batches(2, memoryMib, DISK_BYTES, false).of(suite)).map(Batch::width).containsExactly(width);
  }

  @Test
  void aSuiteWithoutClonesNamesASizeThatTakesAboutTenMinutes() {
    Map<String, String> given = Map.of("cluster.nodes", "5");
    PlannedRun suite = PlannedRun.of("ycsb-suite", EXPERIMENTS, given);

    assertThat(SmallerData.notice(suite, 2).orElseThrow()).matches(".*--data \\d+MB would take about (9|1[012]) min");
    assertThat(SmallerData.notice(suite.with(Map.of("cluster.nodes", "3")), 2)).isEmpty();
  }

  @Test
  void memoryAndDiskSpaceLimitTheWidth() throws IOException {
    ExperimentPlan plan = plan(COUNTED, "workload.records=200000");
    double diskOfThree = DiskForecast.during(plan, Batch.of(plan.cells(), 3));

    assertThat(widths(LARGE, plan)).containsExactly(4);
    assertThat(widths(new Batches(16, 4_000, DISK_BYTES, false), plan)).containsExactly(2);
    assertThat(widths(new Batches(16, 4_000, DISK_BYTES, true), plan)).as("files in memory").isEmpty();
    assertThat(widths(new Batches(16, MEMORY_MIB, (long) diskOfThree, false), plan)).containsExactly(2);
    assertThat(lines(plan, LARGE)).as("four peaks of twice 205 MB").contains("disk: about 2 GB at the peak");
  }

  @Test
  void cellsThatTheKernelCountsHaveTheirOwnProcessesBesideTheSharedJvm() throws IOException {
    Batch batch = LARGE.of(plan(COUNTED + "sweep: {durability: [buffered, synced]}", "engines=leveled,wisckey"))
        .getFirst();

    assertThat(batch.separate()).hasSize(2).allMatch(cell -> cell.sweep().containsValue("synced"));
    assertThat(batch.narrower().narrower().memoryMib()).as("the JVM keeps two heaps").isEqualTo(4_000);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      target=embedded                  | timeouts of a cluster |
      max.operations=1000              | without a phase that  |
      workload.forcedFlushes=true      | without a phase that  |
      workload.ycsb.ttlseconds=60      | expire                |
      max.arrival=poisson max.rate=100 | open loop             |
      slowRequests=all                 | the study             |
      backlog.report=true              | the study backlog     |
      floor=false                      | asks for debt         | figures: [debt]
      floor=false | asks for | goals: [{name: a, metric: max-throughput, of: value, atLeast: 1}]
      """)
  void whatDependsOnTheMachineRunsAloneAndThePlanSaysWhy(String settings, String reason, @Nullable String more)
      throws IOException {
    ExperimentPlan plan = plan(COUNTED + (more == null ? "" : more), settings);

    assertThat(LARGE.of(plan)).isEmpty();
    assertThat(lines(plan, LARGE)).anyMatch(line -> line.startsWith("not side by side: ") && line.contains(reason));
  }

  @ParameterizedTest
  @CsvSource({"jvm.shared=false", "jvm.recording=true"})
  void aSettingMakesItSerial(String setting) throws IOException {
    assertThat(LARGE.of(plan(COUNTED, setting))).isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void cellsInTurnsAreInNoBatch() throws IOException {
    assertThat(LARGE.of(plan(COUNTED, "turns=on"))).isEmpty();
  }

  @Test
  void aTimedCellEndsABatch() throws IOException {
    ExperimentPlan plan =
        plan(COUNTED + "sweep: {target: [engine, embedded]}", "engines=leveled,wisckey run.repeats=2");

    assertThat(LARGE.of(plan)).map(batch -> batch.cells().stream().map(PlannedCell::repeat).toList())
        .containsExactly(List.of(1, 1), List.of(2, 2));
  }

  private static List<Integer> widths(Batches machine, ExperimentPlan plan) {
    return machine.of(plan).stream().map(Batch::width).toList();
  }

  private static List<String> lines(ExperimentPlan plan, Batches machine) {
    return PlanText.lines(plan, machine.of(plan));
  }

  private static double minutes(ExperimentPlan plan, int cores) {
    return lines(plan, new Batches(cores, MEMORY_MIB, DISK_BYTES, false)).stream()
        .filter(line -> line.matches("time: about \\d+ min"))
        .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")))
        .findFirst().orElseThrow();
  }

  private ExperimentPlan plan(String yaml, String settings) throws IOException {
    return builtIn(Files.writeString(directory.resolve("x.yaml"), yaml).toString(), settings);
  }

  private static ExperimentPlan builtIn(String name, String settings) {
    Map<String, String> given = new TreeMap<>();
    for (String setting : settings.split(" ", -1)) {
      given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
    }
    return ExperimentPlan.of(ExperimentFile.find(name, EXPERIMENTS), given, Engines.all());
  }
}
