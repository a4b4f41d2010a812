package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Cold means cold. The directory lies under `target`, since a temporary one may lie in memory, where everything is cached.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@Tag("deep")
class PageCacheTest {
  private static final int LENGTH = 4 * 1024 * 1024;

  private final QueueScheduler loop = new QueueScheduler();
  private final byte[] content = new byte[LENGTH];

  @TempDir(factory = UnderTarget.class)
  private Path directory;

  PageCacheTest() {
    new RandomStream(1).nextBytes(content);
  }

  /// The three traps: bytes that were never synced, a file in a folder that no storage lists, and mapped pages.
  @ParameterizedTest
  @EnumSource
  void nothingStays(SystemStorageTest.Kind kind) throws IOException {
    Files.createDirectories(directory.resolve("own/deeper"));
    Files.write(directory.resolve("own/deeper/CURRENT"), content);
    try (Storage storage = kind.open(directory, loop.environment(1))) {
      StorageFile log = storage.create("log", IoPurpose.LOG);
      StorageFile table = storage.create("table", IoPurpose.FLUSH);
      for (StorageFile file : new StorageFile[] {log, table}) {
        file.append(new UnsafeBuffer(content), 0, LENGTH);
      }
      table.seal();
      for (StorageFile file : new StorageFile[] {log, table}) {
        read(file);
        file.adviseDoNotCache();
      }
      assertThat(PageCache.drop(directory)).hasValue(0);
      read(log);
      read(table);
    }
  }

  private void read(StorageFile file) {
    UnsafeBuffer target = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH));
    file.read(0, target, 0, LENGTH, IoPurpose.USER_READ);
    assertThat(target).isEqualTo(new UnsafeBuffer(content));
  }

  /// Mapped pages cannot be dropped by others: the share says so.
  @Test
  void tellsWhatStays() throws IOException {
    Path mapped = Files.write(directory.resolve("mapped"), content);
    Files.write(directory.resolve("other"), content);
    try (FileChannel channel = FileChannel.open(mapped, StandardOpenOption.READ)) {
      ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, LENGTH).load();
      assertThat(PageCache.drop(directory)).hasValue(0.5);
      assertThat(bytes.get(LENGTH - 1)).isEqualTo(content[LENGTH - 1]);
    }
  }

  /// Closing a file gives away every lock on it: outside engines would lose theirs.
  @Test
  void locksOfThisProcessStay() throws IOException {
    Path locked = Files.write(directory.resolve("LOCK"), content);
    try (FileChannel channel = FileChannel.open(locked, StandardOpenOption.WRITE)) {
      assertThat(channel.tryLock()).isNotNull();
      assertThat(PageCache.drop(directory)).isPresent();
      assertThat(DirectoryLockTest.otherProcess(directory)).isEqualTo("refused");
    }
  }
}
