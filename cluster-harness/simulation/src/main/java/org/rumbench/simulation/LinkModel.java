package org.rumbench.simulation;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// How one direction between two hosts behaves.
///
/// A batch of frames takes `minNanos` plus an exponential extra, and now and then an exponential slow tail on top: the
/// packet that TCP had to send again. Inside a connection nothing is lost, repeated or out of order. Sending or
/// receiving costs its owner `frameNanos` a frame.
///
/// @param minNanos         the least a frame takes
/// @param meanExtraNanos   mean of the exponential extra
/// @param slowShare        share of batches that meet the slow tail, 0 to 1
/// @param meanSlowNanos    mean of the slow tail
/// @param bytesPerSecond   bandwidth, 1 or more
/// @param frameNanos       cost of a frame to its sender and to its receiver
/// @param legs             the time of each batch where it depends on nothing else, so that batches overtake each other
///                         as if each had a connection of its own; null for the times above, in order
public record LinkModel(
    long minNanos,
    long meanExtraNanos,
    double slowShare,
    long meanSlowNanos,
    long bytesPerSecond,
    long frameNanos,
    @Nullable LegTime legs) {

  /// Checks the bounds.
  public LinkModel {
    if (minNanos < 0 || meanExtraNanos < 0 || meanSlowNanos < 0 || bytesPerSecond < 1 || frameNanos < 0) {
      throw new IllegalArgumentException("a link needs times of 0 or more and a bandwidth of 1 byte/s or more");
    }
    if (!(slowShare >= 0 && slowShare <= 1)) {
      throw new IllegalArgumentException("the slow fraction is " + slowShare + ", outside 0 to 1");
    }
  }

  /// A link whose batches arrive in order.
  public LinkModel(
      long minNanos, long meanExtraNanos, double slowShare, long meanSlowNanos, long bytesPerSecond, long frameNanos) {
    this(minNanos, meanExtraNanos, slowShare, meanSlowNanos, bytesPerSecond, frameNanos, null);
  }

  /// A link that costs nothing but the time of each batch, drawn by itself.
  public static LinkModel ofLegs(LegTime legs) {
    return new LinkModel(0, 0, 0, 0, Long.MAX_VALUE, 0, legs);
  }

  /// One rack: 50 µs and 50 µs more on average, one batch in 500 some milliseconds late, 10 Gbit/s.
  public static LinkModel steady() {
    return new LinkModel(50_000, 50_000, 0.002, 3_000_000, 1_250_000_000, 1_000);
  }

  /// A link that loses many packets: one batch in ten waits 30 ms on average to be sent again, 10 Mbit/s.
  public static LinkModel lossy() {
    return new LinkModel(50_000, 500_000, 0.1, 30_000_000, 1_250_000, 1_000);
  }

  long drawDelayNanos(RandomGenerator random) {
    if (legs != null) {
      return legs.drawNanos(random);
    }
    double delay = minNanos + meanExtraNanos * random.nextExponential();
    if (random.nextDouble() < slowShare) {
      delay += meanSlowNanos * random.nextExponential();
    }
    return (long) delay;
  }
}
