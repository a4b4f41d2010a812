package org.rumbench.workload.trace;

import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/// The layout of a trace file. All numbers are little-endian.
///
/// ```
/// header     magic "RUMTRACE" (8) | version (4)
/// operation  timeMicros << 8 | code (8) | key number (4) | size (4) | ttlMillis (8)     one per operation
/// key entry  offset in the key data (4) | length (4) | preload value size or -1 (4)     one per key
/// key data
/// summary    the components of TraceSummary, in order
/// footer     offset of the summary (8) | SHA-256 of all before (32) | CRC32C of all before (4)
/// ```
final class TraceDescriptor {
  static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  static final long MAGIC = 0x45434152544d5552L;
  static final int VERSION = 1;
  static final int VERSION_OFFSET = 8;
  static final int HEADER_BYTES = 12;

  static final int CODE_BITS = 8;
  static final int KEY_OFFSET = 8;
  static final int SIZE_OFFSET = 12;
  static final int TTL_OFFSET = 16;
  static final int OPERATION_BYTES = 24;

  static final int KEY_LENGTH_OFFSET = 4;
  static final int PRELOAD_OFFSET = 8;
  static final int KEY_ENTRY_BYTES = 12;

  static final int DIGEST_BYTES = 32;
  static final int FOOTER_BYTES = Long.BYTES + DIGEST_BYTES + Integer.BYTES;

  private TraceDescriptor() {}
}
