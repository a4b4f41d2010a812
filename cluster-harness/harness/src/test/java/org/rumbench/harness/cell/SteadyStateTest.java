package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.verdict.GoalGate;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Relation;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

/// The steady state, its intervals and their verdicts, on small stores.
@Tag("deep")
class SteadyStateTest {
  private static final String EXPERIMENT = """
      designs: [bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 1000, update: whole-record}
        workload.ycsb: {fieldcount: 1, fieldlength: 200}
        engine:
          leveled: {memtableBytes: 16k, logReserveBytes: 16k, tableBytes: 16k, baseLevelBytes: 64k, manifestBytes: 0}
          bitcask: {segmentBytes: 16k, mergeMinimumDeadBytes: 16k, smallSegmentBytes: 4k}
      phases: [{name: run, arrival: uniform, rate: 200, seconds: 1}]
      """;
  private static final String HOT_KEYS =
      "workload.distribution=hotspot workload.ycsb.hotspotdatafraction=0.01 workload.ycsb.hotspotopnfraction=0.99";

  @TempDir private Path directory;

  private Cell run(String settings) throws IOException {
    return TestCells.runLast(directory, EXPERIMENT, settings);
  }

  private static PairVerdict verdict(Metric metric, Cell subject, Cell reference) {
    return PairVerdict.of(metric, new CellSummary(subject.design(), subject.sweep(), List.of(subject)),
        new CellSummary(reference.design(), reference.sweep(), List.of(reference)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"engine.bitcask.segmentBytes=32k", "engines=leveled"})
  void theWarmUpAgreesWithASlowOpenLoop(String design) throws IOException {
    Cell counted = run(design + " workload.sharp=true");
    Cell slow = run(design + " workload.ageing=3 run.overwrites=25 run.seconds=999 run.mix=update=1");

    for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN)) {
      assertThat(Intervals.of(metric, counted).orElseThrow().value()).as(metric.key())
          .isCloseTo(metric.of(slow).orElseThrow(), withinPercentage(3));
    }
  }

  @Test
  void oneSeedDecidesASmallSavingAndNotAnotherSeed() throws IOException {
    Cell base = run("workload.sharp=true");
    Cell later = run("workload.sharp=true engine.bitcask.mergeDeadFraction=0.447");
    Cell reseeded = run("workload.sharp=true workload.seed=2");

    PairVerdict saving = verdict(Metric.ENGINE_WRITE, later, base);
    assertThat(saving.ratio()).isBetween(0.88, 0.96);
    assertThat(saving.outcome()).isEqualTo(PairVerdict.Outcome.LOWER);
    assertThat(verdict(Metric.ENGINE_SPACE_MEAN, reseeded, base).outcome()).isEqualTo(PairVerdict.Outcome.EQUAL);
  }

  @Test
  void aCountWithAWideIntervalIsComparedButNotCalledEqual() throws IOException {
    Cell cell = run("engine.bitcask.segmentBytes=64k");

    assertThat(verdict(Metric.ENGINE_WRITE, cell, cell))
        .matches(pair -> pair.isCompared() && pair.outcome() == PairVerdict.Outcome.UNDECIDED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"engine.bitcask.mergeMinimumDeadBytes=4m", "workload.overwrites=1",
    "engines=leveled engine.leveled.memtableBytes=512k " + HOT_KEYS})
  void aWindowShorterThanACycleIsUnsettled(String settings) throws IOException {
    Cell cell = run(settings);

    assertThat(Warnings.on(cell, Metric.ENGINE_WRITE)).containsExactly(MarkKind.UNSETTLED);
    assertThat(Intervals.of(Metric.ENGINE_WRITE, cell)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "workload.ageing=0", "workload.ageing=3 workload.spec=b workload.overwrites=1", "workload.spec=d", HOT_KEYS})
  void aFreshHardlyWrittenOrGrowingStoreHasNoInterval(String settings) throws IOException {
    Cell cell = run(settings);

    assertThat(Intervals.METRICS).noneMatch(metric -> Intervals.of(metric, cell).isPresent());
  }

  @Test
  void unsettledScansFailTheGateUnderBothNames() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("scans.yaml"), EXPERIMENT.replace("[bitcask]", "[leveled]") + """
        goals:
          - {name: per scan, metric: scan-file-reads, of: value, atMost: 100}
          - {name: per request, metric: request-file-reads, of: value, atMost: 100}
        """);
    Path out = directory.resolve("run");
    new ExperimentRun(new Home(directory), "run", new PrintStream(OutputStream.nullOutputStream()))
        .run(file.toString(), Map.of("workload.spec", "e", "workload.overwrites", "0.1"), out);

    assertThat(GoalGate.failures(RunStore.load(out).record())).hasSize(2).allMatch(line -> line.contains("unsettled"));
  }

  @Test
  void onlyALongSimulatedTailHasAnInterval() throws IOException {
    Cell cell = run("run.rate=6000 run.seconds=8 run.mix=read=9,update=1");

    assertThat(Intervals.of(Metric.READ_P99, cell)).isPresent();
    assertThat(Metric.WRITE_P99.of(cell)).isPresent();
    assertThat(Intervals.of(Metric.WRITE_P99, cell)).isEmpty();
  }

  @Test
  void verifyRecomputesPurposesAndBounds() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("steady.yaml"), EXPERIMENT);
    Path out = directory.resolve("run");
    new ExperimentRun(new Home(directory), "run", new PrintStream(OutputStream.nullOutputStream()))
        .run(file.toString(), Map.of("cluster.nodes", "2", "cluster.replicas", "2"), out);
    Cell cell = RunStore.load(out).record().cells().getFirst();
    String json = Files.readString(out.resolve("run.json"));

    assertThat(Metric.CLUSTER_WRITE.of(cell).orElseThrow())
        .isCloseTo(2 * Metric.ENGINE_WRITE.of(cell).orElseThrow(), withinPercentage(1));
    assertThat(out.resolve("summary.csv")).content().contains(",engine-write-low,engine-write-high,");
    assertThat(RunChecks.verify(out)).isEmpty();
    for (String before : List.of("\"high\" : ", "\"steadyRatios\" : [^:]*: ", "\"rise\" : ")) {
      Files.writeString(out.resolve("run.json"), json.replaceFirst("(" + before + ")[0-9]", "$1\\99"));
      assertThat(RunChecks.verify(out)).as(before).anyMatch(each -> each.relation() == Relation.AMPLIFICATION);
    }
  }
}
