package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The table of workloads, from the command line to its text and its slide: small, and with two designs.
@Tag("deep")
class YcsbSuiteRunTest {
  @TempDir private Path directory;

  private static void command(String... arguments) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), arguments)).as("%s", text).isZero();
  }

  @Test
  void theSuiteAnswersWithItsTable() throws IOException {
    Path run = directory.resolve("run");
    command("run", "../../workloads/experiments/ycsb-suite.yaml", "--out", run.toString(),
        "--set=engines=leveled,bitcask", "--set=points=load,a,c", "--set=workload.records=2000",
        "--set=memory.budgetMiB=1", "--set=run.seconds=3");
    command("verify", run.toString());
    command("report", run.toString(), "--figures", directory.resolve("figures").toString());

    String text = RunText.firstScreen(AnsweredRun.of(RunStore.load(run)));
    assertThat(text)
        .containsPattern("Write amplification\n  Load .*\n  Updates \\(A\\) .*\nSpace amplification, mean")
        .containsPattern("Throughput, op/s.*\n  Load .*\n  YCSB A .*\n  YCSB C ")
        .containsPattern("p99.9, ms\n  YCSB A at [\\d,]+ op/s, p99 ");
    assertThat(text.replace('\n', ' ')).doesNotContain("from a fresh load");
    assertThat(text.replace('\n', ' '))
        .contains("modelled device cloud", "read quorum 2, write quorum 2", "updates are blind");
    assertThat(text).doesNotContainPattern("\\d\\*");
    assertThat(Files.readString(directory.resolve("figures/table.svg"))).contains("0 0 1280 720", "Simulated");
  }

  /// Nightly, because `OwnSuiteTest` also runs a suite with a named design.
  @Test
  @Tag("nightly")
  void aNamedDesignIsAColumnWithTheValuesOfItsBaseUnlessItHasOptions() throws IOException {
    Path run = directory.resolve("run");
    command("run", "../../workloads/experiments/ycsb-suite.yaml", "--out", run.toString(),
        "--engines=wisckey,same,lazy-gc", "--set=engine.same.design=wisckey", "--set=engine.lazy-gc.design=wisckey",
        "--set=engine.lazy-gc.collectDeadShare=0.4", "--set=points=a", "--set=workload.records=2000",
        "--set=memory.budgetMiB=1", "--set=run.seconds=1");
    command("verify", run.toString());

    StoredRun stored = RunStore.load(run);
    List<Value> values = RunAnswer.of(stored.record(), List.of()).table().values().toList();
    assertThat(numbers(values, "same")).isEqualTo(numbers(values, "wisckey"));
    assertThat(numbers(values, "lazy-gc")).hasSameSizeAs(numbers(values, "wisckey"))
        .isNotEqualTo(numbers(values, "wisckey"));
    assertThat(RunText.firstScreen(AnsweredRun.of(stored))).containsPattern("( +tree is cached){3}");
  }

  @Test
  void theBaseOfANameCannotBeSwept() {
    assertThat(AdviseOutput.output(2,
        "run ../../workloads/experiments/tour.yaml --engines x --sweep engine.x.design=wisckey,leveled --plan"))
        .contains("engine.x.design cannot be swept").hasLineCount(1);
  }

  private static List<Double> numbers(List<Value> values, String design) {
    return values.stream().filter(value -> value.design().equals(design)).map(Value::median).toList();
  }

  @Test
  void aSweepOfWorkloadsStatesNoTrendAndProposesNoOverwritesForAGrowingStore() throws IOException {
    Path run = directory.resolve("run");
    command("run", "../../workloads/experiments/tour.yaml", "--out", run.toString(), "--sweep=workload=a,d",
        "--set=engines=leveled,bitcask", "--set=workload.records=3000", "--set=workload.overwrites=1");

    StoredRun stored = Studies.complete(RunStore.load(run));
    RunAnswer answer = WhatIf.answer(stored.record(), Studies.views(stored));
    assertThat(answer.sentences()).allMatch(sentence -> sentence.startsWith("Best value in "));
    assertThat(RunText.firstScreen(AnsweredRun.of(stored)))
        .containsPattern("Write amplification\n  YCSB A .*\n  YCSB D ")
        .doesNotContain("Throughput, op/s");
    assertThat(answer.warnings()).isNotEmpty()
        .noneMatch(warning -> warning.remedy().settings().containsKey("workload.overwrites"));
    assertThat(NextStep.alternatives(stored.record(), answer)).noneMatch(line -> line.contains("workload.overwrites="));
  }
}
