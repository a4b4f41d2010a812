package org.rumbench.workload.trace.source;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A union of key ranges, each from its first key up to, but without, its end. Ranges that meet are merged.
final class KeyRanges {
  private final NavigableMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

  void add(byte[] first, byte[] end) {
    for (Map.Entry<byte[], byte[]> met = ends.floorEntry(end);
        met != null && Arrays.compareUnsigned(met.getValue(), first) >= 0; met = ends.floorEntry(end)) {
      ends.remove(met.getKey());
      first = Arrays.compareUnsigned(met.getKey(), first) < 0 ? met.getKey() : first;
      end = Arrays.compareUnsigned(met.getValue(), end) > 0 ? met.getValue() : end;
    }
    ends.put(first, end);
  }

  boolean isEmpty() {
    return ends.isEmpty();
  }

  boolean contains(byte[] key) {
    Map.Entry<byte[], byte[]> range = ends.floorEntry(key);
    return range != null && Arrays.compareUnsigned(key, range.getValue()) < 0;
  }
}
