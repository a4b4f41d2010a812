package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.ReadsBeforeWrites;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Cell;
import org.rumbench.result.Copies;
import org.rumbench.result.Layer;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.ReadAmplification;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.Staleness;
import org.rumbench.result.Steadiness;
import org.rumbench.result.SteadyRate;

/// Cells in virtual time: a light load, so that a virtual second is short.
@Tag("deep")
class SimulatedCellTest {
  private static final String EXPERIMENT = """
      name: virtual
      question: What does a simulated cell measure?
      designs: [bitcask]
      settings:
        target: simulated
        workload.records: 300
        max.seconds: 1
        max.inFlight: 8
        run.seconds: 1
        run.rate: 1000
        jvm.heapMiB: 128
      phases: [max, run]
      """;

  @TempDir
  private Path directory;

  @Test
  void theSameSeedGivesTheSameFigures() throws IOException {
    CellResult first = cell(Map.of("workload.seed", "7"));
    assertThat(cell(Map.of("workload.seed", "7"))).isEqualTo(first);
    assertThat(cell(Map.of("workload.seed", "8")).cell().phases()).isNotEqualTo(first.cell().phases());
    assertThat(first.cell().isSimulated()).isTrue();
    assertThat(first.cell().storage()).isEqualTo("memory");
    assertThat(first.cell().hasMark(MarkKind.FAILED)).isFalse();
    Staleness staleness = Objects.requireNonNull(phase(first, "max").staleness());
    assertThat(staleness.judgedReads()).isGreaterThan(1_000);
    assertThat(staleness.staleReads()).as("quorums meet").isZero();
    assertThat(phase(first, "run").durationSeconds()).isBetween(0.9, 1.1);
    assertThat(phase(first, "run").okOperations()).isBetween(900L, 1_100L);
    assertThat(first.timeline()).extracting(row -> row.phase()).contains("load", "max", "run");
  }

  @Test
  void aPhaseThatSettlesRecordsItsWait() throws IOException {
    CellResult result = cell(Map.of("max.settle", "true", "max.inFlight", "1"));
    Phase max = phase(result, "max");
    double pauseSeconds = phase(result, "run").beginSeconds() - max.beginSeconds() - max.durationSeconds();

    assertThat(max.settleSeconds()).isPositive().isCloseTo(pauseSeconds, within(1e-6));
    assertThat(result.cell().phases()).filteredOn(phase -> phase.settleSeconds() != null)
        .containsExactly(phase(result, "load"), max);
    assertThat(Metric.DRAINED_THROUGHPUT.of(result.cell()).orElseThrow()).isLessThan(max.achievedOperationsPerSecond());
  }

  @Test
  void syncedWritesWaitForTheDisk() throws IOException {
    double buffered = phase(cell(Map.of("durability", "buffered", "max.inFlight", "1")), "max").achievedOperationsPerSecond();
    double synced = phase(cell(Map.of("durability", "synced", "max.inFlight", "1")), "max").achievedOperationsPerSecond();
    assertThat(synced).isLessThan(0.95 * buffered);
  }

  @Test
  void everyEngineAcceptsEachClientWriteOnce() throws IOException {
    Cell overwritten =
        cell(Map.of("workload.ycsb.readproportion", "0", "workload.ycsb.updateproportion", "1", "workload.update",
            "whole-record")).cell();
    Copies copies = Copies.of(overwritten).orElseThrow();
    assertThat(copies.client().records()).isGreaterThan(1_000);
    assertThat(copies.engines().records()).isEqualTo(3 * copies.client().records());
    assertThat(copies.perClientByte()).isEqualTo(3);
    assertThat(overwritten.marks()).extracting(Mark::kind)
        .doesNotContain(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
  }

  @Test
  void aReadHeavyWarmUpWritesEnoughAndLeavesTheWorkloadsMix() throws IOException {
    CellResult result = cell(Map.of("workload.ycsb.readproportion", "0.999", "max.inFlight", "1",
        "engine.bitcask.segmentBytes", "32k", "engine.bitcask.mergeMinimumDeadBytes", "32k",
        "engine.bitcask.smallSegmentBytes", "8k"));
    Phase run = phase(result, "run");

    assertThat(result.cell().marks()).extracting(Mark::kind).doesNotContain(MarkKind.FAILED, MarkKind.UNSETTLED);
    assertThat(phase(result, Phase.WARM_UP).okOperations()).isLessThan(10 * 300);
    assertThat(run.operations().stream().mapToLong(OperationCount::ok).max().orElseThrow())
        .isGreaterThan(run.okOperations() * 99 / 100);
    assertThat(Objects.requireNonNull(run.staleness()).judgedReads()).isGreaterThan(900);
  }

  @Test
  void readsAreStaleWhereQuorumsNeedNotMeet() throws IOException {
    CellResult result = cell(Map.of("workload.records", "50", "max.inFlight", "32", "cluster.readQuorum", "1",
        "cluster.writeQuorum", "1"));
    assertThat(Objects.requireNonNull(phase(result, "max").staleness()).staleReads()).isPositive();
    assertThat(result.cell().hasMark(MarkKind.FAILED)).isFalse();
  }

  /// The workload overwrites, so its keys keep one value each.
  @Test
  void keysWithSiblingsTakeTheSameLoad() throws IOException {
    for (String mode : List.of("vector-clocks", "dotted-version-vectors")) {
      Cell cell = cell(Map.of("version.mode", mode)).cell();
      assertThat(cell.marks()).extracting(Mark::kind)
          .doesNotContain(MarkKind.FAILED, MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
      assertThat(cell.phases()).as(mode).allMatch(phase -> phase.notOkOperations() == 0);
    }
  }

  /// Nobody reads here but the replicas, and only those of keys with siblings.
  @Test
  void whatReplicasReadBeforeTheyWriteIsNoReadOfUsers() throws IOException {
    for (String mode : List.of("last-write-wins", "dotted-version-vectors")) {
      Cell cell = cell(Map.of("version.mode", mode, "workload.update", "whole-record",
          "workload.ycsb.readproportion", "0", "workload.ycsb.updateproportion", "1")).cell();
      for (Layer layer : List.of(Layer.ENGINE, Layer.CLUSTER)) {
        ReadAmplification users = Objects.requireNonNull(cell.comparable(layer).orElseThrow().read());
        assertThat(List.of(users.pointReads(), users.sourcesConsulted(), users.blocksTouched(), users.requestedBytes()))
            .as("%s, %s", mode, layer).containsOnly(0L);
      }
      double before = ReadsBeforeWrites.of(cell, Layer.ENGINE).orElseThrow().readsPerWrite();
      if (mode.equals("last-write-wins")) {
        assertThat(before).isZero();
      } else {
        assertThat(before).as("Bitcask reads one record for each write").isBetween(0.99, 1.05);
      }
    }
  }

  /// A deletion has no value, and so no part in the length of values.
  @Test
  void theLengthOfValuesIsThatOfWholeRecords() throws IOException {
    Cell emptied = cell(Map.of("workload.ycsb.deleteproportion", "1", "workload.ycsb.fieldcount", "1",
        "workload.ycsb.fieldlength", "1000")).cell();
    assertThat(emptied.workload().valueBytes()).isEqualTo(1_000);
  }

  /// The stream does not wait for the store, so it may ask for a record whose insert is still under way.
  @Test
  void readsBeforeTheirInsertHasEndedAreCountedApart() throws IOException {
    Phase newest = phase(cell(Map.of("workload.spec", "d", "workload.ycsb.insertproportion", "0.3", "workload.records",
        "100", "max.inFlight", "64")), "max");
    assertThat(newest.earlyReads()).isPositive();
    assertThat(newest.operations()).allMatch(count -> count.notFound() == 0);
    assertThat(newest.notOkOperations()).isZero();
  }

  /// Amplifications compare after equal work, and a rate counts once it is steady.
  @Test
  void eachDesignWarmsUpWithTheSameWorkAndIsMeasuredUntilSteady() throws IOException {
    Map<String, String> given =
        Map.of("engines", "bitcask,leveled", "max.seconds", "5", "max.extraSeconds", "9", "max.inFlight", "1");
    long warmUp = 0;
    for (int design = 0; design < 2; design++) {
      CellResult result = new CellRun(order(given, design), line -> {}).run();
      long operations = phase(result, Phase.WARM_UP).offeredOperations();
      assertThat(operations).isEqualTo(design == 0 ? operations : warmUp).isGreaterThan(6 * 300);
      warmUp = operations;
      assertThat(result.cell().comparable(Layer.ENGINE).orElseThrow().point()).isEqualTo(Phase.WARM_UP);
      SteadyRate rate = Objects.requireNonNull(phase(result, Phase.MAX).steadyRate());
      assertThat(rate.seconds()).isGreaterThanOrEqualTo(5);
      assertThat(result.cell().closedLoop().orElseThrow().name()).isEqualTo(Phase.MAX);
      assertThat(result.cell().hasMark(MarkKind.NOT_STEADY)).isEqualTo(Steadiness.of(rate).isDrifting());
      assertThat(phase(result, Phase.MAX).durationSeconds()).isBetween(4.9, rate.isSteady() ? 13.9 : 14.1);
    }
  }

  @Test
  void aClosedLoopHasAFixedLengthAndAllOfItCounts() throws IOException {
    Cell cell = cell(Map.of("max.seconds", "18", "max.inFlight", "1", "link.latencyMicros", "5000")).cell();
    Phase max = cell.phase(Phase.MAX).orElseThrow();

    assertThat(max.durationSeconds()).isBetween(17.9, 18.1);
    assertThat(Objects.requireNonNull(max.steadyRate()).seconds()).isEqualTo(18);
    assertThat(cell.marks()).extracting(Mark::kind).doesNotContain(MarkKind.NOT_STEADY, MarkKind.TOO_SHORT);
  }

  @Test
  void aShortClosedLoopAndFewWritesHaveWarningsOfTheirOwn() throws IOException {
    Cell cell = cell(Map.of("workload.overwrites", "1", "max.inFlight", "1")).cell();

    assertThat(cell.marks()).extracting(Mark::kind, Mark::cause, Mark::phase).contains(
        tuple(MarkKind.TOO_SHORT, null, Phase.MAX), tuple(MarkKind.UNSETTLED, MarkCause.TOO_FEW_WRITES, null));
    assertThat(cell.hasMark(MarkKind.NOT_STEADY)).isFalse();
  }

  @Test
  void nodesHaveALoopEachUnlessASettingSaysOtherwise() throws IOException {
    assertThat(StoreSettings.cluster(plan(Map.of()).base()).threads().eventLoops()).isEqualTo(3);
    assertThat(StoreSettings.cluster(plan(Map.of("cluster.eventLoops", "1")).base()).threads().eventLoops()).isEqualTo(1);
  }

  @Test
  void aStoppedCellKeepsWhatItHas() throws IOException {
    List<String> told = new ArrayList<>();
    CellRun[] run = new CellRun[1];
    run[0] = new CellRun(order(Map.of()), line -> {
      told.add(line);
      run[0].stop();
    });
    Cell stopped = run[0].run().cell();
    assertThat(told).hasSize(1);
    assertThat(stopped.phases()).extracting(Phase::name).containsExactly("load");
    assertThat(stopped.hasMark(MarkKind.PARTIAL)).isTrue();
  }

  @Test
  void aCellThatIsStoppedBeforeItsLoadHasNoPhase() throws IOException {
    CellRun run = new CellRun(order(Map.of()), line -> { });
    run.stop();
    Cell stopped = run.run().cell();
    assertThat(stopped.phases()).isEmpty();
    assertThat(stopped.marks()).extracting(Mark::kind).containsExactly(MarkKind.PARTIAL);
  }

  /// Asked at the end of each phase, and of the cell.
  @Test
  void whatACellIsDoingFollowsItsPhases() throws IOException {
    List<LiveFigures> present = new ArrayList<>();
    CellRun[] run = new CellRun[1];
    run[0] = new CellRun(order(Map.of("max.operations", "500")), line -> present.add(run[0].present()));
    Cell cell = run[0].run().cell();
    assertThat(present).extracting(LiveFigures::phase).containsExactlyElementsOf(
        cell.phases().stream().map(Phase::name).toList());
    assertThat(present).extracting(LiveFigures::share).containsOnly(1.0);
    assertThat(run[0].present()).isEqualTo(LiveFigures.begin("drain"));
  }

  @Test
  void anotherStorageIsRefused() {
    assertThatThrownBy(() -> plan(Map.of("storage", "direct")))
        .isInstanceOf(UserException.class)
        .hasMessageContaining("storage is direct");
  }

  @Test
  void correctNotFoundIsAnAnswerAndAnEmptiedStoreIsMarked() throws IOException, InterruptedException {
    Path workload = Files.writeString(directory.resolve("deletes.properties"),
        "recordcount=300\nreadproportion=0.8\nupdateproportion=0\ndeleteproportion=0.2");
    Path run = directory.resolve("run");
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int status = new ExperimentRun(new Home(directory), "", new PrintStream(output, true, StandardCharsets.UTF_8))
        .run(file().toString(), Map.of("workload.spec", workload.toString(), "max.inFlight", "1"), run);

    assertThat(status).isZero();
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(output.toString(StandardCharsets.UTF_8))
        .contains("nearly empty after about 1,350 operations, before any timing", " not found (deleted");
    Cell cell = RunStore.load(run).record().cells().getFirst();
    assertThat(cell.hasMark(MarkKind.EMPTY_STORE)).isTrue();
    for (String name : List.of("max", "run")) {
      Phase phase = cell.phase(name).orElseThrow();
      assertThat(Math.round(phase.achievedOperationsPerSecond() * phase.durationSeconds()))
          .isEqualTo(phase.offeredOperations());
      assertThat(phase.response(List.of("READ"), 0.5).orElseThrow().count())
          .isEqualTo(phase.operations().getFirst().absent());
    }
  }

  @Test
  void queueWorkloadKeepsItsRecordsAndAllItsOperationsSucceed() throws IOException {
    Map<String, String> given = Map.of("workload.spec", "delete", "max.operations", "2000");
    Cell cell = cell(given).cell();

    assertThat(PlanText.lines(plan(given))).noneMatch(line -> line.contains("empty"));
    assertThat(cell.hasMark(MarkKind.EMPTY_STORE)).isFalse();
    assertThat(cell.phases()).allMatch(phase -> phase.notOkOperations() == 0);
  }

  @Test
  void aSimulatedRunVerifies() throws IOException, InterruptedException {
    Path run = directory.resolve("run");
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    int status =
        new ExperimentRun(new Home(directory), "./rumbench run virtual", terminal).run(file().toString(), Map.of(), run);
    assertThat(status).isZero();
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(run.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8).contains("bitcask");
  }

  /// A phase whose operations fail names the setting that mends it.
  @Test
  void aPhaseThatFailsSaysWhy() throws IOException {
    Map<String, String> small = Map.of("target", "engine", "floor", "false", "workload.records", "9000");
    assertThat(failure(small, Map.of("engines", "memory", "engine.memory.memoryBytes", "400k", "workload.records", "20000",
        "workload.ycsb.fieldcount", "1"))).startsWith("phase load: ").contains("engine.memory.memoryBytes = 409600");
    assertThat(failure(small, Map.of("data.limitMiB", "16", "workload.overwrites", "9")))
        .contains("bytes, ").contains(" of 16777216 are free");
    assertThat(failure(small, Map.of("data.limitMiB", "480"))).isEmpty();
    assertThat(failure(Map.of("cluster.timeoutMillis", "1"), Map.of("durability", "synced")))
        .contains("no quorum answered within cluster.timeoutMillis = 1");
  }

  @Test
  void largeScansWaitAndARefusalNamesItsReason() throws IOException {
    Map<String, String> largeScans = new TreeMap<>(Map.of("engines", "leveled", "workload.spec", "e", "floor", "false",
        "workload.ycsb.fieldlength", "800", "cluster.nodes", "1", "cluster.replicas", "1", "cluster.readQuorum", "1",
        "cluster.writeQuorum", "1"));
    largeScans.putAll(Map.of("max.inFlight", "256", "max.operations", "512", "run.rate", "10"));
    // A simulated link is too fast to hold answers back, so the modelled CPU does it.
    largeScans.putAll(Map.of("device", "nvme", "cpu.taskMicros", "200"));

    assertThat(failure(largeScans, Map.of())).isEmpty();
    assertThat(failure(largeScans, Map.of("max.inFlight", "512", "cluster.timeoutMillis", "100")))
        .contains("32 MiB of answers under way", "inFlight");
  }

  private String failure(Map<String, String> given, Map<String, String> more) throws IOException {
    Map<String, String> all = new TreeMap<>(given);
    all.putAll(more);
    return cell(all).cell().marks().stream().filter(mark -> mark.kind() == MarkKind.FAILED).map(Mark::reason)
        .findFirst().orElse("");
  }

  private CellResult cell(Map<String, String> given) throws IOException {
    return new CellRun(order(given), line -> {}).run();
  }

  private CellRequest order(Map<String, String> given) throws IOException {
    return order(given, 0);
  }

  private CellRequest order(Map<String, String> given, int index) throws IOException {
    ExperimentPlan plan = plan(given);
    PlannedCell cell = plan.cells().get(index);
    return new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(), directory.toString());
  }

  private ExperimentPlan plan(Map<String, String> given) throws IOException {
    return ExperimentPlan.of(ExperimentFile.find(file().toString(), directory), new TreeMap<>(given), Engines.all());
  }

  private Path file() throws IOException {
    return Files.writeString(directory.resolve("virtual.yaml"), EXPERIMENT);
  }

  private static Phase phase(CellResult result, String name) {
    return result.cell().phase(name).orElseThrow();
  }
}
