package org.rumbench.harness.targets;

import org.rumbench.engine.StorageEngine;

/// Advances the purge version of a single engine behind its deletes. Its versions only rise and it has no replica to
/// wait for, so compaction may drop a tombstone as soon as that shadows nothing. One writer at a time.
public final class LocalPurgeFence {
  /// Not each write, because a design that keeps writes unlogged must log them when the fence passes.
  private static final int INTERVAL_WRITES = 256;

  private boolean hasNewTombstones;

  /// The engine has applied the write of `version`, and will get no lower one.
  public void onWritten(StorageEngine engine, long version, boolean isDelete) {
    hasNewTombstones |= isDelete;
    if (hasNewTombstones && version % INTERVAL_WRITES == 0) {
      hasNewTombstones = false;
      engine.setPurgeVersion(version);
    }
  }
}
