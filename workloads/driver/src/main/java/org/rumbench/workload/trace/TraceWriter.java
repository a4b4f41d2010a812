package org.rumbench.workload.trace;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.CRC32C;

/// Streams operations into a trace file and tracks the record that each key has. Memory grows with the distinct keys
/// only. One owner. An exceeded limit is an [IllegalArgumentException], a failed write an [UncheckedIOException].
public final class TraceWriter {
  /// The longest key, as in the engines.
  public static final int MAX_KEY_BYTES = 65_535;
  /// The largest value, as in the engines.
  public static final int MAX_VALUE_BYTES = 64 << 20;
  /// The longest TTL and the longest trace: 100 years, so that their sum in nanoseconds fits in a `long`.
  public static final long MAX_MILLIS = 36_500 * 86_400_000L;
  private static final int MAX_KEYS = 50_000_000;
  private static final int MAX_TOTAL_KEY_BYTES = 2_000_000_000;
  private static final int MAX_OPERATIONS = 2_000_000_000;
  private static final int UNWRITTEN = -2;

  private final OutputStream out;
  private final String format;
  private long tickMicros;
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16).order(ByteOrder.LITTLE_ENDIAN);
  private final CRC32C checksum = new CRC32C();
  private final MessageDigest digest = sha256();
  private long flushedBytes;

  private final KeyTable keys = new KeyTable();
  private int[] keyLengths = new int[0];
  private int[] preloadBytes = new int[0];
  private int[] writtenBytes = new int[0];
  private int[] uses = new int[0];
  private long[] expiryMicros = new long[0];

  private final SizeCounter keySizes = new SizeCounter();
  private final SizeCounter puts = new SizeCounter();
  private final SizeCounter scans = new SizeCounter();
  private long operations;
  private long gets;
  private long misses;
  private long inserts;
  private long ttlPuts;
  private long deletes;
  private long lastMicros;
  private int maxRecordBytes;

  /// Starts a trace; see [TraceSummary] for the parameters. The caller closes `out`.
  public TraceWriter(OutputStream out, String format, long tickMicros) {
    this.out = out;
    this.format = format;
    this.tickMicros = tickMicros;
    buffer.putLong(TraceDescriptor.MAGIC).putInt(TraceDescriptor.VERSION);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /// The number of the key in the first `length` bytes, which is added if it is new.
  public int key(byte[] bytes, int length) {
    return key(bytes, length, length);
  }

  /// As [#key(byte[], int)]; a new key is padded with zero bytes if it is shorter than `paddedLength`.
  public int key(byte[] bytes, int length, int paddedLength) {
    int storedLength = Math.max(length, paddedLength);
    require(length > 0 && storedLength <= MAX_KEY_BYTES, "a key must have 1 to 65,535 bytes");
    int key = keys.number(bytes, length);
    if (key == keySizes.count()) {
      keySizes.add(storedLength);
      require(key < MAX_KEYS && keySizes.total() <= MAX_TOTAL_KEY_BYTES,
          "more than 50 million distinct keys or 2 GB of keys; import a part with --sample");
      if (key == uses.length) {
        grow(256 + key + key / 2);
      }
      keyLengths[key] = storedLength;
      preloadBytes[key] = Trace.ABSENT;
      writtenBytes[key] = UNWRITTEN;
      maxRecordBytes = Math.max(maxRecordBytes, storedLength);
    }
    return key;
  }

  private void grow(int capacity) {
    keyLengths = Arrays.copyOf(keyLengths, capacity);
    preloadBytes = Arrays.copyOf(preloadBytes, capacity);
    writtenBytes = Arrays.copyOf(writtenBytes, capacity);
    uses = Arrays.copyOf(uses, capacity);
    expiryMicros = Arrays.copyOf(expiryMicros, capacity);
  }

  /// Gives a key a record before the replay. Call it before the key's first operation; later calls correct the size.
  public void preload(int key, int valueBytes) {
    requireSize(valueBytes);
    preloadBytes[key] = valueBytes;
  }

  /// Takes back [#preload] for a key that only scans have used so far.
  public void cancelPreload(int key) {
    preloadBytes[key] = Trace.ABSENT;
  }

  /// Appends an operation; see [TraceCursor] for the parameters. Times start at 0 and must not decrease.
  public void append(long timeMicros, TraceOperation operation, int key, int size, long ttlMillis) {
    require(timeMicros >= lastMicros, "times must not decrease");
    require(timeMicros / 1000 <= MAX_MILLIS, "the trace spans more than 100 years; check the unit of its timestamps");
    require(ttlMillis >= 0 && ttlMillis <= MAX_MILLIS, "a TTL must be between 0 and 100 years");
    require(operations < MAX_OPERATIONS, "more than 2 billion operations; import a part with --sample");
    requireSize(size);
    int absent = valueBytes(key, timeMicros) == Trace.ABSENT ? 1 : 0;
    switch (operation) {
      case GET -> {
        gets++;
        misses += absent;
      }
      case PUT -> {
        puts.add(size);
        inserts += absent;
        ttlPuts += ttlMillis > 0 ? 1 : 0;
        writtenBytes[key] = size;
        expiryMicros[key] = ttlMillis > 0 ? timeMicros + ttlMillis * 1000 : 0;
        maxRecordBytes = Math.max(maxRecordBytes, keyLengths[key] + size);
      }
      case DELETE -> {
        deletes++;
        writtenBytes[key] = Trace.ABSENT;
        expiryMicros[key] = 0;
      }
      case SCAN -> scans.add(size);
    }
    operations++;
    uses[key]++;
    lastMicros = timeMicros;
    reserve(TraceDescriptor.OPERATION_BYTES).putLong(timeMicros << TraceDescriptor.CODE_BITS | operation.code)
        .putInt(key).putInt(size).putLong(ttlMillis);
  }

  /// Whether a key has neither an operation nor a preloaded record yet.
  public boolean isUnused(int key) {
    return uses[key] == 0 && preloadBytes[key] == Trace.ABSENT;
  }

  /// Whether a key has a record before the replay.
  public boolean isPreloaded(int key) {
    return preloadBytes[key] != Trace.ABSENT;
  }

  /// Whether a key has had a put or a delete.
  public boolean isWritten(int key) {
    return key < keys.count() && writtenBytes[key] != UNWRITTEN;
  }

  /// The number of operations on a key so far.
  public int uses(int key) {
    return uses[key];
  }

  /// The size of a key's value after the operations so far, or [Trace#ABSENT] if it has none at that time.
  public int valueBytes(int key, long timeMicros) {
    if (writtenBytes[key] == UNWRITTEN) {
      return preloadBytes[key];
    }
    return expiryMicros[key] > 0 && expiryMicros[key] <= timeMicros ? Trace.ABSENT : writtenBytes[key];
  }

  /// The TTL that a key's record has left, rounded up; 0 if it has none.
  public long remainingTtlMillis(int key, long timeMicros) {
    return Math.max(0, Math.ceilDiv(expiryMicros[key] - timeMicros, 1000));
  }

  /// A copy of a key.
  public byte[] keyBytes(int key) {
    return keys.padded(key, keyLengths[key]);
  }

  /// The number of keys so far.
  public int keyCount() {
    return keys.count();
  }

  /// The source's timestamps have turned out to have fractions of a second.
  public void refineTick() {
    tickMicros = Math.min(tickMicros, 1);
  }

  /// The number of operations so far.
  public long operations() {
    return operations;
  }

  /// Writes the keys, the summary and the footer. The writer cannot be used afterwards.
  public void finish(double sample, Map<String, Long> sourceOperations, Map<String, Long> notes) {
    for (int key = 0, offset = 0; key < keys.count(); offset += keyLengths[key++]) {
      reserve(TraceDescriptor.KEY_ENTRY_BYTES).putInt(offset).putInt(keyLengths[key]).putInt(preloadBytes[key]);
    }
    for (int key = 0; key < keys.count(); key++) {
      reserve(keyLengths[key]).put(keys.padded(key, keyLengths[key]));
    }
    long summaryOffset = flushedBytes + buffer.position();
    for (byte each : SummaryCodec.encode(summary(sample, sourceOperations, notes))) {
      reserve(1).put(each);
    }
    reserve(Long.BYTES).putLong(summaryOffset);
    flush();
    buffer.put(digest.digest());
    flush();
    buffer.putInt((int) checksum.getValue());
    flush();
  }

  private TraceSummary summary(double sample, Map<String, Long> sourceOperations, Map<String, Long> notes) {
    var preloaded = new SizeCounter();
    var live = new SizeCounter();
    for (int key = 0; key < keys.count(); key++) {
      if (preloadBytes[key] != Trace.ABSENT) {
        preloaded.add(keyLengths[key] + preloadBytes[key]);
      }
      if (valueBytes(key, lastMicros) != Trace.ABSENT) {
        live.add(keyLengths[key] + valueBytes(key, lastMicros));
      }
    }
    Arrays.sort(uses, 0, keys.count());
    return new TraceSummary(format, sample, tickMicros, lastMicros + tickMicros, keySizes.sizes(), gets, misses,
        puts.sizes(), inserts, ttlPuts, deletes, scans.sizes(), preloaded.sizes(), live.sizes(),
        Math.max(maxRecordBytes, preloaded.sizes().max()), hottestShare(1), hottestShare(20), sourceOperations, notes);
  }

  /// Needs `uses` sorted.
  private double hottestShare(int percent) {
    int first = keys.count() - Math.ceilDiv(keys.count() * percent, 100);
    return (double) Arrays.stream(uses, first, keys.count()).sum() / Math.max(1, operations);
  }

  private ByteBuffer reserve(int bytes) {
    if (buffer.remaining() < bytes) {
      flush();
    }
    return buffer;
  }

  @SuppressWarnings("ByteBufferBackingArray") // allocated on the heap above, with offset 0
  private void flush() {
    checksum.update(buffer.array(), 0, buffer.position());
    digest.update(buffer.array(), 0, buffer.position());
    try {
      out.write(buffer.array(), 0, buffer.position());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    flushedBytes += buffer.position();
    buffer.clear();
  }

  private static void requireSize(int size) {
    require(size >= 0 && size <= MAX_VALUE_BYTES, "the value exceeds the limit of 64 MiB");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
