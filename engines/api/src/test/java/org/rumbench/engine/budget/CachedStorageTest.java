package org.rumbench.engine.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.runtime.Host;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.system.DirectReadStorage;

/// The read cache over real files with direct reads.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class CachedStorageTest {
  private static final int CAPACITY_BYTES = 256 * 1024;

  private final CachedStorage storage;

  CachedStorageTest(@TempDir Path directory) {
    Host.assumeDirectIo(directory);
    storage = new CachedStorage(DirectReadStorage.open(directory, new QueueScheduler().environment(1)));
    storage.cache().resize(CAPACITY_BYTES);
  }

  @AfterEach
  void close() {
    storage.close();
  }

  private static StorageFile append(StorageFile file, int value, int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    file.append(new UnsafeBuffer(bytes), 0, length);
    return file;
  }

  private StorageFile create(String name, int value, int length) {
    return append(storage.create(name, IoPurpose.DATA_LOG), value, length);
  }

  private StorageFile sealed(String name, int value, int length) {
    StorageFile file = create(name, value, length);
    file.seal();
    return file;
  }

  private static byte[] read(StorageFile file, long offset, int length) {
    byte[] found = new byte[length];
    file.read(offset, new UnsafeBuffer(found), 0, length, IoPurpose.USER_READ);
    return found;
  }

  @Test
  void readIfCachedNeedsEveryPageAndNeverReadsTheFile() {
    StorageFile file = create("a", 7, 200_000);
    UnsafeBuffer found = new UnsafeBuffer(new byte[5000]);
    assertThat(file.readIfCached(0, found, 0, 100)).isFalse();
    read(file, 0, 100);

    assertThat(file.readIfCached(0, found, 0, 5000)).isFalse();
    assertThat(file.readIfCached(1000, found, 4000, 1000)).isTrue();
    assertThat(found.getByte(4999)).isEqualTo((byte) 7);
    file.truncate(2000);
    assertThat(file.readIfCached(1000, found, 0, 1000)).isFalse();
    assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isEqualTo(1);
  }

  @Test
  void aReadIsEitherAHitOrOneFileRead() {
    StorageFile file = sealed("a", 1, 20_000);

    read(file, 4000, 200);
    read(file, 100, 8000);
    read(file, 8000, 400);

    assertThat(storage.userHits()).isEqualTo(1);
    assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isEqualTo(2);
    assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).requestedBytes()).isEqualTo(3 * 4096);
  }

  /// The first 128 KiB of the log have been written back.
  @Test
  void aReadOfTheUnwrittenTailOfALogIsAHit() {
    StorageFile log = create("a", 1, 200_000);

    read(log, 140_000, 1000);
    read(log, 199_000, 1000);
    assertThat(storage.userHits()).isEqualTo(2);
    assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isZero();

    read(log, 131_000, 1000);
    log.seal();
    read(log, 199_000, 1000);
    assertThat(storage.userHits()).isEqualTo(2);
    assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isEqualTo(2);
  }

  @Test
  void mergesDoNotFillIt() {
    create("a", 1, 20_000).read(0, new UnsafeBuffer(new byte[20_000]), 0, 20_000, IoPurpose.MERGE);

    assertThat(storage.cache().resize(CAPACITY_BYTES)).isZero();
  }

  @Test
  void staysWithinItsCapacityAndKeepsAHotPage() {
    StorageFile file = sealed("a", 1, 300 * 4096);
    for (long page = 1; page < 300; page++) {
      read(file, 0, 10);
      read(file, page * 4096, 10);
    }

    assertThat(storage.userHits()).isEqualTo(298);
    assertThat(storage.cache().resize(Long.MAX_VALUE)).isBetween(CAPACITY_BYTES * 3L / 4, (long) CAPACITY_BYTES);
    assertThat(storage.cache().resize(0)).isZero();
  }

  @Test
  void aReplacedFileAndItsSuccessorKeepTheirOwnBytes() {
    StorageFile old = create("a", 1, 5000);
    read(old, 0, 5000);
    create("b", 2, 5000);
    storage.publish("b", "a");

    assertThat(read(storage.open("a", IoPurpose.USER_READ), 0, 5000)).containsOnly(2);
    assertThat(read(old, 0, 5000)).containsOnly(1);
  }

  @Test
  void aTruncationReachesOtherReadersOfTheFile() {
    StorageFile owner = create("a", 1, 9000);
    StorageFile reader = storage.open("a", IoPurpose.USER_READ);
    read(reader, 0, 9000);

    owner.truncate(100);
    assertThatThrownBy(() -> read(reader, 100, 1)).isInstanceOf(CorruptionException.class);
    append(owner, 2, 9000);
    assertThat(read(reader, 100, 9000)).containsOnly(2);
  }

  /// The writer appends garbage, truncates it and appends the real bytes, while readers stay close behind it.
  @Test
  void concurrentReadersNeverSeeStaleBytes() throws Exception {
    for (long seed : Seeds.of(5).toArray()) {
      RandomStream random = new RandomStream(seed);
      byte[] content = new byte[2 << 20];
      random.nextBytes(content);
      StorageFile file = create("log-" + seed, content[0], 1);
      AtomicInteger committed = new AtomicInteger(1);
      AtomicBoolean isDone = new AtomicBoolean();
      List<Future<?>> readers = new ArrayList<>();
      try (ExecutorService threads = Executors.newCachedThreadPool()) {
        for (int i = 0; i < 3; i++) {
          RandomStream own = new RandomStream(random.nextLong());
          readers.add(threads.submit(() -> {
            do {
              int end = Math.max(1, committed.get() - (own.nextInt(8) == 0 ? own.nextInt(300_000) : 0));
              int start = Math.max(0, end - 1 - own.nextInt(9000));
              assertThat(read(file, start, end - start)).as("seed %d", seed)
                  .isEqualTo(Arrays.copyOfRange(content, start, end));
            } while (!isDone.get());
          }));
        }
        try {
          while (committed.get() < content.length - 3000) {
            if (random.nextBoolean()) {
              append(file, 0, 6000).truncate(committed.get());
            }
            int length = random.nextInt(3000);
            file.append(new UnsafeBuffer(content), committed.get(), length);
            committed.addAndGet(length);
            storage.cache().resize(random.nextInt(CAPACITY_BYTES));
          }
        } finally {
          isDone.set(true);
        }
      }
      for (Future<?> reader : readers) {
        reader.get();
      }
    }
  }
}
