package org.rumbench.lsm.table;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.lsm.record.Candidate;

/// Decompressed blocks kept in memory, by file number and offset. Any thread; a few shards, each with a leaf lock that
/// is never held during I/O.
///
/// Replacement is CLOCK (Corbató, 1968): a hit sets a bit; the hand clears bits and takes the first block that has none
/// and is not pinned. Buffers of evicted blocks are recycled, so a full cache allocates nothing as long as blocks are
/// of similar length. A compaction evicts the blocks of its inputs; any that remain age out, since file numbers are
/// never reused. As in RocksDB, a block is charged for its bookkeeping as well as its buffer.
///
/// The limit is strict: cached blocks, blocks being read in, and copies that a reader still holds never exceed the
/// capacity together. A read that cannot be served within it (every other block of the shard is pinned, or the block is
/// longer than a quarter of a shard) gets an *overflow* entry, which is freed when it is unpinned. There are at most as
/// many of these as blocks pinned at once: two for a point read in progress, one for a walk. They are counted.
///
/// Memory comes from [BlockAllocator]: outside the heap unless the cache is small. [#close] frees it, and that of
/// pinned blocks is freed with their last pin.
public final class BlockCache implements AutoCloseable {
  private static final int SHARDS = 8;
  private static final int ROUNDING_BYTES = 128;
  /// Estimated bookkeeping per block: the entry, its slots in the map, the ring and the allocator, and malloc's header.
  static final int ENTRY_BYTES = 128;
  private static final int FILE_SHIFT = 40;

  private final Shard[] shards = new Shard[SHARDS];
  /// One number for all shards: if it were summed shard by shard, a reader that moves on from one entry to the next
  /// meanwhile would be counted twice.
  private final AtomicLong overflowBytes = new AtomicLong();

  /// A cache that holds at most `capacityBytes`.
  public BlockCache(long capacityBytes) {
    for (int i = 0; i < SHARDS; i++) {
      shards[i] = new Shard(capacityBytes / SHARDS, new BlockAllocator(capacityBytes), overflowBytes);
    }
  }

  /// Sets another capacity. Pinned blocks beyond it stay until a later read or resize evicts them.
  public void resize(long capacityBytes) {
    for (Shard shard : shards) {
      shard.resize(capacityBytes / SHARDS);
    }
  }

  /// A block in memory; its bytes start at index 0. Pinned for the caller that obtained it until [#unpin]. One object
  /// per block: a young collection has to copy no more than that for a block that enters the cache.
  public static final class Entry extends UnsafeBuffer implements Candidate.Pin {
    private static final VarHandle PINS;

    static {
      try {
        PINS = MethodHandles.lookup().findVarHandle(Entry.class, "pins", int.class);
      } catch (ReflectiveOperationException e) {
        throw new ExceptionInInitializerError(e);
      }
    }

    private final Shard shard;
    private final boolean isOverflow;
    private long key;
    private int ringIndex;
    private int lengthBytes;
    private volatile int pins;
    private volatile boolean isReferenced;
    /// Not in the map: its memory is freed with the last pin.
    private volatile boolean isLoose;

    Entry(Shard shard, boolean isOverflow) {
      this.shard = shard;
      this.isOverflow = isOverflow;
      this.isLoose = isOverflow;
    }

    /// Length of its payload.
    int lengthBytes() {
      return lengthBytes;
    }

    /// Sets the length of its payload; called before it is published.
    void setLengthBytes(int length) {
      lengthBytes = length;
    }

    private int chargeBytes() {
      return capacity() + ENTRY_BYTES;
    }

    private void pin() {
      PINS.getAndAdd(this, 1);
    }

    @Override
    public void unpin() {
      if ((int) PINS.getAndAdd(this, -1) == 1 && isLoose) {
        shard.free(this);
      }
    }
  }

  /// The block, pinned; null when it is not cached.
  public @Nullable Entry acquire(long file, long offset) {
    long key = keyOf(file, offset);
    return shardOf(key).acquire(key);
  }

  /// A pinned entry with room for `lengthBytes`, to be filled and then given to [#publish] or [#discard].
  public Entry claim(long file, long offset, int lengthBytes) {
    long key = keyOf(file, offset);
    return shardOf(key).claim(key, lengthBytes);
  }

  /// The claimed entry is filled and can now be found by others. The caller's pin stays.
  public void publish(Entry entry) {
    if (!entry.isOverflow) {
      entry.shard.publish(entry);
    }
  }

  /// The claimed entry could not be filled.
  public void discard(Entry entry) {
    entry.isLoose = true;
    entry.pins = 0;
    entry.shard.free(entry);
  }

  /// Caches a copy of a block that is being written.
  void put(long file, long offset, DirectBuffer plain, int plainOffset, int lengthBytes) {
    Entry entry = claim(file, offset, lengthBytes);
    entry.putBytes(0, plain, plainOffset, lengthBytes);
    entry.setLengthBytes(lengthBytes);
    publish(entry);
    entry.unpin();
  }

  /// About the capacity that `blocks` blocks of `plainBytes` in all take.
  static long chargeBytes(int blocks, long plainBytes) {
    return plainBytes + (long) blocks * (ENTRY_BYTES + ROUNDING_BYTES / 2);
  }

  /// Frees a block that will not be read again, unless it is pinned.
  void evict(long file, long offset) {
    long key = keyOf(file, offset);
    shardOf(key).evict(key);
  }

  /// Bytes of all entries: [#pooledBytes] and [#overflowBytes].
  public long usedBytes() {
    return pooledBytes() + overflowBytes();
  }

  /// Bytes of what is cached, being read in or still held as a copy: never more than the capacity.
  public long pooledBytes() {
    long sum = 0;
    for (Shard shard : shards) {
      synchronized (shard) {
        sum += shard.pooledBytes;
      }
    }
    return sum;
  }

  /// Bytes of the entries beyond the capacity that are still held.
  public long overflowBytes() {
    return overflowBytes.get();
  }

  /// Reads so far that could not be served within the capacity.
  public long overflowReads() {
    long sum = 0;
    for (Shard shard : shards) {
      synchronized (shard) {
        sum += shard.overflowReads;
      }
    }
    return sum;
  }

  /// Frees the memory; nothing is cached from now on.
  @Override
  public void close() {
    for (Shard shard : shards) {
      shard.close();
    }
  }

  private static long keyOf(long file, long offset) {
    return file << FILE_SHIFT | offset;
  }

  private Shard shardOf(long key) {
    return shards[(int) ((key * 0x9E3779B97F4A7C15L) >>> 61)];
  }

  static final class Shard {
    private long capacityBytes;
    private final Long2ObjectHashMap<Entry> entries = new Long2ObjectHashMap<>();
    private final List<Entry> ring = new ArrayList<>();
    private int hand;
    private long pooledBytes;
    private final AtomicLong overflowBytes;
    private final BlockAllocator memory;
    private long overflowReads;
    private boolean isClosed;

    Shard(long capacityBytes, BlockAllocator memory, AtomicLong overflowBytes) {
      this.capacityBytes = capacityBytes;
      this.memory = memory;
      this.overflowBytes = overflowBytes;
    }

    synchronized void resize(long bytes) {
      capacityBytes = bytes;
      while (pooledBytes > capacityBytes) {
        Entry victim = takeVictim();
        if (victim == null) {
          return;
        }
        pooledBytes -= victim.chargeBytes();
        memory.free(victim);
      }
    }

    synchronized @Nullable Entry acquire(long key) {
      Entry entry = entries.get(key);
      if (entry != null) {
        entry.pin();
        if (!entry.isReferenced) {
          entry.isReferenced = true;
        }
      }
      return entry;
    }

    synchronized Entry claim(long key, int lengthBytes) {
      int needed = (lengthBytes + ROUNDING_BYTES - 1) / ROUNDING_BYTES * ROUNDING_BYTES;
      int charge = needed + ENTRY_BYTES;
      Entry entry = null;
      if (needed <= capacityBytes / 4) {
        while (entry == null && pooledBytes + charge > capacityBytes) {
          Entry victim = takeVictim();
          if (victim == null) {
            break;
          }
          int capacity = victim.capacity();
          if (capacity >= needed && capacity <= 2 * needed) {
            entry = victim;
          } else {
            pooledBytes -= victim.chargeBytes();
            memory.free(victim);
          }
        }
        if (entry == null && pooledBytes + charge <= capacityBytes) {
          entry = new Entry(this, false);
          memory.allocate(entry, needed);
          pooledBytes += charge;
        }
      }
      if (entry == null) {
        entry = new Entry(this, true);
        memory.allocate(entry, needed);
        overflowBytes.addAndGet(charge);
        overflowReads++;
      }
      entry.key = key;
      entry.pins = 1;
      entry.isReferenced = false;
      return entry;
    }

    /// Takes the next block without a reference bit out of the cache; null when all are pinned.
    private @Nullable Entry takeVictim() {
      for (int steps = 2 * ring.size(); steps > 0; steps--) {
        if (hand >= ring.size()) {
          hand = 0;
        }
        Entry entry = ring.get(hand);
        if (entry.pins > 0) {
          hand++;
        } else if (entry.isReferenced) {
          entry.isReferenced = false;
          hand++;
        } else {
          remove(entry);
          // The newest block has taken its place, and must not be the next victim.
          hand++;
          return entry;
        }
      }
      return null;
    }

    private void remove(Entry entry) {
      Entry last = ring.getLast();
      last.ringIndex = entry.ringIndex;
      ring.set(entry.ringIndex, last);
      ring.removeLast();
      entries.remove(entry.key);
    }

    synchronized void evict(long key) {
      Entry entry = entries.get(key);
      if (entry != null && entry.pins == 0) {
        remove(entry);
        pooledBytes -= entry.chargeBytes();
        memory.free(entry);
      }
    }

    synchronized void publish(Entry entry) {
      if (isClosed || entries.containsKey(entry.key)) {
        // Another thread has read the same block meanwhile; this copy is freed with its pin.
        entry.isLoose = true;
        return;
      }
      entries.put(entry.key, entry);
      entry.ringIndex = ring.size();
      ring.add(entry);
    }

    /// Frees an entry that is not in the map, once. It may have been recycled and pinned since the caller unpinned it.
    synchronized void free(Entry entry) {
      if (!entry.isLoose || entry.pins > 0) {
        return;
      }
      entry.isLoose = false;
      if (entry.isOverflow) {
        overflowBytes.addAndGet(-entry.chargeBytes());
      } else {
        pooledBytes -= entry.chargeBytes();
      }
      memory.free(entry);
    }

    synchronized void close() {
      isClosed = true;
      entries.clear();
      for (Entry entry : ring) {
        // A last pin that goes now finds the entry loose, or is found gone, or both.
        entry.isLoose = true;
        if (entry.pins == 0) {
          free(entry);
        }
      }
      ring.clear();
    }
  }
}
