package org.rumbench.study.slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.runtime.Seeds;
import org.rumbench.study.TurnVerdict;
import org.rumbench.study.TurnVerdict.Round;

class TailHistogramTest {
  /// Enough requests that the tail's buckets are sampled; the oracle sorts them all.
  @Test
  void agreesWithTheExactSlowestPercent() {
    Seeds.of(3).forEach(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      TailHistogram histogram = new TailHistogram();
      long[] nanos = random.longs(400_000, 1_000_000, 2_000_000).toArray();
      long[] parts = new long[LatencyCause.COUNT];
      for (int i = 0; i < nanos.length; i++) {
        nanos[i] += i % 100 == 0 ? 20_000_000 : 0;
        // The cause changes after the first quarter, which an unweighted sample would favour.
        Arrays.fill(parts, 0);
        parts[(i < nanos.length / 4 ? LatencyCause.FSYNC : LatencyCause.NETWORK).ordinal()] = nanos[i];
        histogram.addSample(nanos[i], histogram.count(nanos[i], i % 200 == 0), parts);
      }
      double mean = Arrays.stream(nanos).sorted().skip(396_000).average().orElseThrow();

      PhaseTail tail = histogram.tail();

      assertThat(tail).isEqualTo(new PhaseTail(400_000, 2_000, 4_000, 2_000, tail.meanNanos()));
      assertThat(tail.meanNanos().values().stream().mapToDouble(Long::doubleValue).sum()).as("seed %d", seed)
          .isCloseTo(mean, within(2.0));
      assertThat(tail.meanNanos().getOrDefault(LatencyCause.FSYNC, 0L) / mean).as("seed %d", seed)
          .isCloseTo(0.25, within(0.07));
    });
  }

  @ParameterizedTest
  @CsvSource({"CLEAN, 100, 1000000", "DISTURBED, 100100, 40000000", "LOST, 200100, 900000000"})
  void splitsOnlyTheKeptRounds(Round worstKept, long requests, long meanNanos) {
    TailHistogram histogram = new TailHistogram();
    add(histogram, 100_000, 40_000_000);
    histogram.endTurn(new TurnVerdict(Round.DISTURBED, Round.DISTURBED));
    add(histogram, 100_000, 900_000_000);
    histogram.endTurn(new TurnVerdict(Round.LOST, Round.DISTURBED));
    add(histogram, 100, 1_000_000);
    histogram.endTurn(new TurnVerdict(Round.CLEAN, worstKept));

    PhaseTail tail = histogram.tail();

    assertThat(tail.requests()).isEqualTo(requests);
    assertThat(tail.meanNanos()).containsEntry(LatencyCause.NETWORK, meanNanos);
  }

  @Test
  void splitsAKeptRequestWhoseBucketWasSampledOnlyInADroppedRound() {
    TailHistogram histogram = new TailHistogram();
    add(histogram, 1_000_000, 40_000_000);
    histogram.endTurn(new TurnVerdict(Round.DISTURBED, Round.CLEAN));
    add(histogram, 99, 1_000_000);
    assertThat(histogram.count(40_000_000, false)).as("weight").isZero();
    histogram.endTurn(new TurnVerdict(Round.CLEAN, Round.CLEAN));

    assertThat(histogram.tail().meanNanos()).containsEntry(LatencyCause.NETWORK, 40_000_000L);
  }

  private static void add(TailHistogram histogram, int requests, long nanos) {
    long[] parts = new long[LatencyCause.COUNT];
    parts[LatencyCause.NETWORK.ordinal()] = nanos;
    for (int i = 0; i < requests; i++) {
      histogram.addSample(nanos, histogram.count(nanos, false), parts);
    }
  }
}
