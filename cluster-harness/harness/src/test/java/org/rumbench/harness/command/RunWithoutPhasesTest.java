package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.AgedStore;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// An experiment that only counts, from its file to every output.
class RunWithoutPhasesTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      answer: {metrics: [engine-write], compare: sweep}
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 500, update: whole-record}
        engine.leveled: {memtableBytes: 32k, compactionBytesPerSecond: 100m}
      phases: []
      sweep: {workload.zipf: [0, 1.2]}
      """;

  @TempDir private Path directory;

  private static String command(int status, String... arguments) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), arguments)).as("%s", text).isEqualTo(status);
    return text.toString();
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("counts.yaml"), text).toString();
  }

  @Test
  @Tag("deep")
  void everyOutputHasItsCounts() throws IOException {
    Path run = directory.resolve("run");
    command(0, "run", file(EXPERIMENT), "--out", run.toString());

    RunRecord record = RunStore.load(run).record();
    assertThat(record.experiment().showsTimings()).isFalse();
    assertThat(record.cells()).hasSize(4).allSatisfy(cell -> {
      assertThat(cell.phases()).map(Phase::name).containsExactly(Phase.LOAD, Phase.WARM_UP);
      assertThat(Metric.ENGINE_WRITE.of(cell).orElseThrow()).isGreaterThan(1);
      assertThat(cell.hasMark(MarkKind.NO_BACKGROUND)).isFalse();
      assertThat(AgedStore.isAgeing(cell)).as("the outputs omit a cell that ages a store for others").isFalse();
    });
    assertThat(RunText.firstScreen(AnsweredRun.of(RunStore.load(run)))).contains("writes the least at every point");
    assertThat(RunComparison.of(record, record).isOfOneExperiment()).isTrue();
    command(0, "results", "show", run.toString(), "--details");
    command(0, "compare", run.toString(), run.toString());
    command(0, "verify", run.toString());
    assertThat(run.resolve("summary.csv")).content(StandardCharsets.UTF_8).contains("engine-write");
    assertThat(run.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8).contains("Write amplification");
  }

  @Test
  @Tag("deep")
  void aRunThatOnlyLoadsIsSound() throws IOException {
    Path run = directory.resolve("run");
    command(0, "run", file(EXPERIMENT), "--engines=leveled", "--set=workload.overwrites=0", "--out", run.toString());

    assertThat(RunStore.load(run).record().cells()).isNotEmpty()
        .allMatch(cell -> cell.phases().size() == 1 && Metric.ENGINE_WRITE_LOAD.of(cell).isPresent());
    command(0, "verify", run.toString());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      workload.trace=any.trace                  | workload.trace
      faults=kill node=0 at=1 for=1             | faults
      membership=join at=1                      | membership
      frontier=true                             | frontier
      reads.report=true                         | reads.report
      backlog.report=true                       | backlog
      flash.capacityMiB=256                     | flash.capacityMiB
      expiry.timeline=true                      | expiry.timeline
      """)
  void whatNeedsAPhaseIsRefused(String setting, String name) throws IOException {
    assertThat(command(2, "run", file(EXPERIMENT), "--plan", "--set", setting))
        .contains(name, "needs a measured phase");
  }

  @Test
  void noAdviceNamesAPhase() throws IOException {
    Path workload = Files.writeString(directory.resolve("deletes"), """
        operationcount=10
        readproportion=0.1
        updateproportion=0
        deleteproportion=0.9
        """);
    ExperimentFile experiment = ExperimentFile.find(file("phases: []"), directory);
    ExperimentPlan plan = ExperimentPlan.of(experiment, Map.of("workload.spec", workload.toString()), Engines.all());

    assertThat(String.join("\n", PlanText.lines(plan)))
        .containsIgnoringWhitespaces("operationcount has no effect here", "set workload.countedOperations")
        .doesNotContain(".operations");
  }
}
