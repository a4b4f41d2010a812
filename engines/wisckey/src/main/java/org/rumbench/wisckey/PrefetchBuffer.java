package org.rumbench.wisckey;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// Ranges of the value log that one cursor has read concurrently, because direct reads have no page cache to prefetch
/// into. It holds one batch, and no read is in flight between its calls. One owner at a time.
final class PrefetchBuffer implements ReadAhead.Ranges {
  private static final class Range {
    @Nullable StorageFile file;
    int segment;
    long offsetBytes;
    int lengthBytes;
    /// Where it is in the buffer.
    int index;
    boolean isRead;

    StorageFile file() {
      return requireNonNull(file);
    }
  }

  private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
  /// The first `count` are the batch, and the others are kept for reuse.
  private final List<Range> ranges = new ArrayList<>();
  private final List<Range> uncached = new ArrayList<>();
  private int count;
  private int usedBytes;
  private IoPurpose purpose = IoPurpose.SCAN;

  /// Forgets the batch and its files.
  void clear() {
    for (int i = 0; i < count; i++) {
      ranges.get(i).file = null;
    }
    count = 0;
    usedBytes = 0;
  }

  /// Adds a range to the batch; it is read by [#fill].
  @Override
  public void add(ValueLogSegment segment, long offsetBytes, long lengthBytes) {
    if (count == ranges.size()) {
      ranges.add(new Range());
    }
    Range range = ranges.get(count++);
    range.file = segment.file();
    range.segment = segment.id();
    range.offsetBytes = offsetBytes;
    range.lengthBytes = Math.toIntExact(lengthBytes);
    range.index = usedBytes;
    range.isRead = false;
    usedBytes += range.lengthBytes;
  }

  /// Reads the batch. Ranges in the read cache are copied first, which is cheaper than waking a thread for each.
  void fill(IoPurpose readPurpose) {
    purpose = readPurpose;
    if (usedBytes > bytes.capacity()) {
      bytes.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(usedBytes)]);
    }
    uncached.clear();
    for (int i = 0; i < count; i++) {
      Range range = ranges.get(i);
      range.isRead = range.file().readIfCached(range.offsetBytes, bytes, range.index, range.lengthBytes);
      if (!range.isRead) {
        uncached.add(range);
      }
    }
    if (!uncached.isEmpty()) {
      uncached.getFirst().file().readConcurrently(uncached.size(), this::readUncached, purpose);
    }
  }

  private void readUncached(int number) {
    Range range = uncached.get(number);
    try {
      range.file().read(range.offsetBytes, bytes, range.index, range.lengthBytes, purpose);
      range.isRead = true;
    } catch (StorageException _) {
      // Each of its records is read again when its row is reached, so that only the affected rows fail.
    }
  }

  /// Whether the batch includes the record of `pointer`, even if its read has failed.
  boolean covers(ValuePointer pointer) {
    return find(pointer) >= 0;
  }

  /// Copies the record of `pointer` to the start of `target`; false unless it has been read.
  boolean copy(ValuePointer pointer, UnsafeBuffer target) {
    int found = find(pointer);
    if (found < 0 || !ranges.get(found).isRead) {
      return false;
    }
    Range range = ranges.get(found);
    target.putBytes(0, bytes, range.index + (int) (pointer.offset() - range.offsetBytes), pointer.length());
    return true;
  }

  private int find(ValuePointer pointer) {
    for (int i = 0; i < count; i++) {
      Range range = ranges.get(i);
      long skippedBytes = pointer.offset() - range.offsetBytes;
      if (range.segment == pointer.segment() && skippedBytes >= 0
          && skippedBytes + pointer.length() <= range.lengthBytes) {
        return i;
      }
    }
    return -1;
  }
}
