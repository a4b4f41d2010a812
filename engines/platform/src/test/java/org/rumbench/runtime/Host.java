package org.rumbench.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.rumbench.storage.system.DirectReadStorage;

/// What a test needs from the machine. Without it the test is skipped with the reason, or fails under
/// `-DstrictHost=true`. A system other than Linux always skips it.
public final class Host {
  static final String STRICT = "strictHost";
  private static final Path THREAD_IO = Path.of("/proc/thread-self/io");
  private static final int PAGE_BYTES = 4096;

  private Host() {}

  /// `need` completes the sentence "The host lacks".
  public static void assume(boolean isPresent, String need) {
    String reason = "The host lacks " + need;
    if (Boolean.getBoolean(STRICT) && System.getProperty("os.name").equals("Linux")) {
      assertTrue(isPresent, reason);
    }
    assumeTrue(isPresent, reason);
  }

  /// Reads in an existing directory can bypass the page cache.
  public static void assumeDirectIo(Path directory) {
    try {
      Optional<String> obstacle = DirectReadStorage.obstacle(directory);
      assume(obstacle.isEmpty(), "direct I/O in " + directory + ": " + obstacle.orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The kernel counts the read and write calls of each thread.
  public static void assumeIoCounters() {
    assume(Files.isReadable(THREAD_IO), "the I/O counters of " + THREAD_IO);
  }

  /// The kernel counts the pages that are written to an existing directory.
  public static void assumePageCounts(Path directory) {
    assumeIoCounters();
    try {
      long beforeBytes = writtenBytes();
      try (FileChannel probe = FileChannel.open(Files.createTempFile(directory, "probe-", ".tmp"),
          StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
        probe.write(ByteBuffer.allocate(PAGE_BYTES));
        probe.force(false);
      }
      assume(writtenBytes() - beforeBytes >= PAGE_BYTES, "I/O counters for the pages written to " + directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The bytes of the pages that this thread has dirtied.
  public static long writtenBytes() throws IOException {
    String field = "write_bytes: ";
    return Files.readAllLines(THREAD_IO).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.substring(field.length())))
        .sum();
  }
}
