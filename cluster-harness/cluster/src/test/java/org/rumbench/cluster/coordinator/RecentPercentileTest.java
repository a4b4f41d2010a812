package org.rumbench.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentPercentileTest {
  @Test
  void followsThePercentileUpAndDown() {
    RecentPercentile recent = new RecentPercentile(90);
    assertThat(recent.nanos()).isZero();
    for (long unitNanos : new long[] {1_000, 1_000_000, 100}) {
      for (int i = 0; i < 512; i++) {
        recent.add((1 + i % 100) * unitNanos);
      }
      assertThat(recent.nanos()).isBetween(89 * unitNanos, 97 * unitNanos);
    }
  }
}
