package org.rumbench.bitcask.file;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFile;

/// One file of the log, with what is known of its records.
///
/// Counters are guarded by the store's lock. Reads pin it: its file is released with the last pin, after the store let
/// it go.
public final class Segment {
  public final int id;
  public final boolean isMerged;
  public final StorageFile file;
  /// Done when the bytes of a closed segment are durable.
  public final Completion synced = new Completion();
  /// Done when the segment is listed in a durable manifest.
  public final Completion sealed = new Completion();
  private final Runnable onReleased;
  private final AtomicInteger pins = new AtomicInteger(1);

  public long totalBytes;
  public long liveBytes;
  public long recordCount;
  public long minimumVersion = Long.MAX_VALUE;
  /// Bytes of its deletions that hide nothing: no other record of their keys is left. They count as alive, too.
  public long idleBytes;
  /// Of the live bytes, those of all tombstones.
  public long tombstoneBytes;
  /// No tombstone in it has a higher version.
  public long highestTombstoneVersion = Long.MIN_VALUE;
  private long highestIdleVersion = Long.MIN_VALUE;
  private long fingerprint;
  private long expiringBytes;
  private long lastExpiryMillis;
  /// Length once closed.
  public long closedLengthBytes;
  public boolean isSealed;
  public boolean hasHint;
  /// It was loaded from its records although hints are used.
  public boolean needsHint;
  public @Nullable HintBuffer hints;
  /// Why a merge could not read it; no further merge takes it.
  public @Nullable CorruptionException corruption;

  public Segment(int id, boolean isMerged, StorageFile file, Runnable onReleased) {
    this.id = id;
    this.isMerged = isMerged;
    this.file = file;
    this.onReleased = onReleased;
  }

  public String fileName() {
    return SegmentDescriptor.fileName(id, isMerged);
  }

  /// Counts a record whose key has that hash.
  public void add(KeyLocation record, int keyHash) {
    totalBytes += record.recordLength();
    recordCount++;
    if (record.hasExpiry()) {
      expiringBytes += record.recordLength();
      lastExpiryMillis = Math.max(lastExpiryMillis, record.expiryMillis);
    }
    minimumVersion = Math.min(minimumVersion, record.version);
    fingerprint += fingerprint(record, keyHash);
  }

  /// Forgets the records counted, to count them again; what is alive stays.
  public void resetTotals() {
    totalBytes = 0;
    recordCount = 0;
    expiringBytes = 0;
    lastExpiryMillis = 0;
    minimumVersion = Long.MAX_VALUE;
    fingerprint = 0;
  }

  /// A deletion that hides nothing.
  public void addIdle(KeyLocation deletion) {
    idleBytes += deletion.recordLength();
    highestIdleVersion = Math.max(highestIdleVersion, deletion.version);
  }

  /// Bytes that make a merge worthwhile: dead records, and tombstones once all of them are at or below the purge
  /// version.
  ///
  /// A tombstone that still shadows a record goes only if that record is merged too, as in a queue. Such tombstones
  /// count up to the bytes of dead records: so a merge frees at least half of this, and is not due again forever.
  public long garbageBytes(long purgeVersion) {
    long deadBytes = totalBytes - liveBytes;
    long shadowingBytes = highestTombstoneVersion <= purgeVersion ? tombstoneBytes - idleBytes : 0;
    return deadBytes + Math.min(deadBytes, shadowingBytes) + purgeableBytes(purgeVersion);
  }

  /// The bytes of its tombstones that shadow nothing, once a merge would drop all of them.
  public long purgeableBytes(long purgeVersion) {
    return highestIdleVersion <= purgeVersion ? idleBytes : 0;
  }

  /// When the last of its values that expire does so; 0 if none does.
  public long lastExpiryMillis() {
    return lastExpiryMillis;
  }

  /// The bytes of its values that expire, once all of them have.
  public long expiredBytes(long nowMillis) {
    return lastExpiryMillis <= nowMillis ? expiringBytes : 0;
  }

  /// A sum over its records, in any order, of what [#fingerprint(KeyLocation, int)] makes of each.
  public long fingerprint() {
    return fingerprint;
  }

  /// 64 bits over the key, place, length, checksum, version and sequence of a record.
  public static long fingerprint(KeyLocation record, int keyHash) {
    long bits = mixed(((long) keyHash << 32) | (record.checksum & 0xffffffffL));
    bits = mixed(bits ^ record.version);
    bits = mixed(bits ^ record.sequence);
    return mixed(bits ^ (((long) record.recordOffset << 32) | (record.lengthAndFlags & 0xffffffffL)));
  }

  private static long mixed(long bits) {
    long x = (bits ^ (bits >>> 32)) * 0xD6E8FEB86659FD93L;
    return (x ^ (x >>> 29)) * 0xBF58476D1CE4E5B9L;
  }

  /// Keeps the file open; false when the store has let it go and nobody else keeps it.
  public boolean tryPin() {
    for (int count = pins.get(); count > 0; count = pins.get()) {
      if (pins.compareAndSet(count, count + 1)) {
        return true;
      }
    }
    return false;
  }

  /// One pin less.
  public void unpin() {
    if (pins.decrementAndGet() == 0) {
      file.release();
      onReleased.run();
    }
  }
}
