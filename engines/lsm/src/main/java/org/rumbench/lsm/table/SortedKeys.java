package org.rumbench.lsm.table;

import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.KeyOrder;
import org.rumbench.lsm.record.KeyBytes;

/// Ascending keys in memory that can be searched: the separators of blocks or of index partitions, or the last keys of
/// a run's tables. Immutable; any thread.
///
/// What all keys share is stored once. A search compares the eight bytes that follow it, and reads the rest of a key
/// only if those are equal.
public final class SortedKeys {
  private final int count;
  private final UnsafeBuffer keys;
  private final int[] keyEnds;
  private final int sharedBytes;
  private final long[] prefixes;

  /// `keys` holds the shared bytes, then the rest of each key.
  private SortedKeys(UnsafeBuffer keys, int[] keyEnds, int sharedBytes) {
    this.count = keyEnds.length;
    this.keys = keys;
    this.keyEnds = keyEnds;
    this.sharedBytes = sharedBytes;
    this.prefixes = new long[count];
    Arrays.setAll(prefixes, i -> KeyOrder.prefixOf(keys, start(i), keyEnds[i] - start(i)));
  }

  /// Of keys that are in ascending order.
  public static SortedKeys of(List<KeyBytes> ascending) {
    Builder builder = new Builder(ascending.size());
    ascending.forEach(key -> builder.add(key.asBuffer(), 0, key.length()));
    return builder.build();
  }

  /// Collects keys. One owner.
  static final class Builder {
    private final GrowingBuffer keys;
    private final int[] keyEnds;
    private int count;

    /// Room for exactly `count` keys.
    Builder(int count) {
      keys = new GrowingBuffer(Math.max(16, Math.min(count, 1 << 20) * 24));
      keyEnds = new int[count];
    }

    void add(DirectBuffer source, int offset, int length) {
      keys.putBytes(source, offset, length);
      keyEnds[count++] = keys.length();
    }

    SortedKeys build() {
      int shared = sharedBytes();
      byte[] packed = new byte[keys.length() - (count - 1) * shared];
      keys.buffer().getBytes(0, packed, 0, shared);
      int[] packedEnds = new int[count];
      int end = shared;
      for (int i = 0; i < count; i++) {
        int rest = (i == 0 ? 0 : keyEnds[i - 1]) + shared;
        keys.buffer().getBytes(rest, packed, end, keyEnds[i] - rest);
        end += keyEnds[i] - rest;
        packedEnds[i] = end;
      }
      return new SortedKeys(new UnsafeBuffer(packed), packedEnds, shared);
    }

    private int sharedBytes() {
      byte[] all = keys.buffer().byteArray();
      int shared = count == 0 ? 0 : keyEnds[0];
      for (int i = 1; i < count; i++) {
        int start = keyEnds[i - 1];
        int length = Math.min(shared, keyEnds[i] - start);
        int mismatch = Arrays.mismatch(all, 0, length, all, start, start + length);
        shared = mismatch < 0 ? length : mismatch;
      }
      return shared;
    }
  }

  /// Reads `count` key fields.
  static SortedKeys decode(Fields fields, int count) {
    if (count > fields.remaining()) {
      throw fields.damage("as many keys", count + " keys");
    }
    Builder builder = new Builder(count);
    for (int i = 0; i < count; i++) {
      int length = fields.nextLength();
      builder.add(fields.buffer(), fields.skip(length), length);
    }
    return builder.build();
  }

  int count() {
    return count;
  }

  /// The first key at or after the given one; [#count] when there is none. O(log count).
  public int find(DirectBuffer key, int offset, int length) {
    int side = compareShared(key, offset, length);
    if (side != 0) {
      return side > 0 ? 0 : count;
    }
    long prefix = KeyOrder.prefixOf(key, offset + sharedBytes, length - sharedBytes);
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = Long.compareUnsigned(prefixes[middle], prefix);
      if (order == 0) {
        order = compareRest(middle, key, offset, length);
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /// How key `which` compares with the given one.
  int compare(int which, DirectBuffer key, int offset, int length) {
    int side = compareShared(key, offset, length);
    return side != 0 ? side : compareRest(which, key, offset, length);
  }

  private int compareShared(DirectBuffer key, int offset, int length) {
    return KeyOrder.compare(keys, 0, sharedBytes, key, offset, Math.min(length, sharedBytes));
  }

  private int compareRest(int which, DirectBuffer key, int offset, int length) {
    return KeyOrder.compare(
        keys, start(which), keyEnds[which] - start(which), key, offset + sharedBytes, length - sharedBytes);
  }

  private int start(int which) {
    return which == 0 ? sharedBytes : keyEnds[which - 1];
  }

  byte[] key(int which) {
    int restBytes = keyEnds[which] - start(which);
    byte[] key = new byte[sharedBytes + restBytes];
    keys.getBytes(0, key, 0, sharedBytes);
    keys.getBytes(start(which), key, sharedBytes, restBytes);
    return key;
  }

  long memoryBytes() {
    return keys.capacity() + (long) count * (Integer.BYTES + Long.BYTES);
  }
}
