package org.rumbench.result;

/// What a metric depends on, which decides the warnings that affect it.
public enum MetricKind {
  /// A count of work or bytes, which other load on the machine does not change.
  COUNT,
  /// A duration or throughput, or a value that depends on one.
  TIMED,
  /// A latency: timed, meaningless under overload, and comparable only at equal offered rates.
  LATENCY
}
