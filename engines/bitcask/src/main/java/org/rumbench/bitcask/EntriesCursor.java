package org.rumbench.bitcask;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.directory.KeyDirectory;
import org.rumbench.bitcask.directory.KeyEntry;
import org.rumbench.bitcask.directory.KeyEntryDescriptor;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.bitcask.file.ReadLane;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.runtime.Invariant;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.IoPurpose;

/// A walk over the key directory as it was when the cursor was opened, bucket by bucket.
///
/// A bucket that is about to change before the walk got there is saved first; segments that saved or present entries
/// point to are pinned until the cursor closes. Values are read when they are asked for.
///
/// After [#willRead] the entries come in [FileOrder], and one request reads the announced records that are close
/// together.
final class EntriesCursor implements Cursor, KeyDirectory.Capture {
  private static final int MAX_REQUEST_BYTES = 256 * 1024;
  /// Reading across a gap of this size costs less than another request.
  private static final int MAX_GAP_BYTES = 32 * 1024;

  private final BitcaskStore store;
  private final KeyPredicate wanted;
  private final IoPurpose purpose;
  private final int bucketCount;
  private final Int2ObjectHashMap<UnsafeBuffer> saved = new Int2ObjectHashMap<>();
  /// By id; writers add to it under the lock, and the owner looks segments up without.
  private final ConcurrentSkipListMap<Integer, Segment> pinned = new ConcurrentSkipListMap<>();
  private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer(4096);
  private final ExpandableArrayBuffer saving = new ExpandableArrayBuffer(4096);
  private final UnsafeBuffer bucket = new UnsafeBuffer(new byte[0]);
  private final ReadLane lane = new ReadLane();
  private final KeyLocation ahead = new KeyLocation();
  private KeyPredicate announced = KeyPredicate.NONE;
  /// Changed under the lock.
  private @Nullable FileOrder order;
  private boolean isWalkRepeated;
  /// The bytes of the last request in file order, and where they are from.
  private final UnsafeBuffer window = new UnsafeBuffer(new byte[0]);
  private int windowSegmentId = -1;
  private int windowOffset;
  private int windowEnd;
  private int nextBucket;
  private int bucketLength;
  private int entry;
  private int entryEnd;
  private boolean isValueRead;
  private boolean isClosed;

  EntriesCursor(BitcaskStore store, KeyPredicate wanted, IoPurpose purpose) {
    this.store = store;
    this.wanted = wanted;
    this.purpose = purpose;
    synchronized (store.lock) {
      bucketCount = store.directory.bucketCount();
      store.directory.openCapture(this);
    }
  }

  @Override
  public void willRead(KeyPredicate keys) {
    synchronized (store.lock) {
      if (nextBucket == 0 && order == null) {
        announced = keys;
        window.wrap(new byte[MAX_REQUEST_BYTES]);
        order = new FileOrder(List.of(store.segments()));
        isWalkRepeated = order.hasLaterRange();
      }
    }
  }

  @Override
  public void beforeChange(int changing) {
    if ((changing >= nextBucket || isWalkRepeated) && changing < bucketCount && !saved.containsKey(changing)) {
      int length = store.directory.copyBucket(changing, saving);
      byte[] copy = new byte[length];
      saving.getBytes(0, copy);
      UnsafeBuffer kept = new UnsafeBuffer(copy);
      pinSegmentsOf(kept, length);
      saved.put(changing, kept);
    }
  }

  /// Under the lock, so every segment is still there.
  private void pinSegmentsOf(DirectBuffer entries, int length) {
    for (int at = 0; at < length; at = endOf(entries, at)) {
      int id = KeyEntry.segmentId(entries, at);
      if (!pinned.containsKey(id)) {
        Segment segment = store.segment(id);
        Invariant.check(segment != null && segment.tryPin(), "an entry points to a segment that is there");
        pinned.put(id, Objects.requireNonNull(segment));
      }
    }
  }

  private static int endOf(DirectBuffer entries, int at) {
    return at + KeyEntryDescriptor.KEY_OFFSET + KeyEntry.keyLength(entries, at);
  }

  @Override
  public boolean next() {
    if (isClosed) {
      throw new IllegalStateException("the cursor is closed");
    }
    store.frame.checkOpen();
    isValueRead = false;
    while (true) {
      entry = entryEnd;
      if (entry == bucketLength) {
        if (!(order == null ? nextBucket() : nextRange(order))) {
          return false;
        }
        continue;
      }
      entryEnd = endOf(bucket, entry);
      if (wanted.test(bucket, keyOffset(), keyLength())) {
        KeyEntry.decode(bucket, entry, lane.location);
        return true;
      }
    }
  }

  /// Makes the sorted entries of the next range the current bucket.
  private boolean nextRange(FileOrder ranges) {
    if (!ranges.hasRange()) {
      return false;
    }
    synchronized (store.lock) {
      nextBucket = 0;
      isWalkRepeated = ranges.hasLaterRange();
    }
    while (nextBucket()) {
      for (int at = 0; at < bucketLength; at = endOf(bucket, at)) {
        ranges.offer(bucket, at, endOf(bucket, at));
      }
    }
    bucket.wrap(ranges.endRange());
    bucketLength = bucket.capacity();
    return true;
  }

  private boolean nextBucket() {
    entryEnd = 0;
    bucketLength = 0;
    synchronized (store.lock) {
      if (nextBucket == bucketCount) {
        return false;
      }
      store.frame.checkOpen();
      UnsafeBuffer kept = isWalkRepeated ? saved.get(nextBucket) : saved.remove(nextBucket);
      if (kept != null) {
        bucket.wrap(kept);
        bucketLength = kept.capacity();
      } else {
        bucketLength = store.directory.copyBucket(nextBucket, scratch);
        pinSegmentsOf(scratch, bucketLength);
        bucket.wrap(scratch, 0, bucketLength);
      }
      nextBucket++;
    }
    return true;
  }

  private void readValue() {
    if (!isValueRead) {
      Segment segment = Objects.requireNonNull(pinned.get(lane.location.segmentId));
      if (isInWindow() || fillWindow(segment)) {
        lane.take(segment, window, lane.location.recordOffset - windowOffset, bucket, keyOffset(), keyLength());
      } else {
        lane.read(segment, bucket, keyOffset(), keyLength(), purpose);
      }
      isValueRead = true;
    }
  }

  private boolean isInWindow() {
    KeyLocation record = lane.location;
    return record.segmentId == windowSegmentId && record.recordOffset >= windowOffset
        && record.recordOffset + record.recordLength() <= windowEnd;
  }

  /// Reads the current record and the announced ones after it; false if none is close enough, or that read fails.
  private boolean fillWindow(Segment segment) {
    int offset = lane.location.recordOffset;
    int end = order == null ? 0 : endOfRequest();
    if (end <= offset + lane.location.recordLength()) {
      return false;
    }
    windowSegmentId = -1;
    try {
      segment.file.read(offset, window, 0, end - offset, purpose);
    } catch (DeviceException _) {
      // The bad sector may be in a gap.
      return false;
    }
    windowSegmentId = segment.id;
    windowOffset = offset;
    windowEnd = end;
    return true;
  }

  private int endOfRequest() {
    KeyLocation first = lane.location;
    int end = first.recordOffset + first.recordLength();
    for (int at = entryEnd; at < bucketLength; at = endOf(bucket, at)) {
      KeyEntry.decode(bucket, at, ahead);
      int aheadEnd = ahead.recordOffset + ahead.recordLength();
      if (ahead.segmentId != first.segmentId || ahead.recordOffset - end > MAX_GAP_BYTES
          || aheadEnd - first.recordOffset > MAX_REQUEST_BYTES) {
        break;
      }
      int keyOffset = at + KeyEntryDescriptor.KEY_OFFSET;
      if (!ahead.isTombstone() && announced.test(bucket, keyOffset, KeyEntry.keyLength(bucket, at))) {
        end = aheadEnd;
      }
    }
    return end;
  }

  @Override
  public ReadOutcome outcome() {
    return lane.location.isTombstone() ? ReadOutcome.TOMBSTONE : ReadOutcome.VALUE;
  }

  @Override
  public long version() {
    return lane.location.version;
  }

  @Override
  public long expiryMillis() {
    if (!lane.location.hasExpiry() || lane.location.isTombstone()) {
      return 0;
    }
    readValue();
    return lane.view.expiryMillis();
  }

  @Override
  public DirectBuffer keyBuffer() {
    return bucket;
  }

  @Override
  public int keyOffset() {
    return entry + KeyEntryDescriptor.KEY_OFFSET;
  }

  @Override
  public int keyLength() {
    return KeyEntry.keyLength(bucket, entry);
  }

  @Override
  public DirectBuffer valueBuffer() {
    if (lane.location.isTombstone()) {
      return bucket;
    }
    readValue();
    return lane.view.buffer();
  }

  @Override
  public int valueOffset() {
    if (lane.location.isTombstone()) {
      return 0;
    }
    readValue();
    return lane.view.valueOffset();
  }

  @Override
  public int valueLength() {
    if (lane.location.isTombstone()) {
      return 0;
    }
    readValue();
    return lane.view.valueLength();
  }

  @Override
  public void close() {
    synchronized (store.lock) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      store.directory.closeCapture(this);
    }
    for (Segment segment : pinned.values()) {
      segment.unpin();
    }
  }
}
