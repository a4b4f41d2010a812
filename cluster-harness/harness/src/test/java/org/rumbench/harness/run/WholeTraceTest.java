package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunStore;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// A trace is replayed whole, or the run says how much of it was.
@Tag("deep")
class WholeTraceTest {
  private static final Home HOME = new Home(Path.of("../..").toAbsolutePath().normalize());

  private final Path directory;
  private final Path halves;
  private Consumer<ExperimentRun> afterLoad = _ -> {};
  private String printed = "";
  private String report = "";
  private int runs;

  /// 1,200 puts in 3 s, then as many gets.
  WholeTraceTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    halves = directory.resolve("halves.trace");
    SplittableRandom random = new SplittableRandom(1);
    try (OutputStream out = Files.newOutputStream(halves)) {
      var writer = new TraceWriter(out, "csv", 1);
      for (int i = 0; i < 2_400; i++) {
        boolean isPut = i < 1_200;
        int key = writer.key(Integer.toString(1_000 + (isPut ? i % 400 : random.nextInt(400))).getBytes(UTF_8), 4);
        writer.append(i * 2_500L, isPut ? TraceOperation.PUT : TraceOperation.GET, key, isPut ? 100 : 0, 0);
      }
      writer.finish(1, Map.of(), Map.of());
    }
  }

  private Map<String, String> given(String settings) {
    Map<String, String> given = new TreeMap<>(Map.of(
        "workload.trace", halves.toString(), "target", "simulated", "cluster.nodes", "1", "engines", "bitcask"));
    for (String each : settings.split(" ", -1)) {
      given.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    given.values().removeIf(String::isEmpty);
    return given;
  }

  private List<Cell> run(String experiment, String settings, int status) throws IOException, InterruptedException {
    Path out = directory.resolve("run" + runs++);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ExperimentRun[] run = new ExperimentRun[1];
    run[0] = new ExperimentRun(HOME, "test", new PrintStream(bytes, true, UTF_8) {
      @Override
      public void println(String line) {
        super.println(line);
        if (line.strip().startsWith(Phase.LOAD + " ")) {
          afterLoad.accept(run[0]);
        }
      }
    });
    run[0].setBrief(status != ExperimentRun.INTERRUPTED); // Only the details have the line of the load.
    assertThat(run[0].run(experiment, given(settings), out)).as(() -> bytes.toString(UTF_8)).isEqualTo(status);
    printed = bytes.toString(UTF_8).replaceAll("\\s+", " ");
    report = Files.readString(out.resolve(RunStore.REPORT_FILE));
    return RunStore.load(out).record().cells();
  }

  /// The line of warnings is part of the first screen, and what it folds away is not.
  private void assertSaid(String words) {
    assertThat(printed.replace('\n', ' ')).contains(words);
    assertThat(report.lines().filter(line -> line.contains("class=\"warnings\"")))
        .anyMatch(line -> line.contains(words));
  }

  @Test
  void aRunWithoutAnExperimentIssuesTheOperationsOfReplay() throws IOException, InterruptedException {
    Cell replayed = run("replay", "floor=false", ExperimentRun.FINE).getFirst();
    Cell adHoc = run(AdHocExperiment.NAME, "floor=false", ExperimentRun.FINE).getFirst();

    assertThat(adHoc.phases()).map(Phase::name).containsExactly(Phase.LOAD, Phase.RUN);
    assertThat(adHoc.phases().getLast().operations()).hasSize(2).allMatch(count -> count.ok() == 1_200);
    // In virtual time, equal latencies and bytes take equal operations at equal times.
    assertThat(adHoc).isEqualTo(replayed);
    assertThat(printed + report).doesNotContain("operations of the trace", "end the trace early");
  }

  @Test
  void itPlansTheCellsOfReplayAndNamesWhatHasNoEffect() {
    PlannedRun replay = PlannedRun.of("replay", HOME.experiments(), given("target= engines="));

    assertThat(PlannedRun.of(AdHocExperiment.NAME, HOME.experiments(), given("target= engines=")).plan().cells())
        .isEqualTo(replay.plan().cells());
    assertThat(PlannedRun.of(AdHocExperiment.NAME, HOME.experiments(), given("workload.dataBytes=20MB"))
        .plan().notices()).containsExactly("workload.dataBytes has no effect: a trace is replayed");
    assertThatThrownBy(() -> PlannedRun.of(AdHocExperiment.NAME, HOME.experiments(), given("max.seconds=1")))
        .isInstanceOf(UserException.class).hasMessageContaining("max.seconds");
  }

  @Test
  void aTimeLimitIsNamed() throws IOException, InterruptedException {
    run(AdHocExperiment.NAME, "run.seconds=2", ExperimentRun.FINE);

    assertThat(printed).contains("notice: run.seconds may end the trace early");
    assertSaid("bitcask replayed 800 of 2,400 operations of the trace");
  }

  @Test
  void anOperationLimitIsNamed() throws IOException, InterruptedException {
    run("replay", "run.operations=1000 engines=bitcask,leveled", ExperimentRun.FINE);

    assertSaid("each design replayed 1,000 of 2,400");
  }

  @Test
  void unequalReplaysGetNoVerdict() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("cut.yaml"), """
        designs: [leveled, bitcask]
        points:
          whole: {settings: {run.operations: 2400}}
          cut: {settings: {run.operations: 1000}}
        phases: [{name: run, arrival: recorded}]
        """);
    run(file.toString(), "engines=", ExperimentRun.FINE);
    List<CellSummary> all = CellSummary.of(RunStore.load(directory.resolve("run0")).record());

    assertThat(PairVerdict.of(Metric.ENGINE_WRITE, all.get(0), all.get(1)).words()).doesNotContain("unequal parts");
    assertThat(PairVerdict.of(Metric.ENGINE_WRITE, all.get(0), all.get(2)).words()).contains("unequal parts");
  }

  @Test
  void anInterruptIsNamed() throws IOException, InterruptedException {
    afterLoad = ExperimentRun::interrupt;
    Cell cell = run("replay", "target=engine cluster.nodes= workload.traceSpeed=0.01", ExperimentRun.INTERRUPTED)
        .getFirst();

    assertSaid("bitcask replayed " + cell.phase(Phase.RUN).map(Phase::okOperations).orElse(0L) + " of 2,400");
  }

  @Test
  void aFailureIsNamed() throws IOException, InterruptedException {
    run("replay", "target=engine cluster.nodes= data.limitMiB=1 run.arrival=closed", ExperimentRun.FAILED);

    assertSaid("bitcask replayed 0 of 2,400");
  }

  @Test
  void eachTraceOfASweepHasItsOwnLength() throws IOException, InterruptedException {
    TestTraces.write(directory.resolve("short.trace"), 1, 0);
    Path file = Files.writeString(directory.resolve("both.yaml"), Files.readString(
        HOME.experiments().resolve("replay.yaml")) + "sweep: {workload.trace: [short.trace, halves.trace]}");
    run(file.toString(), "workload.trace= run.operations=500", ExperimentRun.FINE);

    assertSaid("bitcask (halves.trace) replayed 500 of 2,400");
    assertThat(printed).doesNotContain(" of 401");
  }
}
