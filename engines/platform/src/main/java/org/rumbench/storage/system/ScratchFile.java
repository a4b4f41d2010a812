package org.rumbench.storage.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/// A temporary file with direct I/O, for measuring a disk. Any thread.
///
/// It is unlinked before the first write, so the kernel frees it however the process ends.
public final class ScratchFile implements AutoCloseable {
  private final DescriptorFile file;

  /// An empty file in a directory that has no [DirectReadStorage#obstacle].
  public ScratchFile(Path directory) throws IOException {
    Path path = Files.createTempFile(directory, "rumbench-scratch-", ".tmp");
    try {
      file = new DescriptorFile(path, Posix.O_RDWR | Posix.O_DIRECT, NativeScratch.perThread());
    } finally {
      Files.delete(path);
    }
  }

  /// A buffer that is aligned for direct I/O. Its size, like every offset, must be a multiple of 4 KiB.
  public static UnsafeBuffer buffer(int sizeBytes) {
    return new UnsafeBuffer(NativeScratch.aligned(sizeBytes));
  }

  /// Fills the whole buffer.
  public void read(long offsetBytes, UnsafeBuffer buffer) {
    file.read(offsetBytes, buffer, 0, buffer.capacity());
  }

  /// Writes the whole buffer.
  public void write(long offsetBytes, UnsafeBuffer buffer) {
    file.write(offsetBytes, buffer, 0, buffer.capacity());
  }

  /// Calls fdatasync.
  public void sync() {
    file.sync();
  }

  @Override
  public void close() {
    file.close();
  }
}
