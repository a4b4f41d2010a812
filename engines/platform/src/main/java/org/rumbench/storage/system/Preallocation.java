package org.rumbench.storage.system;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/// Takes disk space with a file that holds no data. Stateless.
public final class Preallocation {
  private static final int CHUNK_BYTES = 1 << 20;

  private Preallocation() {}

  /// Creates the file if it is absent, and grows it to `lengthBytes`. Zeros are written only where the system cannot
  /// allocate blocks without them. A failure, also a `StorageException`, may leave a part of the space taken.
  public static void grow(Path file, long lengthBytes) throws IOException {
    if (Posix.isAvailable() && allocate(file, lengthBytes)) {
      return;
    }
    byte[] zeros = new byte[CHUNK_BYTES];
    try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
      for (long left = lengthBytes - file.toFile().length(); left > 0; left -= CHUNK_BYTES) {
        out.write(zeros, 0, (int) Math.min(left, CHUNK_BYTES));
      }
    }
  }

  private static boolean allocate(Path path, long lengthBytes) {
    DescriptorFile file = new DescriptorFile(path, Posix.O_RDWR | Posix.O_CREAT, NativeScratch.SHARED);
    try {
      return file.allocate(lengthBytes, false);
    } finally {
      file.close();
    }
  }
}
