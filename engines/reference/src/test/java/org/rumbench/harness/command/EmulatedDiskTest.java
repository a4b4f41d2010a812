package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.reference.library.LmdbFactory;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.VariantCells;

/// Runs on an emulated disk. They check only that nothing is faster than the disk, which holds on any machine.
@Tag("deep")
@Tag(JvmGuard.FORKS)
@EnabledOnOs(OS.LINUX)
@EnabledIf("hasCompiler")
class EmulatedDiskTest {
  private static final String EXPERIMENT = """
      settings:
        target: engine
        device: cloud
        device.burstMillis: 10
        workload: {records: 1000, overwrites: 0, update: whole-record, distribution: uniform}
        workload.ycsb: {fieldcount: 1, fieldlength: 10000}
        memory.budgetMiB: 2
        cluster.timeoutMillis: 20000
        jvm.heapMiB: 256
        floor: false
      phases: [{name: max, seconds: 2, inFlight: 8}]
      goals: [{name: runs, metric: max-throughput, of: value, atLeast: 1}]
      """;

  @TempDir private Path directory;

  static boolean hasCompiler() {
    return Files.exists(Path.of("/usr/bin/cc"));
  }

  private RunRecord run(Map<String, String> given) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Path file = Files.writeString(directory.resolve("emulated.yaml"), EXPERIMENT);
    int status = new ExperimentRun(new Home(directory), "run", new PrintStream(output, true, StandardCharsets.UTF_8))
        .run(file.toString(), given, directory.resolve("run"));
    assertThat(status).as("%s", output).isZero();
    assertThat(RunChecks.verify(directory.resolve("run"))).isEmpty();
    return RunStore.load(directory.resolve("run")).record();
  }

  @Test
  void ourEngineAndRocksdbMeetTheSameIopsButLmdbIsNotRanked() throws Exception {
    RunRecord run = run(Map.of("engines", "leveled,rocksdb-leveled,native",
        "engine.native.library", LmdbFactory.build("lmdb", "", "").toString(),
        "workload.spec", "c", "device.readIops", "100"));
    List<CellSummary> designs = CellSummary.of(run);

    assertThat(designs.subList(0, 2)).map(CellSummary::shown).allSatisfy(cell -> {
      assertThat(Metric.MAX_THROUGHPUT.of(cell).orElseThrow()).isBetween(1.0, 140.0);
      assertThat(cell.marks()).noneMatch(mark -> mark.kind() == MarkKind.CACHED_READS);
    });
    assertThat(designs.getLast().shown().marks()).anyMatch(mark -> mark.reason().contains("it maps its files"));
    assertThat(PairVerdict.of(Metric.MAX_THROUGHPUT, designs.getLast(), designs.getFirst()).reason())
        .contains("did not read from the device");
    assertThat(GoalRow.of(run).getLast().leftOut()).contains(MarkKind.CACHED_READS);
    assertThat(directory.resolve("run").resolve(RunStore.REPORT_FILE)).content().contains("on an emulated disk");
  }

  /// Nightly, because it waits for a slow disk. The other tests here emulate one for single engines.
  @Test
  @Tag("nightly")
  void theWritesOfAClusterWaitForItsBandwidth() throws Exception {
    RunRecord run = run(Map.of("engines", "bitcask,rocksdb-leveled", "target", "embedded", "max.mix", "update=1",
        "durability", "synced", "device.writeBytesPerSecond", "1000000"));

    assertThat(run.cells()).hasSize(2).allSatisfy(cell -> {
      assertThat(Metric.MAX_THROUGHPUT.of(cell).orElseThrow()).isBetween(1.0, 110.0);
      assertThat(cell.marks()).noneMatch(mark -> mark.kind() == MarkKind.CACHED_READS);
    });
  }

  @Test
  void bufferedWritesWaitAtTheDirtyLimit() throws Exception {
    RunRecord run = run(Map.of("engines", "bitcask", "max.mix", "update=1", "engine.bitcask.segmentBytes", "1g",
        "device.writeBytesPerSecond", "1000000", "device.dirtyShare", "0"));

    // Beyond two seconds' worth, 256 KiB may be dirty or in flight.
    assertThat(Metric.MAX_THROUGHPUT.of(run.cells().getFirst()).orElseThrow()).isBetween(1.0, 210.0);
  }

  /// Were the clock not dilated too, the disk would serve a fifth of its IOPS. With 8 in flight, a read takes 80 ms at
  /// 100 IOPS. A stall of any length delays only those 8, so it lowers the throughput but does not move the median.
  @Test
  void aDilatedRunTakesLongerAndReportsTheTimesOfTheModel() throws Exception {
    long beginNanos = System.nanoTime();
    RunRecord run = run(Map.of("engines", "leveled,rocksdb-leveled", "workload.spec", "c", "device.readIops", "100",
        "device.dilation", "5", "max.operations", "120", "max.seconds", "60",
        "engine.*.compactionBytesPerSecond", "1000000"));
    double elapsedSeconds = (System.nanoTime() - beginNanos) / 1e9;

    double reportedSeconds =
        run.cells().stream().mapToDouble(cell -> cell.closedLoop().orElseThrow().durationSeconds()).sum();
    assertThat(elapsedSeconds).isGreaterThan(5 * reportedSeconds);
    assertThat(run.cells()).hasSize(2).allSatisfy(cell -> {
      Phase max = cell.closedLoop().orElseThrow();
      assertThat(max.okOperations()).isEqualTo(120);
      assertThat(Metric.MAX_THROUGHPUT.of(cell).orElseThrow()).isLessThanOrEqualTo(140.0);
      assertThat(max.latency("READ", LatencyKind.SERVICE).orElseThrow().p50Nanos()).isLessThan(160_000_000L);
    });
    assertThat(directory.resolve("run").resolve(RunStore.REPORT_FILE)).content().contains("5 times slower");
  }

  @Test
  void anExternalDesignMovesTailLatencyToTheRealClock() {
    ExperimentPlan plan = plan("tail-latency", Map.of("engines", "leveled,rocksdb-leveled"));

    assertThat(plan.cells()).hasSize(4).allMatch(cell -> Emulation.isOn(cell.configuration()));
    assertThat(plan.cells().getLast().configuration().longOf("engine.rocksdb-leveled.compactionBytesPerSecond"))
        .isEqualTo(50 << 20);
    assertThat(String.join("\n", plan.notices())).contains("on the real clock", "compaction_readahead_size=2m");
  }

  @Test
  void yourRocksdbTimesARateLimiterAndASmallerReadAhead() {
    ExperimentPlan plan = plan("your-rocksdb", Map.of("device", "cloud", "whatIf", "true"));

    assertThat(plan.showsTimings()).isTrue();
    assertThat(plan.cells()).filteredOn(PlannedCell::isVariant).map(cell -> cell.sweep().get(VariantCells.KEY))
        .containsExactly("rate limiter", "128 KiB read-ahead");
  }

  private static ExperimentPlan plan(String name, Map<String, String> given) {
    return PlannedRun.of(name, Path.of("../../workloads/experiments"), given).plan();
  }
}
