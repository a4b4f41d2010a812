package org.rumbench.study.slow;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.study.TurnVerdict;
import org.rumbench.workload.generator.Mix64;

/// A histogram of response times whose buckets also sum the time by cause, in constant memory. One owner.
///
/// Every request is counted. Splitting a path costs more, so a crowded bucket splits a thinning sample and weights it by
/// the inverse of its probability. In turns, requests are summed by how their round went, because it is known only at
/// the end of the phase which rounds are dropped.
final class TailHistogram {
  private static final int SUB_BUCKET_BITS = 5;
  private static final int BUCKETS = Long.SIZE << SUB_BUCKET_BITS;
  /// A bucket splits twice this many requests in full, then this many each time that its count doubles.
  private static final int SAMPLES = 64;

  private static final class Sums {
    final long[] counts = new long[BUCKETS];
    final long[] backgroundCounts = new long[BUCKETS];
    final double[] totalNanos = new double[BUCKETS];
    final double[][] sampledNanos = new double[BUCKETS][LatencyCause.COUNT];

    void add(Sums other) {
      for (int bucket = 0; bucket < BUCKETS; bucket++) {
        if (other.counts[bucket] > 0) {
          counts[bucket] += other.counts[bucket];
          backgroundCounts[bucket] += other.backgroundCounts[bucket];
          totalNanos[bucket] += other.totalNanos[bucket];
          for (int cause = 0; cause < LatencyCause.COUNT; cause++) {
            sampledNanos[bucket][cause] += other.sampledNanos[bucket][cause];
          }
        }
      }
    }

    void clear() {
      for (int bucket = 0; bucket < BUCKETS; bucket++) {
        if (counts[bucket] > 0) {
          counts[bucket] = 0;
          backgroundCounts[bucket] = 0;
          totalNanos[bucket] = 0;
          Arrays.fill(sampledNanos[bucket], 0);
        }
      }
    }
  }

  /// The requests of all turns, so that the sample does not begin anew with each.
  private final long[] seen = new long[BUCKETS];
  private final Sums turn = new Sums();
  private final Map<TurnVerdict.Round, Sums> byRound = new EnumMap<>(TurnVerdict.Round.class);
  private TurnVerdict verdict = TurnVerdict.KEEP_ALL;

  /// Counts a request. Returns the weight with which to pass its parts to [#addSample]; 0 if it is not sampled.
  long count(long responseNanos, boolean isDuringBackgroundWork) {
    int bucket = bucketOf(responseNanos);
    long before = seen[bucket]++;
    turn.counts[bucket]++;
    turn.backgroundCounts[bucket] += isDuringBackgroundWork ? 1 : 0;
    turn.totalNanos[bucket] += (double) responseNanos;
    long weight = Math.max(1, Long.highestOneBit(before / SAMPLES));
    return (Mix64.of(before * BUCKETS + bucket) & (weight - 1)) == 0 ? weight : 0;
  }

  void addSample(long responseNanos, long weight, long[] partNanos) {
    double[] sums = turn.sampledNanos[bucketOf(responseNanos)];
    for (int cause = 0; cause < sums.length; cause++) {
      sums[cause] += (double) weight * partNanos[cause];
    }
  }

  /// Files the requests since the previous call under the round of `latest`.
  void endTurn(TurnVerdict latest) {
    verdict = latest;
    byRound.computeIfAbsent(latest.round(), _ -> new Sums()).add(turn);
    turn.clear();
  }

  private static int bucketOf(long nanos) {
    int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos) - SUB_BUCKET_BITS);
    return (shift << SUB_BUCKET_BITS) + (int) (nanos >>> shift);
  }

  /// The slowest 1 % of the kept rounds. Requests that ended after the last turn count as part of it.
  PhaseTail tail() {
    endTurn(verdict);
    Sums kept = new Sums();
    Sums all = new Sums();
    byRound.forEach((round, sums) -> {
      all.add(sums);
      if (verdict.keeps(round)) {
        kept.add(sums);
      }
    });
    return tailOf(kept, all);
  }

  /// The bucket that holds the 99th percentile contributes in proportion. A bucket whose whole sample was dropped is
  /// split as in `all` rounds.
  private static PhaseTail tailOf(Sums kept, Sums all) {
    long requests = LongStream.of(kept.counts).sum();
    long slowRequests = requests / 100;
    double slowDuringBackgroundWork = 0;
    double[] partNanos = new double[LatencyCause.COUNT];
    long missing = slowRequests;
    for (int bucket = BUCKETS - 1; missing > 0; bucket--) {
      long taken = Math.min(missing, kept.counts[bucket]);
      missing -= taken;
      boolean hasSample = Arrays.stream(kept.sampledNanos[bucket]).sum() > 0;
      double[] sampledNanos = (hasSample ? kept : all).sampledNanos[bucket];
      double sampled = Arrays.stream(sampledNanos).sum();
      if (taken > 0 && sampled > 0) {
        double share = (double) taken / kept.counts[bucket];
        slowDuringBackgroundWork += share * kept.backgroundCounts[bucket];
        for (int cause = 0; cause < partNanos.length; cause++) {
          partNanos[cause] += share * kept.totalNanos[bucket] * sampledNanos[cause] / sampled;
        }
      }
    }
    Map<LatencyCause, Long> means = new LinkedHashMap<>();
    for (LatencyCause cause : LatencyCause.values()) {
      means.put(cause, Math.round(partNanos[cause.ordinal()] / Math.max(1, slowRequests)));
    }
    return new PhaseTail(requests, LongStream.of(kept.backgroundCounts).sum(), slowRequests,
        Math.round(slowDuringBackgroundWork), means);
  }
}
