package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.harness.command.SiteLinks.matches;
import static org.rumbench.runtime.Texts.inOrder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.harness.machine.Home;
import org.rumbench.report.ManualPage;
import org.rumbench.report.SiteLead;
import org.rumbench.report.TableExport;
import org.rumbench.result.Cell;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The first screen of the site, from whichever suite is published.
@Tag("deep")
final class SiteLeadTest {
  private static final String SUITE = ReportSite.LEAD;
  private static final ManualPage.Targets TARGETS =
      new ManualPage.Targets("./", Map.of(), Map.of(SUITE + ".table.svg", "<svg></svg>"), Set.of(SUITE, "skew"));

  private static StoredRun run;
  private static List<StudyView> studies;
  private static SiteLead lead;

  @BeforeAll
  static void load(@TempDir Path cache) throws IOException {
    Path archive = new Home(Path.of("../..")).published().resolve(SUITE + RunArchive.SUFFIX);
    run = Studies.complete(RunStore.load(RunArchive.unpack(archive, cache)));
    studies = Studies.views(run);
    lead = SiteLead.of(SUITE, run, studies).orElseThrow();
  }

  private static String index(String markdown) {
    return ManualPage.render("# Results\n\n" + markdown + "\n\nThe end.\n", TARGETS, lead, List.of("skew", SUITE));
  }

  @Test
  void theReportsTheSourceAndEveryValuePrecedeTheText() {
    String index = index("");
    boolean isSimulated = run.record().cells().stream().anyMatch(Cell::isSimulated);
    ValueTable table = WhatIf.answer(run.record(), studies).table();
    List<String> values = table.values().map(Value::flagged).toList();

    assertThat(matches("href=\"./([^\"]+)/report.html", index)).containsExactly(SUITE, "skew");
    assertThat(index).containsPattern(inOrder(
        "</h1>", "report.html", isSimulated ? "<b>Simulated" : "<b>Measured", "<table>", "The end."));
    assertThat(index.substring(index.indexOf("<table>"))).containsPattern(inOrder(values));
  }

  @Test
  void theTableIsNotShownTwice() {
    String markdown = TableExport.MARKDOWN.of(run, studies);
    String someRows = String.join("\n", markdown.lines().filter(line -> line.startsWith("|")).limit(4).toList());
    String chart = "**The suite.** Its costs.\n\n![A table](charts/" + SUITE + ".table.svg)";

    for (String copy : List.of(markdown, markdown.replace(". ", ".\n"), someRows, chart)) {
      assertThat(index(copy).equals(index(""))).as(copy).isTrue();
    }
    assertThat(index(someRows + "\n| Another | row | 1 | 2 | 3 | 4 | 5 |")).contains("<td>Another</td>");
  }
}
