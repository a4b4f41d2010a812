package org.rumbench.result;

/// Which values of a metric are better.
public enum Direction {
  /// Lower is better.
  LOWER,
  /// Higher is better.
  HIGHER,
  /// Lower is better, and any rise from zero is a regression without a test: lost writes, diverged replicas.
  ZERO,
  /// Neither: the metric describes a run and gets no verdict.
  NONE
}
