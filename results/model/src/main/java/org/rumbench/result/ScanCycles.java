package org.rumbench.result;

/// What scans read from files in the short stretches between the overwrites of a warm-up. Every stretch meets
/// another shape of the tree, so together they cover whole compaction cycles.
///
/// @param stretches their number.
/// @param scans successful scans of the client in them.
/// @param readCalls file reads of all engines for those scans.
/// @param readRequestedBytes bytes that these reads asked for.
public record ScanCycles(int stretches, long scans, long readCalls, long readRequestedBytes) {
  /// Before the first stretch.
  public static final ScanCycles NONE = new ScanCycles(0, 0, 0, 0);

  /// With one more stretch.
  public ScanCycles plus(long moreScans, long moreCalls, long moreBytes) {
    return new ScanCycles(stretches + 1, scans + moreScans, readCalls + moreCalls, readRequestedBytes + moreBytes);
  }
}
