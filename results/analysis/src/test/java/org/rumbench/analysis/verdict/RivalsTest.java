package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Seeds;

/// Goal: a verdict does not depend on those asked for before. Method: one instance against a new one for each question.
class RivalsTest {
  @Test
  void rememberedVerdictsEqualNewOnes(@TempDir Path root) throws IOException {
    long seed = Seeds.one(1);
    RunFixture.Plan plan =
        new RunFixture.Plan("run", 5, List.of("leveled", "bitcask", "wisckey"), "", List.of(), 2, 3, 60, "", "");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    List<Metric> metrics =
        List.of(Metric.ENGINE_WRITE, Metric.MAX_THROUGHPUT, Metric.READ_P50, Metric.READ_P50.in(Phase.MAX));
    Rivals rivals = new Rivals(run, Rivals.Kind.DESIGNS);
    assertThat(rivals.verdicts(Metric.ENGINE_WRITE, rivals.summaries().getFirst())).hasSize(2);
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 40; i++) {
      Metric metric = metrics.get(random.nextInt(metrics.size()));
      CellSummary own = rivals.summaries().get(random.nextInt(rivals.summaries().size()));
      assertThat(rivals.verdicts(metric, own)).as("seed %d", seed)
          .isEqualTo(new Rivals(run, Rivals.Kind.DESIGNS).verdicts(metric, own));
    }
  }
}
