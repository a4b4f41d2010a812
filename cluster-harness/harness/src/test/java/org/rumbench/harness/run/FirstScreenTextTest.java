package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

class FirstScreenTextTest {
  /// The next step, and the paths of the results, the details, the figures and the report.
  private static final int CLOSING_LINES = 8;

  @Test
  void theQuickstartEndsWithOneTableWhoseTailsAreModelled(@TempDir Path root) throws IOException {
    AnsweredRun run = AnsweredRun.of(published("quickstart", root));

    String screen = RunText.firstScreen(run);

    assertIsOneShortTable(screen);
    assertThat(screen).containsPattern("measured +modelled +modelled\n.* throughput +read p99 +read p99.9\n")
        .contains("20 MB", "Lowest modelled read p99: ", "too short to judge throughput (for wisckey).")
        .doesNotContain("update p99", "no-op", "latency", "CPU");
    for (ValueTable.Row row : run.simulation().orElseThrow().table().rows()) {
      assertThat(screen.lines().filter(line -> line.matches(row.design() + "  .*"))).singleElement().asString()
          .containsSubsequence(row.fields().stream().map(ValueTable.Field::numbers).toList());
    }
    assertThat(RunText.render(run)).contains("+/-", "bitcask / leveled", "Data: 20 MB", "The harness takes")
        .containsSubsequence(TailSimulation.MEASURED, "update p99", "\nno-op engine ", "Simulated on");
  }

  /// The published simulation stands for a measurement whose tails can be ranked.
  @Test
  void tailsThatCanBeRankedStayInTheTable(@TempDir Path root) throws IOException {
    StoredRun quickstart = published("quickstart", root);
    AnsweredRun ranked = AnsweredRun.of(quickstart.simulation().orElseThrow());

    String screen = RunText.firstScreen(new AnsweredRun(
        ranked.stored(), ranked.completed(), ranked.studies(), ranked.answer(), TailSimulation.of(quickstart)));

    assertIsOneShortTable(screen);
    assertThat(screen).containsPattern("\n +read p99 +read p99.9\n")
        .containsIgnoringWhitespaces("Times are measured, the tails at 5,").doesNotContain("cannot be ranked");
  }

  @Test
  void aFailedSimulationIsNamedBesideTailsThatCanBeRanked(@TempDir Path root) throws IOException {
    StoredRun quickstart = published("quickstart", root);
    AnsweredRun ranked = AnsweredRun.of(quickstart.simulation().orElseThrow());
    TailSimulation whole = TailSimulation.of(quickstart).orElseThrow();
    String missing = "The simulation of the tails failed.";
    TailSimulation failed =
        new TailSimulation(TailSimulation.State.FAILED, whole.heading(), List.of(missing), whole.table(), List.of());

    String screen = RunText.firstScreen(new AnsweredRun(
        ranked.stored(), ranked.completed(), ranked.studies(), ranked.answer(), Optional.of(failed)));

    assertIsOneShortTable(screen);
    assertThat(screen).contains(missing);
  }

  private static void assertIsOneShortTable(String screen) {
    assertThat(screen.lines()).hasSizeLessThanOrEqualTo(30 - CLOSING_LINES).allMatch(line -> line.length() <= 100);
    assertThat(screen).containsOnlyOnce("\nleveled  ").doesNotContain("MiB", "cell", "point", "harness", "add --");
    String sentences = screen.substring(screen.indexOf("-\n") + 2, screen.indexOf("\n\n"));
    List<String> below = List.of(screen.split("\nwisckey  .*\n", 2)[1].split("\n\n", -1));
    String warnings = String.join(" ", below.subList(1, below.size()));
    assertThat((sentences + " " + warnings).strip().split("(?<=\\.)\\s", -1)).hasSizeBetween(1, 4);
    String noteWithRocksDb = below.getFirst().strip() + " " + Headlines.BINDING;
    assertThat(noteWithRocksDb.split("\\s+", -1)).hasSizeBetween(16, 50);
  }

  @Test
  void theSummaryAddsTheAmplificationTable(@TempDir Path root) throws IOException {
    AnsweredRun run = AnsweredRun.of(published("quickstart", root));

    assertThat(RunText.summary(run)).containsSubsequence(" modelled\n", "write amp ")
        .doesNotContain("+/-", "bitcask / leveled", "Throughput and latency", "Why was it slow?", "CPU contention:");
  }

  @Test
  void theSummaryKeepsChecksAndTheStudyThatAnswersButNoTableOfManyPoints(@TempDir Path root) throws IOException {
    StoredRun checked = published("reproduce", root);
    StoredRun studied = published("design-map", root);

    assertThat(RunText.summary(AnsweredRun.of(checked))).endsWith(CheckTable.render(Studies.complete(checked).record()))
        .contains("Not reproduced");
    assertThat(RunText.summary(AnsweredRun.of(studied)))
        .contains("\nbound ", "16 KB values").doesNotContain("write amp ");
  }

  private static StoredRun published(String name, Path root) throws IOException {
    return RunStore.load(RunArchive.unpack(Path.of("../../results/published", name + ".zip"), root));
  }

  @Test
  void theOutlineOfAPlanKeepsEveryNoticeAndWarning() {
    List<String> kept = List.of("designs: leveled", "warning of the import at a: no sizes",
        "notice: not applicable at e: no scans", "notice: the memtable never fills");

    assertThat(PlanText.outline(kept, false)).isEqualTo(kept);
    assertThat(PlanText.outline(List.of("records at a: 10 records"), true)).hasSize(1);
    assertThat(PlanText.outline(List.of("cells: 4", "order: alternately", "records at a: 10 records"), false))
        .containsExactly("order: alternately");
  }
}
