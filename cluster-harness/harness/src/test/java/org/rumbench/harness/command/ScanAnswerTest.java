package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The answer of a run with scans has their cost, and says which design cannot scan.
@Tag("deep")
class ScanAnswerTest {
  private static final String SMALL = " --data 3MB --memory 1MiB --set workload.overwrites=1";
  private static final String NO_SCAN = "No result for bitcask: bitcask has no ordered scan";
  private static final String READS = """
      fieldcount=1
      fieldlength=200
      readproportion=0.90
      updateproportion=0.07
      scanproportion=0.03
      maxscanlength=10
      requestdistribution=zipfian
      """;
  private static final String QUEUE = """
      fieldcount=1
      fieldlength=1500
      insertorder=ordered
      zeropadding=10
      readproportion=0
      updateproportion=0
      insertproportion=0.95
      deleteproportion=0.0095
      scanproportion=0.0405
      deletebatch=100
      scanstart=head
      maxscanlength=10
      """;

  @TempDir private Path directory;

  @Test
  void longerScansRaiseTheirFileReads() throws IOException {
    StoredRun run = run(
        "tour --workload e --engines leveled,wisckey,bitcask --sweep workload.ycsb.maxscanlength=20,1000" + SMALL);
    RunAnswer answer = answer(run);

    assertThat(answer.sentence())
        .startsWith("Going from maxscanlength 20 to 1,000 raises reads per scan");
    assertThat(answer.metrics()).contains(Metric.SCAN_FILE_READS);
    assertThat(answer.details()).containsOnlyOnce(NO_SCAN);
    assertThat(answer.table().rows()).extracting(ValueTable.Row::design).doesNotContain("bitcask");
    assertThat(RunComparison.of(run.record(), run.record()).changes()).extracting(FigureChange::metric)
        .contains(Metric.SCAN_FILE_READS);
  }

  @Test
  void rangeDeletesChangeTheCostOfScans() throws IOException {
    Path workload = Files.writeString(directory.resolve("queue.properties"), QUEUE);
    StoredRun run = run(
        "tour --engines leveled --sweep workload.ycsb.deletemethod=point,range --workload " + workload + SMALL);

    assertThat(answer(run).sentence()).startsWith("Going from point to range ")
        .contains("lowers read amplification of scans from ");
  }

  @Test
  void aWorkloadFileHasItsScansBesideItsGets() throws IOException {
    Path workload = Files.writeString(directory.resolve("reads.properties"), READS);
    StoredRun run = run("--engines leveled,bitcask --set target=simulated --set floor=false --set max.seconds=1"
        + " --rate 500 --seconds 1 --data 1MB --memory 1MiB --set workload.overwrites=0.2"
        + " --set workload.preconditioning=0 --set workload.ageing=0 --workload " + workload);
    String page = Files.readString(run.directory().resolve("report.html"));
    String firstScreen = page.substring(page.indexOf("<section id=\"answer\">"), page.indexOf("<template id="));

    assertThat(columns(run)).containsSequence(Metric.FILE_READS, Metric.SCAN_FILE_READS);
    assertThat(RunText.firstScreen(AnsweredRun.of(run)))
        .contains(NO_SCAN, "per scan").doesNotContainPattern("(?m)^bitcask +-");
    assertThat(firstScreen).contains(NO_SCAN, "file reads per scan", "summed over the replicas")
        .doesNotContain("<th scope=\"row\">bitcask");
  }

  @Test
  void anExperimentThatNamesNoReadsHasThemToo() throws IOException {
    Path experiment = Files.writeString(directory.resolve("writes.yaml"), """
        name: writes
        question: How much does it write?
        designs: [leveled, bitcask]
        settings: {target: engine, floor: false, workload: {spec: e}, max: {seconds: 1}}
        phases: [max]
        timings: false
        figures: [engine-write]
        """);
    StoredRun run = run(experiment + " --sweep workload.spec=c,e" + SMALL);

    assertThat(RunText.firstScreen(AnsweredRun.of(run))).containsPattern("YCSB E \\(scans\\) +\\S+ +cannot run");
    assertThat(answer(run).details()).contains("No result for bitcask with YCSB E: ");
    assertThat(answer(run).table().values().filter(value -> value.metric().equals(Metric.REQUEST_FILE_READS)))
        .extracting(Value::design)
        .containsExactly("leveled", "bitcask", "leveled");
  }

  @Test
  void aTraceHasTheCostOfItsScans() throws IOException {
    String rows = IntStream.range(0, 500).mapToObj(key -> "put,k%04d,100\nscan,k0000,10\n".formatted(key))
        .collect(Collectors.joining());
    Path source = Files.writeString(directory.resolve("scans.csv"), "op,key,size\n" + rows);
    Path trace = directory.resolve("scans.trace");
    PublishedRunTest.assertStatus(0, Path.of("../.."), "trace", "import", source.toString(), "-o", trace.toString());

    assertThat(columns(run("--engines leveled --set target=engine --workload " + trace)))
        .contains(Metric.SCAN_FILE_READS);
  }

  @Test
  void compareJudgesARiseInTheCostOfScans() throws IOException {
    String options = "tour --workload e --engines leveled --data 3MB --memory 1MiB --set workload.overwrites=3"
        + " --set target=simulated --nodes 1 --set device=cloud --set device.directReads=true";
    StoredRun base = run(options);
    StoredRun candidate = run(options + " --set engine.leveled.scanReadAheadBytes=0");
    Set<String> varied = Set.of("engine.leveled.scanReadAheadBytes");

    assertThat(RunComparison.of(base.record(), candidate.record(), false, varied).changes())
        .filteredOn(change -> change.metric().equals(Metric.SCAN_DISK_READS))
        .singleElement().satisfies(change -> {
          assertThat(change.ratio()).isGreaterThan(1.3);
          assertThat(change.verdict()).as(change.note()).isEqualTo(FigureChange.Verdict.REGRESSION);
        });
  }

  /// A record in front of the tombstones would end each scan at once. The trace writes its own records, and runs in a
  /// simulation.
  @Test
  void scansFromThePrefixOfAQueueCostWhatThoseFromItsFirstKeyDo() throws IOException {
    double ofPrefix = readsPerScanOfAQueue("q/");
    double ofFirstKey = readsPerScanOfAQueue("q/10000");

    assertThat(ofPrefix).isGreaterThan(3).isCloseTo(ofFirstKey, withinPercentage(10));
  }

  private double readsPerScanOfAQueue(String startKey) throws IOException {
    StringBuilder rows = new StringBuilder("op,key,size\n");
    for (int job = 10_000; job < 13_000; job++) {
      rows.append("put,q/").append(job).append(",1000\n");
      rows.append(job < 11_000 ? "" : "delete,q/" + (job - 1_000) + ",\n");
      rows.append(job % 20 == 19 ? "scan," + startKey + ",1\n" : "");
    }
    Path source = Files.writeString(Files.createTempFile(directory, "queue", ".csv"), rows);
    Path trace = Path.of(source + ".trace");
    PublishedRunTest.assertStatus(0, Path.of("../.."), "trace", "import", source.toString(), "-o", trace.toString());
    StoredRun run = run("--engines leveled --set target=simulated --nodes 1 --memory 1MiB --workload " + trace);
    return Metric.SCAN_FILE_READS.of(run.record().cells().getFirst()).orElseThrow();
  }

  private StoredRun run(String options) throws IOException {
    Path out = Files.createTempDirectory(directory, "case").resolve("run");
    PublishedRunTest.assertStatus(0, Path.of("../.."), ("run " + options + " --out " + out).split(" ", -1));
    return RunStore.load(out);
  }

  private static RunAnswer answer(StoredRun run) {
    return RunAnswer.of(run.record(), Studies.views(run));
  }

  private static List<Metric> columns(StoredRun run) {
    return answer(run).table().metrics();
  }
}
