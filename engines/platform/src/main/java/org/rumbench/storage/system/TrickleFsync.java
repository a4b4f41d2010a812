package org.rumbench.storage.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Fsyncs growing files in the background, as Cassandra's `trickle_fsync` does. Any thread.
///
/// Writeback only moves bytes into the device's write cache. Many a device serves no read while it flushes that, so
/// one fsync of a large file stalls reads for as long as all of it takes to write.
///
/// Nothing relies on these fsyncs for durability. Each uses its own descriptor, and Linux reports a failed write to
/// every descriptor, so the owner's next fsync still fails.
public final class TrickleFsync {
  /// The most bytes that a file should gain between two fsyncs.
  public static final int INTERVAL_BYTES = 2 << 20;

  private static final long POLL_MILLIS = 5;
  /// Files that others write, with their lengths at the latest request.
  private static final Map<Path, Long> WATCHED = new ConcurrentHashMap<>();
  private static final BlockingQueue<Path> FILES = new ArrayBlockingQueue<>(256);

  static {
    Thread.ofPlatform().daemon().name("trickle-fsync").start(TrickleFsync::run);
  }

  private TrickleFsync() {}

  /// Asks for an fsync of a file that has no lock, without waiting. The request is dropped if too many are pending.
  public static void request(Path file) {
    if (!FILES.contains(file)) {
      var _ = FILES.offer(file);
    }
  }

  /// Follows the growth of a file that native code is about to create, until [#unwatch].
  public static void watch(Path file) {
    WATCHED.put(file, 0L);
    request(file); // It wakes the thread.
  }

  /// Ends [#watch].
  public static void unwatch(Path file) {
    WATCHED.remove(file);
  }

  private static void run() {
    try {
      while (true) {
        Path file = WATCHED.isEmpty() ? FILES.take() : FILES.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (file != null) {
          fsync(file);
        }
        WATCHED.forEach(TrickleFsync::requestIfGrown);
      }
    } catch (InterruptedException _) {
      // Later requests are dropped.
    }
  }

  private static void requestIfGrown(Path file, long fsyncedBytes) {
    long lengthBytes = file.toFile().length();
    if (lengthBytes - fsyncedBytes > INTERVAL_BYTES) {
      WATCHED.replace(file, lengthBytes);
      request(file);
    }
  }

  private static void fsync(Path file) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      if (channel.size() > INTERVAL_BYTES) {
        channel.force(false);
      }
    } catch (IOException _) {
      // The file is gone, or its owner will see the failure.
    }
  }
}
