package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.runtime.Host;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Batches of direct reads of a real file.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConcurrentReadsTest {
  private static final int PART_BYTES = 1000;
  private static final int PARTS = 200;

  private final byte[] written = new byte[PARTS * PART_BYTES];
  private final UnsafeBuffer found = new UnsafeBuffer(new byte[written.length]);
  private final Storage storage;
  private final StorageFile file;

  ConcurrentReadsTest(@TempDir(factory = UnderTarget.class) Path directory) {
    Host.assumeDirectIo(directory);
    RandomStream random = new RandomStream(Seeds.one(1));
    for (int i = 0; i < written.length; i++) {
      written[i] = (byte) random.nextInt(256);
    }
    storage = DirectReadStorage.open(directory, new QueueScheduler().environment(1));
    file = storage.create("log", IoPurpose.VALUE_LOG);
    file.append(new UnsafeBuffer(written), 0, written.length);
    file.seal();
  }

  @AfterEach
  void close() {
    storage.close();
  }

  private void read(int part) {
    file.read((long) part * PART_BYTES, found, part * PART_BYTES, PART_BYTES, IoPurpose.SCAN);
  }

  @Test
  void allReadsOfABatchAreInFlightTogether() {
    Phaser together = new Phaser(16);
    file.readConcurrently(16, part -> {
      together.arriveAndAwaitAdvance();
      read(part);
    }, IoPurpose.SCAN);

    assertThat(storage.ledger().snapshot().row(IoPurpose.SCAN).readCalls()).isEqualTo(16);
  }

  @Test
  void anInterruptedCallerStillGetsMoreReadsThanThereAreThreads() {
    Thread.currentThread().interrupt();
    file.readConcurrently(PARTS, this::read, IoPurpose.SCAN);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(found.byteArray()).isEqualTo(written);
    assertThat(storage.ledger().snapshot().row(IoPurpose.SCAN).readCalls()).isEqualTo(PARTS);
  }

  @Test
  void aFailureReachesTheCallerAfterTheOtherReadsHaveEnded() {
    AtomicInteger ended = new AtomicInteger();

    assertThatThrownBy(() -> file.readConcurrently(16, part -> {
      file.read(part == 3 ? written.length : 0, found, part, 1, IoPurpose.SCAN);
      ended.incrementAndGet();
    }, IoPurpose.SCAN)).isInstanceOf(CorruptionException.class);
    assertThat(ended).hasValue(15);
  }
}
