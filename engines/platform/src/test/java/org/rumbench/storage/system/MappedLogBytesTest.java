package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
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

  @ParameterizedTest
  @EnumSource(names = {"LOG", "VALUE_LOG", "DATA_LOG", "FLUSH", "MANIFEST"})
  void theLogsOfAllDesignsAreMappedUntilTheyAreSealed(IoPurpose purpose) throws IOException {
    try (Storage storage = open()) {
      StorageFile file = storage.create("file", purpose);
      UnsafeBuffer record = new UnsafeBuffer(new byte[100]);
      file.append(record, 0, 100);
      file.append(record, 0, 100);

      assertThat(isMapped("file")).isEqualTo(purpose.name().endsWith("LOG"));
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

      assertThat(isMapped("segment")).as("a log that goes on").isTrue();
    }
  }

  /// A page fault would read ahead, by half a megabyte or more, on the writer's thread.
  @Test
  void anAppendBringsOnlyASmallSliceIntoThePageCache() throws IOException {
    assumeFalse(Files.getFileStore(directory).type().equals("tmpfs"), "tmpfs counts reserved pages as resident");
    try (Storage storage = open()) {
      StorageFile file = storage.create("log", IoPurpose.LOG);
      UnsafeBuffer record = new UnsafeBuffer(new byte[1_000]);
      file.append(record, 0, 32);
      file.reserve(8 << 20);
      for (int count = 0; count < 50; count++) {
        file.append(record, 0, record.capacity());
      }

      try (FileChannel channel = FileChannel.open(directory.resolve("log")); Arena arena = Arena.ofConfined()) {
        MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, 1 << 20, arena);
        assertThat(pages.asSlice(0, 64 << 10).isLoaded()).isTrue();
        assertThat(pages.asSlice(64 << 10, 1).isLoaded()).isFalse();
      }
    }
  }

  /// Records of up to 3 MB, so that some exceed a window.
  @Test
  void everyByteIsInTheFileAndInTheLedgerAcrossWindowsReservationsAndTruncations() throws IOException {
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
