package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.Warning;

class WarningLineTest {
  @Test
  void aGroupIsOneLineThatUnfoldsToItsCauses() {
    List<Warning> warnings = List.of(
        new Warning(Warning.Group.TOO_SHORT, "<latency>", "--seconds 40", "Few <samples>."),
        new Warning(Warning.Group.TOO_SHORT, "<latency>", "--seconds 20", "Few compactions."));

    assertThat(WarningLine.html(List.of())).isEmpty();
    assertThat(WarningLine.html(warnings)).containsOnlyOnce("<summary>")
        .contains("for &lt;latency&gt; (add --seconds 40).</summary>", "Few &lt;samples&gt;.", "Few compactions.");
  }
}
