package org.rumbench.wisckey;

import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.Spares;
import org.rumbench.lsm.core.LsmCursor;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;

/// A cursor that prefetches the values of the next rows together, as long as the caller asks for values. Returns the
/// same rows as [PointerCursor], which is the plain variant. One owner.
///
/// Some rows are taken from the tree ahead of the current one, and the storage is given a hint which records they point
/// to ([ReadAhead]). A value is read, and checked, only when its row is reached, and damage found in the tree ahead is
/// also reported only then. The look-ahead begins at the second value asked for, grows to the depth, and ends when the
/// caller skips a value. It holds at most the depth in rows and about [#MAX_AHEAD_BYTES] of rows and wanted values;
/// closing releases all of it, while a fetch that has begun still ends in the page cache.
///
/// Direct reads take no hints. There, the first value that is asked for and not yet in the [PrefetchBuffer] has the
/// values of the rows ahead read into it, concurrently, up to [#MAX_AHEAD_BYTES]. A larger value is read alone.
///
/// After [#willRead] only the announced values are prefetched, and they alone count towards the depth.
///
/// Source: Lu et al., FAST 2016, section 3.3.1. Differs from the paper: through the page cache it gives hints
/// instead of using 32 threads, which saves a thread and a copy for each value. With direct reads it waits for a whole
/// batch, so that no read outlives a call.
final class PrefetchingCursor extends ValueCursor {
  /// Bytes of rows and wanted values at which no further row is taken; the first one is always taken. A power of
  /// two, so that a [PrefetchBuffer] never grows beyond it.
  static final int MAX_AHEAD_BYTES = 4 * 1024 * 1024;
  /// Rows that the first look-ahead takes.
  private static final int FIRST_WINDOW = 4;
  /// After [#willRead], the rows that may be taken ahead for each value of the depth.
  private static final int ROWS_PER_ANNOUNCED_VALUE = 16;

  private final LsmCursor tree;
  private final IoPurpose purpose;
  private final int depth;
  private final ReadAhead readAhead;
  private final ValuePointer wanted = new ValuePointer();
  private final Spares<PrefetchBuffer> buffers;
  private @Nullable PrefetchBuffer buffer;

  /// A ring of rows: `ahead` of them starting at `first`, including the current one if it was taken ahead.
  private @Nullable AheadRow[] rows;
  private int first;
  private int ahead;
  /// How many of them are announced; all are, without [#willRead].
  private int announcedAhead;
  private KeyPredicate announced = KeyPredicate.ALL;
  private boolean isWindowFixed;
  private long aheadBytes;
  private int window;

  /// Whether the current row is the first of the ring.
  private boolean isInRing;
  private boolean isTreeAtEnd;
  private @Nullable StorageException failure;

  /// Takes over the cursor and one reference on the segments; `depth` is 1 or more.
  PrefetchingCursor(LsmCursor tree, SegmentSet segments, IoPurpose purpose, int depth, Spares<PrefetchBuffer> buffers) {
    super(tree, segments, purpose);
    this.buffers = buffers;
    this.tree = tree;
    this.purpose = purpose;
    this.depth = depth;
    this.readAhead = new ReadAhead(segments, depth);
    this.rows = new AheadRow[depth];
  }

  @Override
  public void willRead(KeyPredicate keys) {
    if (ahead == 0) {
      announced = keys;
      rows = new AheadRow[depth * ROWS_PER_ANNOUNCED_VALUE];
      first = 0;
      window = depth;
      isWindowFixed = true;
    }
  }

  @Override
  void leave(boolean isPointer, boolean isFetched) {
    if (isPointer && !isWindowFixed) {
      window = !isFetched ? 0 : window == 0 ? Math.min(FIRST_WINDOW, depth) : Math.min(2 * window, depth);
    }
    if (isInRing) {
      isInRing = false;
      AheadRow left = row(first);
      aheadBytes -= bytesOf(left);
      announcedAhead -= left.isAnnounced() ? 1 : 0;
      left.leave();
      first = (first + 1) % rows.length;
      ahead--;
    }
  }

  @Override
  boolean advance() {
    if (announcedAhead <= window / 2) {
      lookAhead();
    }
    if (ahead > 0) {
      isInRing = true;
      take(row(first));
      return true;
    }
    if (failure != null) {
      throw failure;
    }
    boolean isAtRow = !isTreeAtEnd && tree.next();
    isTreeAtEnd = !isAtRow;
    return isAtRow;
  }

  /// Takes rows until the window is full.
  private void lookAhead() {
    while (announcedAhead < window && ahead < rows.length && (ahead == 0 || aheadBytes < MAX_AHEAD_BYTES)
        && nextOfTree()) {
      AheadRow row = row((first + ahead) % rows.length);
      row.take(tree, announced.test(tree.keyBuffer(), tree.keyOffset(), tree.keyLength()));
      ahead++;
      announcedAhead += row.isAnnounced() ? 1 : 0;
      aheadBytes += bytesOf(row);
      if (decodeWanted(row)) {
        readAhead.want(wanted);
      }
    }
    readAhead.tell();
  }

  @Override
  boolean copyPrefetched(ValueLogSegment segment, ValuePointer pointer, UnsafeBuffer target) {
    boolean isWanted = isInRing && row(first).isAnnounced() && pointer.length() <= MAX_AHEAD_BYTES;
    if (!isWanted || !segment.file().hasDirectReads()) {
      return false;
    }
    if (buffer == null) {
      buffer = buffers.take();
    }
    if (!buffer.covers(pointer)) {
      wantBatch();
      readAhead.readInto(buffer, purpose);
    }
    return buffer.copy(pointer, target);
  }

  /// Requests the values of the next rows that fit the buffer, with the gaps that may be read between them.
  private void wantBatch() {
    long batchBytes = 0;
    for (int i = 0; i < ahead; i++) {
      if (decodeWanted(row((first + i) % rows.length)) && wanted.length() <= MAX_AHEAD_BYTES) {
        if (batchBytes + wanted.length() > MAX_AHEAD_BYTES) {
          return;
        }
        readAhead.want(wanted);
        batchBytes += wanted.length() + ReadAhead.GAP_BYTES;
      }
    }
  }

  @Override
  void onClosed() {
    if (buffer != null) {
      buffer.clear();
      buffers.giveBack(buffer);
      buffer = null;
    }
  }

  private boolean nextOfTree() {
    if (isTreeAtEnd || failure != null) {
      return false;
    }
    try {
      isTreeAtEnd = !tree.next();
    } catch (StorageException damage) {
      failure = damage;
    }
    return !isTreeAtEnd && failure == null;
  }

  private AheadRow row(int index) {
    AheadRow row = rows[index];
    if (row == null) {
      row = new AheadRow();
      rows[index] = row;
    }
    return row;
  }

  /// The bytes that a row ahead accounts for: its own and those of the value it points to.
  private long bytesOf(AheadRow row) {
    long bytes = (long) row.keyLength() + row.valueLength();
    return decodeWanted(row) ? bytes + wanted.length() : bytes;
  }

  /// Whether the row points to a value to prefetch; `wanted` then has the pointer.
  private boolean decodeWanted(AheadRow row) {
    return row.isAnnounced() && row.isPointer() && wanted.decode(row.bytes(), row.keyLength(), row.valueLength());
  }
}
