package org.rumbench.bitcask;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.bitcask.directory.KeyEntry;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.bitcask.file.Segment;

/// Sorts the entries of the key directory by the position of their records. One owner.
///
/// A sorted copy of the whole directory would double its memory. So the log is cut into ranges, and each range takes
/// one walk over the directory: one walk for every 65,536 records, and about 64 at most. Buckets that change
/// meanwhile are kept until the last walk.
final class FileOrder {
  private static final long MIN_RANGE_RECORDS = 1 << 16;
  private static final int MAX_RANGES = 64;

  /// Where each range ends, exclusively. A position has the segment's id in its upper half, and the offset below.
  private final long[] ends;
  private final ExpandableArrayBuffer entries = new ExpandableArrayBuffer();
  private final IntArrayList starts = new IntArrayList();
  private final LongArrayList positions = new LongArrayList();
  private final KeyLocation location = new KeyLocation();
  private int lengthBytes;
  private int range;

  /// The segments only balance the ranges: every position is in exactly one. Call it under the store's lock.
  FileOrder(List<Segment> segments) {
    long records = segments.stream().mapToLong(segment -> segment.recordCount).sum();
    long rangeRecords = Math.max(MIN_RANGE_RECORDS, records / MAX_RANGES);
    LongStream.Builder cuts = LongStream.builder();
    long next = rangeRecords;
    for (Segment segment : segments.stream().sorted(Comparator.comparingInt(each -> each.id)).toList()) {
      for (; next < segment.recordCount; next += rangeRecords) {
        cuts.add(positionOf(segment.id, (long) ((double) segment.totalBytes * next / segment.recordCount)));
      }
      next -= segment.recordCount;
    }
    ends = cuts.add(Long.MAX_VALUE).build().toArray();
  }

  private static long positionOf(int segmentId, long offsetBytes) {
    return ((long) segmentId << Integer.SIZE) + offsetBytes;
  }

  /// Whether a range is left to collect.
  boolean hasRange() {
    return range < ends.length;
  }

  /// Whether another walk follows the current one.
  boolean hasLaterRange() {
    return range + 1 < ends.length;
  }

  /// Copies an entry if its record is in the current range.
  void offer(DirectBuffer bucket, int start, int end) {
    KeyEntry.decode(bucket, start, location);
    long position = positionOf(location.segmentId, location.recordOffset);
    if (position < ends[range] && (range == 0 || position >= ends[range - 1])) {
      starts.addInt(lengthBytes);
      positions.addLong(position);
      entries.putBytes(lengthBytes, bucket, start, end - start);
      lengthBytes += end - start;
    }
  }

  /// Ends the current range, and returns its entries back to back, in order.
  UnsafeBuffer endRange() {
    Integer[] order = IntStream.range(0, starts.size()).boxed().toArray(Integer[]::new);
    Arrays.sort(order, Comparator.comparingLong(positions::getLong));
    starts.addInt(lengthBytes);
    UnsafeBuffer sorted = new UnsafeBuffer(new byte[lengthBytes]);
    int offset = 0;
    for (int index : order) {
      int length = starts.getInt(index + 1) - starts.getInt(index);
      sorted.putBytes(offset, entries, starts.getInt(index), length);
      offset += length;
    }
    starts.clear();
    positions.clear();
    lengthBytes = 0;
    range++;
    return sorted;
  }
}
