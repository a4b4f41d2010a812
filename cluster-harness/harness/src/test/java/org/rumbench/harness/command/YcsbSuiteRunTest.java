package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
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
