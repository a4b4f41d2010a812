package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

final class MappedLogBytesTest {
  @TempDir private Path directory;

  @BeforeEach
  void needsAFileSystemThatIsMapped() throws IOException {
    assumeTrue(Posix.isAvailable() && Set.of("ext4", "xfs", "tmpfs").contains(Files.getFileStore(directory).type()));
  }

  private Storage open() {
    return ChannelStorage.openWithMappedLogs(directory, new QueueScheduler().environment(1));
  }

  private boolean isMapped(String name) throws IOException {
    return Files.readString(Path.of("/proc/self/maps")).contains(directory.toRealPath().resolve(name).toString());
  }

  private void awaitMapping(String name) throws IOException {
    while (!isMapped(name)) {
      Thread.onSpinWait();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "VALUE_LOG", "DATA_LOG", "FLUSH", "MANIFEST"})
  void theLogsOfAllDesignsAreMappedUntilTheyAreSealed(IoPurpose purpose) throws IOException {
    try (Storage storage = open()) {
      StorageFile file = storage.create("file", purpose);
      UnsafeBuffer record = new UnsafeBuffer(new byte[100]);
      file.append(record, 0, 100);
      file.append(record, 0, 100);

      boolean isLog = purpose.name().endsWith("LOG");
      assertThat(storage.ledger().snapshot().space().live().allocatedBytes() > 200).isEqualTo(isLog);
      if (isLog) {
        awaitMapping("file");
      }
      file.seal();
      assertThat(isMapped("file")).isFalse();
    }
  }

  @Test
  void aSegmentThatEndsJustBeyondItsReservationHasNothingToTruncate() throws IOException {
    try (Storage storage = open()) {
      StorageFile file = storage.create("segment", IoPurpose.DATA_LOG);
      file.reserve(100_000);
      UnsafeBuffer record = new UnsafeBuffer(new byte[1_100]);
      while (file.lengthBytes() < 100_000) {
        file.append(record, 0, record.capacity());
      }
      file.append(record, 0, 10);

      assertThat(Files.size(directory.resolve("segment"))).isEqualTo(file.lengthBytes());
      assertThat(storage.ledger().snapshot().space().live().allocatedBytes()).isEqualTo(file.lengthBytes());

      file.append(record, 0, 10);

      assertThat(storage.ledger().snapshot().space().live().allocatedBytes()).as("a log that goes on")
          .isGreaterThan(file.lengthBytes());
    }
  }

  private MappedLogBytes log(List<Runnable> preparations) {
    int flags = Posix.O_RDWR | Posix.O_CREAT;
    return new MappedLogBytes(
        new DescriptorFile(directory.resolve("log"), flags, NativeScratch.perThread()), preparations::add);
  }

  private static long writeCalls() throws IOException {
    return Files.readAllLines(Path.of("/proc/thread-self/io")).stream()
        .filter(line -> line.startsWith("syscw"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  private static long writeCallsOfAppends(MappedLogBytes log, int count) throws IOException {
    UnsafeBuffer record = new UnsafeBuffer(new byte[1_000]);
    record.setMemory(0, 1_000, (byte) 7);
    long before = writeCalls();
    for (int index = 0; index < count; index++) {
      log.append(log.issuedBytes(), record, 0, record.capacity());
    }
    return writeCalls() - before;
  }

  @Test
  void theWriterNeverPreparesPagesNorWaitsForThem() throws IOException {
    List<Runnable> preparations = new ArrayList<>();
    MappedLogBytes log = log(preparations);
    log.reserve(8 << 20);

    assertThat(writeCallsOfAppends(log, 100)).isEqualTo(100);
    assertThat(isMapped("log")).isFalse();
    preparations.forEach(Runnable::run);
    assertThat(writeCallsOfAppends(log, 900)).isZero();
    assertThat(writeCallsOfAppends(log, 100)).as("beyond the prepared MiB").isBetween(40L, 60L);

    log.seal();
    log.close();
    assertThat(Files.readString(directory.resolve("log"))).isEqualTo("\7".repeat(1_100_000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"truncate", "seal", "close"})
  void aLatePreparationLeavesTheFileAlone(String ending) throws IOException {
    List<Runnable> preparations = new ArrayList<>();
    MappedLogBytes log = log(preparations);
    writeCallsOfAppends(log, 3);
    switch (ending) {
      case "truncate" -> log.truncate(3_000);
      case "seal" -> log.seal();
      default -> log.abandon();
    }

    assertThat(preparations).isNotEmpty().allSatisfy(Runnable::run);

    assertThat(directory.resolve("log")).hasSize(3_000);
    assertThat(isMapped("log")).isFalse();
    if (!ending.equals("close")) {
      log.close();
    }
  }

  /// Records of up to 3 MB, so that some exceed the prepared pages.
  @Test
  void everyByteIsInTheFileAndInTheLedgerAcrossReservationsAndTruncations() throws IOException {
    RandomStream random = new RandomStream(Seeds.one(76));
    byte[] source = new byte[3 << 20];
    random.nextBytes(source);
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    long appendedBytes = 0;
    try (Storage storage = open()) {
      StorageFile file = storage.create("log", IoPurpose.LOG);
      for (int step = 0; step < 400; step++) {
        int length = random.nextInt(1 << random.nextInt(step % 50 == 0 ? 22 : 15));
        int offset = random.nextInt(source.length - length);
        file.append(new UnsafeBuffer(source), offset, length);
        expected.write(source, offset, length);
        appendedBytes += length;
        if (random.nextInt(40) == 0) {
          file.reserve(file.lengthBytes() + random.nextInt(4 << 20));
        } else if (random.nextInt(40) == 0) {
          byte[] kept = Arrays.copyOf(expected.toByteArray(), Math.max(0, expected.size() - random.nextInt(9_000)));
          file.truncate(kept.length);
          expected.reset();
          expected.writeBytes(kept);
        }
        LedgerSnapshot.Space space = storage.ledger().snapshot().space();
        assertThat(space.live().allocatedBytes()).isGreaterThanOrEqualTo(Files.size(directory.resolve("log")));
      }
      byte[] unsealed = Files.readAllBytes(directory.resolve("log"));
      assertThat(Arrays.mismatch(unsealed, Arrays.copyOf(expected.toByteArray(), unsealed.length))).isEqualTo(-1);

      file.seal();

      assertThat(Arrays.mismatch(Files.readAllBytes(directory.resolve("log")), expected.toByteArray())).isEqualTo(-1);
      assertThat(storage.ledger().snapshot().row(IoPurpose.LOG).appendedBytes()).isEqualTo(appendedBytes);
      assertThat(storage.ledger().snapshot().space().live().allocatedBytes()).isEqualTo(expected.size());
    }
  }
}
