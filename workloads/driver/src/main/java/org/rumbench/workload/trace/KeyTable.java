package org.rumbench.workload.trace;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Numbers distinct keys densely from 0: a hash table with linear probing over one byte array, with no object per key.
public final class KeyTable {
  private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] data = new byte[1 << 12];
  private int[] offsets = new int[1 << 8];
  /// The low half of a key's hash, then its number plus 1; 0 for an empty slot.
  private long[] slots = new long[1 << 8];
  private int count;

  KeyTable() {}

  /// A well-mixed hash. It selects the keys of a sample, so it must not change between releases.
  public static long hash(byte[] key, int length) {
    long hash = mix(length);
    int i = 0;
    for (; i + Long.BYTES <= length; i += Long.BYTES) {
      hash = mix(hash ^ (long) WORD.get(key, i));
    }
    long tail = 0;
    for (; i < length; i++) {
      tail = tail << 8 | (key[i] & 0xff);
    }
    return mix(mix(hash ^ tail));
  }

  private static long mix(long value) {
    long product = (value ^ (value >>> 32)) * 0x9E3779B97F4A7C15L;
    return product ^ (product >>> 29);
  }

  /// The number of a key, which is added if it is new.
  int number(byte[] key, int length) {
    int hash = (int) hash(key, length);
    int slot = hash & (slots.length - 1);
    for (; slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
      int found = (int) slots[slot] - 1;
      if ((int) (slots[slot] >>> 32) == hash
          && Arrays.equals(data, offsets[found], offsets[found + 1], key, 0, length)) {
        return found;
      }
    }
    append(key, length);
    slots[slot] = (long) hash << 32 | count;
    if (count > slots.length / 4 * 3) {
      rehash();
    }
    return count - 1;
  }

  private void append(byte[] key, int length) {
    int end = offsets[count] + length;
    if (end > data.length) {
      data = Arrays.copyOf(data, (int) Math.min(end * 3L / 2, Integer.MAX_VALUE - 8));
    }
    if (count + 1 == offsets.length) {
      offsets = Arrays.copyOf(offsets, count + count / 2);
    }
    System.arraycopy(key, 0, data, offsets[count], length);
    offsets[++count] = end;
  }

  private void rehash() {
    long[] old = slots;
    slots = new long[2 * old.length];
    for (long entry : old) {
      if (entry != 0) {
        int slot = (int) (entry >>> 32) & (slots.length - 1);
        while (slots[slot] != 0) {
          slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = entry;
      }
    }
  }

  /// A copy of a key, padded with zero bytes to `length`.
  byte[] padded(int key, int length) {
    byte[] bytes = new byte[length];
    System.arraycopy(data, offsets[key], bytes, 0, offsets[key + 1] - offsets[key]);
    return bytes;
  }

  int count() {
    return count;
  }
}
