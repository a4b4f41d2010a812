package org.rumbench.analysis;

/// The plausible values of a ratio of candidate to base.
///
/// @param low  lower bound
/// @param high upper bound; infinite if the base may be zero
public record RatioInterval(double low, double high) {
  RatioInterval including(double ratio) {
    return new RatioInterval(Math.min(low, ratio), Math.max(high, ratio));
  }

  boolean excludesOne() {
    return low > 1 || high < 1;
  }
}
