package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.result.Steadiness;

/// The series are seconds of `sibling-writes`.
class FallingThroughputTest {
  @Test
  void aSteepFallGetsAWarningAlthoughItsDriftIsUndecided() {
    double[] perSecond = {8472, 4657, 3728, 3636, 3297, 2805};

    assertThat(Steadiness.of(perSecond).isDrifting()).isFalse();
    assertThat(FallingThroughput.mark(perSecond, 4720).orElseThrow().reason()).contains("4,720 op/s", "to 3,051");
  }

  @Test
  void aFastFirstSecondGetsNone() {
    assertThat(FallingThroughput.mark(new double[] {11950, 9557, 8556, 8932, 8828, 8990}, 8491)).isEmpty();
  }

  @Test
  void norDoesARateThatHasRecovered() {
    assertThat(FallingThroughput.mark(new double[] {9000, 9000, 1000, 1000, 3000, 3000}, 4300)).isEmpty();
  }
}
