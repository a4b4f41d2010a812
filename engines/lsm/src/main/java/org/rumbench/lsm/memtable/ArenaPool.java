package org.rumbench.lsm.memtable;

import java.util.ArrayDeque;
import org.agrona.concurrent.UnsafeBuffer;

/// Arenas of memtables, recycled while a store is being written. Any thread.
public final class ArenaPool {
  /// Reads without a write since the last flush, after which the free arenas are given up.
  static final int IDLE_READS = 4096;

  private final int arenaBytes;
  private final int keptCount;
  private final ArrayDeque<UnsafeBuffer> free = new ArrayDeque<>();
  private long allocatedBytes;
  private volatile int readsUntilTrim;

  /// Arenas of `arenaBytes`; at most `keptCount` are kept for reuse.
  public ArenaPool(int arenaBytes, int keptCount) {
    this.arenaBytes = arenaBytes;
    this.keptCount = keptCount;
  }

  /// An arena of the usual size, or of `atLeastBytes` for a batch that needs more. Its content is undefined.
  UnsafeBuffer take(int atLeastBytes) {
    synchronized (this) {
      if (atLeastBytes <= arenaBytes && !free.isEmpty()) {
        return free.removeLast();
      }
      allocatedBytes += sizeFor(atLeastBytes);
    }
    return new UnsafeBuffer(new byte[sizeFor(atLeastBytes)]);
  }

  /// Returns an arena that is no longer being read.
  synchronized void giveBack(UnsafeBuffer arena) {
    if (arena.capacity() == arenaBytes && free.size() < keptCount) {
      free.addLast(arena);
      readsUntilTrim = IDLE_READS;
    } else {
      allocatedBytes -= arena.capacity();
    }
  }

  /// The size of the arena that [#take] returns.
  int sizeFor(int atLeastBytes) {
    return Math.max(arenaBytes, atLeastBytes);
  }

  /// Counts a read that found the active memtable empty.
  void onIdleRead() {
    if (readsUntilTrim > 0) {
      synchronized (this) {
        if (--readsUntilTrim == 0) {
          allocatedBytes -= (long) free.size() * arenaBytes;
          free.clear();
        }
      }
    }
  }

  /// Bytes of all arenas, free ones included.
  public synchronized long allocatedBytes() {
    return allocatedBytes;
  }
}
