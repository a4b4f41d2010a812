package org.rumbench.microbench;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.RandomStream;
import org.rumbench.storage.IoPurpose;
import org.rumbench.store.EngineStore;
import org.rumbench.store.Store;

/// A design on real files, in a directory that goes with it, with numbered records: keys of 16 B that scatter, values
/// of one length that do not compress. It calls the engine itself, since the store's copies are not to be measured.
/// Any thread may write, one at a time as an engine demands, and read with its own [Reader].
final class OpenedEngine implements AutoCloseable {
  static final int KEY_BYTES = 16;
  /// Values start at different offsets of so many random bytes, which is far more than a codec sees at once.
  private static final int OFFSETS = 4 << 20;

  private final UnsafeBuffer key = new UnsafeBuffer(new byte[KEY_BYTES]);
  private final UnsafeBuffer randomBytes;
  private final int valueBytes;
  private final WriteBatch batch = new WriteBatch();
  private final Reader ownReader;
  private final Path directory = Files.createTempDirectory("rumbench");
  private final EngineStore store;
  private final StorageEngine engine;
  private long version;
  private int valueOffset;

  /// The buffers of one thread's reads.
  static final class Reader {
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[KEY_BYTES]);
    private final ReadResult result;

    Reader(int valueBytes) {
      this.result = new ReadResult(new UnsafeBuffer(new byte[valueBytes]));
    }
  }

  /// Opens `design` with the settings of a [Store].
  OpenedEngine(String design, Map<String, String> settings, int valueBytes) throws IOException {
    byte[] incompressible = new byte[OFFSETS + valueBytes];
    new RandomStream(1).nextBytes(incompressible);
    this.randomBytes = new UnsafeBuffer(incompressible);
    this.valueBytes = valueBytes;
    this.ownReader = new Reader(valueBytes);
    this.store = (EngineStore) Store.open(design, directory, settings);
    this.engine = store.engine();
  }

  Path directory() {
    return directory;
  }

  /// Writes the records 0 to `count`, exclusively, and does all background work.
  void load(int count) {
    for (int i = 0; i < count; i++) {
      put(i);
    }
    store.settle();
  }

  /// Makes `key`, of zeros but for its last eight bytes, that of a record.
  static void point(UnsafeBuffer key, long number) {
    key.putLong(KEY_BYTES - Long.BYTES, number * 0x9E3779B97F4A7C15L, ByteOrder.BIG_ENDIAN);
  }

  /// Writes a record, handed to the operating system; waits while writes stall.
  synchronized WriteStatus put(long number) {
    point(key, number);
    valueOffset = (valueOffset + valueBytes) % OFFSETS;
    batch.clear().put(key, 0, KEY_BYTES, ++version, 0, randomBytes, valueOffset, valueBytes);
    WriteStatus status = engine.write(batch, Durability.BUFFERED, failure -> {});
    while (status == WriteStatus.STALLED) {
      Thread.onSpinWait();
      status = engine.write(batch, Durability.BUFFERED, failure -> {});
    }
    return status;
  }

  /// Reads a record for the only reading thread; whether it is there.
  boolean get(long number) {
    return get(ownReader, number);
  }

  /// Reads a record; whether it is there.
  boolean get(Reader reader, long number) {
    point(reader.key, number);
    engine.get(reader.key, 0, KEY_BYTES, IoPurpose.USER_READ, 0, reader.result);
    return reader.result.outcome() == ReadOutcome.VALUE;
  }

  /// Copies the values of up to `limit` records from a record on, and returns their number.
  int scan(Reader reader, long number, int limit) {
    point(reader.key, number);
    int count = 0;
    try (Cursor cursor = engine.scan(reader.key, null, IoPurpose.SCAN, 0, null)) {
      while (count < limit && cursor.next()) {
        reader.result.buffer().putBytes(0, cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength());
        count++;
      }
    }
    return count;
  }

  /// The last eight bytes of the value that [#get(long)] read last.
  long lastLong() {
    return ownReader.result.buffer().getLong(ownReader.result.valueLength() - Long.BYTES);
  }

  @Override
  public void close() throws IOException {
    store.close();
    OpenedStorage.delete(directory);
  }
}
