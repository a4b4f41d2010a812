package org.rumbench.cluster;

/// The settings of anti-entropy. All but the interval apply to transfers too.
///
/// @param intervalMillis pause between two rounds; 0 repairs on request only
/// @param bytesPerSecond how fast a node may read its records
/// @param leaves         limit on the leaves of all of a node's trees together; a partition has at least one
/// @param listingBytes   bytes of keys and versions that two nodes compare in one pass
public record RepairConfig(long intervalMillis, long bytesPerSecond, int leaves, long listingBytes) {
  /// The upper bound of [#leaves].
  public static final int MAX_LEAVES = 1 << 20;
  /// On request only, at 64 MiB/s, with 65,536 leaves and listings of 32 MiB.
  public static final RepairConfig DEFAULT = new RepairConfig(0, 64 << 20, 1 << 16, 32 << 20);

  /// Checks every bound.
  public RepairConfig {
    if (leaves < 1 || leaves > MAX_LEAVES) {
      throw new IllegalArgumentException("cluster.repairLeaves is " + leaves + ", outside 1 to " + MAX_LEAVES);
    }
    if (intervalMillis < 0 || bytesPerSecond < 1 || listingBytes < 1) {
      throw new IllegalArgumentException("repair needs an interval of 0 or more, and a positive rate and listing size");
    }
  }

  /// With another limit on the leaves.
  public RepairConfig withLeaves(int limit) {
    return new RepairConfig(intervalMillis, bytesPerSecond, limit, listingBytes);
  }
}
