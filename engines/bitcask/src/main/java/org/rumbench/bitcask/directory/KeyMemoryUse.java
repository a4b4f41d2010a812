package org.rumbench.bitcask.directory;

import static org.rumbench.bitcask.directory.KeyDirectory.KEYS_PER_BUCKET;

/// The memory that the keys of a directory use, how much of it may be free space, and how much it would be with more
/// keys.
///
/// Each key takes at most 40 bytes in addition to its own length, once there are a hundred thousand keys of up to 96
/// bytes. 32 of these bytes are the entry; whatever buckets, rounding and the fixed part leave of the rest may be free
/// space between blocks. Keys of up to 200 bytes take a thirtieth more; longer ones take additionally what blocks of
/// eight of them leave unused at the ends of slabs ([BlockAllocator]).
///
/// A predicted size is never less than the size that results. One owner; under the lock of the directory, except where
/// a method says otherwise.
public final class KeyMemoryUse {
  /// More keys of one batch than any hash function maps to the same bucket.
  private static final int KEYS_OF_ONE_BUCKET = 32;
  /// More than the keys of one batch can take.
  private static final int SLABS_OF_A_BATCH = 1 << 15;
  /// What an entry may take in addition to its key.
  private static final int ENTRY_BYTES = 40;
  /// Space that may be free between blocks in any case: this many bytes for each entry, or this share.
  private static final int SPARABLE_BYTES = 2;
  private static final int SPARABLE_SHARE = 32;

  /// Memory of a directory of one key.
  public static final long LEAST_BYTES =
      BlockAllocator.slabsAt(unitsOf(1), BlockAllocator.SLAB_UNITS + 1) * BlockAllocator.SLAB_BYTES
          + BucketTable.LEAST_BYTES;

  private final BlockAllocator memory;
  private final BucketTable buckets;
  private final int maximumSlabs;
  private int entryCount;
  private long keyBytes;

  /// For an empty directory of at most `maximumSlabs` slabs.
  KeyMemoryUse(BlockAllocator memory, BucketTable buckets, int maximumSlabs) {
    this.memory = memory;
    this.buckets = buckets;
    this.maximumSlabs = maximumSlabs;
  }

  /// A key of that length was added.
  void entered(int keyLength) {
    entryCount++;
    keyBytes += keyLength;
  }

  /// A key of that length was removed.
  void left(int keyLength) {
    entryCount--;
    keyBytes -= keyLength;
  }

  /// Number of keys.
  public int entryCount() {
    return entryCount;
  }

  /// Memory held, used or not.
  public long memoryBytes() {
    return memory.memoryBytes() + buckets.memoryBytes();
  }

  /// How many units may be free between blocks now.
  long sparableUnits() {
    return sparableUnits(entryCount, keyBytes, memory.liveUnits());
  }

  /// Free units that are allowed: the part of the entries' limit that blocks of `liveUnits` units and the buckets do
  /// not use.
  private long sparableUnits(long entries, long keyBytes, long liveUnits) {
    long blockBytes = liveUnits * BlockAllocator.UNIT_BYTES + BlockAllocator.slabsAt(0, 0) * BlockAllocator.SLAB_BYTES;
    long leftBytes = entries * ENTRY_BYTES + keyBytes - blockBytes - buckets.memoryBytes();
    long leastUnits = Math.max(entries * SPARABLE_BYTES / BlockAllocator.UNIT_BYTES, liveUnits / SPARABLE_SHARE);
    return Math.max(leftBytes / BlockAllocator.UNIT_BYTES, leastUnits + BlockAllocator.SLAB_UNITS);
  }

  // ---- more keys

  /// The maximum number of units of memory that a key of that length adds.
  static int unitsOf(int keyLength) {
    return (KeyEntryDescriptor.KEY_OFFSET + keyLength + BlockAllocator.UNIT_BYTES - 1) / BlockAllocator.UNIT_BYTES + 1;
  }

  /// Upper bound of [#memoryBytes] once the keys of `more` are inserted.
  public long memoryBytesWith(KeyMemoryNeed more) {
    return blockBytesWith(more) + buckets.memoryBytesWith(bucketsWith(more));
  }

  private long bucketsWith(KeyMemoryNeed more) {
    return Math.max(buckets.count(), (entryCount + more.entries()) / KEYS_PER_BUCKET + 1);
  }

  /// The two blocks of a split bucket take at most two units more than the one before.
  private long blockBytesWith(KeyMemoryNeed more) {
    long units = more.units() + 2 * (bucketsWith(more) - buckets.count());
    long sparable =
        sparableUnits(entryCount + more.entries(), keyBytes + more.keyBytes(), memory.liveUnits() + units);
    return memory.memoryBytesWith(
        more.entries(), units, (long) KEYS_OF_ONE_BUCKET * more.longestUnits(), sparable);
  }

  /// Whether any batch fits within the addressable memory, so that the exact need does not have to be computed. Any
  /// thread.
  public boolean isRoomy() {
    return memory.slabCount() <= maximumSlabs - SLABS_OF_A_BATCH;
  }

  /// Whether the keys of `more` can still be addressed by references, together with the existing ones.
  public boolean canAddress(KeyMemoryNeed more) {
    return blockBytesWith(more) <= addressableBytes();
  }

  /// Memory of entries that references can address. Any thread.
  public long addressableBytes() {
    return (long) maximumSlabs * BlockAllocator.SLAB_BYTES;
  }
}
