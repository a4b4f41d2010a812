package org.rumbench.harness.targets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.rumbench.cluster.replica.JitteredOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.system.Preallocation;

/// The file `reserve` of a node or a store, which holds the space that a start on a full disk needs. Its owner has
/// locked the directory.
public final class DiskReserve {
  /// What the start of an engine needs besides its flushes, and what makes a restart worthwhile.
  public static final int SLACK_BYTES = 8 << 20;

  private final Path directory;
  private final Path file;
  private final long wholeBytes;

  /// The reserve in `directory` for `engineCount` engines of `setup`.
  public DiskReserve(Path directory, StoreSetup setup, int engineCount) {
    this.directory = directory.toAbsolutePath();
    this.file = directory.resolve("reserve");
    this.wholeBytes = engineCount * (SLACK_BYTES + flushedBytes(setup));
  }

  /// Recovery flushes all memtables that the log holds.
  private static long flushedBytes(StoreSetup setup) {
    EngineOptions largest = setup.settings().target().isBare()
        ? setup.options()
        : new JitteredOptions(setup.cluster().jitter(), setup.options()).extremes().getLast();
    Map<String, String> options = largest.texts();
    long memtableBytes = options.containsKey("memtableBytes") ? largest.longOf("memtableBytes") : 0;
    long immutableCount = options.containsKey("maxImmutableMemtables") ? largest.longOf("maxImmutableMemtables") : 1;
    return memtableBytes * (1 + immutableCount);
  }

  /// What a start needs.
  public long wholeBytes() {
    return wholeBytes;
  }

  /// The free space that a start would have.
  public long roomBytes() {
    return usableBytes() + heldBytes();
  }

  /// Whether another start would have the space that it needs.
  public boolean hasRoomToStart() {
    return roomBytes() >= wholeBytes;
  }

  /// Whether the disk has less free space than a start needs.
  public boolean isNeeded() {
    return usableBytes() < wholeBytes;
  }

  /// Whether it holds all of its space.
  public boolean isWhole() {
    return heldBytes() >= wholeBytes;
  }

  /// Frees its space.
  public void release() throws IOException {
    Files.deleteIfExists(file);
  }

  /// Takes its space, or as much of it as there is.
  public void fill() {
    long lengthBytes = Math.min(wholeBytes, roomBytes());
    try {
      if (lengthBytes > heldBytes()) {
        Preallocation.grow(file, lengthBytes);
      }
    } catch (IOException | StorageException _) {
      // The engine reports a full disk.
    }
  }

  private long usableBytes() {
    return directory.toFile().getUsableSpace();
  }

  private long heldBytes() {
    return file.toFile().length();
  }
}
