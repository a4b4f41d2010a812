package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.harness.command.SiteLinks.matches;
import static org.rumbench.runtime.Texts.inOrder;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.report.ReportPage;
import org.rumbench.report.TableExport;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The table of a stored suite in the terminal, in the report and in its exports.
@Tag("deep")
class WorkloadTableTest {
  private static final String SUITE = "src/test/resources/ycsb-suite-d7866f99.zip";

  @TempDir private Path directory;

  private StoredRun load(String archive) throws IOException {
    return Studies.complete(RunStore.load(RunArchive.unpack(Path.of(archive), directory)));
  }

  private static String export(TableExport format, StoredRun run) {
    return format.of(run, Studies.views(run));
  }

  @Test
  void theTerminalHasThreeSentencesAndThenEveryValueWithTheMarksOfItsVerdict() throws IOException {
    StoredRun run = load(SUITE);
    RunAnswer answer = WhatIf.answer(run.record(), Studies.views(run));
    String text = RunText.firstScreen(AnsweredRun.of(run));

    assertThat(answer.sentences()).hasSize(3).last().asString().contains("read p99", "bitcask (C)");
    assertThat(text.split("\n\n", -1)[0].replace('\n', ' ')).isEqualTo(answer.sentence());
    assertThat(text).containsPattern("  Load +6.28 +5.37 +\\[1.08] +1.27 +7.04\n")
        .containsPattern("  YCSB E \\(scans\\) +\\[5.62] +15.2 +cannot run +41.8 +\\[5.25]\n")
        .containsPattern("  YCSB A at 6,373 op/s +2.08 / 6.51\\? ")
        .doesNotContain("YCSB F at");
    assertThat(text.replace('\n', ' ')).contains("comes from the prepared stores").doesNotContain("Simulated");
  }

  @Test
  void theReportExplainsAMissingRowAndDeniesNoValueThatItShows() throws IOException {
    StoredRun run = load(SUITE);

    assertThat(ReportPage.render(run, Studies.views(run)))
        .contains("read latency p99 for A, synced and YCSB F (no latency phase)")
        .doesNotContain("No reads of scans");
  }

  @Test
  void eachValueHasOneVerdictInEveryOutput() throws IOException {
    assertThat(ShownVerdicts.assertOneForEachValue(AnsweredRun.of(load(SUITE)))).isGreaterThan(100);
  }

  @Test
  void noValueIsMarkedAsBestBesideABetterOneThatIsNotCompared() throws IOException {
    assertThat(RunText.firstScreen(AnsweredRun.of(load("../../results/published/ycsb-suite/measured.zip"))))
        .containsPattern("  YCSB A at 1,594 op/s +4.00 / 11.7\\? +3.85 / 10.7\\? +3.51\\*\\? / ");
  }

  @Test
  void tailsOfGetsThatMeetFewCompactionsAreNotCompared() throws IOException {
    String text = RunText.firstScreen(AnsweredRun.of(load(SUITE)));

    assertThat(text).containsPattern("  YCSB D at 12,753 op/s .*  3.24\\? / ")
        .as("without writes").containsPattern("  YCSB C at 6,375 op/s .*  1.65 / ")
        .as("on one shape of a tree").containsPattern("  YCSB E \\(scans\\) at 798 op/s .*  45.2\\? / ");
    assertThat(text.replace('\n', ' ')).containsOnlyOnce(Obstacle.FEW_COMPACTIONS.reason());
  }

  @Test
  void theReportBeginsWithTheTableAndExportsItAsASlide() throws IOException {
    StoredRun run = load(SUITE);
    ReportPage.Export figures = ReportPage.figuresWithData(run, Studies.views(run), null);

    assertThat(ReportPage.render(run, Studies.views(run)))
        .containsPattern(inOrder("id=\"answer\"", "class=\"values\"", "<b>1.08</b>", "</section>"));
    assertThat(figures.answer()).containsExactly("table.svg");
    assertThat(figures.files().get("table.svg")).contains("0 0 1280 720", "<tspan class=\"leading\">1.08<");
    assertThat(figures.files().get("table.txt")).contains("prepared stores");
  }

  /// The page's script saves every data table as CSV.
  @Test
  void theDataTableHasARowForEachValue() throws IOException {
    StoredRun run = load(SUITE);
    ValueTable table = WhatIf.answer(run.record(), Studies.views(run)).table();
    String page = ReportPage.render(run, Studies.views(run));
    String answer = page.substring(page.indexOf("id=\"answer\""), page.indexOf("</section>"));
    List<String> rows = matches("(?s)<details class=\"data\" data-name=\"table\">(.*?)</details>", answer).stream()
        .flatMap(data -> Stream.of(data.split("<tr><th scope=\"row\">")).skip(1)).toList();

    assertThat(rows).filteredOn(row -> !row.contains("<td>–<td>")).hasSize((int) table.values().count())
        .anyMatch(row -> row.matches("Load<td>bitcask<td>.*rite amplification.*, ×<td>1.08<td>best<td>"));
    assertThat(rows).anyMatch(row -> row.matches("YCSB E<td>bitcask<td>Throughput.*<td>–<td>cannot run<td>"));
  }

  @Test
  void exportsHaveTheValuesAndTheConditions() throws IOException {
    StoredRun run = load(SUITE);

    assertThat(export(TableExport.MARKDOWN, run))
        .contains("| Write amplification | Load | 6.28 | 5.37 | **1.08** | 1.27 | 7.04 |", "prepared stores");
    assertThat(export(TableExport.LATEX, run))
        .contains("Load & 6.28 & 5.37 & \\textbf{1.08} & 1.27 & 7.04 \\\\", "prepared stores");
    assertThat(export(TableExport.CSV, run)).contains("prepared stores")
        .containsPattern(",engine-write-load,×,Load,Load,bitcask,1\\.0\\d{3,},best,false,\n");
  }

  @Test
  void anyOtherAnswerHasAColumnPerMetric() throws IOException {
    assertThat(export(TableExport.MARKDOWN, load("../../results/published/quickstart.zip")))
        .contains("write amplification (per client byte) |", "\n| bitcask | ", "Rumbench run ")
        .contains("space amplification, mean (peak) |", "| **1.31** (1.76?) |");
    assertThat(export(TableExport.CSV, load("../../results/published/quickstart.zip")))
        .contains(",engine-space-mean,×,leveled,", ",engine-space-peak,×,leveled,");
  }

  @Test
  void exportsEscapeTheLabelsOfUsers() throws IOException {
    Path unpacked = load(SUITE).directory();
    Path file = unpacked.resolve(RunStore.RECORD_FILE);
    Files.writeString(file, Files.readString(file).replace("\"YCSB B\"", "\"=a|b_50% & <i>\""));
    StoredRun run = Studies.complete(RunStore.load(unpacked));

    assertThat(export(TableExport.MARKDOWN, run)).contains("| =a\\|b\\_50% \\& \\<i\\> |");
    assertThat(export(TableExport.LATEX, run)).contains("=a\\textbar{}b\\_50\\% \\& \\textless{}i\\textgreater{} & ");
    assertThat(export(TableExport.CSV, run)).contains(",'=a|b_50% & <i>,");
    assertThat(ReportPage.render(run, Studies.views(run))).doesNotContain("& <i>");
  }

  @Test
  void anUnknownFormatIsRefusedWithTheChoices() {
    StringWriter text = new StringWriter();

    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), "results", "show", directory.toString(),
        "--format=pdf")).isNotZero();
    assertThat(text.toString()).contains("choose markdown, csv or latex");
  }
}
