package org.rumbench.cluster;

/// When a cluster frees the space of tombstones and of moved partitions.
///
/// @param intervalMillis pause between two purges; 0 purges on request only
/// @param graceMillis    how far the fence stays behind the slowest clock; a write that takes longer may be refused
/// @param cleansUp       whether former owners discard partitions after a move, or only before the next purge
public record PurgeConfig(long intervalMillis, long graceMillis, boolean cleansUp) {
  /// Purges on request only, with a grace period of 60 s, and cleans up after each move.
  public static final PurgeConfig DEFAULT = new PurgeConfig(0, 60_000, true);

  /// Checks the bounds.
  public PurgeConfig {
    if (intervalMillis < 0 || graceMillis < 0) {
      throw new IllegalArgumentException("purging needs an interval and a grace period of 0 or more");
    }
  }
}
