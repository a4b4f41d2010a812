package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;

/// Space, backlog and background metrics of one simulated node: the quickstart's data and sizes, scaled by 1/32.
@Tag("deep")
class CostMetricsTest {
  private static final String EXPERIMENT = """
      settings:
        target: simulated
        floor: false
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {spec: a, records: 1000, update: whole-record, distribution: uniform}
        workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0, updateproportion: 1}
        write: {seconds: 5000, rate: 20, operations: 3500}
        engine:
          leveled: {memtableBytes: 64k, logReserveBytes: 64k, tableBytes: 64k, baseLevelBytes: 256k}
          size-tiered: {memtableBytes: 64k, logReserveBytes: 64k, minTableBytes: 32k}
          bitcask: {segmentBytes: 256k, mergeMinimumDeadBytes: 128k, smallSegmentBytes: 32k}
          wisckey: {segmentBytes: 128k, memtableBytes: 16k, tableBytes: 16k, baseLevelBytes: 32k}
      phases:
        - {name: write, arrival: uniform}
      """;

  @TempDir private Path directory;

  /// Method: four ends, a quarter of a cycle apart, give two pairs that are half a cycle apart.
  @ParameterizedTest
  @CsvSource({"leveled, 4000", "size-tiered, 16000", "bitcask, 8000", "wisckey, 8000"})
  void meanSpaceHardlyDependsOnWhereInACycleTheRunEnds(String design, int writes) throws IOException {
    CellResult first = run(design, "write.operations=" + writes);
    int cycles = cycles(first);
    assertThat(cycles).isGreaterThanOrEqualTo(10);
    Cell[] ends = new Cell[4];
    ends[0] = first.cell();
    for (int quarter = 1; quarter < ends.length; quarter++) {
      ends[quarter] = run(design, "write.operations=" + (writes + quarter * writes / cycles / 4)).cell();
    }
    System.out.printf("%s: %d cycles, mean %.3f moves %.2f %%, final moves %.1f %%%n", design, cycles,
        value(Metric.ENGINE_SPACE_MEAN, ends[0]), 100 * change(Metric.ENGINE_SPACE_MEAN, ends),
        100 * change(Metric.ENGINE_SPACE, ends));
    assertThat(change(Metric.ENGINE_SPACE_MEAN, ends)).isLessThan(0.05);
    assertThat(change(Metric.ENGINE_SPACE, ends)).as("the final space").isGreaterThan(0.05);
    assertThat(ends).allSatisfy(cell -> assertThat(Warnings.on(cell, Metric.ENGINE_SPACE_MEAN)).isEmpty());
  }

  /// The drops of the space that are at least half as deep as the deepest.
  private static int cycles(CellResult result) {
    double[] space = spacePerSecond(result);
    List<Double> drops = new ArrayList<>();
    double top = space[0];
    for (int i = 1; i < space.length; i++) {
      if (space[i] >= space[i - 1]) {
        drops.add(top - space[i - 1]);
        top = space[i];
      }
    }
    double deepest = Collections.max(drops);
    return (int) drops.stream().filter(drop -> drop >= deepest / 2).count();
  }

  private static double change(Metric metric, Cell[] ends) {
    return Math.max(Math.abs(value(metric, ends[2]) / value(metric, ends[0]) - 1),
        Math.abs(value(metric, ends[3]) / value(metric, ends[1]) - 1));
  }

  /// The timeline is sampled by the clock, and includes reserved space.
  @Test
  void atAConstantRateMeanSpaceIsTheTimeAverage() throws IOException {
    CellResult result = run("bitcask", "write.rate=200");
    Cell cell = result.cell();
    double liveMebibytes = value(Metric.DATA_PER_NODE, cell);
    assertThat(value(Metric.ENGINE_SPACE_MEAN, cell) * liveMebibytes + value(Metric.ENGINE_SPACE_RESERVED, cell))
        .isCloseTo(Arrays.stream(spacePerSecond(result)).average().orElseThrow() / (1 << 20), withinPercentage(2));
    assertThat(value(Metric.ENGINE_SPACE_RESERVED, cell)).as("half a segment").isCloseTo(0.125, withinPercentage(15));
  }

  @Test
  void meanSpaceIgnoresReservationsAndHowLongTheWindowLasts() throws IOException {
    Cell slow = run("size-tiered", "write.rate=200").cell();
    Cell fast = run("size-tiered", "write.rate=2000", "engine.size-tiered.logReserveBytes=2m").cell();
    assertThat(value(Metric.ENGINE_SPACE_MEAN, fast))
        .isCloseTo(value(Metric.ENGINE_SPACE_MEAN, slow), withinPercentage(3));
    assertThat(value(Metric.ENGINE_SPACE_RESERVED, fast)).isGreaterThan(1.9);
    assertThat(fast.sampledSpace().orElseThrow().samples()).isGreaterThan(200);
  }

  @Test
  void meanSpaceCoversTheWarmUpAndNothingAfterIt() throws IOException {
    Cell brief = run("bitcask", "write.operations=0", "write.seconds=1").cell();
    Cell longer = run("bitcask", "write.operations=0", "write.seconds=2", "write.rate=500").cell();
    assertThat(brief.phase(Phase.WARM_UP)).isPresent();
    assertThat(longer.sampledSpace()).isPresent().isEqualTo(brief.sampledSpace());
  }

  @Test
  void aNearlyEmptyStartDoesNotInflateThePeakOrTheMean() throws IOException {
    Cell cell = run("leveled", "workload.records=2", "write.operations=1000", "write.rate=1000",
        "workload.ycsb.updateproportion=0", "workload.ycsb.insertproportion=1").cell();
    assertThat(List.of(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK))
        .allSatisfy(metric -> assertThat(value(metric, cell)).isBetween(1.0, 2.5));
  }

  @Test
  void warnsOfAmplificationThatEndsWithALargeBacklog() throws IOException {
    Cell paced = run("leveled", "write.rate=500").cell();
    assertThat(Warnings.on(paced, Metric.ENGINE_WRITE)).isEmpty();
    assertThat(value(Metric.STALL_TIME, paced)).isZero();

    Cell behind = run("bitcask", "write.rate=2000", "engine.bitcask.mergeBytesPerSecond=100k").cell();
    assertThat(behind.marks()).extracting(Mark::reason).anyMatch(reason -> reason.contains("ended with a compaction backlog"));
    assertThat(List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN))
        .allSatisfy(metric -> assertThat(Warnings.on(behind, metric)).containsExactly(MarkKind.UNSETTLED));
  }

  /// Stalls bound the backlog, so what is left at the end is a small part of a long run.
  @Test
  void warnsOfALargeBacklogThatDoesNotGrow() throws IOException {
    Cell cell = run("bitcask", "write.rate=2000", "write.operations=8000", "engine.bitcask.mergeBytesPerSecond=1500k",
        "engine.bitcask.maximumDeadBytes=1m").cell();
    assertThat(cell.marks()).extracting(Mark::reason).anyMatch(reason -> reason.contains("backlog averaged"));
  }

  /// Events and the timeline are counted apart from the ledger's windows and the stall totals.
  @Test
  void countsBackgroundReadsAndStalls() throws IOException {
    CellResult result = run("bitcask", "write.rate=2000", "engine.bitcask.mergeBytesPerSecond=3m",
        "engine.bitcask.maximumDeadBytes=256k");
    Cell cell = result.cell();
    long merged = cell.events().stream().filter(event -> event.kind() == EventKind.MERGE)
        .filter(event -> !event.phase().equals(Phase.LOAD)).mapToLong(Event::readBytes).sum();
    assertThat(value(Metric.BACKGROUND_READ, cell))
        .isCloseTo(merged / (3500 * 1023.0), withinPercentage(5));
    double stallMillis = result.timeline().stream().filter(row -> !row.phase().equals(Phase.LOAD))
        .mapToDouble(row -> Objects.requireNonNull(row.stallMillis())).sum();
    assertThat(value(Metric.STALL_TIME, cell)).isPositive().isCloseTo(stallMillis / 1e3, withinPercentage(1));
    assertThat(Metric.CPU_PER_OPERATION.of(cell, "write")).as("not modelled").isEmpty();
    assertThat(Metric.FILTERS_PROBED.of(cell)).as("no gets").isEmpty();
  }

  /// Without a cache, each false positive costs one file read.
  @Test
  void countsFalsePositivesOnlyWhereAllKeysAreAbsent() throws IOException {
    Cell absent = gets("leveled", "workload.absentShare=1");
    assertThat(value(Metric.FALSE_POSITIVES, absent)).isPositive().isLessThan(value(Metric.FILTERS_PROBED, absent))
        .isCloseTo(value(Metric.FILE_READS, absent), withinPercentage(5));
    assertThat(value(Metric.ENGINE_SPACE_MEAN, absent)).as("without writes").isBetween(1.0, 1.1);
    assertThat(Metric.BACKGROUND_READ.of(absent)).as("without writes").isEmpty();

    assertThat(Metric.FALSE_POSITIVES.of(gets("leveled", "workload.absentShare=0.5"))).isEmpty();
    assertThat(Metric.FALSE_POSITIVES.of(gets("bitcask", "workload.absentShare=1"))).as("it has no filters").isEmpty();
  }

  private Cell gets(String design, String absent) throws IOException {
    return run(design, absent, "write.rate=2000", "workload.ycsb.readproportion=1", "workload.ycsb.updateproportion=0",
        "engine.leveled.bloomBitsPerKey=5", "engine.leveled.blockCacheBytes=0").cell();
  }

  private static double[] spacePerSecond(CellResult result) {
    return result.timeline().stream().filter(row -> row.phase().equals("write"))
        .mapToDouble(row -> Objects.requireNonNull(row.spaceMeanBytes())).toArray();
  }

  private static double value(Metric metric, Cell cell) {
    return metric.of(cell).orElseThrow();
  }

  private CellResult run(String design, String... assignments) throws IOException {
    TreeMap<String, String> given = new TreeMap<>();
    for (String assignment : assignments) {
      int at = assignment.indexOf('=');
      given.put(assignment.substring(0, at), assignment.substring(at + 1));
    }
    Path file = Files.writeString(directory.resolve("cost.yaml"), "designs: [" + design + "]\n" + EXPERIMENT);
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
    PlannedCell cell = plan.cells().getFirst();
    return new CellRun(new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(),
        directory.toString()), _ -> {}).run();
  }
}
