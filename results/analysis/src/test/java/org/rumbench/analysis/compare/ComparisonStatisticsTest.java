package org.rumbench.analysis.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.compare.FigureChange.Verdict;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.SamplePair;

/// Verdicts on drawn samples. The seed is fixed because the manual quotes the results.
final class ComparisonStatisticsTest {
  private static final int TRIALS = 1_000;
  private static final int METRICS = 20;

  private final SplittableRandom random = new SplittableRandom(21);

  @ParameterizedTest
  @ValueSource(ints = {1, 40, 100, 5_000})
  void findsAHalvedThroughputAmongAnyNumberOfMetrics(int metrics) {
    List<FigurePair> pairs = drawn(metrics, 0.1, 1);
    pairs.set(0, pair(Metric.MAX_THROUGHPUT, sample(0.1, 1), sample(0.1, 0.5)));
    assertThat(RunComparison.judged(pairs).getFirst().verdict()).isEqualTo(Verdict.REGRESSION);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1, 49.5, 100, 10_000})
  void oneOutlierNeverHidesAHalvedThroughput(double outlier) {
    for (int side = 0; side < 2; side++) {
      double[][] values = {{98, 99, 100, 101, 102, 103, 104}, {48, 49, 49.7, 50, 50.5, 51, 52}};
      values[side][6] = outlier;
      List<FigurePair> pairs = drawn(METRICS, 0.001, 1);
      pairs.set(0, pair(Metric.MAX_THROUGHPUT, values[0], values[1]));
      assertThat(compared(pairs).summary()).matches("(1 regression|cannot decide) .*");
    }
  }

  @Test
  void findsTheOneMetricThatRegressed() {
    for (int changed = 0; changed < METRICS; changed++) {
      List<FigurePair> pairs = drawn(METRICS, 0.2, 1);
      pairs.set(changed, pair(Metric.READ_P99, sample(0.2, 1), sample(0.2, 5)));
      assertThat(RunComparison.judged(pairs).get(changed).verdict()).isEqualTo(Verdict.REGRESSION);
    }
  }

  @Test
  void theThresholdIsFivePercentInTheMetricsDirection() {
    assertThat(verdict(Metric.MAX_THROUGHPUT, sample(0.001, 1), sample(0.001, 0.96))).isEqualTo(Verdict.NO_CHANGE);
    assertThat(verdict(Metric.MAX_THROUGHPUT, sample(0.001, 1), sample(0.001, 0.94))).isEqualTo(Verdict.REGRESSION);
    assertThat(verdict(Metric.ENGINE_WRITE, sample(0.001, 1), sample(0.001, 0.94))).isEqualTo(Verdict.IMPROVEMENT);
    double[] noisy = sample(0.2, 1);
    assertThat(verdict(Metric.MAX_THROUGHPUT, noisy, noisy)).isEqualTo(Verdict.CANNOT_DECIDE);
    assertThat(verdict(Metric.MAX_THROUGHPUT, sample(0, 1), new double[] {99, 99, 110, 110, 110, 110, 110}))
        .isEqualTo(Verdict.NOT_WORSE);
  }

  @Test
  void judgesZeroConstantAndNegativeValues() {
    assertThat(verdict(Metric.DEBT, sample(0, 0), sample(0, 0))).isEqualTo(Verdict.NO_CHANGE);
    assertThat(verdict(Metric.DEBT, sample(0, 0), sample(0, 1))).isEqualTo(Verdict.REGRESSION);
    assertThat(verdict(Metric.DEBT, sample(0, 0), sample(0.1, 1e-4))).isEqualTo(Verdict.CANNOT_DECIDE);
    assertThat(verdict(Metric.DEBT, sample(0.1, 1), sample(0, 0))).isEqualTo(Verdict.IMPROVEMENT);
    assertThat(verdict(Metric.DEBT, sample(0.01, -2), sample(0.01, -1))).isEqualTo(Verdict.REGRESSION);
  }

  @Test
  void theIntervalCoversTheTrueRatio() {
    assertThat(IntStream.range(0, 5 * TRIALS)
        .mapToObj(_ -> Objects.requireNonNull(new SamplePair(sample(0.2, 1), sample(0.2, 0.8)).interval(0.05)))
        .filter(each -> each.low() <= 0.8 && each.high() >= 0.8).count() / (5.0 * TRIALS)).isBetween(0.95, 0.975);
  }

  /// The noise is so large that the 5 % threshold does not help.
  @Test
  void falseAlarmsStayBelowFivePercentWithoutDrift() {
    assertThat(IntStream.range(0, TRIALS).filter(_ -> compared(drawn(32, 0.2, 1)).isWorse()).count())
        .isBetween(1L, TRIALS / 20L - 1);
  }

  /// Nightly, because it repeats a thousand comparisons for each rate. Those above bound false alarms without drift.
  @Test
  @Tag("nightly")
  void reproducesTheErrorRatesInTheManual() throws IOException {
    StringBuilder alarms = new StringBuilder();
    StringBuilder power = new StringBuilder();
    for (int percent : new int[] {1, 2, 5, 10}) {
      double noise = percent / 100.0;
      alarms.append("| ").append(percent).append(" % |");
      for (double drift : new double[] {0, 0.01, 0.02, 0.05, 0.1}) {
        alarms.append(frequency(() -> {
          double candidateSpeed = factor(drift);
          double baseSpeed = factor(drift);
          return compared(drawn(METRICS, noise, candidateSpeed / baseSpeed)).isWorse();
        }));
      }
      power.append("| ").append(percent).append(" % |");
      for (double ratio : new double[] {0.9, 0.8, 0.5}) {
        power.append(frequency(() -> {
          List<FigurePair> pairs = drawn(METRICS, noise, 1);
          pairs.set(0, pair(Metric.MAX_THROUGHPUT, sample(noise, 1), sample(noise, ratio)));
          return RunComparison.judged(pairs).getFirst().verdict() == Verdict.REGRESSION;
        }));
      }
      power.append(frequency(() -> {
        RunComparison comparison = compared(drawn(METRICS, noise, 1));
        return comparison.isDecided() && !comparison.isWorse();
      })).append('\n');
      alarms.append('\n');
    }
    assertThat(String.join("\n", Files.readAllLines(Path.of("../../docs/internals/statistics.md")))).contains(alarms, power);
  }

  private static String frequency(BooleanSupplier trial) {
    return String.format(Locale.ROOT, " %.1f %% |",
        100.0 * IntStream.range(0, TRIALS).filter(_ -> trial.getAsBoolean()).count() / TRIALS);
  }

  private List<FigurePair> drawn(int metrics, double noise, double ratio) {
    return IntStream.range(0, metrics).mapToObj(_ -> pair(Metric.MAX_THROUGHPUT, sample(noise, 1), sample(noise, ratio)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private double[] sample(double noise, double scale) {
    return IntStream.range(0, 7).mapToDouble(_ -> 100 * scale * factor(noise)).toArray();
  }

  private double factor(double deviation) {
    return StrictMath.exp(deviation * random.nextGaussian());
  }

  private static FigurePair pair(Metric metric, double[] base, double[] candidate) {
    return new FigurePair(
        "leveled", new TreeMap<>(), metric, new SamplePair(base, candidate), FigurePair.Basis.INDEPENDENT, false, "");
  }

  private static Verdict verdict(Metric metric, double[] base, double[] candidate) {
    return RunComparison.judged(List.of(pair(metric, base, candidate))).getFirst().verdict();
  }

  private static RunComparison compared(List<FigurePair> pairs) {
    return new RunComparison(List.of(), List.of(), List.of(), List.of(), List.of(), RunComparison.judged(pairs));
  }

  /// Values of R: p.adjust(c(0.01, 0.04, 0.03, 0.005), "holm").
  @Test
  void correctsAsHolmDoes() {
    assertThat(RunComparison.holm(new double[] {0.01, 0.04, 0.03, 0.005}))
        .containsExactly(new double[] {0.03, 0.06, 0.06, 0.02}, within(1e-12));
  }
}
