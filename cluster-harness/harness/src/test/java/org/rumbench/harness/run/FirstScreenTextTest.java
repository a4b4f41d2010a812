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

class FirstScreenTextTest {
  /// The next step, and the paths of the results, the details and the report.
  private static final int CLOSING_LINES = 7;

  @Test
  void theQuickstartHasALinePerDesignAndResultsShowHasTheRest(@TempDir Path root) throws IOException {
    StoredRun run = RunStore.load(RunArchive.unpack(Path.of("../../results/published/quickstart.zip"), root));

    String screen = RunText.firstScreen(run);

    assertThat(screen.split("\n\n(?=Simulated on )", -1)).hasSize(2).allSatisfy(part -> assertThat(part.lines())
        .hasSizeLessThanOrEqualTo(30 - CLOSING_LINES).allMatch(line -> line.length() <= 100));
    assertThat(screen).containsSubsequence("amplification", "throughput", "update p99", "read p99")
        .containsPattern("\nleveled .*\nsize-tiered .*\nbitcask .*\nwisckey .*\nno-op engine ")
        .contains("20 MB").doesNotContain(" / ", "MiB", "cell", "point")
        .doesNotContain("harness", "memory per", "x to ", "add --", "Not comparable");
    assertThat(RunText.render(run)).contains("+/-", "bitcask / leveled", "Data: 20 MB", "The harness takes");
  }

  @Test
  void theOutlineOfAPlanKeepsEveryNoticeAndWarning() {
    List<String> kept = List.of("designs: leveled", "warning of the import at a: no sizes",
        "notice: not applicable at e: no scans", "notice: the memtable never fills");

    assertThat(PlanText.outline(kept)).isEqualTo(kept);
    assertThat(PlanText.outline(List.of("cells: 4, in turns: 1 point", "records at a: 10 loaded")))
        .containsExactly("order: alternately");
  }

  @Test
  void theOutlineSaysWhyDesignsAreNotMeasuredAlternately() {
    assertThat(PlanText.outline(List.of("cells: 4, one after another: 1 point", "no turns: too little memory")))
        .containsExactly("order: one after another", "notice: not measured alternately: too little memory");
  }
}
