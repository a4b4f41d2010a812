package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rate that grows or falls is told from one that a shared machine spreads.
class SteadinessTest {
  @Test
  void steadyIsWhatHasBeenShownToChangeLittle() {
    assertThat(Steadiness.of(new double[] {100, 101, 99, 100, 100, 102, 98, 100, 101, 99}).isSteady()).isTrue();
    Steadiness rising = Steadiness.of(new double[] {90, 97, 104, 111, 118});
    assertThat(rising.isSteady()).isFalse();
    assertThat(rising.driftRatio()).isCloseTo(0.269, within(0.001));
    assertThat(rising.reason()).contains("a drift of +27 %");
    Steadiness dip = Steadiness.of(new double[] {100, 100, 100, 80, 100, 100, 100, 100});
    assertThat(dip.isSteady()).as("one odd second is no drift").isTrue();
    Steadiness noisy = Steadiness.of(new double[] {100, 60, 140, 80, 120});
    assertThat(noisy.isSteady()).as("which could hide one").isFalse();
    assertThat(noisy.reason()).contains("may hide a drift");
    assertThat(Steadiness.of(new double[] {100, 100}).isSteady()).isFalse();
    assertThat(Steadiness.of(new double[10]).isSteady()).isFalse();
  }

  /// The longer a phase is looked at, the surer the verdict must be: it ends with the first good one. A steady rate is found
  /// within 32 seconds, one that grows by half of its first every eight seldom is.
  @Test
  void lookingAgainEachSecondFindsNoGrowingRateSteady() {
    Random random = new Random(42);
    int missed = 0;
    int mistaken = 0;
    for (int trial = 0; trial < 300; trial++) {
      missed += isFoundSteady(random, 0, 0.08) ? 0 : 1;
      mistaken += isFoundSteady(random, 0.5 / 8, 0.08) ? 1 : 0;
    }
    assertThat(missed).isLessThan(15);
    assertThat(mistaken).isLessThan(90);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 8, 30})
  void noiseIsNoDriftButAHalvedRateIs(int seconds) {
    Random random = new Random(42);
    int trials = 2_000;

    assertThat(drifting(random, trials, seconds, 1, 0.2)).as("flat").isLessThanOrEqualTo(trials * 5 / 100);
    assertThat(drifting(random, trials, seconds, 0.5, 0.05)).as("halved").isGreaterThanOrEqualTo(trials * 90 / 100);
    assertThat(drifting(random, trials, seconds, 0.95, 0.001)).as("certain, but small").isZero();
  }

  /// How many series that go from 1 to `last` are found to drift.
  private static long drifting(Random random, int trials, int seconds, double last, double noise) {
    return IntStream.range(0, trials)
        .mapToObj(_ -> IntStream.range(0, seconds)
            .mapToDouble(i -> (1 + (last - 1) * i / (seconds - 1)) * (1 + noise * random.nextGaussian())).toArray())
        .filter(series -> Steadiness.of(series).isDrifting())
        .count();
  }

  private static boolean isFoundSteady(Random random, double growth, double noise) {
    double[] seconds = new double[32];
    for (int i = 0; i < seconds.length; i++) {
      seconds[i] = (1 + growth * i) * (1 + noise * random.nextGaussian());
      if (i >= 7 && Steadiness.of(Steadiness.latest(Arrays.copyOf(seconds, i + 1), 8)).isSteady()) {
        return true;
      }
    }
    return false;
  }
}
