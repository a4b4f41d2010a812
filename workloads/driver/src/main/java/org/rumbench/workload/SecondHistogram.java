package org.rumbench.workload;

import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.agrona.collections.IntIntConsumer;
import org.jspecify.annotations.Nullable;

/// The response times of one second, in the buckets of a [LatencyHistogram]. One owner.
///
/// A second ends on the driver's thread while requests wait. HdrHistogram would scan its buckets once for each
/// percentile, and again to add, encode and reset them, which takes a millisecond and so sets the p99.9. Here one scan
/// does it all.
final class SecondHistogram {
  /// Three significant digits take 1,024 buckets for each power of two.
  private static final int OCTAVE_BITS = 10;
  private static final int MAX_BYTE = 255;
  private static final double[] PERCENTILES = {50, 90, 99, 99.9};

  private final int[] counts = new int[indexOf(LatencyHistogram.HIGHEST_NANOS) + 1];
  private byte[] encoded = new byte[0];
  private int highestIndex;
  private long total;

  /// An ended second.
  ///
  /// @param encoded pairs of unsigned bytes, a few KiB: how many buckets to advance, and what to add to that one
  record Drained(SecondLatency latency, @SuppressWarnings("ArrayRecordComponent") byte[] encoded) {}

  private static int indexOf(long nanos) {
    int shift = Math.max(0, Long.SIZE - 1 - OCTAVE_BITS - Long.numberOfLeadingZeros(nanos));
    return (shift << OCTAVE_BITS) + (int) (nanos >>> shift);
  }

  private static long lowestNanos(int index) {
    int shift = Math.max(0, (index >> OCTAVE_BITS) - 1);
    return (long) (index - (shift << OCTAVE_BITS)) << shift;
  }

  private static long highestNanos(int index) {
    return lowestNanos(index + 1) - 1;
  }

  void record(long nanos) {
    add(indexOf(Math.min(nanos, LatencyHistogram.HIGHEST_NANOS)), 1);
  }

  private void add(int index, int count) {
    counts[index] += count;
    total += count;
    highestIndex = Math.max(highestIndex, index);
  }

  /// Adds the response times of a drained second.
  void add(byte[] second) {
    forEachBucket(second, this::add);
  }

  /// Empties it, into `sum` if there is one.
  Drained drain(@Nullable SecondHistogram sum) {
    int maxLength = Math.toIntExact(2 * (highestIndex + 1 + total / MAX_BYTE));
    if (encoded.length < maxLength) {
      encoded = new byte[2 * maxLength];
    }
    long[] percentileNanos = new long[PERCENTILES.length];
    int found = 0;
    long nextRank = rankOf(0);
    long rank = 0;
    int length = 0;
    int previous = 0;
    for (int index = 0; index <= highestIndex; index++) {
      int count = counts[index];
      if (count == 0) {
        continue;
      }
      counts[index] = 0;
      if (sum != null) {
        sum.add(index, count);
      }
      for (int left = count; left > 0; length += 2) {
        int advance = Math.min(index - previous, MAX_BYTE);
        previous += advance;
        int added = previous < index ? 0 : Math.min(left, MAX_BYTE);
        left -= added;
        encoded[length] = (byte) advance;
        encoded[length + 1] = (byte) added;
      }
      rank += count;
      while (rank >= nextRank) {
        percentileNanos[found++] = highestNanos(index);
        nextRank = rankOf(found);
      }
    }
    SecondLatency latency = new SecondLatency(
        total, percentileNanos[0], percentileNanos[1], percentileNanos[2], percentileNanos[3],
        highestNanos(highestIndex));
    total = 0;
    highestIndex = 0;
    return new Drained(latency, Arrays.copyOf(encoded, length));
  }

  /// Rounds as [Histogram#getValueAtPercentile] does.
  private long rankOf(int percentile) {
    return percentile == PERCENTILES.length
        ? Long.MAX_VALUE
        : Math.max(1, (long) Math.ceil(Math.nextDown(PERCENTILES[percentile]) * total / 100));
  }

  static Histogram decode(byte[] second) {
    Histogram histogram = new Histogram(1, LatencyHistogram.HIGHEST_NANOS, LatencyHistogram.DIGITS);
    forEachBucket(second, (index, count) -> histogram.recordValueWithCount(lowestNanos(index), count));
    return histogram;
  }

  private static void forEachBucket(byte[] second, IntIntConsumer action) {
    int index = 0;
    for (int position = 0; position < second.length; position += 2) {
      index += Byte.toUnsignedInt(second[position]);
      if (second[position + 1] != 0) {
        action.accept(index, Byte.toUnsignedInt(second[position + 1]));
      }
    }
  }
}
