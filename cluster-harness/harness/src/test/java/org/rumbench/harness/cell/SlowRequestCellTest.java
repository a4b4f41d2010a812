package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunStore;
import org.rumbench.study.TurnVerdict;
import org.rumbench.study.TurnVerdict.Round;
import org.rumbench.study.slow.SlowRequestStudy;

/// Plants a cause in a simulated cell and expects the slow-request study to name it.
@Tag("deep")
class SlowRequestCellTest {
  private static final String EXPERIMENT = """
      name: planted
      question: Why was it slow?
      designs: [bitcask]
      settings:
        target: simulated
        slowRequests: open-loop
        durability: buffered
        workload.records: 200
        workload.overwrites: 0
        run.seconds: 1
        run.rate: 1200
      phases: [run]
      """;
  private static final String SLOW_DISK = "slow-disk node=%d at=0.2 for=0.5 times=600";
  private static final String SLOW_QUORUM = "faults=" + SLOW_DISK.formatted(0) + ";" + SLOW_DISK.formatted(1);
  private static final String BLIND_WRITES =
      "workload.ycsb.readproportion=0,workload.ycsb.updateproportion=1,workload.update=whole-record";
  private static final String STALLING = "engines=leveled,engine.leveled.memtableBytes=16384,"
      + "engine.leveled.maxImmutableMemtables=1,engine.leveled.l0CompactionTrigger=2,"
      + "engine.leveled.l0SlowdownTrigger=2,engine.leveled.l0StopTrigger=2,engine.leveled.logReserveBytes=0";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void namesSlowReadsOnAQuorum(int storageThreads) throws IOException {
    Cell cell = cell(SLOW_QUORUM, "workload.spec=c", "cluster.storageThreads=" + storageThreads);

    assertThat(share(cell, "storage-read")).isGreaterThan(0.8);
  }

  /// With inline engine calls, a slow coordinator also delays the messages that it has not flushed yet.
  @Test
  void namesSlowWritesThatBlockTheEventLoop() throws IOException {
    assertThat(share(cell(SLOW_QUORUM, BLIND_WRITES), "storage-write")).isGreaterThan(0.9);
  }

  @Test
  void namesSlowWritesOnAQuorumButNotOnTheReplicaThatNobodyWaitsFor() throws IOException {
    Cell quorum = cell(SLOW_QUORUM, BLIND_WRITES, "cluster.storageThreads=1");
    Cell minority = cell("faults=" + SLOW_DISK.formatted(0), BLIND_WRITES,
        "cluster.storageThreads=1,cluster.slowReplicas=refuse");

    assertThat(share(quorum, "storage-write")).isGreaterThan(0.8);
    assertThat(share(minority, "storage-write")).isLessThan(0.1);
  }

  /// In the first case the slowest writes are parked themselves; in the second they are held for a stalled replica.
  @ParameterizedTest
  @ValueSource(strings = {"run.rate=4000,workload.ycsb.fieldlength=500", "run.rate=15000,workload.records=600"})
  void namesAStallingEngineAndItsCompactions(String load) throws IOException {
    Cell cell = cell(STALLING, BLIND_WRITES, load, "run.operations=1200");

    assertThat(share(cell, "write-stall")).isGreaterThan(0.5);
    assertThat(value(cell, "background-slow")).isGreaterThan(value(cell, "background-all"));
  }

  @Test
  void namesAnOverloadedDriver() throws IOException {
    assertThat(share(cell("run.inFlight=1,run.rate=20000,run.operations=1200"), "driver-queue")).isGreaterThan(0.9);
  }

  @Test
  void namesTheSlowDiskOfALaggingReplicaThatHoldsUpWrites() throws IOException {
    Cell cell = cell("faults=slow-disk node=0 at=0 for=0.9 times=300", BLIND_WRITES,
        "cluster.storageThreads=1,run.rate=3000");

    assertThat(share(cell, "storage-write")).isGreaterThan(0.5);
  }

  @Test
  void measuresTheFsyncOfTheDiskModel() throws IOException {
    assertThat(value(cell(BLIND_WRITES, "durability=synced"), "fsync")).isBetween(0.1, 0.3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"workload.spec=f", "version.mode=dotted-version-vectors",
      "cluster.level=strong,durability=synced", "engines=leveled,workload.spec=e,workload.ycsb.maxscanlength=3"})
  void followsEveryRoundOfAnOperation(String settings) throws IOException {
    Cell cell = cell(settings);

    assertThat(value(cell, "unattributed-share")).isLessThan(0.1);
    assertThat(share(cell, "network")).isGreaterThan(0.5);
  }

  @Test
  void changesNoSimulatedResult() throws IOException {
    String settings = "engines=leveled,durability=synced,faults=kill node=1 at=0.2 for=0.3";
    CellResult traced = run(settings);
    CellResult plain = run(settings, "slowRequests=off");

    assertThat(value(traced.cell(), "mean")).isPositive();
    assertThat(plain.cell().studyResults()).doesNotContainKey("slow");
    assertThat(traced.cell().phases()).map(phase -> phase.withStalls(null)).isEqualTo(plain.cell().phases());
    assertThat(traced.timeline()).isEqualTo(plain.timeline());
  }

  @Test
  void splitsNeitherClosedLoopsNorTooFewRequests() throws IOException {
    assertThat(cell("run.arrival=closed,run.operations=100").studyResults()).doesNotContainKey("slow");
    assertThat(metrics(cell("run.operations=999"))).isEqualTo(Map.of("slow.requests", 9.0));
  }

  @Test
  void listsTheSlowFsyncOfOneNodeWithItsFileAndThePlannedFault() throws IOException {
    Cell cell = cell(BLIND_WRITES, "durability=synced,cluster.writeQuorum=3,cluster.storageThreads=1,run.rate=20",
        "run.seconds=2,device=nvme,faults=slow-disk node=1 at=0.5 for=0.5 times=300");

    assertThat(stallRows(cell)).anySatisfy(row -> assertThat(row).isEqualTo(
            List.of("0.50 s", "bitcask", "", "", "harness: planned fault of node-1 until 1.00 s")))
        .filteredOn(row -> !row.get(2).isEmpty()).isNotEmpty()
        .allSatisfy(row -> assertThat(row.getLast()).matches("fsync .*: fsync of \\S+[.]log on node 1 .*data log"));
  }

  @Test
  void listsAStallWhoseRequestsFailed() throws IOException {
    Phase phase = cell("run.rate=50,run.seconds=6,faults=pause node=0 at=0.5 for=5;pause node=1 at=0.5 for=5")
        .phases().getLast();

    assertThat(phase.latency("READ", LatencyKind.RESPONSE).orElseThrow().maxNanos()).isLessThan(4_000_000_000L);
    assertThat(Objects.requireNonNull(phase.stalls()).longest().getFirst().beginSeconds()).isBetween(0.49, 0.6);
  }

  private List<List<String>> stallRows(Cell cell) throws IOException {
    StudyView view = new SlowRequestStudy().present(RunStore.load(GoldenRun.unpack("node-loss", directory)),
        List.of(new CellSummary(cell.design(), cell.sweep(), List.of(cell))));
    assertThat(view.isOpen()).isTrue();
    return ((StudyView.TextRows) view.blocks().getFirst()).rows();
  }

  @Test
  void countsACorrectNotFound() throws IOException {
    Cell cell = cell("run.seconds=2,run.operations=1200",
        "workload.ycsb.updateproportion=0,workload.ycsb.deleteproportion=0.5");

    assertThat(cell.phases().getLast().operations()).anyMatch(count -> count.notFound() > 100);
    assertThat(value(cell, "requests")).isEqualTo(12);
  }

  @Test
  void theFindingNamesWarningsAndFailedRequests() throws IOException {
    Cell cell = cell("run.seconds=2,faults=kill node=0 at=1.5 for=0.3;kill node=1 at=1.5 for=0.3")
        .withMarks(List.of(new Mark(MarkKind.DISTURBED, "phase run: busy")));
    StudyView view = new SlowRequestStudy().present(RunStore.load(GoldenRun.unpack("node-loss", directory)),
        List.of(new CellSummary(cell.design(), cell.sweep(), List.of(cell))));

    assertThat(view.finding()).endsWith("Warning for bitcask: disturbed, "
        + cell.phases().getLast().notOkOperations() + " failed requests omitted.");
  }

  /// Real time, so this asserts only that the parts which every synced write has are measured.
  @ParameterizedTest
  @ValueSource(strings = {"target=engine", "target=embedded", "target=embedded,cluster.storageThreads=2"})
  void tracesRealTargets(String target) throws IOException {
    Cell cell = cell(target, BLIND_WRITES,
        "durability=synced,storage=memory,run.rate=5000,run.seconds=60,run.inFlight=32,run.operations=1100");

    assertThat(List.of("driver-queue", "engine-cpu", "storage-write", "fsync"))
        .allSatisfy(cause -> assertThat(value(cell, cause)).as(cause).isPositive());
    assertThat(metrics(cell).keySet()).as("no disk").noneMatch(key -> key.contains("behind"));
    assertThat(value(cell, "network") > 0).isEqualTo(target.contains("embedded"));
  }

  @Test
  void theFindingLeadsWithBackgroundWorkAndGroupsTheCauses() throws IOException {
    Cell cell = cell(STALLING, BLIND_WRITES, "run.rate=4000,workload.ycsb.fieldlength=500,run.operations=1200");
    StudyView view = new SlowRequestStudy().present(RunStore.load(GoldenRun.unpack("node-loss", directory)),
        List.of(new CellSummary(cell.design(), cell.sweep(), List.of(cell))));
    assertThat(view.finding()).startsWith("Slow requests that began during a flush or compaction")
        .contains("storage for leveled (" + Math.round(value(cell, "storage-share")) + " %)");
    Map<String, Double> parts = ((StudyView.Stacks) view.blocks().getFirst()).bars().getFirst().parts();
    assertThat(parts.keySet()).containsExactly("storage", "CPU wait and network", "GC", "other");
    assertThat(parts.values().stream().mapToDouble(Double::doubleValue).sum()).isCloseTo(value(cell, "mean"), within(1e-9));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aStallAndAnFsyncShowAtTheReplica(int storageThreads) throws IOException {
    String load = BLIND_WRITES + ",run.rate=4000,workload.ycsb.fieldlength=500,run.operations=1200,cluster.storageThreads="
        + storageThreads;
    Cell calm = cell("engines=leveled", load);
    Cell stalled = cell(STALLING, load);
    assertThat(millis(stalled, Metric.REPLICA_WRITE_P99)).isGreaterThan(10 * millis(calm, Metric.REPLICA_WRITE_P99))
        .isGreaterThan(0.5 * millis(stalled, Metric.WRITE_P99));
    assertThat(millis(cell("engines=leveled,durability=synced", load), Metric.REPLICA_WRITE_P50))
        .isGreaterThan(millis(calm, Metric.REPLICA_WRITE_P50) + 0.1);
  }

  @Test
  void aNetworkDelayDoesNotShowAtTheReplica() throws IOException {
    Cell near = cell("run.seconds=2");
    Cell far = cell("run.seconds=2,link.latencyMicros=10000");
    assertThat(millis(far, Metric.READ_P99)).isGreaterThan(millis(near, Metric.READ_P99) + 30);
    for (Metric metric : List.of(Metric.REPLICA_READ_P99, Metric.REPLICA_WRITE_P99)) {
      assertThat(millis(far, metric)).isPositive().isLessThan(millis(near, metric) + 0.1);
    }
  }

  /// With engine calls on the event loop, the simulated clock lacks the device's time until the task has been played.
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aModelledDeviceShowsAtTheReplica(int storageThreads) throws IOException {
    Cell cell = cell("workload.spec=c,workload.distribution=uniform,workload.records=4000,run.rate=100,run.seconds=2",
        "device=nvme,device.latencyMicros=3000,memory.budgetMiB=1,cluster.storageThreads=" + storageThreads);
    assertThat(millis(cell, Metric.REPLICA_READ_P50)).isBetween(3.0, 4.0);
  }

  /// Two replicas answer each write before it ends. The third may answer after the phase, and a client may resend.
  @ParameterizedTest
  @ValueSource(strings = {"simulated", "embedded", "processes"})
  void everyTargetWithOurNodesCountsEachReplicaWriteOfThePhaseOnce(String target) throws IOException {
    Phase phase = cell("target=" + target, BLIND_WRITES, "slowRequests=off,jvm.heapMiB=256,run.seconds=60",
        "run.operations=500,run.rate=500").phases().getLast();
    assertThat(phase.latency(Phase.REPLICA_WRITE, LatencyKind.PROBE).orElseThrow().count())
        .isBetween(2 * phase.okOperations(), 3 * 500 + 3 * 100L).isGreaterThan(500);
    assertThat(phase.latency(Phase.REPLICA_READ, LatencyKind.PROBE)).isEmpty();
  }

  private static double millis(Cell cell, Metric metric) {
    return metric.of(cell).orElseThrow();
  }

  private static double share(Cell cell, String cause) {
    return value(cell, cause) / value(cell, "mean");
  }

  private static double value(Cell cell, String key) {
    return Objects.requireNonNull(metrics(cell).get("slow." + key), key);
  }

  private static Map<String, Double> metrics(Cell cell) {
    return Objects.requireNonNull(cell.studyResults().get("slow"), cell.marks().toString()).metrics().stream()
        .collect(Collectors.toMap(each -> each.metric().key(), MetricValue::value));
  }

  private Cell cell(String... settings) throws IOException {
    return run(settings).cell();
  }

  /// The test is the parent of a real cell, and drops its second turn.
  @Test
  void leavesOutTheRequestsOfADroppedRound() throws IOException {
    CellRun run = prepare("target=engine,storage=memory,run.rate=2000,run.seconds=60");
    List<Long> operations = new ArrayList<>();
    run.takeTurns(report -> {
      if (!report.phase().equals(Phase.RUN)) {
        return TurnToken.END_OF_PHASE;
      }
      int turns = operations.size();
      operations.add(report.sample().operations());
      TurnToken token = turns == 3 ? TurnToken.END_OF_PHASE : new TurnToken(report.phaseNanos() + 200_000_000, 0);
      TurnVerdict verdict = new TurnVerdict(turns == 2 ? Round.DISTURBED : Round.CLEAN, Round.CLEAN);
      return TurnToken.decode(token.with(verdict).encode());
    });

    Cell cell = run.run().cell();

    assertThat(operations.get(2)).isPositive();
    assertThat(Objects.requireNonNull(cell.studyResults().get("slow")).observations())
        .containsEntry("run.requests", (double) (cell.phases().getLast().okOperations() - operations.get(2)))
        .containsKey("run.omitsDroppedRounds");
  }

  @Test
  void saysThatTheSplitOfAnOlderRunIncludesDroppedRounds() throws IOException {
    Cell plain = cell("run.seconds=1");
    PhaseTurns turns = new PhaseTurns(4, List.of(1), false, 0, null, List.of());
    Cell older = plain.withPhases(plain.phases().stream().map(phase -> phase.withTurns(turns)).toList());

    StudyView view = new SlowRequestStudy().present(RunStore.load(GoldenRun.unpack("node-loss", directory)),
        List.of(new CellSummary(older.design(), older.sweep(), List.of(older))));

    assertThat(view.finding()).contains("this includes the rounds that were dropped");
    assertThat(((StudyView.Stacks) view.blocks().getFirst()).title()).contains("with dropped rounds");
  }

  private CellResult run(String... settings) throws IOException {
    return prepare(settings).run();
  }

  private CellRun prepare(String... settings) throws IOException {
    TreeMap<String, String> given = new TreeMap<>();
    for (String setting : String.join(",", settings).split(",", -1)) {
      String[] pair = setting.split("=", 2);
      given.put(pair[0], pair[1]);
    }
    Path file = Files.writeString(directory.resolve("planted.yaml"), EXPERIMENT);
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
    PlannedCell cell = plan.cells().stream().filter(each -> each.role() != PlannedCell.Role.FLOOR).findFirst()
        .orElseThrow();
    String output = Files.createTempDirectory(directory, "output").toString();
    return new CellRun(new CellRequest(cell, output, directory.toString()), line -> {});
  }
}
