package org.rumbench.harness.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rumbench.reference.library.OrderedLibrary;

/// A map that counts what it is asked to do. It logs each put twice and a page for each sync, and does not recover.
public final class WitnessLibrary extends OrderedLibrary<WitnessLibrary.Db> {
  static final int PAGE_BYTES = 4096;
  static final AtomicLong GETS = new AtomicLong();
  static final AtomicLong PUTS = new AtomicLong();
  static final AtomicLong VALUE_BYTES = new AtomicLong();
  static final AtomicLong RECORDS = new AtomicLong();

  /// One store.
  public record Db(ConcurrentSkipListMap<byte[], byte[]> map, OutputStream log) {}

  public WitnessLibrary() {
    super("witness");
  }

  @Override
  public Db open(Path directory, long budgetBytes, Properties options) throws IOException {
    OutputStream log = Files.newOutputStream(directory.resolve("log"));
    return new Db(new ConcurrentSkipListMap<>(Arrays::compareUnsigned), log);
  }

  @Override
  public byte @Nullable [] get(Db db, byte[] key) {
    GETS.incrementAndGet();
    return db.map.get(key);
  }

  @Override
  public void put(Db db, byte[] key, byte[] value) throws IOException {
    db.log.write(new byte[2 * (key.length + value.length)]);
    db.map.put(key, value);
    PUTS.incrementAndGet();
    VALUE_BYTES.addAndGet(value.length);
  }

  @Override
  public void delete(Db db, byte[] key) {
    db.map.remove(key);
  }

  @Override
  public void sync(Db db) throws IOException {
    db.log.write(new byte[PAGE_BYTES]);
  }

  @Override
  public Iterable<Map.Entry<byte[], byte[]>> scan(Db db, byte[] from) {
    return db.map.tailMap(from).entrySet();
  }

  @Override
  public void close(Db db) throws IOException {
    RECORDS.accumulateAndGet(db.map.size(), Math::max);
    db.log.close();
  }
}
