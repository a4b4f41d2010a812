package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.jfr.consumer.RecordingStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Host;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// What direct reads add to the storage contract.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class DirectReadStorageTest {
  private final QueueScheduler loop = new QueueScheduler();

  @TempDir(factory = UnderTarget.class)
  private Path directory;

  @BeforeEach
  void assumeDirectIo() {
    Host.assumeDirectIo(directory);
    Host.assumeIoCounters();
  }

  @Test
  void everyReadOfAnUnsyncedLogReachesTheDeviceAndTheLogIsNotPadded() throws IOException {
    try (Storage storage = DirectReadStorage.open(directory, loop.environment(1))) {
      StorageFile log = storage.create("log", IoPurpose.DATA_LOG);
      UnsafeBuffer record = new UnsafeBuffer(new byte[1000]);
      for (int i = 0; i < 500; i++) {
        log.append(record, 0, 1000);
      }
      long before = kernelReadBytes();

      for (int i = 0; i < 100; i++) {
        log.read(4000, record, 0, 1000, IoPurpose.USER_READ);
      }

      assertThat(kernelReadBytes() - before).isGreaterThanOrEqualTo(100 * 8192);
      assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).transferredBytes()).isEqualTo(100 * 8192);
      assertThat(storage.ledger().snapshot().row(IoPurpose.DATA_LOG).issuedBytes()).isEqualTo(500_000);
      assertThat(directory.resolve("log")).hasBinaryContent(new byte[500_000]);
    }
  }

  @Test
  void aReadOfTheUnwrittenTailReachesNeitherTheDeviceNorTheLedger() throws IOException {
    try (Storage storage = DirectReadStorage.open(directory, loop.environment(1))) {
      StorageFile log = storage.create("log", IoPurpose.DATA_LOG);
      UnsafeBuffer record = new UnsafeBuffer(new byte[200_000]);
      log.append(record, 0, 200_000);
      long before = kernelReadBytes();

      for (int i = 0; i < 100; i++) {
        log.read(DirectReadBytes.WRITEBACK_BYTES, record, 0, 1000, IoPurpose.USER_READ);
      }

      assertThat(kernelReadBytes() - before).isLessThan(50 * 4096);
      assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isZero();
      log.read(DirectReadBytes.WRITEBACK_BYTES - 1, record, 0, 1000, IoPurpose.USER_READ);
      assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).readCalls()).isEqualTo(1);
    }
  }

  @Test
  void cachedReadsHaveTheSameCountsAndEndOnRequest() throws IOException {
    AtomicBoolean usesPageCache = new AtomicBoolean(true);
    try (Storage storage = DirectReadStorage.open(directory, loop.environment(1), usesPageCache::get)) {
      StorageFile log = storage.create("log", IoPurpose.DATA_LOG);
      UnsafeBuffer record = new UnsafeBuffer(new byte[500_000]);
      log.append(record, 0, 500_000);
      long[] deviceBytes = new long[2];
      for (int pass = 0; pass < 2; pass++) {
        long before = kernelReadBytes();
        for (int i = 0; i < 100; i++) {
          log.read(4000, record, 0, 1000, IoPurpose.USER_READ);
        }
        deviceBytes[pass] = kernelReadBytes() - before;
        usesPageCache.set(false);
      }

      assertThat(deviceBytes[0]).isLessThan(50 * 8192);
      assertThat(deviceBytes[1]).isGreaterThanOrEqualTo(100 * 8192);
      assertThat(storage.ledger().snapshot().row(IoPurpose.USER_READ).transferredBytes()).isEqualTo(200 * 8192);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLargeFileIsFsyncedAsItGrows(boolean isOurs) throws IOException {
    try (Storage storage = DirectReadStorage.open(directory, loop.environment(1))) {
      StorageFile log = storage.create("log", IoPurpose.DATA_LOG);
      int lengthBytes = 2 * TrickleFsync.INTERVAL_BYTES;
      CompletableFuture<Boolean> fsync = new CompletableFuture<>();
      try (RecordingStream events = new RecordingStream()) {
        events.enable("jdk.FileForce").withoutThreshold();
        events.onEvent(event -> fsync.complete(Path.of(event.getString("path")).endsWith("log")));
        events.startAsync();

        if (isOurs) {
          log.append(new UnsafeBuffer(new byte[lengthBytes]), 0, lengthBytes);
        } else {
          TrickleFsync.watch(directory.resolve("log"));
          Files.write(directory.resolve("log"), new byte[lengthBytes]);
        }

        assertThat(fsync.join()).isTrue();
        TrickleFsync.unwatch(directory.resolve("log"));
      }
      assertThat(log.syncedBytes()).as("nothing relies on it").isZero();
    }
  }

  private static long kernelReadBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/thread-self/io")).stream().filter(line -> line.startsWith("read_bytes"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
  }

  @Test
  void readsAcrossTheWritebackBoundarySeeAppendsAndTruncations() {
    int stepBytes = 2 * DirectReadBytes.WRITEBACK_BYTES;
    Seeds.of(3).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      try (Storage storage = DirectReadStorage.open(directory, loop.environment(1))) {
        StorageFile file = storage.create("log-" + seed, IoPurpose.VALUE_LOG);
        byte[] model = new byte[40 * stepBytes];
        for (int step = 0; step < 40; step++) {
          byte[] more = new byte[1 + random.nextInt(stepBytes)];
          random.nextBytes(more);
          System.arraycopy(more, 0, model, (int) file.append(new UnsafeBuffer(more), 0, more.length), more.length);
          int end = (int) file.lengthBytes();
          int start = random.nextInt(end);
          byte[] found = new byte[end - start];
          file.read(start, new UnsafeBuffer(found), 0, found.length, IoPurpose.USER_READ);
          assertThat(Arrays.mismatch(found, 0, found.length, model, start, end)).as("seed %d", seed).isEqualTo(-1);
          if (random.nextInt(3) == 0) {
            file.truncate(random.nextInt(end));
          }
        }
      }
    });
  }

  @Test
  void theProbeAcceptsADiskAndLeavesNothingThere() throws IOException {
    assertThat(DirectReadStorage.obstacle(directory)).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theProbeRefusesAFileSystemInMemory() throws IOException {
    assertThat(DirectReadStorage.obstacle(Path.of("/dev/shm"))).contains("its file system (tmpfs) has no direct I/O");
  }
}
