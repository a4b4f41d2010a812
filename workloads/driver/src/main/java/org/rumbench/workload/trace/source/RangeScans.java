package org.rumbench.workload.trace.source;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Counts the records of scans that have an end key. A range that cannot be counted is an
/// [IllegalArgumentException].
final class RangeScans {
  private static final String REMEDY = "; give the records of each scan in a column scan_length";

  private boolean hasCounted;
  private boolean hasFoundRecord;
  private boolean isOutdated;

  /// The live records from `first` up to, but without, `end`; at most `limit`. It removes the dead keys that it meets
  /// from `keys`, so its time is proportional to the result.
  int count(NavigableMap<byte[], Integer> keys, byte[] first, byte[] end, int limit, IntPredicate isLive) {
    requirePadding(first, end);
    if (Arrays.compareUnsigned(first, end) > 0) {
      throw new IllegalArgumentException("the end key sorts before the start key, but scans run forward" + REMEDY);
    }
    int count = 0;
    Iterator<Map.Entry<byte[], Integer>> range = keys.subMap(first, end).entrySet().iterator();
    while (count < limit && range.hasNext()) {
      Map.Entry<byte[], Integer> key = range.next();
      if (isLive.test(key.getValue())) {
        requirePadding(end, key.getKey());
        count++;
      } else {
        range.remove();
      }
    }
    if (count > ImportOptions.MAX_SCAN_LENGTH) {
      throw new IllegalArgumentException(
          "the range has more than " + ImportOptions.MAX_SCAN_LENGTH + " records; split it into several scans");
    }
    hasCounted = true;
    hasFoundRecord |= count > 0;
    return count;
  }

  /// The source may have ordered such keys by their numbers, which gives a range other records.
  private static void requirePadding(byte[] one, byte[] other) {
    if (one.length == other.length) {
      return;
    }
    int start = numberStart(one);
    boolean areNumbers = start < Math.min(one.length, other.length) && start == numberStart(other);
    if (areNumbers && Arrays.mismatch(one, other) >= start) {
      throw new IllegalArgumentException("the keys of this range end in numbers of unequal length, but sort as text"
          + REMEDY + ", or pad the numbers with zeros");
    }
  }

  /// The index of the digits that end a key.
  private static int numberStart(byte[] key) {
    return key.length - (int) IntStream.range(0, key.length)
        .takeWhile(back -> ScanStarts.isDigit(key[key.length - 1 - back]))
        .count();
  }

  /// A row has shown that a key had, or lacked, a record before the trace began.
  void onOlderRecord() {
    isOutdated |= hasCounted;
  }

  /// Whether a count may be wrong for lack of what a later row has shown.
  boolean isOutdated() {
    return isOutdated;
  }

  void finish(String fileName) {
    if (hasCounted && !hasFoundRecord) {
      throw new IllegalArgumentException(fileName + ": no scan with an end key covers a record that a row names, so "
          + "their lengths are unknown" + REMEDY + ", or begin the file with a get of each record");
    }
  }
}
