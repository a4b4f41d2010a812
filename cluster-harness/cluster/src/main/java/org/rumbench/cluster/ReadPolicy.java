package org.rumbench.cluster;

import java.util.Locale;

/// Which replicas a read asks, and when. Whatever the policy, the first R responses answer the client.
///
/// @param kind            the policy
/// @param retryPercentile for [Kind#SPECULATIVE]: the percentile of recent reads after which another replica is asked
/// @param retryMicros     for [Kind#SPECULATIVE]: a fixed time instead of the percentile; 0 for none
public record ReadPolicy(Kind kind, double retryPercentile, long retryMicros) {
  /// The percentile at which Cassandra retries by default.
  public static final int DEFAULT_PERCENTILE = 99;

  private static final long MAX_RETRY_MICROS = 3_600_000_000L;

  /// The policies. Under each, a replica that fails is replaced at once.
  public enum Kind {
    /// Asks R replicas, and another after 100 ms at the earliest.
    ASK_R,
    /// Asks all N replicas, as Dynamo does.
    ASK_ALL,
    /// Asks R replicas, and another at a percentile or after a fixed time, as Cassandra's speculative retry does.
    SPECULATIVE,
    /// Asks the R replicas with the lowest recent latency, and probes each of the others ten times a second.
    FASTEST;

    /// The value of `cluster.readPolicy`.
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// Checks every bound.
  public ReadPolicy {
    if (!(retryPercentile >= 50 && retryPercentile <= 99.9)) {
      throw new IllegalArgumentException(
          "cluster.speculativePercentile is " + retryPercentile + ", outside 50 to 99.9");
    }
    if (retryMicros < 0 || retryMicros > MAX_RETRY_MICROS) {
      throw new IllegalArgumentException(
          "cluster.speculativeMicros is " + retryMicros + ", outside 0 to " + MAX_RETRY_MICROS);
    }
  }

  /// A policy with its defaults.
  public static ReadPolicy of(Kind kind) {
    return new ReadPolicy(kind, DEFAULT_PERCENTILE, 0);
  }

  /// Such as `ask-all` or `speculative at p99.0`.
  @Override
  public String toString() {
    if (kind != Kind.SPECULATIVE) {
      return kind.text();
    }
    return kind.text() + (retryMicros > 0 ? " after " + retryMicros + " us" : " at p" + retryPercentile);
  }
}
