package org.rumbench.testkit.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.storage.IoPurpose;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

/// The heap allocation of a design's puts and gets, with default options and mapped logs. For tests tagged `optimised`.
public final class Allocations {
  private static final int KEYS = 2_000;
  /// Enough for C2 to finish on a busy machine; the first round that passes is the last.
  private static final int ROUNDS = 2_000;
  /// Long enough for WiscKey's value log, and short enough for rounds without a new memtable or log window.
  private static final int VALUE_BYTES = 128;

  private final UnsafeBuffer key = new UnsafeBuffer(new byte[Long.BYTES]);
  private final UnsafeBuffer value = new UnsafeBuffer(new byte[VALUE_BYTES]);
  private final WriteBatch batch = new WriteBatch();
  private final ReadResult result = new ReadResult(new UnsafeBuffer(new byte[VALUE_BYTES]));
  private final StorageEngine engine;
  private long version;

  private Allocations(StorageEngine engine) {
    this.engine = engine;
  }

  /// Asserts that the best round of puts, and of gets before and after a flush, allocates less than 1 B per operation.
  public static void checkPutsAndGets(EngineFactory factory, Path directory) {
    try (RealStore store = open(factory, directory)) {
      Allocations client = new Allocations(store.engine());
      check("puts", client::put);
      check("gets", client::get);
      store.drive(store.engine().flush());
      check("gets after a flush", client::get);
      assertThat(client.result.version()).isEqualTo(client.version);
      assertThat(client.result.buffer().getLong(0)).isEqualTo(client.version);
    }
  }

  private static RealStore open(EngineFactory factory, Path directory) {
    return RealStore.open(new Design(factory, new TreeMap<>()), Backend.MAPPED_LOG, directory);
  }

  private static void check(String name, IntConsumer operation) {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long leastBytes = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS && leastBytes >= KEYS; round++) {
      long beforeBytes = threads.getCurrentThreadAllocatedBytes();
      for (int number = 0; number < KEYS; number++) {
        operation.accept(number);
      }
      leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - beforeBytes);
    }
    assertThat(leastBytes).as("bytes in the best %d %s", KEYS, name).isLessThan(KEYS);
  }

  private void put(int number) {
    key.putLong(0, number);
    value.putLong(0, ++version);
    batch.clear().put(key, 0, Long.BYTES, version, 0, value, 0, VALUE_BYTES);
    while (engine.write(batch, Durability.BUFFERED, _ -> {}) == WriteStatus.STALLED) {
      Semaphore writable = new Semaphore(0);
      engine.onWritable(writable::release);
      writable.acquireUninterruptibly();
    }
  }

  private void get(int number) {
    key.putLong(0, number);
    engine.get(key, 0, Long.BYTES, IoPurpose.USER_READ, 0, result);
  }
}
