package org.rumbench.bitcask.directory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.LinearHash;

/// The block of each bucket of a linear hash table ([LinearHash]), outside the heap: four bytes each, 0 for none. Only
/// its owner grows it, any thread may read it; a concurrent reader may see the state of a different moment.
final class BucketTable {
  private static final int SHIFT = 12;
  private static final int MASK = (1 << SHIFT) - 1;
  private static final int SLAB_BYTES = Integer.BYTES << SHIFT;
  /// Memory of the smallest table.
  static final long LEAST_BYTES = SLAB_BYTES;

  /// Memory that is never freed. The buffers' addresses are read once, so that reading a bucket accesses no other
  /// object.
  private final ArrayList<UnsafeBuffer> slabs = new ArrayList<>();
  private volatile long[] addresses = new long[0];
  private volatile int count;

  /// A table of `count` empty buckets.
  BucketTable(int count) {
    makeRoom(count);
    this.count = count;
  }

  /// Number of buckets.
  int count() {
    return count;
  }

  /// The bucket of a hash.
  int of(int hash) {
    return LinearHash.bucketOf(hash, count);
  }

  /// The block of a bucket. Any thread.
  int block(int bucket) {
    long[] present = addresses;
    int slab = bucket >>> SHIFT;
    return slab < present.length ? UnsafeApi.getInt(present[slab] + (bucket & MASK) * (long) Integer.BYTES) : 0;
  }

  void setBlock(int bucket, int block) {
    UnsafeApi.putInt(addresses[bucket >>> SHIFT] + (bucket & MASK) * (long) Integer.BYTES, block);
  }

  /// Makes room for one more empty bucket.
  void prepareNext() {
    makeRoom(count + 1);
  }

  private void makeRoom(int buckets) {
    int needed = (buckets + MASK) >>> SHIFT;
    if (needed > addresses.length) {
      long[] grown = Arrays.copyOf(addresses, needed);
      for (int i = addresses.length; i < needed; i++) {
        UnsafeBuffer slab = new UnsafeBuffer(ByteBuffer.allocateDirect(SLAB_BYTES));
        slabs.add(slab);
        grown[i] = slab.addressOffset();
      }
      addresses = grown;
    }
  }

  /// Grows to at least this many buckets, while all are empty.
  void growEmpty(int buckets) {
    makeRoom(buckets);
    count = Math.max(count, buckets);
  }

  /// Adds the bucket that [#prepareNext] made room for to the table.
  void addNext() {
    int more = count + 1;
    count = more;
  }

  /// Memory held.
  long memoryBytes() {
    return memoryBytes(addresses.length);
  }

  /// Upper bound of the memory with that many buckets, or with the existing ones if there are more.
  long memoryBytesWith(long buckets) {
    return memoryBytes(Math.max(addresses.length, (buckets + MASK) >>> SHIFT));
  }

  private static long memoryBytes(long slabCount) {
    return slabCount * SLAB_BYTES;
  }
}
