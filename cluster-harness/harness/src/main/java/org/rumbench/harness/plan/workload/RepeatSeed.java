package org.rumbench.harness.plan.workload;

import org.rumbench.runtime.Entropy;

/// The workload seed of one repeat: the given seed for the first, for each further one another that follows from it.
///
/// Repeats thus see different keys and arrivals, so that what they have in common is the design and not one draw of the
/// workload. All designs and sweep points share the seed of a repeat: within it they are compared on the same
/// operations.
public final class RepeatSeed {
  /// Leaves 53 bits, which every reader of JSON keeps exactly.
  private static final int CUT_BITS = 11;

  private RepeatSeed() {}

  /// `repeat` counts from 1.
  public static long of(long seed, int repeat) {
    return repeat == 1 ? seed : Entropy.mix(Entropy.mix(seed) + repeat) >>> CUT_BITS;
  }
}
