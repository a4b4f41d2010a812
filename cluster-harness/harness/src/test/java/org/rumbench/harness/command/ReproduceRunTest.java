package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.runtime.Texts.inOrder;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.verdict.CheckRow;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.RunStore;

/// Checks against results from elsewhere, from the command line to the report. RocksDB is not on this class path.
class ReproduceRunTest {
  private static final String SUITE = "../../workloads/experiments/reproduce.yaml";

  @TempDir
  private Path directory;

  private static String command(int status, String... arguments) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), arguments)).as("%s", text).isEqualTo(status);
    return text.toString();
  }

  /// Nightly, because it measures eight published points at their full size. The last tests run smaller checks.
  @Test
  @Tag("nightly")
  void publishedResultsAreStillReproduced() throws IOException {
    Path run = directory.resolve("run");
    command(0, "run", SUITE, "--out", run.toString(),
        "--set=points=db-bench-50,leveldb-100,filters-monkey,cleaning-30,value-1024,space-10,blobdb,cassandra");

    List<CheckRow> rows = CheckRow.of(RunStore.load(run).record());
    assertThat(rows).filteredOn(row -> row.design().startsWith("rocksdb")).hasSize(2)
        .allMatch(row -> row.verdict() == CheckRow.Verdict.SKIPPED);
    assertThat(rows).filteredOn(row -> !row.design().startsWith("rocksdb"))
        .filteredOn(row -> row.expectation().missReason() == null).hasSizeGreaterThanOrEqualTo(8)
        .allMatch(row -> row.verdict() == CheckRow.Verdict.REPRODUCED);
  }

  @Test
  void theSuiteJudgesOnlyCountsThatNoTimeLimitCuts() {
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(SUITE, directory), Map.of(), Engines.all());

    assertThat(plan.goals()).isNotEmpty()
        .allMatch(goal -> goal.expectation() != null && !MetricCatalogue.ofGoal(goal).isTimed());
    assertThat(plan.cells()).as("a timed phase could fail on a busy machine").allMatch(cell -> cell.phases().isEmpty());
    assertThat(plan.notices()).allMatch(notice -> notice.contains("installed"));
  }

  @Test
  void unknownPointsAndDesignsAreRefused() throws IOException {
    assertThat(command(2, "run", SUITE, "--plan", "--set=points=blob")).contains("no point blob; known: db-bench-50");
    assertThat(command(2, "run", SUITE, "--plan", "--set=engines=rocksdb-leveled")).contains("unknown engine");
    Path file = Files.writeString(directory.resolve("own.yaml"), "designs: [leveled]\noptional: [mine]");
    assertThat(command(2, "run", file.toString(), "--plan")).contains("line 2", "no design mine");
    Files.writeString(file, "designs: [mine]\noptional: [mine]");
    assertThat(command(2, "run", file.toString(), "--plan")).contains("none is installed");
  }

  @Test
  @Tag("deep")
  void everyVerdictIsShownAndNoneFailsTheRun() throws IOException {
    Path file = Files.writeString(directory.resolve("own.yaml"), """
        designs: [bitcask, mine]
        optional: [mine]
        settings: {target: engine, floor: false, workload.records: 200, engine.mine.size: 1, jvm.heapMiB: 256}
        phases: [{name: idle, rate: 10, seconds: 1}]
        goals:
          - &log {name: once, designs: [bitcask, mine], metric: engine-write-load, of: value, expected: 1,
                  tolerance: -5% to +20%, source: <b>log, kind: formula, method: one append, missReason: stale}
          - {<<: *log, name: twice, designs: [bitcask], expected: 2, missReason: It has no WAL.}
          - {name: less, metric: engine-write, againstDesign: mine, atMost: 1, source: tool 1.0, kind: tool}
          - {name: none, metric: open-bytes, of: value, atMost: 1MiB, source: tool 1.0, kind: tool}
        """);
    Path run = directory.resolve("run");
    command(0, "run", file.toString(), "--out", run.toString());

    assertThat(RunText.render(AnsweredRun.of(RunStore.load(run))))
        .contains("Checks: 1 reproduced, 1 not reproduced, 1 not measured, 2 skipped.",
            "<b>log (formula)", "Not reproduced: <b>log, twice, bitcask. It has no WAL.")
        .containsPattern("once +bitcask +1.00 +1.[01]\\d +\\+[\\d.]+ % +-5 to \\+20 % +reproduced\n")
        .containsPattern("less +bitcask .* <= 1.00 +skipped: mine is not installed").doesNotContain("stale\n", "Goals:");
    command(0, "verify", run.toString());
    assertThat(run.resolve("report.html")).content(StandardCharsets.UTF_8).doesNotContain("<b>log")
        .containsPattern(inOrder("id=\"answer\"", "Within tolerance: 1 of 2 formulas; 3 skipped or not measured.",
            "<section id=\"checks\"", "&lt;b&gt;log (formula)", "It has no WAL.", "one append",
            "Notice: mine is skipped"));
  }

  @Test
  @Tag("deep")
  void aMissedValueHasItsBaselineBesideIt() throws IOException {
    Path file = Files.writeString(directory.resolve("own.yaml"), """
        designs: [leveled, bitcask]
        against: {leveled: bitcask}
        settings: {target: simulated, floor: false, workload.records: 200}
        phases: [{name: idle, rate: 10, seconds: 1}]
        goals:
          - {name: writes, metric: engine-write-load, of: value, expected: 9, tolerance: 5%, source: log, kind: formula}
        """);
    Path run = directory.resolve("run");
    command(0, "run", file.toString(), "--out", run.toString());

    assertThat(RunText.render(AnsweredRun.of(RunStore.load(run))))
        .containsPattern("not reproduced: bitcask has 1\\.\\d\\d");
  }
}
