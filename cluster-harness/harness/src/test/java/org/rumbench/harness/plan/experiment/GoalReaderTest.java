package org.rumbench.harness.plan.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.runtime.Seeds;
import org.rumbench.study.Studies;

/// Goals accept every metric of the catalogue, with bounds in any unit of its dimension.
@Tag("deep")
class GoalReaderTest {
  @TempDir private Path directory;

  private ExperimentFile read(String goal) throws IOException {
    Path file = Files.writeString(directory.resolve("goal.yaml"),
        "phases: [max, run, {name: rush, rate: 10}]\ngoals: [{name: g, " + goal + "}]");
    return ExperimentFile.find(file.toString(), directory);
  }

  private Goal goal(String metric, String bound) throws IOException {
    return read("of: value, metric: " + metric + ", atMost: '" + bound + "'").goals().getFirst();
  }

  /// A bound just above the measured value is met, and one just below it is missed.
  @Test
  void everyMetricIsJudgedInItsOwnUnit() throws IOException {
    StoredRun golden = RunStore.load(GoldenRun.unpack("node-loss", directory));
    int judged = 0;
    for (RunRecord run : List.of(Studies.complete(golden).record(), RunFixture.withPhase(golden.record(), "rush"))) {
      Cell cell = run.cells().getFirst();
      for (Metric metric : PlanExtension.catalogue(read("metric: debt, atMost: 1").phases())) {
        double value = metric.of(cell).orElse(0);
        Goal above = goal(metric.key(), value * 1.01 + " " + metric.unit());
        if (value > 0) {
          double measured = MetricCatalogue.ofGoal(above).of(cell).orElseThrow();
          assertThat(above.isMetBy(measured)).as(metric.key()).isTrue();
          assertThat(goal(metric.key(), value * 0.99 + metric.unit()).isMetBy(measured)).as(metric.key()).isFalse();
          judged++;
        }
      }
    }
    assertThat(judged).isGreaterThan(40);
  }

  @ParameterizedTest
  @CsvSource({"read-p99, 20ms, 20", "read-p99, 1.5 S, 1500", "read-p999, 20ms, 20", "read-p999, 2e7ns, 20",
      "memory-peak, 2GiB, 2048", "debt, 2gib, 2048", "file-bytes, 4 kB, 4000", "stale-reads, 1%, 1",
      "outage.recovery-time@fault2, 500ms, 0.5", "outage.unavailable-time, 0, 0"})
  void boundsTakeUnits(String metric, String bound, double stored) throws IOException {
    assertThat(goal(metric, bound).atMost()).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "of: value, metric: read-p99, atMost: 20 | has no unit",
      "of: value, metric: read-p999, atMost: 20 | has no unit",
      "metric: debt, operation: SCAN, atMost: 1 | takes no operation",
      "figure: response-p999, phase: run, atMost: 1 | needs an operation",
      "of: value, metric: read-p99, atMost: 2GiB | is not a duration",
      "of: value, metric: engine-write, atMost: NaN | is not a number",
      "metric: read-p99, atMost: 20ms | of: value",
      "metric: outage.diverged-key, atMost: 1 | did you mean outage.diverged-keys?",
      "metric: debt, phase: run, atMost: 1 | takes no phase",
      "metric: debt, figure: debt, atMost: 1 | one metric",
      "metric: debt, expected: 1, tolerance: 5% | needs a source",
      "metric: debt, atMost: 1, source: s, kind: guess | measured, formula, tool or setup",
      "metric: debt, expected: 1, source: s, kind: tool | with a 'tolerance'",
      "metric: debt, expected: 0, tolerance: 5%, source: s, kind: tool | positive",
      "metric: debt, expected: 1, tolerance: 5%, atMost: 2, source: s, kind: tool | or else atLeast",
      "metric: debt, expected: 1, tolerance: 0.05, source: s, kind: tool | a percentage such as 10%"})
  void mistakesAreNamed(String goal, String message) {
    assertThatThrownBy(() -> read(goal)).isInstanceOf(UserException.class)
        .hasMessageContainingAll("goal.yaml", message);
  }

  @Test
  void theFormerNamesAndAnOperationChooseAMetricOfTheCatalogue() throws IOException {
    Map<String, String> keys = Map.of(
        "figure: rate, phase: rush", "rush.throughput",
        "figure: response-p999, phase: run, operation: WRITES", "write-p999",
        "metric: read-p999, operation: SCAN", "read-p999@SCAN",
        "figure: open-time, phase: rush", "rush.open-time");
    for (Map.Entry<String, String> each : keys.entrySet()) {
      Goal goal = read(each.getKey() + ", atMost: 1").goals().getFirst();
      assertThat(goal.figure()).isNull();
      assertThat(MetricCatalogue.ofGoal(goal).key()).isEqualTo(each.getValue());
    }
  }

  private Goal check(String tolerance) throws IOException {
    return read("of: value, metric: debt, expected: 2GiB, source: s, kind: tool, tolerance: '" + tolerance + "'")
        .goals().getFirst();
  }

  @Test
  void tolerancesBecomeBoundsAndOtherTextIsRejected() throws IOException {
    String alphabet = "05.%%+- ±to";
    for (long seed : Seeds.of(100).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      int below = random.nextInt(100);
      int above = random.nextBoolean() ? below : random.nextInt(500);
      Goal goal = check(below == above ? (random.nextBoolean() ? "±" : "") + above + " %" : "-" + below + "% to +" + above + "%");
      assertThat(goal.atLeast()).as("seed %d", seed).isCloseTo(20.48 * (100 - below), within(1e-9));
      assertThat(goal.atMost()).as("seed %d", seed).isCloseTo(20.48 * (100 + above), within(1e-9));

      String text = random.ints(random.nextInt(5), 0, alphabet.length())
          .mapToObj(index -> alphabet.substring(index, index + 1)).collect(Collectors.joining());
      try {
        assertThat(check(text).isMetBy(2048)).as("seed %d", seed).isTrue();
        assertThat(text.strip()).as("seed %d", seed).endsWith("%");
      } catch (UserException e) {
        assertThat(e).as("seed %d", seed).hasMessageContaining("tolerance");
      }
    }
  }

  @Test
  void quantitiesConvertExactlyAndOtherTextIsRejected() {
    List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB");
    String alphabet = "0123456789.e+- kmibs%,";
    for (long seed : Seeds.of(1_000).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      int number = random.nextInt(1 << 20);
      int from = random.nextInt(units.size());
      int to = random.nextInt(units.size());
      assertThat(Units.parse(number + " ".repeat(random.nextInt(3)) + units.get(from), units.get(to)))
          .as("seed %d", seed).isEqualTo(Math.scalb((double) number, 10 * (from - to)));

      String text = random.ints(random.nextInt(7), 0, alphabet.length())
          .mapToObj(index -> alphabet.substring(index, index + 1)).collect(Collectors.joining());
      try {
        assertThat(Units.parse(text, "ms")).as("seed %d", seed).isFinite();
        assertThat(text).as("seed %d", seed).doesNotContain("b", "k", "%", ",");
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).hasMessageContaining("is not a duration");
      }
    }
  }
}
