package org.rumbench.runtime;

import java.util.stream.LongStream;

/// The seeds of randomized tests. `-Dseeds=F` multiplies their number (0.1 is a tenth), `-Dseeds.offset=N` adds N to
/// each, and `-Dseed=S` replays one. A failing test prints its seed.
public final class Seeds {
  private Seeds() {}

  /// [#scaled] `count` seeds from the offset plus 1, or the one of `-Dseed`: for a property that holds for any seed.
  public static LongStream of(int count) {
    long first = shifted(1);
    return property("seed", "").isEmpty() ? LongStream.range(first, first + scaled(count)) : LongStream.of(first);
  }

  /// `usual` plus the offset, or the seed of `-Dseed`. It is printed to the test's output.
  public static long one(long usual) {
    long seed = shifted(usual);
    System.out.println("replay with -Dseed=" + seed);
    return seed;
  }

  /// The seeds 1 to `count`, whatever the properties say: for a test that needs a hit or a statistic among its seeds.
  public static LongStream pinned(int count) {
    return LongStream.rangeClosed(1, count);
  }

  /// `count` times `-Dseeds`, at least 1: the size of a search.
  public static int scaled(int count) {
    return Math.toIntExact(Math.max(1, Math.round(count * Double.parseDouble(property("seeds", "1")))));
  }

  private static long shifted(long usual) {
    String replayed = property("seed", "");
    return replayed.isEmpty() ? usual + Long.parseLong(property("seeds.offset", "0")) : Long.parseLong(replayed);
  }

  private static String property(String name, String fallback) {
    String value = System.getProperty(name, "");
    return value.isBlank() ? fallback : value;
  }
}
