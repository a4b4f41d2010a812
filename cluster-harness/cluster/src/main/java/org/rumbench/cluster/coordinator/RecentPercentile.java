package org.rumbench.cluster.coordinator;

import java.util.Arrays;

/// A percentile of the latest window of latencies. Nothing older counts, so a closed loop leaves no trace in the open
/// loop after it. One owner; allocates nothing.
final class RecentPercentile {
  /// 16 buckets for each power of two, so the result is up to 6 % too high.
  private static final int SUB_BUCKET_BITS = 4;
  private static final int MIN_WINDOW_SAMPLES = 256;
  /// A window has at least so many samples beyond the percentile.
  private static final int TAIL_SAMPLES = 10;

  private final int[] counts = new int[Long.SIZE << SUB_BUCKET_BITS];
  private final long windowSamples;
  private final long samplesAbove;
  private int samples;
  private long nanos;

  RecentPercentile(double percentile) {
    double shareAbove = (100 - percentile) / 100;
    windowSamples = Math.max(MIN_WINDOW_SAMPLES, Math.round(TAIL_SAMPLES / shareAbove));
    samplesAbove = Math.round(windowSamples * shareAbove);
  }

  void add(long latencyNanos) {
    counts[bucketOf(latencyNanos)]++;
    if (++samples == windowSamples) {
      endWindow();
    }
  }

  /// 0 until the first window has ended.
  long nanos() {
    return nanos;
  }

  private void endWindow() {
    int bucket = counts.length;
    for (long above = 0; above <= samplesAbove; above += counts[bucket]) {
      bucket--;
    }
    nanos = lowestOf(bucket + 1);
    Arrays.fill(counts, 0);
    samples = 0;
  }

  private static int bucketOf(long latencyNanos) {
    long value = Math.max(latencyNanos, 1 << SUB_BUCKET_BITS);
    int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - SUB_BUCKET_BITS;
    return (shift << SUB_BUCKET_BITS) + (int) (value >>> shift) - (1 << SUB_BUCKET_BITS);
  }

  private static long lowestOf(int bucket) {
    long mantissa = (1L << SUB_BUCKET_BITS) + bucket % (1 << SUB_BUCKET_BITS);
    return mantissa << (bucket >>> SUB_BUCKET_BITS);
  }
}
