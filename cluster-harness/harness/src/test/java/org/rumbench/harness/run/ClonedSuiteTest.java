package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.verdict.ComparedMetrics;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.report.TableExport;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;

/// The shortcuts of the simulated suite against the plain paths: one aged node against a cluster that aged itself, and
/// disk time against closed loops.
@Tag("deep")
class ClonedSuiteTest {
  /// A deep tree of 3 MB. A short closed loop gains from a disk's burst, and at the usual bandwidth, a load of such
  /// small files mostly waits for their fsyncs.
  private static final String SMALL = "workload.records=3000 memory.budgetMiB=1 engines=leveled,wisckey "
      + "workload.phaseOverwrites=0 workload.phaseSamples=0 "
      + "device.burstMillis=5 device.readBytesPerSecond=12000000 device.writeBytesPerSecond=12000000 ";
  private static final List<String> DESIGNS = List.of("leveled", "wisckey");
  private static final String THROUGHPUT = Saturation.OF_RUN.key();

  @TempDir private static Path directory;
  private static StoredRun stored;
  private static RunRecord clones;

  @BeforeAll
  static void runTheSuite() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    // The design that chooses the rates is then not the slowest.
    String suite = Files.readString(Path.of("../../workloads/experiments/ycsb-suite.yaml"))
        .replace("slowest: wisckey", "slowest: leveled");
    clones = runs.run(suite, SMALL + "points=load,a,c,e");
    stored = runs.last();
  }

  @Test
  void oneNodeCountsWhatAClusterDoesThatAgedItself() throws Exception {
    RunRecord cluster = new SmallRuns(directory).run("ycsb-suite", SMALL + "points=a workload.prepared=off");

    for (String design : DESIGNS) {
      for (String metric : List.of("engine-write", "engine-space-mean")) {
        assertThat(value(clones, design, "ageing", metric)).as("%s of %s", metric, design)
            .isCloseTo(value(cluster, design, "a", metric), withinPercentage(3));
      }
      assertThat(value(clones, design, "a", THROUGHPUT)).as(design)
          .isCloseTo(value(cluster, design, "a", THROUGHPUT), withinPercentage(10));
    }
    assertThat(clones.cells()).allMatch(cell -> Metric.CLUSTER_WRITE.of(cell).isEmpty());
  }

  @Test
  void theSaturationThroughputIsThatOfAClosedLoopWithoutABacklog() throws Exception {
    RunRecord loops = new SmallRuns(directory).run("ycsb-suite", SMALL + "points=load,c,e max.seconds=2 run.rate=10");

    for (String design : DESIGNS) {
      assertThat(value(clones, design, "c", THROUGHPUT)).as("gets of %s", design)
          .isCloseTo(value(loops, design, "c", "max-throughput"), withinPercentage(5));
      assertThat(value(clones, design, "ageing", Saturation.OF_LOAD.key())).as("load of %s", design)
          .isCloseTo(value(loops, design, "load", "load-throughput"), withinPercentage(10));
    }
    assertThat(value(clones, "wisckey", "e", THROUGHPUT))
        .isCloseTo(value(loops, "wisckey", "e", "max-throughput"), withinPercentage(10));
  }

  @Test
  void theBaseRateIsThatOfTheSlowestDesignWhicheverRunsFirst() {
    double slowest = value(clones, "wisckey", "e", THROUGHPUT);

    assertThat(value(clones, "leveled", "e", THROUGHPUT)).isGreaterThan(2 * slowest);
    assertThat(CommonRate.ofStudy(cell(clones, "leveled", "e"), CommonRate.BASE).orElseThrow())
        .isCloseTo(slowest, withinPercentage(5));
  }

  @Test
  void theTableHasOneRowForEachQuantityAndAShortNote() {
    ValueTable table = RunAnswer.of(clones, List.of()).table();

    assertThat(table.rows()).map(row -> row.fullName().replaceFirst(" at [\\d,]+ op/s.*", "")).containsExactly(
        "Write amplification: Load",
        "Write amplification: Updates (A)",
        "Space amplification, mean (peak): Updates (A)",
        "Memory per key, B: Updates (A)",
        "Disk reads per get or scan, at one replica: YCSB A",
        "Disk reads per get or scan, at one replica: YCSB C",
        "Disk reads per get or scan, at one replica: YCSB E (scans)",
        "Filters probed per get: YCSB A",
        "Throughput, op/s (higher is better): Load",
        "Throughput, op/s (higher is better): YCSB A",
        "Throughput, op/s (higher is better): YCSB C",
        "Throughput, op/s (higher is better): YCSB E",
        "Read latency p99 / p99.9, ms: YCSB A",
        "Read latency p99 / p99.9, ms: YCSB C");
    assertThat(table.values().filter(value -> value.metric().equals(Metric.REQUEST_DISK_READS)).map(Value::median))
        .contains(value(clones, "leveled", "ageing", "request-disk-reads"));
    assertThat(TableExport.MARKDOWN.of(stored, List.of())).contains("| tree is cached |");
    // This run is too short for a p99.9, and says so.
    assertThat(table.legend("Bold").replaceFirst("Not shown: .*?\\)\\. ", "").split(" ", -1)).hasSizeLessThan(57);
  }

  @Test
  void aTailThatDependsOnChanceIsNotCompared() {
    List<CellSummary> ofE = CellSummary.of(clones).stream().filter(each -> each.sweep().containsValue("e")).toList();

    assertThat(PairVerdict.of(Metric.READ_P99, ofE.getFirst(), ofE.getLast()).obstacle())
        .isEqualTo(Obstacle.FEW_COMPACTIONS);
    assertThat(clones.cells()).noneMatch(cell -> cell.hasMark(MarkKind.LOCKSTEP));
  }

  @Test
  void compareRefusesTheMemoryAndTheTailsOfAnOlderMethod() {
    RunRecord older = SmallRuns.without(clones, "hasMeanMemory", "isStaggered");

    assertThat(SmallRuns.unjudged(older, clones)).contains("memory-per-key", "read-p99").doesNotContain("engine-write");
    assertThat(ComparedMetrics.of(clones, clones, false)).contains(Metric.MAX_THROUGHPUT);
  }

  @Test
  void theAnswerNamesEveryLeaderOfARow() {
    RunAnswer answer = RunAnswer.of(clones, List.of());

    assertThat(answer.table().rowsOf(Metric.ENGINE_WRITE).getLast().fields()).map(ValueTable.Field::first)
        .filteredOn(Value::isLeading).isNotEmpty()
        .allSatisfy(value -> assertThat(answer.sentence()).containsPattern(value.design() + " \\([^)]*Updates"));
  }

  @Test
  void aDiskThatOutrunsTheSimulatedCpuGivesNoThroughput() throws Exception {
    RunRecord run = new SmallRuns(directory).run("ycsb-suite",
        "workload.records=4000 engines=leveled,bitcask points=load device=nvme cpu.taskMicros=10");
    ValueTable table = RunAnswer.of(run, List.of()).table();

    assertThat(table.values()).isNotEmpty().noneMatch(value -> Saturation.includes(value.metric()));
    assertThat(table.legend("Bold")).contains("disk is no limit");
    assertThat(new Subtitle(run).line()).startsWith("100 % inserts");
  }

  private static Cell cell(RunRecord run, String design, String point) {
    return run.cells().stream().filter(each -> each.design().equals(design) && each.sweep().containsValue(point))
        .findFirst().orElseThrow();
  }

  private static double value(RunRecord run, String design, String point, String metric) {
    return MetricCatalogue.find(MetricCatalogue.of(run), metric).orElseThrow().of(cell(run, design, point))
        .orElseThrow();
  }
}
