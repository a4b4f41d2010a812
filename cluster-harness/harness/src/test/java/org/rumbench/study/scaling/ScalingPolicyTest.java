package org.rumbench.study.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScalingPolicyTest {
  private static final ScalingPolicy POLICY = new ScalingPolicy(100, 0.8, 0.7, 2, 3, 3, 5);

  /// The size after each second, where a change runs for `changeSeconds`.
  private static String sizes(int nodes, int changeSeconds, int... rates) {
    ScalingPolicy.State state = ScalingPolicy.State.of(nodes);
    StringBuilder sizes = new StringBuilder();
    int left = 0;
    for (int rate : rates) {
      ScalingPolicy.State next = POLICY.next(state, rate, left > 0);
      left = next.nodes() == state.nodes() ? left - 1 : changeSeconds;
      state = next;
      sizes.append(state.nodes());
    }
    return sizes.toString();
  }

  private static int[] constant(int rate) {
    return IntStream.generate(() -> rate).limit(16).toArray();
  }

  @Test
  void shortSpikesChangeNothing() {
    assertThat(sizes(4, 0, 900, 300, 900, 0, 900, 0, 300, 0)).isEqualTo("44444444");
  }

  @Test
  void theCooldownStartsWhenAChangeEndsAndTheBoundsHold() {
    assertThat(sizes(3, 0, constant(900))).isEqualTo("3444455555555555");
    assertThat(sizes(3, 2, constant(900))).isEqualTo("3444444555555555");
    assertThat(sizes(5, 0, constant(0))).isEqualTo("5444433333333333");
  }

  @Test
  void betweenTheThresholdsEitherSizeStays() {
    assertThat(sizes(3, 0, constant(240))).matches("3+");
    assertThat(sizes(4, 0, constant(210))).matches("4+");
    assertThat(sizes(3, 0, constant(241))).matches("34+");
    assertThat(sizes(4, 0, constant(209))).matches("43+");
  }

  @Test
  void noConstantLoadOscillates() {
    for (int rate = 0; rate < 500; rate++) {
      assertThat(sizes(4, 0, constant(rate))).as("%d op/s", rate).matches("4+(3*|5*)");
    }
  }
}
