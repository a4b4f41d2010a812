package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Goal: the page names a leader only where there is one. Method: invented runs.
@Tag("deep")
class LeadersTest {
  @TempDir
  private Path root;

  private RunRecord run(int repeats) throws IOException {
    return RunFixture.write(new RunStore(root), new RunFixture.Plan("r" + repeats, 5, List.of("leveled", "bitcask"), "", List.of(),
        repeats, 3, 60, "", "")).record();
  }

  private static Optional<String> best(RunRecord run, Metric metric) {
    Rivals rivals = new Rivals(run, Rivals.Kind.DESIGNS);
    return CellSummary.of(run).stream()
        .filter(each -> rivals.placing(metric, each).kind() == Placing.Kind.BEST)
        .map(CellSummary::design).findAny();
  }

  @Test
  void findsTheDesignThatWritesLeast() throws IOException {
    assertThat(best(run(8), Metric.ENGINE_WRITE)).contains("bitcask");
    assertThat(Leaders.unbeaten(Metric.ENGINE_WRITE, CellSummary.of(run(1)))).map(CellSummary::design)
        .containsExactly("bitcask");
  }

  @Test
  void aDesignOverItsMemoryBudgetDoesNotLead() throws IOException {
    RunRecord run = ChangedRuns.cells(run(8),
        cell -> cell.design().equals("bitcask") ? ChangedRuns.marked(cell, MarkKind.OVER_BUDGET) : cell);

    assertThat(best(run, Metric.ENGINE_WRITE)).isEmpty();
  }

  @Test
  void timesOnADisturbedMachineHaveNoLeader() throws IOException {
    RunRecord run = ChangedRuns.cells(run(8), cell ->
        ChangedRuns.marked(ChangedRuns.rate(cell, Phase.MAX, cell.design().equals("leveled") ? 9 : 1), MarkKind.DISTURBED));
    assertThat(best(run, Metric.MAX_THROUGHPUT)).isEmpty();
    assertThat(best(run, Metric.ENGINE_WRITE)).isPresent();
  }
}
