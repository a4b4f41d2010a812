package org.rumbench.engine.frame;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.rumbench.engine.RecordView;
import org.rumbench.engine.WriteBatch;

/// A store's highest version, its owner's promises, and the purge fence that enforces them. Each bound starts at
/// [Long#MIN_VALUE] and never decreases. Any thread, except that one writer at a time calls [#admit].
public final class Versions {
  private final AtomicLong highest = new AtomicLong(Long.MIN_VALUE);
  final AtomicLong purge = new AtomicLong(Long.MIN_VALUE);
  final AtomicLong earliestReadMillis = new AtomicLong(Long.MIN_VALUE);
  private final AtomicLong refused = new AtomicLong();
  private final RecordView view = new RecordView();
  private final WriteBatch admitted = new WriteBatch();

  Versions() {}

  /// Records that `version` was stored.
  public void note(long version) {
    highest.accumulateAndGet(version, Math::max);
  }

  /// The highest version noted.
  public long highest() {
    return highest.get();
  }

  /// See [org.rumbench.engine.StorageEngine#setPurgeVersion].
  public long purgeVersion() {
    return purge.get();
  }

  /// See [org.rumbench.engine.StorageEngine#setEarliestReadMillis].
  public long earliestReadMillis() {
    return earliestReadMillis.get();
  }

  /// Returns `batch` itself if it is all above the purge version; otherwise a copy without the refused records, valid
  /// until the next call. In a [WriteBatch#backfill], records that `acceptsBackfill` pass too.
  public WriteBatch admit(WriteBatch batch, Predicate<RecordView> acceptsBackfill) {
    long purgeVersion = purgeVersion();
    if (batch.lowestVersion() > purgeVersion) {
      return batch;
    }
    admitted.clear();
    for (int at = 0; at < batch.lengthBytes(); ) {
      at = view.wrap(batch.buffer(), at, batch.lengthBytes());
      if (view.version() > purgeVersion || (batch.isBackfill() && acceptsBackfill.test(view))) {
        admitted.add(view);
      }
    }
    refused.addAndGet(batch.recordCount() - admitted.recordCount());
    return admitted;
  }

  /// The records that [#admit] left out.
  public long refusedWrites() {
    return refused.get();
  }
}
