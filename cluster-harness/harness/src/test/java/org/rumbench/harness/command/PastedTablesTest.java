package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.report.ReportPage;
import org.rumbench.report.TableExport;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;
import org.rumbench.runtime.Seeds;

/// A table that leaves its report keeps its verdicts, states the conditions of its cells, and fits a page.
@Tag("deep")
class PastedTablesTest {
  private static final String LABELS = """
      name: skew_&_size
      question: What do θ and 50% reads cost at R+W>N?
      designs: [leveled, bitcask]
      settings:
        target: simulated
        device: gp3
        device.readIops: 500
        workload: {records: 1000, overwrites: 2}
        memory.budgetMiB: 1
        floor: false
      phases: []
      points:
        p1: {settings: {workload.spec: a}}
        p2: {settings: {workload.spec: f, cluster.level: one, cpu.taskMicros: 20}}
        p3: {settings: {workload.spec: b, cluster: {replicas: 1, readQuorum: 1, writeQuorum: 1}, device: hdd}}
      labels:
        p1: "50% get | put_all, θ=0.99"
        p2: "R&D #2 {rmw} ≤ 5 μs ~ $x^2$"
        p3: "=95/5, \\"hot\\" <b>"
      """;
  private static final Path PDFLATEX = Path.of("/usr/bin/pdflatex");
  /// The text of a page of the class `article`.
  private static final double PAGE_MILLIMETRES = 193;

  @TempDir
  private static Path shared = Path.of(".");
  private static AnsweredRun labelled;

  @TempDir
  private Path directory;

  @BeforeAll
  static void run() throws IOException {
    Path file = Files.writeString(shared.resolve("labels.yaml"), LABELS);
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true), "run", file.toString(), "--out",
        shared.resolve("run").toString(), "--zipf=0.8", "--set=engine.leveled.compression=zstd");
    assertThat(status).as("%s", told).isZero();
    labelled = AnsweredRun.of(RunStore.load(shared.resolve("run")));
  }

  private AnsweredRun load(String name) throws IOException {
    Path archive = Path.of("../../results/published", name + ".zip");
    return name.equals("labels") ? labelled : AnsweredRun.of(RunStore.load(RunArchive.unpack(archive, directory)));
  }

  private static String export(TableExport format, AnsweredRun run) {
    return format.of(run.completed(), run.studies());
  }

  @Test
  void theConditionsNameWhatDiffersBetweenRowsAndWhatTheUserChanged() {
    Stream<String> exports = Stream.of(TableExport.values()).map(format -> export(format, labelled));
    assertThat(Stream.concat(exports, Stream.of(RunText.firstScreen(labelled)))).allSatisfy(text ->
        assertThat(text.replace('\n', ' '))
            .containsPattern("replication factor 3, read quorum 2, write quorum 2, modelled device \\w+ for '50")
            .containsPattern("read quorum 1, write quorum 1, modelled device \\w+ for R")
            .contains("replication factor 1, read quorum 1, write quorum 1, modelled device hdd for '=95/5")
            .contains("cpu.taskMicros=20 for R")
            .containsOnlyOnce("workload.zipf=0.8")
            .containsOnlyOnce("device.readIops=500")
            .containsOnlyOnce("engine.leveled.compression=zstd"));
  }

  @Test
  void eachValueOfAGeneratedRunHasOneVerdict() throws IOException {
    assertThat(labelled.answer().table().hasDesignsAcross()).as("a table of workloads").isTrue();
    assertThat(ShownVerdicts.assertOneForEachValue(labelled)).isPositive();
    List<String> designs = List.of("leveled", "tiered", "bitcask", "wisckey");
    for (long seed : Seeds.of(20).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      List<String> sizes = List.of("100", "1000").subList(0, 2 * random.nextInt(2));
      RunFixture.Plan plan = new RunFixture.Plan("seed-" + seed, seed, designs.subList(0, random.nextInt(2, 5)),
          sizes.isEmpty() ? "" : "workload.valueBytes", sizes, random.nextInt(1, 7), 4, 60,
          random.nextBoolean() ? "tiered" : "", "");
      AnsweredRun run = AnsweredRun.of(RunFixture.write(new RunStore(directory), plan));
      assertThat(ShownVerdicts.assertOneForEachValue(run)).as("seed %d", seed).isPositive();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"quickstart", "ycsb-suite", "ycsb-suite/measured", "labels"})
  void latexFitsAPageOfOneColumnOrOfTwo(String name) throws IOException, InterruptedException {
    Host.assume(Files.isExecutable(PDFLATEX), "pdflatex");
    String tables = export(TableExport.LATEX, load(name));
    assertThat(tables).contains("\\begin{tabular}").doesNotContain("resizebox", "scalebox", "adjustbox", "\\tiny");
    for (String columns : List.of("onecolumn", "twocolumn")) {
      Files.writeString(directory.resolve("paper.tex"),
          "\\documentclass[" + columns + "]{article}\n\\begin{document}\nText.\n\n" + tables + "\\end{document}\n");
      Process tex = new ProcessBuilder(PDFLATEX.toString(), "-interaction=batchmode", "-no-shell-escape", "paper.tex")
          .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
      int status = tex.waitFor();
      assertThat(Files.readString(directory.resolve("paper.log"), ISO_8859_1)).as(columns)
          .contains("Output written").doesNotContain("\n!", "Overfull", "Float too large", "Missing character");
      assertThat(status).isZero();
    }
  }

  @Test
  void aPeakThatIsNotComparedIsFlaggedEverywhereWithItsReason() throws IOException {
    AnsweredRun run = load("quickstart");
    assertThat(RunText.firstScreen(run)).containsIgnoringWhitespaces("1.76?", "? needs more repeats.");
    assertThat(List.of(RunText.render(run), export(TableExport.MARKDOWN, run),
        ReportPage.render(run.completed(), run.studies()))).allSatisfy(text -> assertThat(text.replace('\n', ' '))
            .contains("1.76?", "Peaks with ? are not compared: it takes 5 repeats"));
  }

  @Test
  void theCardOfAMetricNamesItsWorkloadsOnceAndExplainsAMissingRow() throws IOException {
    Path archive = Path.of("src/test/resources/golden/packed-suite-v1.zip");
    AnsweredRun run = AnsweredRun.of(RunStore.load(RunArchive.unpack(archive, directory)));
    assertThat(ReportPage.figuresWithData(run.completed(), run.studies(), null).files().get("card-engine-write.txt"))
        .contains("Based on YCSB A, B, D, E and F.", "write amplification for YCSB C (no writes)")
        .doesNotContain("Only YCSB");
    assertThat(export(TableExport.MARKDOWN, run)).containsOnlyOnce("happen to meet");
  }

  @Test
  void aPercentileOfAStudyThatHasTooFewSamplesSaysSo() throws IOException {
    assertThat(export(TableExport.MARKDOWN, load("rebuild"))).contains("| few samples |")
        .doesNotContain("| not measured |");
  }

  @Test
  void latexHasTheDesignsAsColumnsAndTheSignsAsCommands() throws IOException {
    assertThat(export(TableExport.LATEX, labelled)).contains(" & leveled & bitcask \\\\", "$\\theta$=0.99", "$\\leq$");
    assertThat(export(TableExport.LATEX, load("quickstart")))
        .contains(" & leveled & size-tiered & bitcask & wisckey & no-op \\\\");
  }

  @ParameterizedTest
  @ValueSource(strings = {"quickstart", "ycsb-suite"})
  void theFiguresThatAnswerFitAPage(String name) throws IOException {
    AnsweredRun run = load(name);
    ReportPage.Export figures = ReportPage.figuresWithData(run.completed(), run.studies(), ColumnWidth.parse("85mm"));
    Pattern size = Pattern.compile("width=\"85mm\" height=\"([\\d.]+)mm\"");
    assertThat(figures.answer()).isNotEmpty().allSatisfy(file -> assertThat(
        size.matcher(figures.files().getOrDefault(file, "")).results().map(each -> Double.valueOf(each.group(1))))
        .as(file).singleElement().matches(height -> height <= PAGE_MILLIMETRES));
  }
}
