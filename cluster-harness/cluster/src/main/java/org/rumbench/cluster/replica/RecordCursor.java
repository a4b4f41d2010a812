package org.rumbench.cluster.replica;

import com.dynatrace.hash4j.hashing.Hashing;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Expiry;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.ReadOutcome;

/// An engine's cursor as replicas are compared by it. Reads a value only on request.
public final class RecordCursor {
  private final Cursor cursor;
  private final ByteRegion key = new ByteRegion();
  private final ByteRegion value = new ByteRegion();
  private long token;
  private boolean hasValue;
  private long handledBytes;

  /// Wraps a cursor, which stays the caller's to close.
  public RecordCursor(Cursor cursor) {
    this.cursor = cursor;
  }

  /// Moves to the next record; false at the end.
  public boolean next() {
    if (!cursor.next()) {
      return false;
    }
    hasValue = false;
    token = KeyHash.of(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
    handledBytes += cursor.keyLength() + WriteTask.VERSION_BYTES;
    return true;
  }

  /// The key's token on the ring.
  public long token() {
    return token;
  }

  /// The key.
  public ByteRegion key() {
    return key.wrap(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
  }

  /// The version.
  public long version() {
    return cursor.version();
  }

  /// Whether the record is a tombstone. With siblings a deletion is part of the value instead.
  public boolean isTombstone() {
    return cursor.outcome() == ReadOutcome.TOMBSTONE;
  }

  /// Whether the record counts as absent.
  public boolean isPurged(Fence fence) {
    return version() <= fence.purgedVersion() && isDeleted(fence);
  }

  /// Bitcask rewrites a value that expired before the fence as a tombstone, so the two must compare equal.
  private boolean isDeleted(Fence fence) {
    return isTombstone() || (fence.expiredMillis() > 0 && Expiry.hasPassed(expiryMillis(), fence.expiredMillis()));
  }

  /// Absolute expiry in milliseconds, 0 for none; may read the value.
  public long expiryMillis() {
    return cursor.expiryMillis();
  }

  /// The value in stored form, empty for a tombstone.
  public ByteRegion value() {
    if (!hasValue) {
      hasValue = true;
      value.wrap(cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength());
      handledBytes += value.length();
    }
    return value;
  }

  /// The value as a state with siblings; null if it is none of that mode.
  public @Nullable DottedVersions siblings(VersionMode mode) {
    ByteRegion stored = value();
    return VersionsCodec.decode(mode, stored.buffer(), stored.offset(), stored.length());
  }

  /// A hash of the key, `content` and whether the record is deleted or expired; never 0, which stands for no record.
  public long hash(long content, Fence fence) {
    return hash(token, content, isDeleted(fence));
  }

  /// The same for a record that is not in a cursor.
  public static long hash(long token, long content, boolean isTombstone, long expiryMillis, Fence fence) {
    return hash(token, content, isTombstone || (fence.expiredMillis() > 0 && Expiry.hasPassed(expiryMillis, fence.expiredMillis())));
  }

  private static long hash(long token, long content, boolean isDeleted) {
    long hash = Hashing.xxh3_64().hashLongLongLongToLong(token, content, isDeleted ? 1 : 0);
    return hash == 0 ? 1 : hash;
  }

  long handledBytes() {
    return handledBytes;
  }
}
