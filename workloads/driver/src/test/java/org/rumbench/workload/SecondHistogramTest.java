package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

final class SecondHistogramTest {
  @Test
  void everySecondEqualsThatOfHdrHistogram() {
    RandomStream random = new RandomStream(Seeds.one(93));
    SecondHistogram own = new SecondHistogram();
    SecondHistogram sum = new SecondHistogram();
    SecondHistogram merged = new SecondHistogram();
    for (int second = 0; second < 100; second++) {
      Histogram both = oracle();
      for (int type = 0; type < 2; type++) {
        Histogram expected = oracle();
        int maxBits = 1 + random.nextInt(46);
        for (int left = random.nextBoolean() ? 1_000 : 1 + random.nextInt(5_000); left > 0; left--) {
          long nanos = random.nextLong(1L << random.nextInt(maxBits));
          own.record(nanos);
          expected.recordValue(Math.min(nanos, LatencyHistogram.HIGHEST_NANOS));
        }

        SecondHistogram.Drained drained = own.drain(sum);

        assertThat(drained.latency()).isEqualTo(latencyOf(expected));
        assertThat(SecondHistogram.decode(drained.encoded())).isEqualTo(expected);
        merged.add(drained.encoded());
        both.add(expected);
      }
      assertThat(sum.drain(null).latency()).isEqualTo(latencyOf(both));
      assertThat(merged.drain(null).latency()).isEqualTo(latencyOf(both));
    }
    assertThat(own.drain(null).latency()).isEqualTo(SecondLatency.NONE);
  }

  private static Histogram oracle() {
    return new Histogram(1, LatencyHistogram.HIGHEST_NANOS, LatencyHistogram.DIGITS);
  }

  private static SecondLatency latencyOf(Histogram histogram) {
    return new SecondLatency(
        histogram.getTotalCount(), histogram.getValueAtPercentile(50), histogram.getValueAtPercentile(90),
        histogram.getValueAtPercentile(99), histogram.getValueAtPercentile(99.9), histogram.getMaxValue());
  }
}
