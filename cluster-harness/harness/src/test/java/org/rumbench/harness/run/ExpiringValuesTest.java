package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.command.RumbenchCommand;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// An experiment frees the values that expire during it, or else does not judge space.
class ExpiringValuesTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        target: simulated
        workload: {spec: d, records: 20, overwrites: 0}
        workload.ycsb: {ttlseconds: 1, fieldcount: 1, fieldlength: 4000, insertproportion: 0.9, readproportion: 0.1}
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        engine.leveled.memtableBytes: 64k
        engine.bitcask.segmentBytes: 64k
        run: {rate: 100, seconds: 30}
        floor: false
      phases: [run]
      """;
  private static final String DROPS = "engine.bitcask.dropExpired";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      workload.ycsb.ttlseconds=1                    | true  | 1   | 2
      workload.ycsb.ttlseconds=400 run.seconds=900  | true  | 100 | 50
      workload.ycsb.ttlseconds=400                  | false | 0   | 60
      workload.ycsb.ttlseconds=80 workload.records=1000 | true | 20 | 10
      workload.ycsb.ttlseconds=0                    | false | 0   | 60
      target=engine                                 | true  | 0   | 60
      target=processes                              | true  | 0   | 60
      cluster.purgeIntervalSeconds=0                | true  | 0   | 60
      cluster.purgeIntervalSeconds=7                | true  | 7   | 2
      cluster.purgeGraceSeconds=5                   | true  | 1   | 5
      engine.*.dropExpired=false                    | false | 1   | 2
      """)
  void theOptionsFollowTheTtlUnlessTheyAreSet(String given, boolean drops, long intervalSeconds, long graceSeconds)
      throws IOException {
    Configuration settings = plan(EXPERIMENT, given).cells().getFirst().configuration();

    assertThat(settings.booleanOf(DROPS)).isEqualTo(drops);
    assertThat(StoreKeys.PURGE_INTERVAL.in(settings)).isEqualTo(intervalSeconds);
    assertThat(StoreKeys.PURGE_GRACE.in(settings)).isEqualTo(graceSeconds);
  }

  /// The TTL of the last put outlasts the trace, and so counts for nothing.
  @ParameterizedTest
  @CsvSource({"workload.traceSpeed=1, 10", "workload.traceSpeed=5, 2", "workload.traceTtl=false, 0"})
  void aTraceHasTheTtlOfThePutsThatExpire(String given, long intervalSeconds) throws IOException {
    Path source = Files.writeString(directory.resolve("puts.csv"),
        "timestamp,op,key,size,ttl\n0,put,a,100,40\n1,put,b,100,40\n100,put,c,100,90000\n");
    Path trace = directory.resolve("puts.trace");
    assertThat(RumbenchCommand.execute("trace", "import", source.toString(), "-o", trace.toString())).isZero();

    ExperimentPlan plan = plan(Files.readString(Path.of("../../workloads/experiments/replay.yaml")),
        "workload.trace=" + trace + " " + given);

    assertThat(StoreKeys.PURGE_INTERVAL.in(plan.base())).isEqualTo(intervalSeconds);
    assertThat(plan.base().booleanOf(DROPS)).isEqualTo(intervalSeconds > 0);
  }

  @Test
  void thePlanSaysWhatFreesThem() throws IOException {
    assertThat(PlanText.outline(PlanText.lines(plan(EXPERIMENT, "run.rate=100")), false)).contains(
        "expiry: leveled and bitcask have dropExpired; the cluster purges every 1 s, with a grace period of 2 s");
    assertThat(PlanText.outline(PlanText.lines(plan(EXPERIMENT, "target=processes")), false))
        .anyMatch(line -> line.contains("does not purge") && line.contains("no verdict"));
  }

  @Test
  void aDerivedOptionIsNotCalledTheDefault() throws IOException {
    ExperimentPlan plan =
        plan(EXPERIMENT, "engines=leveled,mine engine.mine.design=wisckey engine.leveled.dropExpired=false");

    assertThat(plan.notices()).noneMatch(notice -> notice.matches("mine keeps its default.*dropExpired.*"));
  }

  @Test
  @Tag("deep")
  void expiredValuesAreFreed() throws Exception {
    RunRecord run = new SmallRuns(directory).run(EXPERIMENT, "run.rate=100");

    for (String design : List.of("leveled", "bitcask")) {
      assertThat(SmallRuns.value(run, design, "engine-space")).as(design).isLessThan(10);
    }
    assertThat(run.cells()).noneMatch(cell -> cell.hasMark(MarkKind.EXPIRED_DATA_KEPT));
  }

  @ParameterizedTest
  @Tag("deep")
  @ValueSource(strings = {"cluster.purgeIntervalSeconds=0", "cluster.purgeGraceSeconds=60"})
  void spaceHasNoVerdictIfNothingCanFreeThem(String given) throws Exception {
    RunRecord run = new SmallRuns(directory).run(EXPERIMENT, "run.seconds=5 " + given);
    List<CellSummary> designs = CellSummary.of(run);

    assertThat(PairVerdict.of(Metric.ENGINE_SPACE_MEAN, designs.getFirst(), designs.getLast()).reason())
        .contains("could not free");
    assertThat(designs.getFirst().warnings(Metric.ENGINE_WRITE)).doesNotContain(MarkKind.EXPIRED_DATA_KEPT);
  }

  private ExperimentPlan plan(String experiment, String settings) throws IOException {
    Map<String, String> given = Stream.of(settings.split(" ", -1)).map(each -> each.split("=", 2))
        .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    Path file = Files.writeString(directory.resolve("ttl.yaml"), experiment);
    return PlannedRun.of(file.toString(), directory, given).plan();
  }
}
