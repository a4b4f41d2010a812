package org.example;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rumbench.reference.library.OrderedLibrary;

/// A map with a log. A short-lived thread copies each value to a second file, so it writes a little over twice its
/// data. The option `failingGet` numbers the first of two gets that throw. With `buffered`, the log stays in the
/// heap until a sync.
public final class LogLibrary extends OrderedLibrary<LogLibrary.Log> {
  /// An open store.
  public record Log(NavigableMap<byte[], byte[]> map, OutputStream wal, OutputStream copy, AtomicInteger goodGets) {}

  public LogLibrary() {
    super("log-library");
  }

  @Override
  protected Log open(Path directory, long budgetBytes, Properties options) throws IOException {
    Path wal = directory.resolve("wal");
    OutputStream file = Files.newOutputStream(wal, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    Log log = new Log(new ConcurrentSkipListMap<>(Arrays::compareUnsigned),
        options.containsKey("buffered") ? new BufferedOutputStream(file, 1 << 20) : file,
        Files.newOutputStream(directory.resolve("copy")),
        new AtomicInteger(Integer.parseInt(options.getProperty("failingGet", "-9"))));
    for (ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(wal)); bytes.hasRemaining(); ) {
      byte[] key = new byte[bytes.getInt()];
      byte[] value = new byte[bytes.getInt()];
      bytes.get(key).get(value);
      log.map.compute(key, (_, _) -> value.length == 0 ? null : value);
    }
    return log;
  }

  @Override
  protected byte @Nullable [] get(Log log, byte[] key) {
    int left = log.goodGets.decrementAndGet();
    if (left == 0 || left == -1) {
      throw new IllegalStateException("wrapped", new IOException(left == 0 ? "first loss" : "second loss"));
    }
    return log.map.get(key);
  }

  @Override
  protected void put(Log log, byte[] key, byte[] value) throws Exception {
    log.wal.write(ByteBuffer.allocate(8 + key.length + value.length)
        .putInt(key.length).putInt(value.length).put(key).put(value).array());
    log.map.compute(key, (_, _) -> value.length == 0 ? null : value);
    FutureTask<Boolean> copying = new FutureTask<>(() -> {
      log.copy.write(value);
      return true;
    });
    Thread.ofPlatform().start(copying);
    copying.get();
  }

  @Override
  protected void delete(Log log, byte[] key) throws Exception {
    put(log, key, new byte[0]);
  }

  @Override
  protected void sync(Log log) throws IOException {
    log.wal.flush();
  }

  @Override
  protected Iterable<Map.Entry<byte[], byte[]>> scan(Log log, byte[] from) {
    return log.map.tailMap(from).entrySet();
  }

  @Override
  protected void close(Log log) throws IOException {
    log.wal.close();
    log.copy.close();
  }
}
