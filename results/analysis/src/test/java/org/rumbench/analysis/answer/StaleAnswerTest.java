package org.rumbench.analysis.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.AnswerSpec;
import org.rumbench.result.Experiment;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// A simulated sweep over levels names the stale ones only on enough evidence, and leaves out nothing that was asked.
class StaleAnswerTest {
  private static final String KEY = "cluster.level";
  private static final List<String> DESIGNS = List.of("leveled");

  @TempDir private Path root;

  /// Level `one` has the stale reads. Without its events, each cell may have met too few of its largest compactions.
  private RunAnswer answer(long staleReads, List<String> asked, List<String> figures) throws IOException {
    var plan = new RunFixture.Plan("r", 7, DESIGNS, KEY, List.of("one", "all"), 1, 8, 2_000, "", "");
    RunRecord run = RunFixture.write(new RunStore(Files.createTempDirectory(root, "runs")), plan).record();
    var experiment = new Experiment("r", "", "", DESIGNS, List.of(KEY), 1, null, null, figures,
        new AnswerSpec(asked, null, null), null, null, null, null, null, null, "");
    RunRecord asking = RunRecord.sealed(run.id(), run.provenance(), experiment, run.floor(), run.cells());
    return RunAnswer.of(ChangedRuns.cells(asking, cell ->
        ChangedRuns.staleReads(ChangedRuns.simulated(cell), cell.sweep().containsValue("one") ? staleReads : 0)
            .withEventSums(List.of())), List.of());
  }

  @Test
  void aFewStaleReadsDecideNothing() throws IOException {
    List<String> asked = List.of("stale-reads");

    assertThat(answer(39, asked, asked).findings()).noneMatch(Finding.Stale.class::isInstance);
    assertThat(answer(40, asked, asked).findings()).first().isInstanceOf(Finding.Stale.class);
  }

  @Test
  void aCostThatWasAskedForIsAnsweredEvenIfNoneShows() throws IOException {
    List<String> asked = List.of("read-p99", "stale-reads");

    assertThat(answer(300, asked, asked).sentences()).satisfiesExactly(
        stale -> assertThat(stale).startsWith("Modelled stale reads: 3 %"),
        cost -> assertThat(cost).contains("read p99"));
  }

  @Test
  void aShortPhaseCastsDoubtOnTheTailsBesideAMedian() throws IOException {
    List<String> median = List.of("read-p50");

    assertThat(answer(0, median, median).warnings()).noneMatch(StaleAnswerTest::isOfShortPhase);
    assertThat(answer(0, median, List.of("read-p50", "read-p99")).warnings())
        .anyMatch(StaleAnswerTest::isOfShortPhase);
  }

  private static boolean isOfShortPhase(Warning warning) {
    return warning.detail().contains("largest compactions");
  }
}
