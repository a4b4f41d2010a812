package org.rumbench.storage.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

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

  private static void run() {
    while (true) {
      try (FileChannel file = FileChannel.open(FILES.take(), StandardOpenOption.READ)) {
        file.force(false);
      } catch (IOException _) {
        // The file is gone, or its owner will see the failure.
      } catch (InterruptedException _) {
        return;
      }
    }
  }
}
