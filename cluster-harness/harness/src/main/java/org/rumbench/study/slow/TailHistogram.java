package org.rumbench.study.slow;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.workload.generator.Mix64;

/// A histogram of response times whose buckets also sum the time by cause, in constant memory. One owner.
///
/// Every request is counted. Splitting a path costs more, so a crowded bucket splits a thinning sample and weights it by
/// the inverse of its probability.
final class TailHistogram {
  private static final int SUB_BUCKET_BITS = 5;
  private static final int BUCKETS = Long.SIZE << SUB_BUCKET_BITS;
  /// A bucket splits twice this many requests in full, then this many each time that its count doubles.
  private static final int SAMPLES = 64;

  private final long[] counts = new long[BUCKETS];
  private final long[] backgroundCounts = new long[BUCKETS];
  private final double[] totalNanos = new double[BUCKETS];
  private final double[][] sampledNanos = new double[BUCKETS][LatencyCause.COUNT];

  /// Counts a request. Returns the weight with which to pass its parts to [#addSample]; 0 if it is not sampled.
  long count(long responseNanos, boolean isDuringBackgroundWork) {
    int bucket = bucketOf(responseNanos);
    long before = counts[bucket]++;
    backgroundCounts[bucket] += isDuringBackgroundWork ? 1 : 0;
    totalNanos[bucket] += (double) responseNanos;
    long weight = Math.max(1, Long.highestOneBit(before / SAMPLES));
    return (Mix64.of(before * BUCKETS + bucket) & (weight - 1)) == 0 ? weight : 0;
  }

  void addSample(long responseNanos, long weight, long[] partNanos) {
    double[] sums = sampledNanos[bucketOf(responseNanos)];
    for (int cause = 0; cause < sums.length; cause++) {
      sums[cause] += (double) weight * partNanos[cause];
    }
  }

  private static int bucketOf(long nanos) {
    int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos) - SUB_BUCKET_BITS);
    return (shift << SUB_BUCKET_BITS) + (int) (nanos >>> shift);
  }

  /// The slowest 1 %. The bucket that holds the 99th percentile contributes in proportion.
  PhaseTail tail() {
    long requests = LongStream.of(counts).sum();
    long slowRequests = requests / 100;
    double slowDuringBackgroundWork = 0;
    double[] partNanos = new double[LatencyCause.COUNT];
    long missing = slowRequests;
    for (int bucket = BUCKETS - 1; missing > 0; bucket--) {
      long taken = Math.min(missing, counts[bucket]);
      missing -= taken;
      double sampled = Arrays.stream(sampledNanos[bucket]).sum();
      if (sampled > 0) {
        double share = (double) taken / counts[bucket];
        slowDuringBackgroundWork += share * backgroundCounts[bucket];
        for (int cause = 0; cause < partNanos.length; cause++) {
          partNanos[cause] += share * totalNanos[bucket] * sampledNanos[bucket][cause] / sampled;
        }
      }
    }
    Map<LatencyCause, Long> means = new LinkedHashMap<>();
    for (LatencyCause cause : LatencyCause.values()) {
      means.put(cause, Math.round(partNanos[cause.ordinal()] / Math.max(1, slowRequests)));
    }
    return new PhaseTail(requests, LongStream.of(backgroundCounts).sum(), slowRequests,
        Math.round(slowDuringBackgroundWork), means);
  }
}
