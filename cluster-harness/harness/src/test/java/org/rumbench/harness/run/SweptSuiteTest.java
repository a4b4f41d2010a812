package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// A small simulated suite has the same digits with a goal, and at each value of a sweep.
@Tag("deep")
class SweptSuiteTest {
  /// WiscKey chooses the rate, from the ageings of both designs.
  private static final String SMALL = "workload.records=1000 memory.budgetMiB=1 engines=leveled,wisckey points=load,a "
      + "workload.phaseOverwrites=0 workload.phaseSamples=0 run.seconds=2 run.commonShare=0.1";

  @TempDir private static Path directory;
  private static RunRecord plain;

  @BeforeAll
  static void runThePlainSuite() throws Exception {
    plain = new SmallRuns(directory).run("ycsb-suite", SMALL);
  }

  @Test
  void goalsAreJudgedOnThePlainSuitesDigits() throws Exception {
    String suite = Files.readString(Path.of("../../workloads/experiments/ycsb-suite.yaml"));
    RunRecord gated = new SmallRuns(directory).run(suite + """
        goals:
          - {name: updates, point: a, metric: engine-write, of: value, atMost: 99}
          - {name: inserts, point: load, metric: engine-write-load, of: value, atMost: 99}
        """, SMALL);
    RunComparison comparison = RunComparison.of(plain, gated, true);

    assertThat(digits(gated, Map.of())).isEqualTo(digits(plain, Map.of()));
    assertThat(GoalRow.of(gated)).hasSize(4).allMatch(row -> row.verdict() == GoalRow.Verdict.MET);
    assertThat(comparison.isOfOneExperiment()).as(comparison.summary()).isTrue();
    assertThat(comparison.changes()).map(change -> change.metric().key())
        .contains(Metric.ENGINE_WRITE.key(), Saturation.OF_RUN.key());
    assertThat(SmallRuns.unjudged(plain, gated)).isEmpty();
  }

  @Test
  void eachSweptValueHasTheDigitsOfAPlainSuiteThatSetsIt() throws Exception {
    String key = "engine.leveled.bloomBitsPerKey";
    SmallRuns sweeps = new SmallRuns(directory);
    RunRecord swept = sweeps.run("ycsb-suite", SMALL + " sweep." + key + "=10,2");
    RunRecord set = new SmallRuns(directory).run("ycsb-suite", SMALL + " " + key + "=2");

    assertThat(digits(swept, Map.of(key, "10"))).isEqualTo(digits(plain, Map.of()));
    assertThat(digits(swept, Map.of(key, "2"))).isEqualTo(digits(set, Map.of())).isNotEqualTo(digits(plain, Map.of()));
    assertThat(DetailText.render(swept)).contains("of the load");
    String report = Files.readString(sweeps.last().directory().resolve(RunStore.REPORT_FILE));
    String charts = report.substring(report.indexOf("id=\"sweep\""));
    assertThat(charts.indexOf(Metric.REQUEST_DISK_READS.title()))
        .isBetween(0, charts.indexOf(Metric.REQUEST_FILE_READS.title()));
  }

  /// Every metric of the cells with these swept values, by design, point and key.
  private static Map<String, Double> digits(RunRecord run, Map<String, String> swept) {
    Map<String, Double> digits = new TreeMap<>();
    List<Metric> metrics = MetricCatalogue.of(run);
    for (Cell cell : run.cells()) {
      if (cell.sweep().entrySet().containsAll(swept.entrySet())) {
        String name = cell.design() + " " + cell.sweep().get(Goal.POINT) + " ";
        metrics.forEach(metric -> metric.of(cell).ifPresent(value -> digits.put(name + metric.key(), value)));
      }
    }
    assertThat(digits).containsKeys("leveled ageing engine-write", "wisckey a " + Saturation.OF_RUN.key());
    return digits;
  }
}
