package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.PhaseBytes;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.RunStore;

/// `run` with the options and the guesses of a YCSB user.
@Tag("deep")
class WorkloadCommandTest {
  @TempDir private Path directory;

  private static String execute(int status, String arguments) {
    return execute(status, List.of(arguments.split(" ", -1)));
  }

  private static String execute(int status, List<String> words) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream terminal = System.out;
    String home = System.setProperty("rumbench.home", "../..");
    System.setOut(new PrintStream(bytes, true, UTF_8));
    try {
      assertThat(RumbenchCommand.execute(new PrintWriter(bytes, true, UTF_8), words.toArray(String[]::new)))
          .as(() -> bytes.toString(UTF_8)).isEqualTo(status);
      return bytes.toString(UTF_8);
    } finally {
      System.setOut(terminal);
      System.getProperties().compute("rumbench.home", (_, _) -> home);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --workload b --engines leveled,wisckey --nodes 5 --read-quorum 1 | under YCSB B, on 5 nodes (N=3, R=1, W=2)?
      --workload workloadb --nodes 1                                   | 1 node, replication factor 1, read quorum 1
      --workload C --replicas 1                                        | 3 nodes, replication factor 1, read quorum 1
      --workload c                                                     | ageing: 60,000 overwrites
      --workload b --data 200MB                                        | memory: 38 MiB per node
      --workload b --data 200MB --nodes 5                              | 200 MB per node
      --workload d --zipf 0.8                                          | cost under D with Zipf 0.8 keys
      compaction-rate --workload b                                     | but the run has uniform keys
      --nodes 5 --replicas 5                                           | R=2 and W=2 do not overlap in 5 replicas
      --read-quorum 1                                                  | for majorities, set both to 2
      --data 20MB                                                      | ; 20 MB with keys
      --data 20000000                                                  | ; 20 MB with keys
      --value-bytes 16KB                                               | 1 field of 16,000 bytes
      tour --value-bytes 2MiB --data 100MB                             | 1 field of 2,097,152 bytes
      --key-bytes 8                                                    | keys: 8 bytes
      compaction-rate --device sata                                    | modelled device sata
      compaction-rate --zipf 1                                         | ; Zipf 1 keys
      tour --set workload.distribution=zipfian                         | scrambled Zipfian keys
      ycsb-suite --set points=A,B                                      | 2 points
      ycsb-suite --set workload.ycsb.maxscanlength=10                  | scans at e: of length 1 to 10
      ycsb-suite --set run.seconds=1                                   | run.seconds applies
      ycsb-suite --set workload.ycsb.fieldlengthdistribution=zipfian --data 5MB --engines leveled | the data are only 1.
      """)
  void thePlanIsWhatWasAsked(String arguments, String expected) {
    assertThat(execute(0, "run --plan --details " + arguments)).contains(expected).doesNotContain("no effect");
  }

  @Test
  void withoutDetailsThePlanIsTheHeaderOfARun() {
    String command = "run --plan --workload e --set target=engine --replicas 5";

    assertThat(execute(0, command))
        .contains("workload: YCSB E", "\ntime: about ", "notice: not applicable: bitcask", "no effect", "--details")
        .doesNotContain("unequal options", "poisson", "derived ");
    assertThat(execute(0, command + " --details")).contains("unequal options", "poisson", "derived ");
    assertThat(execute(0, "run --plan tour")).containsOnlyOnce("leaves out the cluster");
  }

  @Test
  void theCommandsOfAnEndingWorkInAShell() throws IOException, InterruptedException {
    Path parent = Files.createDirectory(directory.resolve("Al's $1"));
    Path file = Files.writeString(parent.resolve("mix.properties"), "readproportion=0.7\nupdateproportion=0.3\n");
    Path out = parent.resolve("run");
    List<String> words = new ArrayList<>(List.of("run", "--workload", file.toString(), "--out", out.toString()));
    words.addAll(List.of(("--engines bitcask --data 200kB --nodes 1 --set target=simulated --set max.operations=50 "
        + "--set run.rate=20 --set run.seconds=1").split(" ", -1)));

    String ending = execute(0, words);

    assertThat(execute(0, pasted(ending, "advise"))).contains("70 % read", "FORECAST").doesNotContain("read first");
    assertThat(execute(0, pasted(ending, "results show"))).contains("write amp", "Throughput and latency");
    execute(0, pasted(ending, "report"));
    assertThat(parent.resolve("run-figures")).isDirectoryRecursivelyContaining("glob:**.svg");
  }

  /// The arguments that a shell makes of the printed command.
  private static List<String> pasted(String text, String verb) throws IOException, InterruptedException {
    String line = text.lines().filter(each -> each.contains("./rumbench " + verb + " ")).findFirst().orElseThrow();
    Process shell = new ProcessBuilder("sh", "-c", line.replaceFirst(".*?\\./rumbench", "printf '%s\\\\n'")).start();
    List<String> words = new String(shell.getInputStream().readAllBytes(), UTF_8).lines().toList();
    assertThat(shell.waitFor()).isZero();
    return words;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      b                                        | did you mean --workload b?
      quikstart                                | nearest: quickstart,
      --set workload=b --data 200MB            | did you mean workload.spec?
      quickstart --set workload.spec=workloadb | did you mean workload.spec=b?
      --engines levelled                       | nearest: leveled,
      quickstart --set nodes=5                 | did you mean cluster.nodes?
      quickstart --set R=1                     | did you mean cluster.readQuorum?
      ycsb-suite --workload b --set points=a   | a is not among the workloads
      ycsb-suite --set run.mix=read=100        | stands for that value
      --value-bytes 2MiB                       | 1 MiB that a cluster accepts; set target=engine
      --data 20                                | add a unit, such as 20MB
      --data 20B                               | one record has 1,023 bytes
      --zipf 2.5                               | from 0 to 2
      --nodes 1 --replicas 3                   | replicas
      skew --set workload.distribution=uniform | would have no effect
      """)
  void aRefusalShowsTheRightSpelling(String arguments, String expected) {
    assertThat(execute(2, "run --plan " + arguments)).contains(expected).hasLineCount(1).doesNotContain("noop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--nodes 5", "--nodes 5 --replicas 5 --read-quorum 1 --write-quorum 1", "quorum",
    "--nodes 5 --replicas 5 --set cluster.level=quorum", "--replicas 1", "tour --replicas 5"})
  void quorumsThatOverlapOrWereChosenGetNoNotice(String arguments) {
    assertThat(execute(0, "run --plan " + arguments)).doesNotContain("do not overlap");
  }

  @Test
  void largeValuesRunWithoutASetting() throws IOException {
    Path out = directory.resolve("run");
    execute(0, "run --value-bytes 16KB --engines bitcask --data 320kB --set target=simulated "
        + "--set max.operations=50 --set run.rate=20 --set run.seconds=1 --out " + out);

    assertThat(RunStore.load(out).record().provenance().configuration())
        .containsEntry("cluster.maxRecordBytes", "16023");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a.csv   | timestamp,op,key,size~0,put,k,1~           | 1     | UTF-8  | ./rumbench trace import
      large   | timestamp,op,key,size~0,put,k,1~           | 40000 | UTF-8  | in the csv format
      excel   | sep=;~Op;Key;Size~put;k;1~                 | 1     | UTF-16 | in the csv format
      b.CSV   | when,what~1,2~                             | 1     | UTF-8  | is CSV
      monitor | OK~1.5 [0 lua] "GET" "a"~                  | 1     | UTF-8  | in the redis format
      ucsb    | [~ {~  "name": "A"~ },~ {~  "name": "B"~}] | 1     | UTF-8  | is JSON, as for ucsb
      one     | {"recordcount": 5}                         | 1     | UTF-16 | is JSON
      my.yaml | designs: [leveled]                         | 1     | UTF-8  | if it is an experiment
      twice   | recordcount=1~recordcount=2                | 1     | UTF-8  | recordcount is set twice
      """)
  void aFileOfAnotherFormatIsNamed(String name, String lines, int times, Charset charset, String expected)
      throws IOException {
    Path file = Files.writeString(directory.resolve(name), lines.replace('~', '\n').repeat(times), charset);

    assertThat(execute(2, "run --plan --workload " + file)).contains(expected).hasLineCount(1);
  }

  @Test
  void aCompressedFileAndAnImportedTraceAreNamed() throws IOException {
    Path packed = Files.write(directory.resolve("traffic.zst"), Zstd.compress("op,key,size\n".getBytes(UTF_8)));
    Path trace = TestTraces.write(directory.resolve("traffic"), 1_000, 0);

    assertThat(execute(2, "run --plan --workload " + packed)).contains("is compressed", "trace import");
    assertThat(execute(2, "run --plan --set workload.spec=" + trace)).contains("is an imported trace");
  }

  @Test
  void aTraceIsAWorkload() throws IOException {
    Path trace = TestTraces.write(directory.resolve("traffic"), 1_000, 0);

    assertThat(execute(0, "run --plan --details --workload " + trace)).contains("under the trace", "401 operations");
  }

  @Test
  void adviseUsesTheExponent() {
    String command = "advise --plan --data 1GB --memory 64MiB --set engines=leveled ";
    UnaryOperator<String> forecast = option -> execute(0, command + option).replaceFirst("(?s).*FORECAST", "");

    assertThat(forecast.apply("--zipf 1")).doesNotContain("NaN").isNotEqualTo(forecast.apply("--zipf 0.5"));
  }

  @Test
  void adviseUsesTheCompressionThatValuesReach() {
    String command = "advise --plan --data 1GB --memory 64MiB --set engines=leveled --value-bytes 64 --compression ";
    UnaryOperator<String> forecast = ratio -> execute(0, command + ratio).replaceAll("(?s).*FORECAST|Advice.*", "");

    assertThat(forecast.apply("10")).isEqualTo(forecast.apply("4")).isNotEqualTo(forecast.apply("2"));
    assertThat(execute(0, command + "10")).contains("compress by a ratio of only 4");
  }

  @Test
  void onlyYcsbsOwnKeysKeepItsName() {
    Map<String, String> given = Map.of("workload.distribution", "latest", "points", "a-synced,b,d");

    assertThat(TrueLabelsTest.plan("ycsb-suite", given).labels())
        .containsEntry("d", "YCSB D")
        .containsEntry("b", "B with mostly the latest keys")
        .containsEntry("a-synced", "A with mostly the latest keys, synced");
  }

  @Test
  void aRunWithoutAnExperimentIsReportedAndCanBeRepeated() {
    Path out = directory.resolve("run");
    execute(0, "run --workload b --zipf 0.8 --engines bitcask --data 200kB --nodes 1 --set target=simulated "
        + "--set max.seconds=1 --set max.inFlight=1 --set run.seconds=1 --out " + out);

    assertThat(out.resolve("report.html")).content()
        .contains("What does bitcask cost under B with Zipf 0.8 keys, on one node?").doesNotContain("YCSB B");
    assertThat(execute(0, "rerun --plan --set cluster.nodes=2 " + out)).contains("Zipf 0.8 keys, on 2 nodes");
  }

  @Test
  void phasesHaveTheirBytesAndVariantsAnyLabel() throws IOException {
    Path file = Files.writeString(directory.resolve("phases.yaml"), """
        designs: [bitcask]
        settings:
          target: simulated
          workload: {records: 200, update: whole-record, overwrites: 0}
        phases: [{name: puts, rate: 100, seconds: 1, mix: update=1}, {name: gets, rate: 100, seconds: 1, mix: read=1}]
        goals: [{name: log only, metric: puts.written-per-operation, of: value, atLeast: 2000 B, atMost: 2200 B}]
        variants:
          大块: {engine.*.segmentBytes: 6m}
          小块: {engine.*.segmentBytes: 1m}
        """);
    execute(0, "run " + file + " --nodes 2 --what-if --require-goals --out " + directory.resolve("run"));

    assertThat(RunStore.load(directory.resolve("run")).record().cells()).hasSize(3).allSatisfy(cell -> {
      assertThat(PhaseBytes.in("gets").getFirst().of(cell).orElseThrow()).isLessThan(50);
      assertThat(PhaseBytes.in("gets").getLast().of(cell).orElseThrow()).isBetween(1_000.0, 2_200.0);
    });
  }
}
