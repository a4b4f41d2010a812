package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.recorded.RecordedPlan;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Experiment;
import org.rumbench.result.PlanFacts;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// A new record gives the same answer from its [PlanFacts] as from the lines of its plan.
@Tag("deep")
class PlanFactsTest {
  private static final Home HOME = new Home(Path.of("../..").toAbsolutePath().normalize());

  private final Path directory;

  PlanFactsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void twoTracesGiveTheSameAnswerWithAndWithoutTheFacts() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("two.yaml"), """
        designs: [leveled, bitcask]
        points:
          whole: {settings: {workload.trace: %s}}
          cut: {settings: {workload.trace: %s, run.operations: 100}}
        phases: [{name: run, arrival: recorded}]
        """.formatted(trace(200, Map.of()), trace(300, Map.of("warning: no sizes: all are assumed", 1L))));
    RunRecord run = run(file, Map.of("target", "simulated", "cluster.nodes", "1"));
    RunRecord withLines = with(run, run.experiment().plan(), null);
    RunRecord withFacts = with(run, null, run.experiment().planFacts());

    assertThat(Warning.line(RunAnswer.of(run, List.of()).warnings()))
        .contains("replayed 100 of 300 operations", "does not follow its source at cut: no sizes: all are assumed")
        .doesNotContain("of 200");
    assertThat(RecordedPlan.facts(withLines)).usingRecursiveComparison().ignoringFields("setups")
        .isEqualTo(run.experiment().planFacts());
    assertThat(List.of(withLines, withFacts)).map(PlanFactsTest::answer).containsOnly(answer(run));
  }

  @Test
  void aRerunHasTheSameHistoryWithAndWithoutTheFacts() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("one.yaml"), """
        designs: [leveled]
        settings: {floor: false, workload: {records: 100, overwrites: 0}}
        phases: [{name: run, arrival: uniform, rate: 100, seconds: 1}]
        """);
    run(file, Map.of("target", "simulated", "cluster.nodes", "1"));
    new ExperimentRun(HOME, "test", new PrintStream(OutputStream.nullOutputStream(), true, UTF_8))
        .rerun(directory.resolve("run"), null, Map.of(), directory.resolve("again"));
    RunRecord again = RunStore.load(directory.resolve("again")).record();

    assertThat(RecordedPlan.facts(again).history()).hasSize(1);
    assertThat(RecordedPlan.facts(with(again, again.experiment().plan(), null))).usingRecursiveComparison()
        .ignoringFields("setups").isEqualTo(RecordedPlan.facts(again));
  }

  private Path trace(int operations, Map<String, Long> notes) throws IOException {
    Path file = directory.resolve(operations + ".trace");
    try (OutputStream out = Files.newOutputStream(file)) {
      var writer = new TraceWriter(out, "csv", 1);
      for (int i = 0; i < operations; i++) {
        int key = writer.key(Integer.toString(1_000 + i % 50).getBytes(UTF_8), 4);
        writer.append(i * 2_500L, TraceOperation.PUT, key, 100, 0);
      }
      writer.finish(1, Map.of(), notes);
    }
    return file;
  }

  private RunRecord run(Path file, Map<String, String> given) throws IOException, InterruptedException {
    Path out = directory.resolve("run");
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    assertThat(new ExperimentRun(HOME, "test", terminal).run(file.toString(), given, out))
        .isEqualTo(ExperimentRun.FINE);
    return RunStore.load(out).record();
  }

  private static RunRecord with(RunRecord run, @Nullable List<String> lines, @Nullable PlanFacts facts) {
    Experiment of = run.experiment();
    Experiment changed = new Experiment(of.name(), of.question(), of.description(), of.designs(), of.sweepKeys(),
        of.repeats(), of.against(), of.goals(), of.figures(), of.answer(), of.labels(), of.timings(), lines,
        of.replacements(), of.plannedCells(), facts, "");
    return RunRecord.sealed(run.id(), run.provenance(), changed, run.floor(), run.cells());
  }

  private static List<Object> answer(RunRecord run) {
    RunAnswer answer = RunAnswer.of(run, List.of());
    return List.of(answer.sentence(), answer.details(), answer.warnings(), answer.table().rows(),
        answer.table().notes());
  }
}
