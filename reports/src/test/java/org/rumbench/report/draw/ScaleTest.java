package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;

/// A logarithmic axis fits its data, and has round ticks.
class ScaleTest {
  @Test
  void ticksAreAtOneTwoAndFive() {
    assertThat(Scale.log(1.2, 19, 300, 30).ticks()).extracting(Scale.Tick::label)
        .containsExactly("1", "2", "5", "10", "20");
    assertThat(Scale.log(0.03, 900, 130, 30).ticks()).extracting(Scale.Tick::label)
        .containsExactly("0.1", "1", "10", "100", "1000");
  }

  @Test
  void anAxisHasOneNotation() {
    assertThat(Scale.log(2_100, 19_000, 300, 30).ticks()).extracting(Scale.Tick::label)
        .containsExactly("2k", "5k", "10k", "20k");
  }

  @Test
  void anAxisEndsAtTheNearestRoundValues() {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 1_000; i++) {
      double smallest = Math.pow(10, random.nextDouble(-4, 6));
      double largest = smallest * Math.pow(10, random.nextDouble(0, 4));
      Scale scale = Scale.log(smallest, largest, random.nextInt(80, 400), 30);

      assertThat(scale.low()).as("-Dseed=" + seed).isBetween(smallest / 2.5, smallest);
      assertThat(scale.high()).as("-Dseed=" + seed).isBetween(largest, largest * 2.5);
      assertThat(scale.ticks().getLast().value()).as("-Dseed=" + seed).isEqualTo(scale.high());
      assertThat(scale.ticks()).as("-Dseed=" + seed).hasSizeGreaterThan(1)
          .allMatch(tick -> tick.label().matches("[0.]*[125]0*[kM]?"));
    }
  }
}
