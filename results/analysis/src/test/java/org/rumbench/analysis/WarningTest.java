package org.rumbench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.Warning.Group;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

class WarningTest {
  @Test
  void eachGroupIsOneLineThatPairsMetricsWithTheirRemedies() {
    List<Warning> warnings = List.of(
        new Warning(Group.TOO_SHORT, "latency", "--seconds 180"),
        new Warning(Group.TOO_SHORT, "latency", "--seconds 90"),
        new Warning(Group.TOO_SHORT, "throughput", "--repeats 5"),
        new Warning(Group.FAILED, "Lost writes: 3 for leveled", ""),
        new Warning(Group.TOO_SHORT, "CPU time", "--repeats 5"));

    assertThat(Warning.lines(warnings)).containsExactly("Failed: Lost writes: 3 for leveled.",
        "Run too short for latency (add --seconds 180), for throughput and CPU time (add --repeats 5).");
  }

  @Test
  void aSettingAtTheEndOfAReasonBecomesAnOption() {
    assertThat(Remedies.stated(new Mark(MarkKind.HARNESS_LIMIT, "phase max: busy; set cluster.storageThreads=17")))
        .isEqualTo("--set cluster.storageThreads=17");
    assertThat(Remedies.stated(new Mark(MarkKind.CACHED_READS, "cached; latency leaves out the disk"))).isEmpty();
  }
}
