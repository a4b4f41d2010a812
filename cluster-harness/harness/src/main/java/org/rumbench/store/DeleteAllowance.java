package org.rumbench.store;

import java.nio.file.Path;
import org.rumbench.harness.targets.DiskReserve;
import org.rumbench.storage.StorageFullException;

/// Keeps the deletes of a store without its reserve from the room that the next opening needs. Any thread.
///
/// Deletes get a part of the free space above [DiskReserve#floorBytes]. When they have used it, the store is settled,
/// which empties its logs and frees what it can, and they get a part of what is free then. Compactions need no such
/// limit, because one that lacks room removes its outputs.
final class DeleteAllowance {
  /// A tombstone is in a log, in a table or a copy, and in an index or a hint file; the fourth part is a margin.
  private static final int COPIES = 4;
  /// What a tombstone takes besides its key, at most.
  private static final int RECORD_BYTES = 64;
  /// Left by point deletes, so that a range delete is possible after them.
  private static final int RANGE_DELETE_BYTES = 1 << 20;
  /// A smaller allowance is not worth a flush.
  private static final int MIN_BYTES = 16 << 10;

  private final Path directory;
  private final DiskReserve reserve;
  private final int engineCount;
  private long leftBytes;
  private boolean hasDeleted;

  DeleteAllowance(Path directory, DiskReserve reserve, int engineCount) {
    this.directory = directory;
    this.reserve = reserve;
    this.engineCount = engineCount;
  }

  /// Admits one delete, or throws [StorageFullException].
  synchronized void take(Store store, int keyBytes, boolean isRange) {
    long bytes = (long) keyBytes + RECORD_BYTES;
    if (leftBytes < bytes && !hasDeleted) {
      leftBytes = allowanceBytes(RANGE_DELETE_BYTES);
    }
    if (leftBytes < bytes) {
      settle(store);
      leftBytes = allowanceBytes(RANGE_DELETE_BYTES);
    }
    if (bytes > (isRange && leftBytes < bytes ? allowanceBytes(0) : leftBytes)) {
      throw new StorageFullException("the disk of " + directory + " is full: this design has no room to reclaim the "
          + "space of deleted records, and the rest is kept for the next opening; free other space"
          + (isRange ? "" : ", or delete a range if the design can"), null);
    }
    leftBytes -= bytes;
    hasDeleted = true;
  }

  private long allowanceBytes(long keptBytes) {
    long bytes = ((reserve.roomBytes() - reserve.floorBytes()) / engineCount - keptBytes) / COPIES;
    return bytes < MIN_BYTES ? 0 : bytes;
  }

  private static void settle(Store store) {
    try {
      store.settle();
    } catch (StorageFullException _) {
      // More deletes may make the compaction fit. If the flush has failed, the engine refuses them.
    }
  }
}
