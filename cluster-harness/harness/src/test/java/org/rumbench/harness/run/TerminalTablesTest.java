package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Experiment;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Goal: the terminal claims no more than the report. Method: an invented run with one overloaded design.
class TerminalTablesTest {
  @TempDir private Path root;

  private RunRecord run(int repeats) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(root), new RunFixture.Plan("r" + repeats, 5,
        List.of("leveled", "tiered"), "", List.of(), repeats, 4, 10_500, "tiered", "")).record();
    List<Goal> goals = List.of(
        new Goal("read tail", null, List.of("leveled", "tiered"), null, null, GoalFigure.RESPONSE_P999, Phase.RUN,
            "READ", false, null, 1e12));
    Experiment asked = new Experiment("r", "", "", run.experiment().designs(), List.of(), repeats, null, goals, null, null, "");
    return RunRecord.sealed(run.id(), run.provenance(), asked, run.floor(), run.cells());
  }

  @Test
  void responseTimesOfOverloadedCellsStandInBrackets() throws IOException {
    String table = SummaryTable.render(run(1));
    assertThat(line(table, "leveled_r1")).doesNotContain("(");
    assertThat(line(table, "tiered_r1")).containsPattern("(\\([0-9.]+ (us|ms|s)\\) +){4}");
    assertThat(table).contains("in brackets: response times of an overloaded cell");
  }

  @Test
  void staleReadsHaveAColumnWhereThereAreAny() throws IOException {
    String table = SummaryTable.render(run(1));
    assertThat(line(table, "cell")).containsPattern("memory +stale reads +marks");
    assertThat(line(table, "leveled_r1")).containsPattern("[0-9.]+ +0\\.[0-9]+ %$");
    assertThat(table).contains("stale reads: share of reads that missed").doesNotContain("without log");
  }

  /// A phase by any name has its line, and no other phase stands in for `run`.
  @Test
  void phasesHaveLinesOfTheirOwnName() throws IOException {
    String table = SummaryTable.render(RunFixture.withPhase(run(1), "rush"));
    assertThat(line(table, "leveled_r1  rush")).containsPattern("rush +[0-9,]+( +[0-9.]+ (us|ms)){8}$");
    assertThat(line(table, "leveled_r1 ")).doesNotContain(" us").doesNotContain(" ms");
    assertThat(SummaryTable.render(run(2))).doesNotContain("cell       phase");
  }

  @Test
  void goalsSayWhatTheyRestOn() throws IOException {
    String few = GoalTable.render(run(5));
    assertThat(line(few, "read tail  leveled")).contains(" range ").endsWith("met?");
    assertThat(line(few, "read tail  tiered")).endsWith("not measured: overloaded");
    assertThat(few).doesNotContain("95 %");
    assertThat(line(GoalTable.render(run(6)), "read tail  leveled")).contains(" 96.8 % interval ").endsWith(" met");
  }

  private static String line(String table, String begin) {
    return table.lines().filter(line -> line.startsWith(begin)).findFirst().orElseThrow().stripTrailing();
  }
}
