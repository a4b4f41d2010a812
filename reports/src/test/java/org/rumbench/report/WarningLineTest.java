package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WarningLineTest {
  @Test
  void aShortWarningIsShownWhole() {
    assertThat(WarningLine.html(List.of())).isEmpty();
    assertThat(WarningLine.html(List.of("Lost writes: 3 for leveled.")))
        .isEqualTo("<p class=\"warnings\">Lost writes: 3 for leveled.</p>\n");
  }

  @Test
  void longWarningsAreNamedInOneLineAndKeptBelowIt() {
    String unsettled = "Not steady, a longer run may differ: " + "throughput of leveled, ".repeat(9) + "and more.";

    assertThat(WarningLine.html(List.of("Lost <writes>: 3 for leveled.", unsettled)))
        .contains("<summary>2 warnings: Lost &lt;writes&gt; · Not steady</summary>", "3 for leveled.", unsettled)
        .doesNotContain("<writes>");
  }
}
