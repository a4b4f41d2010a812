package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.result.Experiment;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The index over three runs: one, the same with slower designs, and one of another host.
@Tag("deep")
final class IndexPageTest {
  private static final String HOSTILE = "</script><img src=x onerror='a&b'>#\"";
  private static String index = "";
  private static String comparison = "";

  /// The page is also written to target/pages, to be looked at.
  @BeforeAll
  static void render(@TempDir Path root) throws IOException {
    RunStore store = new RunStore(root);
    RunRecord first = run(store, "first", 1_000);
    RunRecord slower = at(run(store, "slower", 500), "2026-03-02T10:15:30Z", "bench-host");
    RunRecord elsewhere = at(first, "2026-03-03T10:15:30Z", HOSTILE);
    index = IndexPage.render(new TreeMap<>(Map.of("first", first, "slower", slower, HOSTILE, elsewhere)), Map.of());
    comparison = ComparisonPage.render(first, slower, RunComparison.of(first, slower))
        + ComparisonPage.render(first, elsewhere, RunComparison.of(first, elsewhere));
    Files.writeString(Files.createDirectories(Path.of("target/pages")).resolve("differences.html"), index);
  }

  private static RunRecord run(RunStore store, String id, int operationsPerSecond) throws IOException {
    return RunFixture.write(store, new RunFixture.Plan(id, 5, List.of("leveled", "tiered", "bitcask", "wisckey"), "",
        List.of(), 7, 4, operationsPerSecond, "tiered", "")).record();
  }

  private static RunRecord at(RunRecord run, String startTime, String host) {
    Provenance of = run.provenance();
    Experiment asked = run.experiment();
    return new RunRecord(1, run.id(), new Provenance(of.commit(), of.isDirty(), of.seed(), host, of.cpu(), of.cores(),
        of.memoryBytes(), of.kernel(), of.filesystem(), of.javaVersion(), of.jvmFlags(), of.configuration(), startTime,
        of.commandLine(), of.cache(), of.cellOrder(), ""), asked, run.floor(), run.cells(), "");
  }

  private static String section(String id) {
    int begin = index.indexOf("<p class=\"note\"><a href=\"./" + id);
    return index.substring(begin, index.indexOf("</section>", begin));
  }

  @Test
  void showsWhatBecameWorseSinceTheRunBefore() {
    assertThat(section("slower")).containsPattern("Against <a href=\"./first/report.html\">first</a>: [1-9]+ regressions")
        .contains("<p class=\"answer\">Fewest writes: bitcask and wisckey.", "leveled: Throughput");
    assertThat(comparison).containsPattern("Verdict: [1-9]+ regressions").containsPattern("shade worse[1-3]");
    assertThat(section("first")).doesNotContain("Against");
  }

  @Test
  void saysWhyARunIsNotCompared() {
    assertThat(section("&lt;")).contains(": not the same experiment: host bench-host / &lt;/script&gt;")
        .doesNotContain("regression");
  }

  @Test
  void escapesWhatUsersNamed() {
    assertThat(index).doesNotContain("<img").contains("%23&quot;/report.html");
    assertThat(comparison).doesNotContain("<img").contains("&lt;img");
    assertThat(index.split("</script>", -1)).hasSize(2);
  }
}
