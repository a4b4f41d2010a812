package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.DetailTables;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.Cell;
import org.rumbench.result.Experiment;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Goal: the terminal claims no more than the report. Method: an invented run with one overloaded design.
class TerminalTablesTest {
  @TempDir private Path root;

  private RunRecord run(int repeats) throws IOException {
    return run(repeats, true);
  }

  /// A p99.9 needs 10,000 samples.
  private RunRecord run(int repeats, boolean ofTails) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(root), new RunFixture.Plan("r" + repeats, 5,
        List.of("leveled", "tiered"), "", List.of(), repeats, 4, ofTails ? 10_500 : 300, "tiered", "")).record();
    List<Goal> goals = List.of(
        new Goal("read tail", null, List.of("leveled", "tiered"), null, null, GoalFigure.RESPONSE_P999, Phase.RUN,
            "READ", false, null, 1e12));
    Experiment asked = new Experiment("r", "", "", run.experiment().designs(), List.of(), repeats, null, goals, null, null, "");
    return RunRecord.sealed(run.id(), run.provenance(), asked, run.floor(), run.cells());
  }

  @Test
  void anOverloadedCellHasNoResponseTimesAndSaysWhy() throws IOException {
    String table = table(run(1), "Throughput and latency");

    assertThat(table.lines()).filteredOn(line -> line.startsWith("leveled")).noneMatch(line -> line.contains("rate"));
    assertThat(table).containsPattern("(?m)^tiered .* rate too high").contains("* OVERLOADED: tiered_r1");
  }

  @Test
  void theLegendSaysWhereThePeakCoversTheTimedPhases() throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-simulation-v1.zip"), root);

    assertThat(table(RunStore.load(run).record(), "Amplification").replace('\n', ' '))
        .contains("the peak covers all phases after loading;");
  }

  @Test
  void repeatsAreOneRowWithItsInterval() throws IOException {
    String table = table(run(7, false), "Throughput");
    assertThat(line(table, "leveled ")).containsPattern("[0-9,]+ \\([0-9,]+ to [0-9,]+\\)");
    assertThat(table).contains("with their 98.4 % interval").doesNotContainPattern("(?m)^leveled_r");
    assertThat(table.lines()).allMatch(line -> line.length() <= RunText.COLUMNS);
  }

  @Test
  void aMedianOfFewerRepeatsSaysHowMany() throws IOException {
    RunRecord run = run(7, false);
    List<Mark> failed = List.of(new Mark(MarkKind.FAILED, "planted"));
    List<Cell> cells =
        run.cells().stream().map(cell -> cell.id().equals("leveled_r3") ? cell.withMarks(failed) : cell).toList();
    String table = DetailText.render(
        RunRecord.sealed(run.id(), run.provenance(), run.experiment(), run.floor(), cells));

    assertThat(line(table, "leveled ")).contains(", 6 of 7 repeats)");
    assertThat(line(DetailText.render(run), "leveled ")).doesNotContain(" of 7");
  }

  @Test
  void staleReadsHaveAColumnWhereThereAreAny() throws IOException {
    String table = DetailText.render(run(1));
    assertThat(table).containsPattern("not errors\n +stale reads.*\n +%.*\nleveled +[01]\\.[0-9]+");
    assertThat(table.replace('\n', ' ')).contains("missed a write").doesNotContain("without WAL");
  }

  /// A phase by any name has its table, and no other phase stands in for `run`.
  @Test
  void phasesHaveTablesOfTheirOwnName() throws IOException {
    RunRecord run = RunFixture.withPhase(run(1), "rush");
    assertThat(line(table(run, "Phase rush"), "leveled")).matches("leveled +[0-9,]+( +[0-9.]+){7}");
    assertThat(table(run, "Phase rush")).contains("offered rate", "update max").doesNotContain("throughput");
    assertThat(table(run, "Throughput")).contains("CPU per op").doesNotContain("p99");
    assertThat(DetailText.render(run(2, false))).doesNotContain("Phase ");
  }

  @Test
  void goalsSayWhatTheyRestOn() throws IOException {
    String few = GoalTable.render(run(6));
    assertThat(line(few, "read tail  leveled")).contains(" met, uncertain ");
    assertThat(line(few, "read tail  tiered")).contains("not measured: overloaded");
    assertThat(few).containsPattern("read tail  leveled +range ").doesNotContain("95 %");
    assertThat(GoalTable.render(run(7))).contains(" 98.4 % interval ").containsPattern("read tail  leveled .* met\\s");
  }

  @Test
  void fits120ColumnsAndFlagsOnlyAffectedValues() throws IOException {
    RunRecord run = run(1);
    List<Cell> cells = run.cells().stream().map(cell -> cell.withMarks(
        List.of(new Mark(MarkKind.DISTURBED, "phase max: busy"), new Mark(MarkKind.NOT_STEADY, "rate of phase max: up"))))
        .toList();
    String text = RunText.render(AnsweredRun.of(new StoredRun(root,
        RunRecord.sealed(run.id(), run.provenance(), run.experiment(), run.floor(), cells), List.of())));
    assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
    assertThat(text).containsOnlyOnce("\nGoals: 2 met").contains("memory: peak of a node", "per key", "Data: ");
    assertThat(text.substring(0, text.indexOf("Consistency anomalies")))
        .containsOnlyOnce("* DISTURBED: leveled_r1, tiered_r1");
    assertThat(line(text.substring(text.indexOf("Throughput and latency")), "leveled"))
        .matches("leveled +[0-9,]+\\*( +[0-9.]+\\*){2}[^*]+");
  }

  @Test
  void showsEveryHeadlineMetricOfTheExperiment() throws IOException {
    RunRecord run = run(1);
    Experiment of = run.experiment();
    String text = DetailText.render(new RunRecord(1, run.id(), run.provenance(), new Experiment(of.name(), "", "",
        of.designs(), of.sweepKeys(), 1, null, null, List.of("engine-write", "filters-probed"), List.of(), ""),
        run.floor(), run.cells(), ""));
    assertThat(text).containsPattern("filters probed per get *\n.*\nleveled .* 2\n")
        .doesNotContain("engine-write", "filters-probed");
  }

  private static String table(RunRecord run, String title) {
    return new DetailTables(new Rivals(run, Rivals.Kind.NONE)).all().stream()
        .filter(each -> each.title().startsWith(title)).map(DetailText::render).findFirst().orElseThrow();
  }

  private static String line(String table, String begin) {
    return table.lines().filter(line -> line.startsWith(begin)).findFirst().orElseThrow().stripTrailing();
  }
}
