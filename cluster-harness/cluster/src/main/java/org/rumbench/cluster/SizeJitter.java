package org.rumbench.cluster;

import com.dynatrace.hash4j.hashing.Hashing;

/// Gives each node other sizes for its memtables and log segments. Replicas get the same writes, so with equal sizes
/// they flush and compact at the same moments.
///
/// Riak draws the size of each write buffer independently. Here node ids follow a golden-ratio sequence from a seeded
/// start, so that the sizes of a few nodes are certain to differ, and their mean is near the configured size.
///
/// @param percent how far a size may be from the configured one, in either direction
/// @param seed    decides which node gets which size
public record SizeJitter(int percent, long seed) {
  /// All nodes have the configured sizes.
  public static final SizeJitter NONE = new SizeJitter(0, 0);
  /// The upper bound of [#percent].
  public static final int MAX_PERCENT = 50;

  /// 2^64 divided by the golden ratio.
  private static final long GOLDEN_STEP = 0x9E37_79B9_7F4A_7C15L;

  /// Checks the bound.
  public SizeJitter {
    if (percent < 0 || percent > MAX_PERCENT) {
      throw new IllegalArgumentException("cluster.jitterPercent is " + percent + ", outside 0 to " + MAX_PERCENT);
    }
  }

  /// Where a node's sizes lie between the smallest, -1, and the largest, 1.
  public double deviationOf(int nodeId) {
    long position = Hashing.xxh3_64().hashLongToLong(seed) + nodeId * GOLDEN_STEP;
    return (double) position / Long.MAX_VALUE;
  }
}
