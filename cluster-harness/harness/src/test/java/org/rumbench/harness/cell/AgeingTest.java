package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RollUp;

/// The overwrites that end the load, on one simulated node with small files.
@Tag("deep")
class AgeingTest {
  private static final String EXPERIMENT = """
      settings:
        target: simulated
        floor: false
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 800, ageing: 3}
        workload.ycsb: {fieldcount: 1, fieldlength: 1000, maxscanlength: 5}
        run: {seconds: 1, rate: 100}
        engine:
          leveled: {memtableBytes: 64k, logReserveBytes: 64k, tableBytes: 64k, baseLevelBytes: 256k}
          size-tiered: {memtableBytes: 64k, logReserveBytes: 64k}
          bitcask: {segmentBytes: 128k, mergeMinimumDeadBytes: 128k, smallSegmentBytes: 32k}
          wisckey: {segmentBytes: 128k, memtableBytes: 16k, tableBytes: 16k, baseLevelBytes: 32k}
      phases: [run]
      """;
  private static final List<Metric> AMPLIFICATIONS =
      List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK, Metric.REQUEST_FILE_READS);

  @TempDir private Path directory;

  @Test
  void everyWorkloadStartsFromTheSameStore() throws IOException {
    LedgerSection ofA = ledger(run("leveled", Map.of("workload.spec", "a")), Phase.LOAD);

    for (String workload : List.of("c", "d", "e")) {
      assertThat(ledger(run("leveled", Map.of("workload.spec", workload)), Phase.LOAD)).as(workload).isEqualTo(ofA);
    }
    assertThat(ofA.acceptedBytes()).isCloseTo(4 * 800 * 1024, withinPercentage(5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask", "wisckey"})
  void readsInheritItsGarbageButNoBackgroundWork(String design) throws IOException {
    Cell cell = run(design, Map.of("workload.spec", "c"));

    assertThat(ledger(cell, "settled").rows()).allMatch(row -> row.rollUp() == RollUp.READ);
    assertThat(Metric.ENGINE_SPACE_MEAN.of(cell).orElseThrow()).isGreaterThan(1.2);
    assertThat(cell.hasMark(MarkKind.UNSETTLED)).isFalse();
  }

  @Test
  void writeAmplificationNeedsEnoughWritesOfTheWorkloadItself() throws IOException {
    Cell few = run("leveled", Map.of("workload.spec", "b"));
    Cell enough = run("leveled", Map.of("workload.spec", "a", "workload.overwrites", "3"));

    for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.CLUSTER_WRITE, Metric.BACKGROUND_READ)) {
      assertThat(metric.of(few)).as(metric.key()).isEmpty();
      assertThat(metric.of(enough)).as(metric.key()).isPresent();
      assertThat(Warnings.on(enough, metric)).isEmpty();
    }
    assertThat(Metric.REQUEST_FILE_READS.of(few)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "d", "e"})
  void aWorkloadThatHardlyWritesCountsItsWritesAlone(String workload) throws IOException {
    Cell cell = runWhole("leveled", Map.of("workload.spec", workload, "engine.leveled.memtableBytes", "32k"));

    for (Metric metric : AMPLIFICATIONS) {
      assertThat(metric.of(cell)).as(metric.key()).isPresent();
      assertThat(Warnings.on(cell, metric)).as(metric.key()).isEmpty();
    }
    assertThat(AgedStore.countedGrowth(cell).orElse(0.0)).isCloseTo(workload.equals("b") ? 0 : 0.5, within(0.02));
  }

  @Test
  void theBurstsBetweenScansChangeNeitherWritesNorSpace() throws IOException {
    Cell withoutBursts = runWhole("leveled", Map.of("workload.spec", "d"));
    Cell cell = runWhole("leveled", Map.of("workload.spec", "e"));

    assertThat(AgedStore.scanCycles(cell).orElseThrow().stretches()).isEqualTo(24);
    assertThat(AgedStore.scanCycles(withoutBursts)).isEmpty();
    for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK)) {
      assertThat(metric.of(cell).orElseThrow()).as(metric.key())
          .isCloseTo(metric.of(withoutBursts).orElseThrow(), withinPercentage(1));
    }
    CellSummary summary = new CellSummary(cell.design(), cell.sweep(), List.of(cell));
    assertThat(PairVerdict.of(Metric.REQUEST_FILE_READS, summary, summary).margin()).isLessThan(1);
    assertThat(PairVerdict.of(Metric.READ_P50, summary, summary).margin()).as("of one shape").isEqualTo(1);
  }

  @Test
  void theBurstsAreNoWritesOfAWorkloadThatOnlyScans() throws IOException {
    Cell cell = runWhole("leveled", Map.of("workload.spec", "e", "workload.ycsb.insertproportion", "0"));

    assertThat(AgedStore.scanCycles(cell)).isPresent();
    assertThat(Metric.ENGINE_WRITE.of(cell)).isEmpty();
    assertThat(cell.hasMark(MarkKind.UNSETTLED)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "d"})
  void thePeakOfSpaceIsNotBelowItsMean(String workload) throws IOException {
    Cell cell = runWhole("bitcask", Map.of("workload.spec", workload));

    assertThat(Metric.ENGINE_SPACE_PEAK.of(cell).orElseThrow())
        .isGreaterThan(Metric.ENGINE_SPACE_MEAN.of(cell).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({"0.5,false", "0.2,true"})
  void aFreshStoreIsUnsettledOnlyIfItGrowsByLessThanHalf(String growth, boolean isUnsettled) throws IOException {
    Cell cell = run("bitcask", Map.of("workload.spec", "d", "workload.ageing", "0", "workload.overwrites", growth));

    assertThat(cell.hasMark(MarkKind.UNSETTLED)).isEqualTo(isUnsettled);
  }

  /// Goal: the reads of a scan do not depend on where in its compaction cycle the ageing left a tree.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered"})
  void scansReadAlikeAfterAnyAgeing(String design) throws IOException {
    List<Double> reads = new ArrayList<>();
    for (String ageing : List.of("3", "3.4", "3.8", "4.2", "4.6", "5")) {
      Cell cell = runWhole(design, Map.of("workload.spec", "e", "workload.ageing", ageing, "workload.records", "2000",
          "workload.ycsb.maxscanlength", "100"));
      reads.add(Metric.SCAN_FILE_READS.of(cell).orElseThrow());
    }
    double mean = reads.stream().mapToDouble(Double::doubleValue).average().orElseThrow();

    assertThat(reads).allSatisfy(each -> assertThat(each).isCloseTo(mean, withinPercentage(15)));
  }

  @Test
  void theScansOfOneTreeShapeNeedAFactorOfTwo() throws IOException {
    Cell cell = run("leveled", Map.of("workload.spec", "e"));
    CellSummary summary = new CellSummary(cell.design(), cell.sweep(), List.of(cell));

    assertThat(PairVerdict.of(Metric.REQUEST_FILE_READS, summary, summary).margin()).isEqualTo(1);
  }

  @Test
  void besideGetsAScanCountsOneReplica() throws IOException {
    Cell cell = run("leveled",
        Map.of("workload.spec", "e", "cluster.nodes", "3", "cluster.replicas", "3", "cluster.readQuorum", "2"));

    assertThat(Metric.SCAN_FILE_READS.of(cell).orElseThrow() / Metric.REQUEST_FILE_READS.of(cell).orElseThrow())
        .as("the read quorum").isBetween(1.9, 2.2);
  }

  @Test
  void aShortAgeingSettlesNothing() throws IOException {
    Cell cell = run("leveled", Map.of("workload.spec", "b", "workload.ageing", "2"));

    assertThat(Warnings.on(cell, Metric.ENGINE_WRITE)).containsExactly(MarkKind.UNSETTLED);
    assertThat(Warnings.on(cell, Metric.REQUEST_FILE_READS)).containsExactly(MarkKind.UNSETTLED);
  }

  @Test
  void norDoesAShortWarmUpOfAWorkloadThatWrites() throws IOException {
    Cell cell = run("leveled", Map.of("workload.spec", "a"));

    assertThat(Warnings.on(cell, Metric.ENGINE_SPACE_MEAN)).containsExactly(MarkKind.UNSETTLED);
  }

  @Test
  void norDoesOneWhoseFlushesWereAllForced() throws IOException {
    Cell cell = run("leveled", Map.of("workload.spec", "b", "engine.leveled.memtableBytes", "2m"));

    assertThat(Warnings.on(cell, Metric.ENGINE_SPACE_MEAN)).containsExactly(MarkKind.UNSETTLED);
  }

  private static LedgerSection ledger(Cell cell, String window) {
    return cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE && each.window().equals(window))
        .findFirst().orElseThrow();
  }

  /// With a short warm-up, unless its length is given.
  private Cell run(String design, Map<String, String> given) throws IOException {
    Map<String, String> settings = new TreeMap<>(given);
    settings.putIfAbsent("workload.overwrites", "0.2");
    return runWhole(design, settings);
  }

  private Cell runWhole(String design, Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("aged.yaml"), "designs: [" + design + "]\n" + EXPERIMENT);
    ExperimentPlan plan =
        ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), new TreeMap<>(given), Engines.all());
    PlannedCell cell = plan.cells().getFirst();
    return new CellRun(new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(),
        directory.toString()), _ -> {}).run().cell();
  }
}
