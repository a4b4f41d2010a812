package org.rumbench.engine.budget;

import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.system.OutsideMemory;

/// Off-heap file pages with second-chance (CLOCK) replacement and a capacity that can change. Any thread.
///
/// Pages are copied under the lock of their shard, so none is reused or freed under a reader. A full cache allocates
/// nothing. Pages of removed files age out.
final class ReadCache {
  static final int PAGE_BYTES = 4096;

  /// What a page counts against the capacity: its bytes, and an estimate for its object and table slots.
  static final int CHARGE_BYTES = PAGE_BYTES + 128;

  private static final int SHARD_BITS = 3;

  private final Shard[] shards = new Shard[1 << SHARD_BITS];

  /// A cache of capacity 0.
  ReadCache() {
    for (int i = 0; i < shards.length; i++) {
      shards[i] = new Shard();
    }
  }

  /// Copies `length` bytes of a file at `offset`, all within one page; false unless it was stored in this `epoch`.
  boolean get(long file, long epoch, long offset, MutableDirectBuffer target, int targetOffset, int length) {
    long key = keyOf(file, offset);
    Shard shard = shardOf(key);
    synchronized (shard) {
      Page page = shard.pages.get(key);
      if (page == null || page.file != file || page.epoch != epoch) {
        return false;
      }
      page.isReferenced = true;
      target.putBytes(targetOffset, page.bytes, (int) (offset % PAGE_BYTES), length);
      return true;
    }
  }

  /// Stores the whole page of a file that starts at `offset`.
  void put(long file, long epoch, long offset, DirectBuffer source, int sourceOffset) {
    long key = keyOf(file, offset);
    Shard shard = shardOf(key);
    synchronized (shard) {
      if (shard.capacityPages > 0) {
        Page page = shard.pageFor(key);
        page.file = file;
        page.epoch = epoch;
        page.bytes.putBytes(0, source, sourceOffset, PAGE_BYTES);
      }
    }
  }

  /// Sets the capacity, frees the pages beyond it, and returns the bytes still in use.
  long resize(long capacityBytes) {
    long usedBytes = 0;
    for (Shard shard : shards) {
      synchronized (shard) {
        shard.capacityPages = capacityBytes / CHARGE_BYTES / shards.length;
        while (shard.queue.size() > shard.capacityPages) {
          shard.memory.free(shard.evict().bytes);
        }
        usedBytes += (long) shard.queue.size() * CHARGE_BYTES;
      }
    }
    return usedBytes;
  }

  /// Unique within a file, since the multiplier is odd. Pages of two files may collide, and then replace each other.
  private static long keyOf(long file, long offset) {
    return ((file << 32) + offset / PAGE_BYTES) * 0x9E3779B97F4A7C15L;
  }

  private Shard shardOf(long key) {
    return shards[(int) (key >>> (Long.SIZE - SHARD_BITS))];
  }

  private static final class Page {
    final UnsafeBuffer bytes = new UnsafeBuffer();
    long key;
    long file;
    long epoch;
    boolean isReferenced;
  }

  private static final class Shard {
    final Long2ObjectHashMap<Page> pages = new Long2ObjectHashMap<>();
    final ArrayDeque<Page> queue = new ArrayDeque<>();
    final OutsideMemory memory = new OutsideMemory();
    long capacityPages;

    Page pageFor(long key) {
      Page page = pages.get(key);
      if (page != null) {
        return page;
      }
      if (queue.size() < capacityPages) {
        page = new Page();
        memory.allocate(page.bytes, PAGE_BYTES);
      } else {
        page = evict();
      }
      page.key = key;
      pages.put(key, page);
      queue.addLast(page);
      return page;
    }

    Page evict() {
      Page page = queue.removeFirst();
      while (page.isReferenced) {
        page.isReferenced = false;
        queue.addLast(page);
        page = queue.removeFirst();
      }
      pages.remove(page.key);
      return page;
    }
  }
}
