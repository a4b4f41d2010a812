package org.rumbench.lsm.table;

import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.KeyOrder;
import org.rumbench.lsm.record.KeyBytes;

/// Ascending keys in memory that can be searched: the last keys of blocks, of index partitions or of a run's tables.
/// Immutable; any thread.
///
/// A search compares the eight bytes that follow what all keys share, and reads a whole key only if those are equal.
public final class SortedKeys {
  private final int count;
  private final UnsafeBuffer keys;
  private final int[] keyEnds;
  private final int sharedBytes;
  private final long[] prefixes;

  private SortedKeys(int count, UnsafeBuffer keys, int[] keyEnds) {
    this.count = count;
    this.keys = keys;
    this.keyEnds = keyEnds;
    int shared = count == 0 ? 0 : keyEnds[0];
    for (int i = 1; i < count; i++) {
      int length = Math.min(shared, keyEnds[i] - start(i));
      int mismatch = Arrays.mismatch(keys.byteArray(), 0, length, keys.byteArray(), start(i), start(i) + length);
      shared = mismatch < 0 ? length : mismatch;
    }
    this.sharedBytes = shared;
    this.prefixes = new long[count];
    Arrays.setAll(prefixes, i -> KeyOrder.prefixOf(keys, start(i) + sharedBytes, keyEnds[i] - start(i) - sharedBytes));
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
      byte[] exact = new byte[keys.length()];
      keys.buffer().getBytes(0, exact);
      return new SortedKeys(count, new UnsafeBuffer(exact), keyEnds);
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
    int side = KeyOrder.compare(keys, 0, sharedBytes, key, offset, Math.min(length, sharedBytes));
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
        order = compare(middle, key, offset, length);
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
    return KeyOrder.compare(keys, start(which), keyEnds[which] - start(which), key, offset, length);
  }

  private int start(int which) {
    return which == 0 ? 0 : keyEnds[which - 1];
  }

  byte[] key(int which) {
    int begin = start(which);
    byte[] key = new byte[keyEnds[which] - begin];
    keys.getBytes(begin, key);
    return key;
  }

  long memoryBytes() {
    return keys.capacity() + (long) count * (Integer.BYTES + Long.BYTES);
  }
}
