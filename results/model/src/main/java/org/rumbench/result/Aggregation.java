package org.rumbench.result;

/// How the repeats of a metric become one value.
public enum Aggregation {
  /// The median.
  MEDIAN,
  /// The worst repeat, so that a rare failure is not hidden.
  WORST
}
