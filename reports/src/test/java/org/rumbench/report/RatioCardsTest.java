package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TurnFixture;

@Tag("deep")
final class RatioCardsTest {
  @Test
  void theSectionOfPairsShowsTheRatiosOfTurns(@TempDir Path root) throws IOException {
    StoredRun stored = RunFixture.write(new RunStore(root),
        new RunFixture.Plan("versions", 7, List.of("leveled"), "version", List.of("<old>", "new"), 1, 4, 300, "", ""));
    RunRecord run = TurnFixture.inTurns(stored.record(), cell -> cell.sweep().containsValue("new") ? 2 : 1);

    String page = ReportPage.render(run, stored.timeline(), Map.of());

    assertThat(page.split("<section id=\"pairs\">", 2)[1].split("</section>", 2)[0])
        .contains("leveled: new / &lt;old&gt;", "class=\"ratio decided\"")
        .containsPattern("2\\.00×\\*? \\(1\\.\\d\\d to 2\\.\\d\\d\\)")
        .doesNotContain("<old>", "NaN");
    assertThat(ReportPage.render(stored.record(), stored.timeline(), Map.of())).doesNotContain("class=\"ratio");
  }
}
