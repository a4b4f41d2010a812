package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// `run --sweep` and the options that it names, through the command line.
class SweepCommandTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {spec: a, records: 300, overwrites: 1}
        jvm: {heapMiB: 128, compiler: c1}
        max.operations: 100
      phases: [max]
      figures: [engine-write]
      """;

  private static String output(int status, String line) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), line.split(" ", -1))).as("%s: %s", line, text)
        .isEqualTo(status);
    return text.toString();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      --sweep valuebytes=1,2                                | did you mean value-bytes?
      --sweep value-bytes=100,big                           | 'big' is not a size
      --sweep threads=1,many                                | --sweep threads
      --sweep threads=4                                     | two or more values
      --sweep threads                                       | write it as NAME=A,B,C
      --sweep threads=1,2 --sweep threads=3,4               | is given twice
      --sweep value-bytes=1000,1kB                          | would run the same
      --sweep value-bytes=100,200 --value-bytes 100         | another option sets workload.ycsb.fieldlength
      --sweep workload.records=100,200 --data 20MB          | --sweep workload.records
      --sweep data=10MB,20MB --set workload.records=500     | --sweep data
      --sweep engine.bitcask.segmentBytes=1m,2m --engines leveled | would have no effect
      --sweep engines=leveled,bitcask                       | cannot vary within a run
      --sweep threads=1,2 --what-if                         | leave one out
      --value-bytes 100,1000                                | write --sweep value-bytes=100,1000
      --set engine.leveled.levelMultiplier=4,8              | write --sweep engine.leveled.levelMultiplier=4,8
      --set workload.ycsb.fieldlength=100,1000              | write --sweep workload.ycsb.fieldlength=100,1000
      --value-bytes 1,000                                   | without commas
      --sweep value-bytes=512,1,024                         | write each number without commas
      --sweep compression=none,lz4,zstd                     | a codec is the setting engine.*.compression
      --sweep memory=0,8                                    | no point of a curve
      --memory 64000000                                     | add a unit
      --memory 4MB                                          | not a whole number of MiB
      --rate 1000                                           | --rate: this experiment has no latency phase
      """)
  void aMistakeGetsOneLine(String arguments, String message) {
    assertThat(output(2, "run " + EXPERIMENTS.resolve("tour.yaml") + " --plan " + arguments))
        .hasLineCount(1).contains(message);
  }

  @Test
  void valuesOfThreeDigitsStayApart() {
    assertThat(PlannedRun.of("tour", EXPERIMENTS, Map.of("sweep.value-bytes", "64,128,256")).plan().cells())
        .extracting(cell -> cell.sweep().get("value-bytes")).containsOnly("64", "128", "256");
  }

  @Test
  void noMessageNamesAJavaType() {
    int checked = 0;
    for (CommandLine command : RumbenchCommand.commandLine().getSubcommands().values()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        if (option.type().getSimpleName().matches("(?i)int(eger)?|long|double|float|short")) {
          assertThat(output(2, command.getCommandName() + " " + option.longestName() + " 20,000k")).hasLineCount(1)
              .contains("20,000k").doesNotContainPattern("\\b(int|long|double|float|short|java)\\b");
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(20);
  }

  @Test
  void thePlanSaysWhatStaysEqual() {
    ExperimentPlan plan = PlannedRun.of("tour", EXPERIMENTS,
        Map.of("workload.dataBytes", "20MB", "memory.budgetMiB", "16", "sweep.value-bytes", "100,10000")).plan();

    assertThat(PlanText.lines(plan)).contains("sweep: one point for each value of value-bytes. Equal at all points: "
        + "data per node (20 MB), memory (16 MiB). Different: records (1,996 to 162,602)");
  }

  @Test
  void aNoticeNamesItsPoints() {
    ExperimentPlan small = PlannedRun.of("tour", EXPERIMENTS,
        Map.of("workload.dataBytes", "20MB", "sweep.value-bytes", "100,1000")).plan();
    ExperimentPlan growing = PlannedRun.of("tour", EXPERIMENTS, Map.of("sweep.value-bytes", "100,1000")).plan();

    assertThat(PlanText.lines(small))
        .anyMatch(line -> line.startsWith("notice: at value-bytes=100, the data are only"));
    assertThat(growing.notices()).anyMatch(notice -> notice.endsWith("--data keeps that equal"));
  }

  @Test
  void guessedUnitsWork() {
    assertThat(RunOption.MEMORY.settings("1GiB")).containsValue("1024");
    assertThat(RunOption.MEMORY.settings("100MB")).containsValue("95");
    assertThat(PlannedRun.of("quickstart", EXPERIMENTS, RunOption.SECONDS.settings("10m")).plan()
        .base().longOf("run.seconds")).isEqualTo(600);
  }

  @Test
  void helpStartsWithTheWorkload() {
    assertThat(output(0, "help run")).containsSubsequence("Workload:", "--workload", "--rate", "Designs and nodes:",
        "--memory", "Vary:", "--sweep", "Run and output:", "--profile", "--help");
  }

  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void aSweepResumesRerunsAndExportsItsCurve(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("small.yaml"), EXPERIMENT);
    Path run = directory.resolve("run");
    output(0, "run " + file + " --sweep value-bytes=100,1kB,4000 --out " + run);
    output(0, "run --resume " + run + " --repeats 2");
    output(0, "rerun " + run + " --out " + directory.resolve("again"));
    output(0, "report " + run + " --figures " + directory.resolve("figures"));

    assertThat(RunStore.load(directory.resolve("again")).record().cells()).hasSize(12).allMatch(Cell::isComplete)
        .extracting(cell -> cell.sweep().get("value-bytes") + " " + cell.workload().valueBytes())
        .containsOnly("100 100", "1kB 1000", "4000 4000");
    assertThat(directory.resolve("figures/card-engine-write.csv")).content().contains("leveled,1000");
    assertThat(RunText.firstScreen(AnsweredRun.of(RunStore.load(run)))).as("one table")
        .containsPattern("\nvalue-bytes 100\n  leveled .*\n  bitcask .*\nvalue-bytes 1kB\n  leveled ");
  }

  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void aRecordHasTheSettingsOfEachPoint(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("small.yaml"), EXPERIMENT);
    String command = "run " + file + " --engines bitcask --nodes 3 --out " + directory;
    output(0, command + "/a --sweep replicas=1,3");
    output(0, command + "/b --sweep replicas=3,2");
    RunRecord first = RunStore.load(directory.resolve("a")).record();

    output(0, "verify " + directory.resolve("a"));
    assertThat(first.provenance().configuration()).containsEntry("cluster.replicas", "1 | 3");
    assertThat(RunComparison.of(first, RunStore.load(directory.resolve("b")).record()).isOfOneExperiment()).isTrue();
  }
}
