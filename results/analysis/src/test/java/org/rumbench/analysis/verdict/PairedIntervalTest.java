package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.PairedBlocks;
import org.rumbench.result.PairedStatistic;
import org.rumbench.runtime.Seeds;

/// The verdicts on seeded series: the machine drifts, each process has its own luck, and slow requests come in bursts.
final class PairedIntervalTest {
  private static final int TRIALS = 1_000;
  /// A block is three seconds at 400 requests a second.
  private static final int REQUESTS = 1_200;
  private static final long MILLI = 1_000_000;

  private final SplittableRandom random = new SplittableRandom(Seeds.one(1));

  @Test
  void equalThroughputsGetAtMostTwoVerdictsInAHundred() {
    long verdicts = IntStream.range(0, TRIALS).filter(_ -> throughputs(1).isDecided()).count();

    assertThat(verdicts).isLessThanOrEqualTo(TRIALS / 50);
  }

  @Test
  @Tag("deep")
  void equalTailsGetAtMostTwoVerdictsInAHundred() {
    long verdicts = IntStream.range(0, TRIALS).filter(_ -> tails(false).isDecided()).count();

    assertThat(verdicts).isLessThanOrEqualTo(TRIALS / 50);
  }

  /// Each repeat has two new processes. The blocks are calm, which is the worst case: they hide the processes' luck.
  ///
  /// Nightly, because it judges over 100,000 runs. The tests above bound the false verdicts of single repeats.
  @ParameterizedTest
  @ValueSource(doubles = {0, 0.04, 0.07, 0.1})
  @Tag("nightly")
  void equalDesignsGetAtMostTwoVerdictsInAHundredWhateverTheirProcessesSpread(double spread) {
    List<PairedInterval.Repeat> pool = IntStream.range(0, 4 * TRIALS)
        .mapToObj(_ -> {
          double[] drift = drift();
          return repeat(PairedBlocks.ofRates(calmRates(drift, noise(spread)), calmRates(drift, noise(spread))));
        })
        .toList();
    for (int count = 2; count <= 7; count++) {
      for (PairedStatistic statistic : PairedStatistic.values()) {
        double percent = percentDecided(statistic, pool, count);
        System.out.printf(Locale.ROOT, "spread %.2f, %d repeats, %s: %.2f %%%n", spread, count, statistic, percent);

        assertThat(percent).as("%s with %d repeats", statistic, count).isLessThanOrEqualTo(2);
      }
    }
  }

  private double percentDecided(PairedStatistic statistic, List<PairedInterval.Repeat> pool, int repeats) {
    int runs = 5 * TRIALS;
    long verdicts = IntStream.range(0, runs)
        .mapToObj(_ -> random.ints(0, pool.size()).distinct().limit(repeats).mapToObj(pool::get).toList())
        .filter(run -> PairedInterval.of(statistic, run).isDecided())
        .count();
    return 100.0 * verdicts / runs;
  }

  private List<PairedBlocks.Rate> calmRates(double[] drift, double luck) {
    return Arrays.stream(drift)
        .mapToObj(slowness -> new PairedBlocks.Rate(Math.round(8_000 * luck * noise(0.03) / slowness), 1_000 * MILLI))
        .toList();
  }

  /// The logarithms have a standard deviation of 0.1, and Student's t for two degrees of freedom is 9.925.
  @Test
  void threeRepeatsHaveTwoDegreesOfFreedom() {
    PairedInterval interval = PairedInterval.of(PairedStatistic.P99,
        DoubleStream.of(0.9, 1, 1.1).mapToObj(log -> new PairedInterval.Repeat(log, 0.01, 0.001)).toList());

    assertThat(Math.log(interval.high())).isCloseTo(1 + 9.925 * 0.1 / Math.sqrt(3), within(1e-3));
  }

  @Test
  void aStallHoldsMostOfATailEvenAcrossTheEndOfABlock() {
    List<Histogram> blocks = responses(drift(), true);
    assertThat(burstFraction(blocks)).as("a stall in every block").isLessThan(0.5);

    stall(blocks.get(7), 200);
    stall(blocks.get(8), 200);

    assertThat(burstFraction(blocks)).isGreaterThan(0.5);
  }

  private static double burstFraction(List<Histogram> blocks) {
    Histogram all = new Histogram(1, 10_000 * MILLI, 2);
    blocks.forEach(all::add);
    return PairedBlocks.burstFraction(blocks, all.getValueAtPercentile(99));
  }

  @Test
  void twiceTheThroughputIsFoundThroughTheDrift() {
    assertThat(IntStream.range(0, 20).mapToObj(_ -> throughputs(2)))
        .allMatch(interval -> interval.isDecided() && interval.low() > 1);
  }

  @Test
  void aStallOf40MillisEveryThreeSecondsRaisesTheP99() {
    List<PairedInterval> intervals = IntStream.range(0, 10).mapToObj(_ -> tails(true)).toList();

    assertThat(intervals).allMatch(interval -> interval.ratio() > 1);
    assertThat(intervals).filteredOn(PairedInterval::isDecided).hasSizeGreaterThanOrEqualTo(7);
  }

  @Test
  void oneStallThatTheOtherDesignEscapedDecidesNothing() {
    double[] drift = drift();
    List<Histogram> unlucky = responses(drift, false);
    unlucky.getLast().recordValueWithCount(1_000 * MILLI, REQUESTS);
    PairedBlocks blocks = PairedBlocks.ofPercentile(unlucky, responses(drift, false), 0.99);

    assertThat(Math.exp(blocks.logRatio())).isGreaterThan(10);
    assertThat(interval(PairedStatistic.P99, blocks).isDecided()).isFalse();
  }

  @Test
  void aDifferenceThatTwoProcessesOfOneDesignHaveNeedsRepeats() {
    PairedInterval.Repeat repeat = new PairedInterval.Repeat(Math.log(1.12), 0.01, 0.001);

    assertThat(PairedInterval.of(PairedStatistic.THROUGHPUT, List.of(repeat)).isDecided()).isFalse();
    assertThat(PairedInterval.of(PairedStatistic.THROUGHPUT, Collections.nCopies(5, repeat)).isDecided()).isTrue();
  }

  @Test
  void repeatsThatDisagreeWidenTheInterval() {
    List<PairedInterval.Repeat> repeats = List.of(new PairedInterval.Repeat(Math.log(2.5), 0.01, 0.001),
        new PairedInterval.Repeat(Math.log(1.01), 0.01, 0.001), new PairedInterval.Repeat(Math.log(1.02), 0.01, 0.001));

    assertThat(PairedInterval.of(PairedStatistic.THROUGHPUT, repeats).low()).isLessThan(1);
  }

  private static PairedInterval interval(PairedStatistic statistic, PairedBlocks blocks) {
    return PairedInterval.of(statistic, List.of(repeat(blocks)));
  }

  private static PairedInterval.Repeat repeat(PairedBlocks blocks) {
    return new PairedInterval.Repeat(blocks.logRatio(), blocks.logRatioError(), blocks.swapProbability());
  }

  private PairedInterval throughputs(double factor) {
    double[] drift = drift();
    return interval(PairedStatistic.THROUGHPUT, PairedBlocks.ofRates(rates(drift, factor), rates(drift, 1)));
  }

  private PairedInterval tails(boolean stalls) {
    double[] drift = drift();
    return interval(PairedStatistic.P99,
        PairedBlocks.ofPercentile(responses(drift, stalls), responses(drift, false), 0.99));
  }

  /// The machine's slowness in each block, as a random walk.
  private double[] drift() {
    double[] slowness = new double[PairedBlocks.BLOCKS];
    double level = 1;
    for (int block = 0; block < slowness.length; block++) {
      level *= noise(0.08);
      slowness[block] = level;
    }
    return slowness;
  }

  private double noise(double deviation) {
    return Math.exp(deviation * random.nextGaussian());
  }

  private List<PairedBlocks.Rate> rates(double[] drift, double factor) {
    double luck = noise(0.04);
    List<PairedBlocks.Rate> rates = new ArrayList<>();
    for (double slowness : drift) {
      double burst = random.nextInt(10) == 0 ? 0.6 : 1;
      rates.add(new PairedBlocks.Rate(Math.round(8_000 * factor * luck * burst * noise(0.08) / slowness), 1_000 * MILLI));
    }
    return rates;
  }

  private List<Histogram> responses(double[] drift, boolean stalls) {
    double luck = noise(0.04);
    List<Histogram> blocks = new ArrayList<>();
    for (double slowness : drift) {
      Histogram block = new Histogram(1, 10_000 * MILLI, 2);
      for (int i = 0; i < REQUESTS; i++) {
        block.recordValue(Math.round(MILLI / 2.0 * luck * slowness * noise(0.6)));
      }
      if (random.nextInt(4) == 0) {
        stall(block, 5 + Math.round(15 * random.nextExponential()));
      }
      if (stalls) {
        stall(block, 40);
      }
      blocks.add(block);
    }
    return blocks;
  }

  /// Each request that arrives in a stall waits for its end.
  private static void stall(Histogram block, long millis) {
    block.recordValueWithExpectedInterval(millis * MILLI, 3_000 * MILLI / REQUESTS);
  }
}
