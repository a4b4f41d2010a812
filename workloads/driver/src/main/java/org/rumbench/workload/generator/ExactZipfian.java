package org.rumbench.workload.generator;

/// Zipf's law over exactly the numbers of a range, the popular ones scattered by a bijection.
///
/// Ranks come by rejection inversion, exact and O(1) whatever the size: Hörmann, Derflinger, *Rejection-inversion to
/// generate variates from monotone discrete distributions*, ACM TOMACS 6(3), 1996; H, h and s are the paper's. A rank
/// becomes a number by a four-round Feistel network over the next power of four, walked until it falls in the range
/// (Black, Rogaway, *Ciphers with arbitrary finite domains*, CT-RSA 2002), so no two ranks collide.
///
/// It also draws the records that the stream has inserted. They take the ranks after the range, in the
/// order of their inserts, so that growth leaves the popular records popular.
public final class ExactZipfian extends SeededNumber {
  private final StreamCursor cursor;
  private final double exponent;
  private final long first;
  private final long count;
  private final long firstInserted;
  private final int halfBits;
  private final double hIntegralOfOne;
  private final double s;
  private long ranks;
  private double hIntegralOfRanks;

  /// Draws from `first..last`, both included, and from as many numbers from `firstInserted` on as the cursor has
  /// inserts before it. `exponent` is not negative.
  public ExactZipfian(StreamCursor cursor, long first, long last, long firstInserted, double exponent) {
    if (first > last) {
      throw new IllegalArgumentException("empty range " + first + ".." + last);
    }
    this.cursor = cursor;
    this.exponent = exponent;
    this.first = first;
    this.count = last - first + 1;
    this.firstInserted = firstInserted;
    int bits = Long.SIZE - Long.numberOfLeadingZeros(Math.max(count - 1, 1));
    this.halfBits = (bits + 1) / 2;
    this.hIntegralOfOne = hIntegral(1.5) - 1.0;
    this.s = 2.0 - hIntegralInverse(hIntegral(2.5) - h(2.0));
  }

  @Override
  public long nextLong() {
    long rank = nextRank();
    return rank < count ? first + scatter(rank) : firstInserted + rank - count;
  }

  /// A rank, 0 the most popular.
  public long nextRank() {
    long present = count + cursor.insertsBefore();
    if (present != ranks) {
      ranks = present;
      hIntegralOfRanks = hIntegral(ranks + 0.5);
    }
    while (true) {
      double u = hIntegralOfRanks + cursor.nextDouble() * (hIntegralOfOne - hIntegralOfRanks);
      double x = hIntegralInverse(u);
      long k = Math.clamp((long) (x + 0.5), 1, ranks);
      if (k - x <= s || u >= hIntegral(k + 0.5) - h((double) k)) {
        return k - 1;
      }
    }
  }

  /// The place of a rank in the range, from 0; a bijection of `0..count-1`.
  public long scatter(long rank) {
    long place = rank;
    do {
      place = feistel(place);
    } while (place >= count);
    return place;
  }

  private long feistel(long value) {
    long mask = (1L << halfBits) - 1;
    long left = value >>> halfBits;
    long right = value & mask;
    for (int round = 0; round < 4; round++) {
      long next = left ^ (Mix64.of(right + ((long) round << 56)) & mask);
      left = right;
      right = next;
    }
    return left << halfBits | right;
  }

  private double h(double x) {
    return StrictMath.exp(-exponent * StrictMath.log(x));
  }

  private double hIntegral(double x) {
    return exponent == 1 ? StrictMath.log(x) : StrictMath.expm1((1 - exponent) * StrictMath.log(x)) / (1 - exponent);
  }

  private double hIntegralInverse(double x) {
    return StrictMath.exp(exponent == 1 ? x : StrictMath.log1p(x * (1 - exponent)) / (1 - exponent));
  }
}
