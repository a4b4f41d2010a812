package org.rumbench.cluster.version;

/// The purge fence of a cluster: a part of its view that only moves forward.
///
/// @param epoch         the epoch of the latest purge; replicas refuse older reads, whose other answers may predate
///                      its repair
/// @param purges        purges since the cluster was founded
/// @param closedVersion clients can write no version up to this one
/// @param closedMillis  a time that every member's clock had passed at the latest close
/// @param purgedVersion all owners agree up to this version, so its tombstones hide nothing
/// @param expiredMillis `closedMillis` as of the latest purge: what had expired by then is expired for every reader
/// @param isClosing     whether the repair for `closedVersion` has yet to finish
public record Fence(
    int epoch, int purges, long closedVersion, long closedMillis, long purgedVersion, long expiredMillis,
    boolean isClosing) {
  /// The fence of a new cluster.
  public static final Fence NONE = new Fence(0, 0, Long.MIN_VALUE, 0, Long.MIN_VALUE, 0, false);

  /// Closes the versions up to a wall time, but none above the `newest` in use: even all clocks may be ahead.
  public Fence close(long millis, long newest) {
    long version = Math.min(HybridTime.lastOf(millis), newest);
    return new Fence(epoch, purges, Math.max(closedVersion, version), Math.max(closedMillis, millis), purgedVersion,
        expiredMillis, true);
  }

  /// Purges what is closed.
  public Fence purge(int atEpoch) {
    return new Fence(atEpoch, purges + 1, closedVersion, closedMillis, closedVersion, closedMillis, false);
  }

  /// Whether a record counts as absent, because any engine may have dropped it.
  public boolean isPurged(boolean isTombstone, long version, long expiryMillis) {
    return version <= purgedVersion && (isTombstone || Expiry.hasPassed(expiryMillis, expiredMillis));
  }
}
