package org.rumbench.storage.system;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// An advisory lock on a whole file, which ends with its process at the latest. One owner.
///
/// On Linux it is an open file description (OFD) lock. That survives when this process closes other descriptors of the
/// file, as a backup does. Unlike `flock`, it also conflicts with the POSIX locks of earlier releases.
///
/// Elsewhere it is a POSIX lock, which any such close releases. So a file that this process has locked is refused
/// before it is opened.
public final class LockFile implements AutoCloseable {
  /// By real path. The reference also keeps the collector from closing a channel.
  private static final Map<Path, LockFile> HELD = new ConcurrentHashMap<>();

  private final Path file;
  private @Nullable FileChannel channel;
  /// Negative without an OFD lock.
  private int descriptor = -1;

  private LockFile(Path file) {
    this.file = file;
  }

  /// Locks an existing file exclusively; null if this process or another has a lock on it.
  public static @Nullable LockFile tryLock(Path file) throws IOException {
    return acquire(file, file, false);
  }

  /// The same for a file that is created if it is absent.
  public static @Nullable LockFile createAndTryLock(Path file) throws IOException {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException _) {
      // Left by an earlier holder.
    }
    return tryLock(file);
  }

  /// Waits for a shared lock on an existing file; null if this process has a lock on it.
  public static @Nullable LockFile lockShared(Path file) throws IOException {
    return acquire(file, file, true);
  }

  /// Creates a file with a shared lock. It gets its name only once it is locked, so no process finds it unlocked.
  public static LockFile createShared(Path file) throws IOException {
    Path draft = Files.createFile(file.resolveSibling(file.getFileName() + ".new"));
    LockFile lock = Objects.requireNonNull(acquire(file, draft, true), "a new file has no lock");
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    return lock;
  }

  /// The refusal of a directory whose `file` could not be locked.
  public static IllegalStateException inUse(Path file) throws IOException {
    String holder = HELD.containsKey(realPath(file)) ? "this process" : "another process";
    return new IllegalStateException(file.getParent() + " is in use by " + holder);
  }

  private static Path realPath(Path file) throws IOException {
    return file.toAbsolutePath().resolveSibling("").toRealPath().resolve(file.getFileName());
  }

  private static @Nullable LockFile acquire(Path name, Path opened, boolean isShared) throws IOException {
    LockFile lock = new LockFile(realPath(name));
    if (HELD.putIfAbsent(lock.file, lock) != null) {
      return null;
    }
    boolean isHeld = false;
    try {
      isHeld = lock.lock(opened, isShared);
      return isHeld ? lock : null;
    } finally {
      if (!isHeld) {
        lock.close();
      }
    }
  }

  private boolean lock(Path opened, boolean isShared) throws IOException {
    channel = FileChannel.open(opened, StandardOpenOption.READ, StandardOpenOption.WRITE);
    int result = Posix.isAvailable() ? lockDescription(opened, isShared) : -Posix.EINVAL;
    if (result == 0 || result == -Posix.EAGAIN || result == -Posix.EACCES) {
      return result == 0;
    }
    // The system has no OFD locks, or the channel will report the error.
    try {
      return (isShared ? channel.lock(0, Long.MAX_VALUE, true) : channel.tryLock()) != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /// Returns 0 or −errno.
  private int lockDescription(Path opened, boolean isShared) {
    MemorySegment errno = Posix.newErrno();
    int candidate = Posix.open(errno, opened.toAbsolutePath(), Posix.O_RDWR);
    if (candidate < 0) {
      return candidate;
    }
    int result;
    do {
      result = isShared
          ? Posix.lock(errno, candidate, Posix.F_OFD_SETLKW, Posix.F_RDLCK)
          : Posix.lock(errno, candidate, Posix.F_OFD_SETLK, Posix.F_WRLCK);
    } while (result == -Posix.EINTR);
    if (result == 0) {
      descriptor = candidate;
    } else {
      Posix.close(errno, candidate);
    }
    return result;
  }

  /// Reads and writes the file without endangering a POSIX lock. [#close] closes it.
  public FileChannel channel() {
    return Objects.requireNonNull(channel);
  }

  /// Releases the lock. Idempotent.
  @Override
  public void close() throws IOException {
    try (FileChannel _ = channel) {
      if (descriptor >= 0) {
        MemorySegment errno = Posix.newErrno();
        // Closing is not enough: a child process shares the description between its fork and its exec.
        Posix.lock(errno, descriptor, Posix.F_OFD_SETLK, Posix.F_UNLCK);
        Posix.close(errno, descriptor);
        descriptor = -1;
      }
    } finally {
      HELD.remove(file, this);
    }
  }
}
