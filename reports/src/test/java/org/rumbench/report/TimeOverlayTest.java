package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.report.draw.DroppedRounds;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TurnFixture;

class TimeOverlayTest {
  @TempDir
  private Path root;

  private StoredRun run() throws IOException {
    return RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 1, 8, 2_000, "", ""));
  }

  @Test
  void oneExportedChartHasAllDesigns() throws IOException {
    Map<String, String> files = ReportPage.figuresWithData(run(), List.of(), null).files();

    assertThat(List.of("throughput", "space-of-all-nodes", "backlog-of-all-nodes"))
        .allSatisfy(name -> assertThat(files.get(name + "-over-time.csv")).contains("\nleveled,", "\nbitcask,"));
  }

  @Test
  void bothKindsOfTimelineShadeTheDroppedRounds() throws IOException {
    StoredRun plain = run();
    StoredRun inTurns = new StoredRun(plain.directory(), TurnFixture.inTurns(plain.record(), _ -> 1), plain.timeline());

    String section = ReportPage.render(inTurns).split("<section id=\"time\">", 2)[1].split("</section>", 2)[0];

    assertThat(section.split("Flushes and compactions of each design", 2)).hasSize(2)
        .allSatisfy(part -> assertThat(part).contains("<rect class=\"dropped\"", DroppedRounds.KEY.name()));
    assertThat(ReportPage.render(plain)).doesNotContain("<rect class=\"dropped\"", DroppedRounds.KEY.name());
  }

  @Test
  void consecutiveDroppedRoundsAreOneBand() throws IOException {
    Phase phase = run().record().cells().getFirst().phase(Phase.RUN).orElseThrow()
        .withTurns(new PhaseTurns(40, List.of(0, 8, 9), false, 0, null, List.of()));

    assertThat(DroppedRounds.of(phase, 10))
        .containsExactly(new DroppedRounds(10, 10.25), new DroppedRounds(12, 12.5));
  }

  @Test
  void aTailMergesSecondsUntilItHasEnoughSamplesAndKeepsTheLastOnes() throws IOException {
    StoredRun run = run();
    LatencySummary reads = run.record().cells().getFirst().phase(Phase.RUN).orElseThrow()
        .response(OperationGroup.READS.operations(), 0.99).orElseThrow();
    List<Histogram> seconds = new ArrayList<>();
    for (long second = 0; second < 5; second++) {
      Histogram histogram = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
      histogram.recordValueWithCount(second == 4 ? 50_000_000 : 1_000_000, 600);
      histogram.setStartTimeStamp(1_000 * second);
      histogram.setEndTimeStamp(1_000 * (second + 1));
      seconds.add(histogram);
    }
    HistogramLog.write(run.directory().resolve(reads.file()), seconds);
    Map<Double, Double> millis = Objects.requireNonNull(TailOverTime.of(run).get(reads.file()));

    assertThat(millis.keySet()).containsExactly(2.0, 5.0);
    assertThat(millis.values()).map(Math::round).containsExactly(1L, 50L);
  }

  @Test
  void aRunWithoutStoredIntervalsGetsNone() throws IOException {
    String screen = ReportPage.render(run()).split("<section id=\"answer\">", 2)[1].split("</section>", 2)[0];

    assertThat(screen).contains("not compared").doesNotContain("±", "<u ", "99 % confidence");
  }
}
