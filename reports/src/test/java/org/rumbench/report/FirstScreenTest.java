package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Experiment;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

class FirstScreenTest {
  @TempDir private Path root;

  private StoredRun run(String overloaded) throws IOException {
    return RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 1, 6, 1_500, overloaded, ""));
  }

  @Test
  void cardsWithAWarningComeLast() throws IOException {
    assertThat(ReportPage.render(run("bitcask")))
        .matches(page -> page.indexOf(">Write amplification</text>") < page.indexOf(">Read latency p99</text>"));
  }

  @Test
  void withoutTimingsTheBytesByPurposeFollowTheCards() throws IOException {
    StoredRun stored = run("");
    RunRecord run = stored.record();
    Experiment tour = new Experiment("tour", "", "", run.experiment().designs(), List.of(), 1, null, null,
        List.of("engine-write"), null, null, false, null, "");
    String page = ReportPage.render(
        new RunRecord(1, "tour", run.provenance(), tour, run.floor(), run.cells(), ""), stored.timeline(), Map.of());

    assertThat(Pattern.compile("<section id=\"([a-z]+)").matcher(page).results().map(found -> found.group(1)))
        .startsWith("answer", "amplification").doesNotContain("latency", "time", "floor");
    assertThat(page).doesNotContain("Throughput and latency. Median", "Throughput over");
  }
}
