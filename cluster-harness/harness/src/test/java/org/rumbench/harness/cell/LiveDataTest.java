package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.SimulatedTarget;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.WorkloadSpec;

/// The live data of a cell are what its simulated cluster holds, with many requests in flight.
class LiveDataTest {
  private static final String EXPERIMENT = """
      name: live
      question: What does the store hold?
      designs: [leveled]
      settings:
        target: simulated
        cluster.nodes: 3
        workload.records: 100
        workload.ycsb:
          fieldcount: 1
          fieldlength: 500
          insertorder: ordered
          zeropadding: 10
          readproportion: 0
          updateproportion: 0
        max: {inFlight: 64, operations: 3000}
      phases: [max]
      """;
  private static final String YCSB = "workload.ycsb.";

  @TempDir private Path directory;

  static LongStream seeds() {
    return Seeds.of(30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("deep")
  void theLiveBytesAreThoseOfAScan(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    String lengths = oneOf(random, "constant", "constant", "uniform");
    Map<String, String> given = new HashMap<>(Map.of(
        YCSB + "insertproportion", oneOf(random, "0", "20", "45", "50"),
        YCSB + "updateproportion", oneOf(random, "0", "10", "50"),
        YCSB + "deleteproportion", oneOf(random, "10", "50", "55"),
        YCSB + "deleteorder", oneOf(random, "oldest", "request"),
        YCSB + "requestdistribution", oneOf(random, "uniform", "zipfian", "latest"),
        YCSB + "fieldlengthdistribution", lengths,
        "workload.update", oneOf(random, "whole-record", "read-modify-write"),
        "workload.seed", Long.toString(seed)));
    PlannedCell cell = plan(given);
    StoreSetup setup = StoreSetup.of("leveled", cell.configuration(), false);
    SimulatedTarget target = SimulatedTarget.open(
        cell.configuration(), cell.phases(), setup.factory(), setup.options(), setup.durability(), false, null);
    Driver driver = driver(target, WorkloadSettings.workload(cell.configuration()), seed);

    run(target, driver, new DrivenPhase.Load("load", 8));
    run(target, driver, DrivenPhase.Max.forOperations("max", random.nextInt(16, 129), 1_000));

    LiveBytes.Extent live = driver.liveExtent();
    long scannedBytes = scannedBytes(target, seed);
    boolean areUpdatesOrdered = lengths.equals("constant") && "oldest".equals(given.get(YCSB + "deleteorder"));
    if (areUpdatesOrdered || "0".equals(given.get(YCSB + "updateproportion"))) {
      assertThat(List.of(live.lowBytes(), live.highBytes())).as("%s", given).containsOnly(scannedBytes);
    }
    // Of overlapping writes, any may be the last. A gap of more than a tenth gets the warning.
    assertThat(scannedBytes).as("%s", given).isBetween(live.lowBytes(), live.highBytes());
    assertThat(UncertainLiveData.mark(List.of(live)).isPresent() || scannedBytes >= 0.9 * live.highBytes())
        .as("%s", given).isTrue();
  }

  /// Two queues that drain, and a short one that is balanced.
  @ParameterizedTest
  @CsvSource({"0.45, 0.55, true", "0.4, 0.6, true", "0.5, 0.5, false"})
  @Tag("deep")
  void aShortQueueHasExactLiveData(String inserts, String deletes, boolean isDrained) throws IOException {
    Cell cell = measure(Map.of(YCSB + "insertproportion", inserts, YCSB + "deleteproportion", deletes));

    assertThat(cell.amplifications()).isNotEmpty().allMatch(each -> each.space().indeterminateBytes() == 0);
    assertThat(Metric.ENGINE_SPACE_MEAN.of(cell).orElseThrow()).isGreaterThan(1);
    assertThat(cell.hasMark(MarkKind.UNCERTAIN_LIVE_DATA)).isFalse();
    if (isDrained) {
      assertThat(cell.hasMark(MarkKind.EMPTY_STORE)).isTrue();
    }
  }

  @Test
  @Tag("deep")
  void overlappingUpdatesOfUnequalLengthsCastDoubtOnSpaceOnly() throws IOException {
    Cell cell = measure(Map.of(YCSB + "updateproportion", "1", YCSB + "fieldlengthdistribution", "uniform",
        "workload.records", "10", "workload.update", "whole-record"));

    assertThat(Warnings.on(cell, Metric.ENGINE_SPACE_MEAN)).contains(MarkKind.UNCERTAIN_LIVE_DATA);
    assertThat(Warnings.on(cell, Metric.ENGINE_WRITE)).doesNotContain(MarkKind.UNCERTAIN_LIVE_DATA);
  }

  @ParameterizedTest
  @CsvSource({"900, 1000, false", "899, 1000, true", "0, 0, false"})
  void theWarningNeedsMoreThanATenthInDoubt(long lowBytes, long highBytes, boolean isWarned) {
    LiveBytes.Extent live = new LiveBytes.Extent(lowBytes, highBytes, 0, 0);

    assertThat(UncertainLiveData.mark(List.of(live)).isPresent()).isEqualTo(isWarned);
  }

  private long scannedBytes(SimulatedTarget target, long seed) throws IOException {
    PlannedCell scan = plan(Map.of(YCSB + "scanproportion", "1", YCSB + "scanstart", "head",
        YCSB + "minscanlength", "2000", YCSB + "maxscanlength", "2000"));
    Driver scanner = driver(target, WorkloadSettings.workload(scan.configuration()), seed);
    return run(target, scanner, DrivenPhase.Max.forOperations("scan", 1, 1)).totals().returnedBytes();
  }

  private static Driver driver(SimulatedTarget target, WorkloadSpec spec, long seed) {
    CellTime time = target.time();
    return new Driver(spec, Entropy.of(seed), target.port(), time.loop(), DriverSettings.defaults(),
        new LiveBytes(spec.records()));
  }

  private static PhaseResult run(SimulatedTarget target, Driver driver, DrivenPhase phase) {
    PhaseResult[] results = new PhaseResult[1];
    CellTime time = target.time();
    time.await(driver.start(phase, new PhaseListener() {
      @Override
      public void onEnded(PhaseResult result) {
        results[0] = result;
      }
    }));
    return results[0];
  }

  private static String oneOf(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private Cell measure(Map<String, String> given) throws IOException {
    String output = Files.createTempDirectory(directory, "output").toString();
    return new CellRun(new CellRequest(plan(given), output, directory.toString()), line -> {}).run().cell();
  }

  private PlannedCell plan(Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("live.yaml"), EXPERIMENT);
    ExperimentFile experiment = ExperimentFile.find(file.toString(), directory);
    return ExperimentPlan.of(experiment, new TreeMap<>(given), Engines.all()).cells().getFirst();
  }
}
