package org.rumbench.storage.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.storage.QueueScheduler;
import org.rumbench.storage.Storage;

/// One process in a directory at a time, whoever else knocks.
class DirectoryLockTest {
  private final QueueScheduler loop = new QueueScheduler();

  @TempDir
  private Path directory;

  /// The other process: prints whether it gets a POSIX lock, as earlier releases take it, and holds that until its
  /// input ends.
  public static void main(String[] arguments) throws IOException {
    try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
      System.out.println(channel.tryLock() == null ? "refused" : "taken");
      var _ = System.in.read();
    }
  }

  static String otherProcess(Path directory) throws IOException {
    Process process = startOther(directory);
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  private static Process startOther(Path directory) throws IOException {
    return new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
        System.getProperty("java.class.path"), DirectoryLockTest.class.getName(),
        directory.resolve("LOCK").toString()).start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readingTheFileKeepsTheLock(boolean isShared) throws IOException {
    assumeTrue(Posix.isAvailable(), "needs OFD locks");
    Path file = directory.resolve("LOCK");
    try (LockFile _ = isShared ? LockFile.createShared(file) : LockFile.createAndTryLock(file)) {
      assertThat(Files.readAllBytes(file)).isEmpty();

      assertThat(otherProcess(directory)).isEqualTo("refused");
    }
  }

  @Test
  void theLockOfAnEarlierReleaseKeepsThisOneOut() throws IOException {
    Files.createFile(directory.resolve("LOCK"));
    Process earlier = startOther(directory);
    try (Storage storage = ChannelStorage.open(directory, loop.environment(1))) {
      try (OutputStream _ = earlier.getOutputStream()) {
        assertThat(earlier.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("taken");
        assertThatThrownBy(storage::lock).hasMessageEndingWith("is in use by another process");
      }
      earlier.onExit().join();
      storage.lock();
    }
  }

  private void refused(Path path) {
    try (Storage second = ChannelStorage.open(path, loop.environment(1))) {
      assertThatThrownBy(second::lock).isInstanceOf(IllegalStateException.class).hasMessageContaining("this process");
    }
  }

  /// Closing any descriptor of a locked file gives the lock away, so the second opener must not have one.
  @Test
  void aRefusedSecondOpenerLeavesTheLockWithTheFirst() throws IOException {
    Path other = Files.createSymbolicLink(directory.resolveSibling(directory.getFileName() + "-link"), directory);
    try (Storage first = ChannelStorage.open(directory, loop.environment(1))) {
      first.lock();
      refused(directory);
      refused(other);
      assertThat(otherProcess(directory)).isEqualTo("refused");
    } finally {
      Files.delete(other);
    }
    assertThat(otherProcess(directory)).isEqualTo("taken");
  }
}
