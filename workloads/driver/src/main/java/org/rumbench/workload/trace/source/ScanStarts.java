package org.rumbench.workload.trace.source;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.workload.trace.TraceWriter;

/// Tells the start keys of scans that are prefixes of other keys from those that may be records.
final class ScanStarts {
  private ScanStarts() {}

  /// Those of `starts` that are a prefix of a key of the trace.
  static BitSet prefixes(Set<Integer> starts, TraceWriter writer) {
    NavigableMap<byte[], Integer> sorted = new TreeMap<>(Arrays::compareUnsigned);
    starts.forEach(start -> sorted.put(writer.keyBytes(start), start));
    var prefixes = new BitSet();
    for (int key = 0; key < writer.keyCount() && !sorted.isEmpty(); key++) {
      byte[] bytes = writer.keyBytes(key);
      // Each step shortens the part of the key that a further start can share.
      for (Map.Entry<byte[], Integer> start = sorted.lowerEntry(bytes); start != null; ) {
        if (isPrefix(start.getKey(), bytes)) {
          prefixes.set(start.getValue());
        }
        int shared = Math.min(Arrays.mismatch(start.getKey(), bytes), start.getKey().length - 1);
        start = sorted.floorEntry(Arrays.copyOf(bytes, shared));
      }
    }
    return prefixes;
  }

  /// Whether `start` is a prefix of one of the keys: of the next one, or of the next that continues with no digit.
  static boolean isPrefixOfAny(byte[] start, NavigableMap<byte[], Integer> keys) {
    byte[] afterDigits = Arrays.copyOf(start, start.length + 1);
    afterDigits[start.length] = '9' + 1;
    return isPrefix(start, keys.higherKey(start)) || isPrefix(start, keys.ceilingKey(afterDigits));
  }

  /// Whether there is a `key` that starts with `start` and is longer. A prefix splits no number: 12 is none of 120.
  private static boolean isPrefix(byte[] start, byte @Nullable [] key) {
    return key != null && key.length > start.length && Arrays.mismatch(start, key) == start.length
        && !(isDigit(key[start.length - 1]) && isDigit(key[start.length]));
  }

  static boolean isDigit(byte letter) {
    return letter >= '0' && letter <= '9';
  }
}
