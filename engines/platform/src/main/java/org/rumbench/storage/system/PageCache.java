package org.rumbench.storage.system;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import org.agrona.UnsafeApi;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.StorageException;

/// The operating system's cache of file pages, for one directory and everything below it: empties it, and checks
/// afterwards. Stateless.
///
/// The files are opened by a separate process. A process that closes a file loses every lock it has on it, whichever
/// descriptor it closes (fcntl(2)), and external engines lock their data files.
public final class PageCache {
  /// Pages that are being read or written at that moment stay; they are dropped in one of the next attempts.
  private static final int ATTEMPTS = 5;
  private static final int PAUSE_MILLIS = 20;

  /// Mapped at a time to check its pages.
  private static final long WINDOW_BYTES = 1L << 30;
  private static final long PAGE_BYTES = UnsafeApi.pageSize();

  private final MemorySegment errno = Posix.newErrno();
  private long fileBytes;
  private long cachedBytes;

  private PageCache() {}

  /// Whether this system has the calls that [#drop], direct I/O and mapped files need: 64-bit Linux.
  public static boolean isControllable() {
    return Posix.isAvailable();
  }

  /// Writes back what is not yet on the device, asks for all pages to be dropped, and returns the share of the files'
  /// bytes that is still cached: 0 for a cold cache, and for no files; empty where the platform cannot report it. Pages
  /// that a process has mapped stay.
  public static OptionalDouble drop(Path directory) {
    if (!Posix.isAvailable()) {
      return OptionalDouble.empty();
    }
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
            PageCache.class.getName(), directory.toString());
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      List<String> lines;
      try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
        lines = reader.lines().toList();
      }
      if (process.waitFor() != 0) {
        throw new DeviceException(
            "cannot empty the page cache for " + directory + ": " + String.join("\n", lines), null);
      }
      return OptionalDouble.of(Double.parseDouble(lines.getLast())); // A JVM may print notes of its own before.
    } catch (IOException e) {
      throw new DeviceException("cannot start a process to empty the page cache", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the page cache is emptied", e);
    }
  }

  /// Starts the writeback of a file's dirty pages without waiting for it; does nothing if the file is gone. Unlike
  /// [#drop] it opens the file in this process, so the file must have no lock.
  public static void startWriteback(Path path) {
    // Overlayfs drops the clean pages that the range covers whole, and the next append would have to read the last one.
    withFile(path, file -> file.startWriteback(0, file.isOnOverlay() ? Math.max(1, path.toFile().length() - 1) : 0));
  }

  /// As [#startWriteback], but all pages stay cached. On overlayfs, only an fsync does that.
  public static void clean(Path path) {
    withFile(path, file -> {
      if (file.isOnOverlay()) {
        file.sync();
      } else {
        file.startWriteback(0, 0);
      }
    });
  }

  private static void withFile(Path path, Consumer<DescriptorFile> action) {
    try {
      DescriptorFile file = new DescriptorFile(path, Posix.O_RDONLY, NativeScratch.SHARED);
      try {
        action.accept(file);
      } finally {
        file.close();
      }
    } catch (StorageException _) {
      // The file is gone, or the next fsync of its owner reports the failure.
    }
  }

  /// The process started by [#drop]: takes the directory and prints the share.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    PageCache cache = new PageCache();
    cache.dropBelow(Path.of(arguments[0]));
    for (int attempt = 1; attempt < ATTEMPTS && cache.cachedBytes > 0; attempt++) {
      Thread.sleep(PAUSE_MILLIS);
      cache.dropBelow(Path.of(arguments[0]));
    }
    System.out.println(cache.fileBytes == 0 ? 0 : cache.cachedBytes / (double) cache.fileBytes);
  }

  private void dropBelow(Path directory) throws IOException {
    fileBytes = 0;
    cachedBytes = 0;
    Files.walkFileTree(directory, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile() && attributes.size() > 0) {
          drop(file, attributes.size());
        }
        return FileVisitResult.CONTINUE;
      }

      // Background work may remove what was listed.
      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (Files.exists(file)) {
          throw failure;
        }
        return FileVisitResult.CONTINUE;
      }
    });
  }

  private void drop(Path file, long lengthBytes) {
    int descriptor = Posix.open(errno, file, Posix.O_RDONLY);
    if (descriptor < 0) {
      if (Files.exists(file)) {
        throw RawFile.failure("open", file, -descriptor);
      }
      return;
    }
    try {
      // The hint has no effect on pages that are not yet written back (posix_fadvise(2)).
      int synced = Posix.fdatasync(errno, descriptor);
      if (synced < 0) {
        throw RawFile.failure("fdatasync", file, -synced);
      }
      Posix.fadvise(errno, descriptor, 0, 0, Posix.POSIX_FADV_DONTNEED);
      fileBytes += lengthBytes;
      for (long offset = 0; offset < lengthBytes; offset += WINDOW_BYTES) {
        cachedBytes += cached(file, descriptor, offset, Math.min(WINDOW_BYTES, lengthBytes - offset));
      }
    } finally {
      Posix.close(errno, descriptor);
    }
  }

  private long cached(Path file, int descriptor, long offsetBytes, long lengthBytes) {
    long address = Posix.mmap(errno, descriptor, offsetBytes, lengthBytes);
    if (address < 0) {
      throw RawFile.failure("mmap", file, (int) -address);
    }
    try (Arena arena = Arena.ofConfined()) {
      long pages = (lengthBytes + PAGE_BYTES - 1) / PAGE_BYTES;
      MemorySegment states = arena.allocate(pages);
      int result = Posix.mincore(errno, address, lengthBytes, states.address());
      if (result < 0) {
        throw RawFile.failure("mincore", file, -result);
      }
      long cached = 0;
      for (long page = 0; page < pages; page++) {
        if ((states.get(ValueLayout.JAVA_BYTE, page) & 1) != 0) {
          cached += Math.min(PAGE_BYTES, lengthBytes - page * PAGE_BYTES);
        }
      }
      return cached;
    } finally {
      Posix.munmap(errno, address, lengthBytes);
    }
  }
}
