package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

class FirstScreenTextTest {
  /// The next step, and the paths of the results, the details, the figures and the report.
  private static final int CLOSING_LINES = 8;

  @Test
  void theQuickstartHasALinePerDesignAndTheDetailsHaveTheRest(@TempDir Path root) throws IOException {
    StoredRun run = published("quickstart", root);

    String screen = RunText.firstScreen(AnsweredRun.of(run));

    assertThat(screen.split("\n\n(?=Simulated on )", -1)).hasSize(2).allSatisfy(part -> assertThat(part.lines())
        .hasSizeLessThanOrEqualTo(30 - CLOSING_LINES).allMatch(line -> line.length() <= 100));
    assertThat(screen).containsSubsequence("file reads", "throughput", "update p99", "read p99")
        .containsPattern("\nleveled .*\nsize-tiered .*\nbitcask .*\nwisckey .*\nno-op engine ")
        .containsIgnoringWhitespaces("Compaction has no rate limit here")
        .contains("20 MB").doesNotContain(" / ", "MiB", "cell", "point")
        .doesNotContain("harness", "memory per", "x to ", "add --", "Not comparable");
    assertThat(RunText.render(AnsweredRun.of(run)))
        .contains("+/-", "bitcask / leveled", "Data: 20 MB", "The harness takes");
  }

  @Test
  void theSummaryAddsTheAmplificationTableAndTheCausesOfWarnings(@TempDir Path root) throws IOException {
    assertThat(RunText.summary(AnsweredRun.of(published("quickstart", root))))
        .containsSubsequence("\nno-op engine ", "write amp ", "too short to judge", "CPU contention:", "Simulated on")
        .doesNotContain("+/-", "bitcask / leveled", "Throughput and latency", "Why was it slow?");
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

    assertThat(PlanText.outline(kept)).isEqualTo(kept);
    assertThat(PlanText.outline(List.of("cells: 4, for 1 point", "order: alternately", "records at a: 10 records")))
        .containsExactly("order: alternately");
  }
}
