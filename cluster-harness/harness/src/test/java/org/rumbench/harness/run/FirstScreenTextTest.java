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
  /// An empty line, and the paths of the results, the details and the report.
  private static final int CLOSING_LINES = 4;

  @Test
  void theQuickstartEndsWithin45LinesAndResultsShowHasTheRest(@TempDir Path root) throws IOException {
    StoredRun run = RunStore.load(RunArchive.unpack(Path.of("../../results/published/quickstart.zip"), root));

    String screen = RunText.firstScreen(run);

    assertThat(screen.lines()).hasSizeLessThanOrEqualTo(45 - CLOSING_LINES)
        .allMatch(line -> line.length() <= RunText.COLUMNS);
    assertThat(screen).containsSubsequence("update p99", "read p99", "throughput", "write amp", "memory/key\n")
        .contains("\nfloor ").doesNotContain(" / ");
    assertThat(screen.lines()).filteredOn(line -> line.contains("  ")).allMatch(line -> line.length() <= 100);
    assertThat(RunText.render(run)).startsWith(screen).contains("bitcask / leveled", "Data: ");
  }

  @Test
  void theOutlineOfAPlanKeepsEveryNoticeAndWarning() {
    List<String> kept = List.of("designs: leveled", "warning of the import at a: no sizes", "no turns: too large",
        "notice: not applicable at e: no scans", "notice: the memtable never fills");

    assertThat(PlanText.outline(kept)).isEqualTo(kept);
    assertThat(PlanText.outline(List.of("warm-up: 10 operations", "records at a: 10 loaded"))).isEmpty();
  }
}
