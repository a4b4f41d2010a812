package org.rumbench.result;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.storage.system.LockFile;

/// Shows that an unpublished run directory belongs to a live process: a file in it that the system keeps locked as long
/// as a process that works on it lives, however that process ends. The file also lists the data directories that belong
/// to the run. One owner.
public final class DraftLock implements AutoCloseable {
  /// The file, in the directory that it speaks of.
  static final String FILE = ".lock";

  /// Says in a directory of data which run directory in the making it goes with.
  private static final String MARK = ".run";

  private final Path draft;
  private final LockFile lock;

  private DraftLock(Path draft, LockFile lock) {
    this.draft = draft;
    this.lock = lock;
  }

  /// Joins the processes that work on a directory; null if it is not an unpublished one, or if this process already
  /// works on it.
  public static @Nullable DraftLock join(Path draft) throws IOException {
    return Files.exists(draft.resolve(FILE)) ? lock(draft, true) : null;
  }

  /// Takes a new directory.
  static DraftLock create(Path draft) throws IOException {
    return new DraftLock(draft.toRealPath(), LockFile.createShared(draft.resolve(FILE)));
  }

  /// Takes over a directory that no process works on.
  static DraftLock takeOver(Path draft) throws IOException {
    DraftLock lock = lock(draft, false);
    if (lock == null) {
      throw new IOException(draft + ": in use by another process");
    }
    return lock;
  }

  /// Null if there is another lock that conflicts with this one.
  private static @Nullable DraftLock lock(Path draft, boolean isShared) throws IOException {
    Path real = draft.toRealPath();
    // A check for abandoned directories holds the lock for a moment; a process that joins waits for that.
    LockFile lock = isShared ? LockFile.lockShared(real.resolve(FILE)) : LockFile.tryLock(real.resolve(FILE));
    return lock == null ? null : new DraftLock(real, lock);
  }

  /// Whether an unpublished directory has no process that works on it.
  static boolean isAbandoned(Path draft) throws IOException {
    if (!Files.exists(draft.resolve(FILE))) {
      return false;
    }
    try (DraftLock lock = lock(draft, false)) {
      return lock != null;
    }
  }

  /// Whether a process works on an unpublished directory, which may be published or removed at any moment.
  static boolean isHeld(Path draft) throws IOException {
    if (!Files.exists(draft.resolve(FILE))) {
      return false;
    }
    try (DraftLock lock = lock(draft, false)) {
      return lock == null;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /// Notes an existing data directory that is removed when the run is, and marks it as this run's.
  void note(Path data) throws IOException {
    Files.writeString(data.resolve(MARK), draft + "\n");
    ByteBuffer line = ByteBuffer.wrap((data.toAbsolutePath().toUri() + "\n").getBytes(StandardCharsets.UTF_8));
    while (line.hasRemaining()) {
      int ignored = lock.channel().write(line, lock.channel().size());
    }
  }

  /// The data directories noted in an abandoned run directory, as far as they still belong to that run: another run may
  /// have taken the place since.
  static List<Path> noted(Path draft) throws IOException {
    List<Path> noted = new ArrayList<>();
    for (String line : Files.readString(draft.resolve(FILE)).split("\n", -1)) {
      try {
        Path data = Path.of(URI.create(line));
        Path mark = data.resolve(MARK);
        if (Files.exists(mark) && Files.readString(mark).strip().equals(draft.toRealPath().toString())) {
          noted.add(data);
        }
      } catch (IllegalArgumentException e) {
        // The last line may be incomplete.
      }
    }
    return noted;
  }

  /// Releases the lock; calling it twice does no harm.
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
