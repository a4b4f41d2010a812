package org.rumbench.workload.trace;

import static org.rumbench.workload.trace.TraceDescriptor.DIGEST_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.FOOTER_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.HEADER_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.INT;
import static org.rumbench.workload.trace.TraceDescriptor.KEY_ENTRY_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.KEY_LENGTH_OFFSET;
import static org.rumbench.workload.trace.TraceDescriptor.LONG;
import static org.rumbench.workload.trace.TraceDescriptor.MAGIC;
import static org.rumbench.workload.trace.TraceDescriptor.OPERATION_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.PRELOAD_OFFSET;
import static org.rumbench.workload.trace.TraceDescriptor.VERSION;
import static org.rumbench.workload.trace.TraceDescriptor.VERSION_OFFSET;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.BufferUnderflowException;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// An imported trace, read in place from the bytes of its file. Keys are numbered from 0 in the order of their first
/// use. Immutable, for any thread; reading keys and operations allocates nothing.
public final class Trace {
  /// The preload size of a key that has no record when the replay starts.
  public static final int ABSENT = -1;

  private final TraceSummary summary;
  private final String digest;
  private final MemorySegment operations;
  private final MemorySegment keyEntries;
  private final MemorySegment keyData;
  private volatile @Nullable StoredRecords storedRecords;
  private volatile long expiringTtlMillis = -1;

  private Trace(MemorySegment file) {
    long footer = file.byteSize() - FOOTER_BYTES;
    long summaryOffset = file.get(LONG, footer);
    summary = SummaryCodec.decode(file.asSlice(summaryOffset, footer - summaryOffset).asByteBuffer());
    digest = HexFormat.of().formatHex(file.asSlice(footer + Long.BYTES, DIGEST_BYTES).toArray(ValueLayout.JAVA_BYTE));
    operations = file.asSlice(HEADER_BYTES, summary.operations() * OPERATION_BYTES);
    keyEntries = file.asSlice(HEADER_BYTES + operations.byteSize(), summary.keys().count() * KEY_ENTRY_BYTES);
    keyData = file.asSlice(HEADER_BYTES + operations.byteSize() + keyEntries.byteSize(), summary.keys().total());
  }

  /// Opens a trace after verifying the checksum of all its bytes.
  ///
  /// @throws IllegalArgumentException with the reason, if the bytes are not an intact trace of a known version
  public static Trace of(MemorySegment file) {
    if (!hasMagic(file)) {
      throw new IllegalArgumentException("not an imported trace; convert it with `rumbench trace import FILE -o OUT`");
    }
    int version = file.get(INT, VERSION_OFFSET);
    if (version != VERSION) {
      throw new IllegalArgumentException("trace format version " + version + ", but this release reads version "
          + VERSION + "; upgrade Rumbench or import the trace again");
    }
    if (file.byteSize() < HEADER_BYTES + FOOTER_BYTES || !hasValidChecksum(file)) {
      throw new IllegalArgumentException("truncated or corrupt trace (checksum mismatch); import it again");
    }
    try {
      return new Trace(file);
    } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
      throw new IllegalArgumentException("corrupt trace (invalid section sizes); import it again", e);
    }
  }

  /// Whether these bytes start like a trace file.
  public static boolean hasMagic(MemorySegment start) {
    return start.byteSize() >= HEADER_BYTES && start.get(LONG, 0) == MAGIC;
  }

  private static boolean hasValidChecksum(MemorySegment file) {
    long end = file.byteSize() - Integer.BYTES;
    var checksum = new CRC32C();
    byte[] chunk = new byte[1 << 16];
    for (long offset = 0; offset < end; offset += chunk.length) {
      int length = (int) Math.min(chunk.length, end - offset);
      MemorySegment.copy(file, ValueLayout.JAVA_BYTE, offset, chunk, 0, length);
      checksum.update(chunk, 0, length);
    }
    return (int) checksum.getValue() == file.get(INT, end);
  }

  /// The counts, sizes and assumptions of the import.
  public TraceSummary summary() {
    return summary;
  }

  /// The records that are preloaded or written. The first call reads all operations.
  public StoredRecords storedRecords() {
    StoredRecords records = storedRecords;
    if (records == null) {
      records = StoredRecords.of(this);
      storedRecords = records;
    }
    return records;
  }

  /// The typical TTL of the values that expire before the trace ends, or 0 if none does. It is the geometric mean over
  /// their bytes, since TTLs differ by orders of magnitude. The first call reads all operations.
  public long expiringTtlMillis() {
    if (expiringTtlMillis < 0) {
      double logarithms = 0;
      long bytes = 0;
      for (TraceCursor cursor = cursor(); summary.ttlPuts() > 0 && cursor.next(); ) {
        long expiryMicros = cursor.timeNanos() / 1_000 + cursor.ttlMillis() * 1_000;
        if (cursor.ttlMillis() > 0 && expiryMicros < summary.durationMicros()) {
          long recordBytes = (long) keyLength(cursor.key()) + cursor.size();
          logarithms += (double) recordBytes * Math.log((double) cursor.ttlMillis());
          bytes += recordBytes;
        }
      }
      expiringTtlMillis = bytes == 0 ? 0 : Math.round(Math.exp(logarithms / (double) bytes));
    }
    return expiringTtlMillis;
  }

  /// The SHA-256 of the content, in hexadecimal. It does not depend on the source's name, encoding or compression.
  public String digest() {
    return digest;
  }

  /// A new cursor, placed before the first operation.
  public TraceCursor cursor() {
    return new TraceCursor(operations, summary.tickMicros());
  }

  /// The timestamp of an operation, before it is spread over its tick.
  public long recordedMicros(long position) {
    return TraceCursor.recordedMicros(operations, position);
  }

  /// The number of distinct keys.
  public int keyCount() {
    return (int) summary.keys().count();
  }

  /// The length of a key in bytes, at least 1.
  public int keyLength(int key) {
    return keyEntries.get(INT, (long) key * KEY_ENTRY_BYTES + KEY_LENGTH_OFFSET);
  }

  /// Copies a key to `target` at `offset` and returns its length.
  public int copyKey(int key, byte[] target, int offset) {
    int length = keyLength(key);
    int start = keyEntries.get(INT, (long) key * KEY_ENTRY_BYTES);
    MemorySegment.copy(keyData, ValueLayout.JAVA_BYTE, start, target, offset, length);
    return length;
  }

  /// The size of the value to load for a key before the replay, or [#ABSENT].
  public int preloadValueBytes(int key) {
    return keyEntries.get(INT, (long) key * KEY_ENTRY_BYTES + PRELOAD_OFFSET);
  }

  /// The numbers of the keys to preload, ascending, in a new array.
  public int[] preloadKeys() {
    int[] keys = new int[(int) summary.preloaded().count()];
    for (int key = 0, found = 0; found < keys.length; key++) {
      if (preloadValueBytes(key) != ABSENT) {
        keys[found++] = key;
      }
    }
    return keys;
  }
}
