package org.rumbench.cluster.antientropy;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.repair.Reconciliation;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionOutline;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.coding.KeyOrder;

/// What a receiver holds in the leaves that differ: keys and versions, and with siblings each [VersionOutline].
///
/// Leaving an entry out is safe: the source then sends a record that the receiver already has.
final class Listing {
  private static final ByteRegion NO_OUTLINE = new ByteRegion();

  private final VersionMode mode;
  private final List<UnsafeBuffer> pages = new ArrayList<>();
  /// From a token to the page (high half) and offset of its entry.
  private final Long2LongHashMap entries = new Long2LongHashMap(-1);
  private final ReplicaWrite entry = new ReplicaWrite();
  private long roomBytes;

  Listing(VersionMode mode, long expectedBytes) {
    this.mode = mode;
    // Clients may have added keys since the receiver estimated the size.
    this.roomBytes = 2 * expectedBytes + RecordPage.FULL_BYTES;
  }

  /// What stands for a record's value in a listing. Reads no value with last-write-wins.
  static ByteRegion outline(VersionMode mode, RecordCursor record) {
    return mode.hasSiblings() ? outline(mode, record.value()) : NO_OUTLINE;
  }

  /// The same for a stored value; siblings that cannot be decoded stand for themselves.
  static ByteRegion outline(VersionMode mode, ByteRegion value) {
    if (!mode.hasSiblings()) {
      return NO_OUTLINE;
    }
    DottedVersions state = decode(mode, value);
    if (state == null) {
      return value;
    }
    UnsafeBuffer outline = VersionsCodec.encode(mode, VersionOutline.of(state));
    return new ByteRegion().wrap(outline, 0, outline.capacity());
  }

  private static @Nullable DottedVersions decode(VersionMode mode, ByteRegion value) {
    return VersionsCodec.decode(mode, value.buffer(), value.offset(), value.length());
  }

  /// Adds a [RecordPage] of entries if there is room; false if it is malformed.
  boolean add(UnsafeBuffer page) {
    int[] offsets = RecordPage.offsets(page);
    if (offsets != null && roomBytes > 0) {
      roomBytes -= page.capacity();
      for (int offset : offsets) {
        RecordPage.read(page, offset, entry);
        entries.put(entry.keyHash, (long) pages.size() << Integer.SIZE | offset);
      }
      pages.add(page);
    }
    return offsets != null;
  }

  /// Whether a key with this token is listed.
  boolean has(long token) {
    return entries.containsKey(token);
  }

  /// Whether the record, which has this outline, would change what the receiver holds.
  boolean lacks(RecordCursor record, ByteRegion outline) {
    long place = entries.get(record.token());
    if (place < 0) {
      return true;
    }
    RecordPage.read(pages.get((int) (place >>> Integer.SIZE)), (int) place, entry);
    ByteRegion key = record.key();
    if (KeyOrder.compare(
        key.buffer(), key.offset(), key.length(), entry.key.buffer(), entry.key.offset(), entry.key.length()) != 0) {
      return true;
    }
    if (!mode.hasSiblings()) {
      return Reconciliation.beats(state(record.isTombstone()), record.version(), state(entry.isDelete), entry.version);
    }
    DottedVersions theirs = decode(mode, entry.value);
    DottedVersions ours = decode(mode, outline);
    return theirs == null || ours == null || !theirs.merge(ours).equals(theirs);
  }

  private static RecordState state(boolean isTombstone) {
    return isTombstone ? RecordState.TOMBSTONE : RecordState.VALUE;
  }
}
