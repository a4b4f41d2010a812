package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.runtime.Host;
import org.rumbench.runtime.PrivateMount;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;

/// Writeback starts when it is asked for. Method: the kernel counts an overwritten page only if it was no longer dirty.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
final class WritebackTest {
  private static final int LENGTH_BYTES = DirectReadBytes.WRITEBACK_BYTES;

  @TempDir(factory = UnderTarget.class)
  private Path directory;

  static void main(String[] arguments) throws IOException {
    assertWritebackStarts(Path.of(arguments[0]));
  }

  @BeforeEach
  void needsADisk() {
    Host.assumeDirectIo(directory);
    Host.assumePageCounts(directory);
  }

  @Test
  void itStartsOnTheFileSystemOfTheBuild() throws IOException {
    assertWritebackStarts(directory);
  }

  @Test
  @Tag("deep")
  void itStartsOnOverlayfs() throws IOException {
    assertThat(PrivateMount.overlay(directory).run(WritebackTest.class)).isEmpty();
  }

  private static void assertWritebackStarts(Path directory) throws IOException {
    byte[] content = new byte[LENGTH_BYTES];
    try (Storage storage = DirectReadStorage.open(directory, new QueueScheduler().environment(1))) {
      storage.create("log", IoPurpose.LOG).append(new UnsafeBuffer(content), 0, LENGTH_BYTES);
      assertThat(cleanBytes(directory.resolve("log"))).as("our log").isGreaterThanOrEqualTo(LENGTH_BYTES);
    }

    Path wal = Files.write(directory.resolve("wal"), content);
    PageCache.startWriteback(wal);
    assertThat(cleanBytes(wal)).as("RocksDB's WAL").isGreaterThanOrEqualTo(LENGTH_BYTES);

    Path audited = Files.write(directory.resolve("audited"), content);
    PageCache.clean(audited);
    assertThat(cleanBytes(audited)).as("an audited file").isGreaterThanOrEqualTo(LENGTH_BYTES);
  }

  private static long cleanBytes(Path file) throws IOException {
    long beforeBytes = Host.writtenBytes();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(LENGTH_BYTES));
    }
    return Host.writtenBytes() - beforeBytes;
  }

  @Test
  void aDeletedFileIsIgnored() {
    PageCache.startWriteback(directory.resolve("deleted"));
    PageCache.clean(directory.resolve("deleted"));

    assertThat(directory).isEmptyDirectory();
  }
}
