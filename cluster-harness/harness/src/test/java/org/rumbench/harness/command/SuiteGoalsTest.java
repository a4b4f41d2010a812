package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.result.Goal;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.study.Studies;

/// Goals on the published suite judge what its table shows.
@Tag("deep")
class SuiteGoalsTest {
  private static RunRecord suite;

  @BeforeAll
  static void readTheSuite(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("../../results/published/ycsb-suite.zip"), directory);
    suite = Studies.complete(RunStore.load(run)).record();
  }

  @Test
  void aGoalWithoutAPointIsJudgedAtTheWorkloadsThatHaveItsMetric() {
    List<GoalRow> rows = ShownValues.goalRows(suite, Metric.ENGINE_WRITE);

    assertThat(rows).filteredOn(row -> row.design().equals("leveled"))
        .allMatch(row -> row.verdict() == GoalRow.Verdict.MET)
        .map(row -> row.sweep().get(Goal.POINT)).containsExactly("a", "b", "f");
  }

  @Test
  void aGoalJudgesTheMetricThatTheTableHasForItsQuantity() {
    assertThat(values(Metric.LOAD_THROUGHPUT, "ageing")).isEqualTo(values(Saturation.of(Metric.LOAD_THROUGHPUT), "ageing"));
    assertThat(values(Metric.FILE_READS, "a")).isEqualTo(values(Metric.DISK_READS, "a"));
  }

  private static List<Double> values(Metric metric, String point) {
    return ShownValues.goalRows(suite, metric, point).stream()
        .map(row -> Objects.requireNonNull(row.own()).median()).toList();
  }
}
