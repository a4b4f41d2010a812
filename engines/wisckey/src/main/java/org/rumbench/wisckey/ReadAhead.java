package org.rumbench.wisckey;

import org.rumbench.storage.IoPurpose;

/// Turns the records that will be read soon into hints or reads. Neighbouring records become one range, in
/// whatever order they were requested: rows that were written at about the same time are close to each other, though
/// seldom in the order of their keys. One owner; allocates nothing. Costs an insertion sort of the requested records: a
/// few rows, and nearly sorted in the cases where order helps.
///
/// Invalid pointers are ignored here; the read reports them. No hint is given for a segment that is still being
/// written: its bytes have just passed through the cache.
final class ReadAhead {
  /// Ranges this close to each other are merged: reading a page between them costs less than another request.
  static final int GAP_BYTES = 4 * 1024;
  /// With its first and last page, such a range is still one direct read. Longer ones are read in parts, one by one.
  private static final int MAX_MERGED_READ_BYTES = 124 * 1024;
  private static final Ranges HINT = (segment, offsetBytes, lengthBytes) -> {
    if (segment.isSealed()) {
      segment.file().adviseWillNeed(offsetBytes, lengthBytes);
    }
  };

  /// Takes the merged ranges.
  @FunctionalInterface
  interface Ranges {
    void add(ValueLogSegment segment, long offsetBytes, long lengthBytes);
  }

  private final SegmentSet segments;
  /// The requested records, sorted: the segment in the high bits, the offset in the low 32 bits.
  private final long[] places;
  private final int[] lengths;
  private int count;

  /// For at most `capacity` records between two calls of [#tell] or [#readInto].
  ReadAhead(SegmentSet segments, int capacity) {
    this.segments = segments;
    this.places = new long[capacity];
    this.lengths = new int[capacity];
  }

  /// Requests the record that `pointer` leads to.
  void want(ValuePointer pointer) {
    long place = (long) pointer.segment() << Integer.SIZE | pointer.offset();
    int at = count++;
    for (; at > 0 && places[at - 1] > place; at--) {
      places[at] = places[at - 1];
      lengths[at] = lengths[at - 1];
    }
    places[at] = place;
    lengths[at] = pointer.length();
  }

  /// Announces what was requested since the last call to the page cache.
  void tell() {
    merge(Long.MAX_VALUE, HINT);
  }

  /// Reads what was requested since the last call into `buffer`, in place of what that held.
  void readInto(PrefetchBuffer buffer, IoPurpose purpose) {
    buffer.clear();
    merge(MAX_MERGED_READ_BYTES, buffer);
    buffer.fill(purpose);
  }

  private void merge(long maxBytes, Ranges ranges) {
    int first = 0;
    while (first < count) {
      long fromBytes = offsetOf(first);
      long toBytes = fromBytes + lengths[first];
      int next = first + 1;
      while (next < count && segmentOf(next) == segmentOf(first) && offsetOf(next) <= toBytes + GAP_BYTES
          && offsetOf(next) + lengths[next] - fromBytes <= maxBytes) {
        toBytes = Math.max(toBytes, offsetOf(next) + lengths[next]);
        next++;
      }
      ValueLogSegment segment = segments.find(segmentOf(first));
      if (segment != null) {
        ranges.add(segment, fromBytes, toBytes - fromBytes);
      }
      first = next;
    }
    count = 0;
  }

  private int segmentOf(int index) {
    return (int) (places[index] >>> Integer.SIZE);
  }

  private long offsetOf(int index) {
    return places[index] & 0xFFFF_FFFFL;
  }
}
