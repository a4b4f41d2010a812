package org.rumbench.harness.targets;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.rumbench.cluster.replica.JitteredOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFullException;
import org.rumbench.storage.system.Preallocation;

/// The file `reserve` of a node or a store, which holds the space that a start on a full disk needs. Its owner has
/// locked the directory.
public final class DiskReserve {
  /// What the start of an engine needs besides its flushes, and what makes a restart worthwhile.
  public static final int SLACK_BYTES = 8 << 20;

  /// What a start writes although its logs are empty, such as a manifest.
  private static final int METADATA_BYTES = 2 << 20;
  /// Recovery rewrites no such file.
  private static final String TABLE_SUFFIX = ".table";

  private final Path directory;
  private final Path file;
  private final long wholeBytes;
  private final long floorBytes;
  /// Of all engines together.
  private final long memtables;

  /// The reserve in `directory` for `engineCount` engines of `setup`.
  public DiskReserve(Path directory, StoreSetup setup, int engineCount) {
    this.directory = directory.toAbsolutePath();
    this.file = directory.resolve("reserve");
    EngineOptions largest = setup.settings().target().isBare()
        ? setup.options()
        : new JitteredOptions(setup.cluster().jitter(), setup.options()).extremes().getLast();
    // Recovery flushes all memtables that the log holds, or copies the last segment and writes its hint file.
    long memtablesEach = 1 + option(largest, "maxImmutableMemtables", 1);
    long flushedBytes = option(largest, "memtableBytes", 0) * memtablesEach;
    long copiedBytes = 2 * option(largest, "segmentBytes", 0);
    long rewrittenBytes = 2 * option(largest, "subtreeBytes", 0);
    this.wholeBytes = engineCount * (SLACK_BYTES + flushedBytes + copiedBytes + rewrittenBytes);
    this.memtables = engineCount * memtablesEach;
    this.floorBytes = engineCount * (METADATA_BYTES + option(largest, "logReserveBytes", 0) + rewrittenBytes);
  }

  static long option(EngineOptions options, String name, long ifAbsent) {
    return options.texts().containsKey(name) ? options.longOf(name) : ifAbsent;
  }

  /// The free space that engines with empty logs need to take a write, and to start again after it.
  public long floorBytes() {
    return floorBytes;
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

  /// Whether the disk has less free space than a start needs. The last start may have had larger sizes.
  public boolean isNeeded() {
    return usableBytes() < Math.max(wholeBytes, heldBytes());
  }

  /// Whether it holds all of its space.
  public boolean isWhole() {
    return heldBytes() >= wholeBytes;
  }

  /// The refusal of a start whose recovery lacked room. A large record or a former budget can make a memtable larger
  /// than the options say, but not larger than its log. If the disk has room for all that, another limit was met.
  public StorageFullException refusalOfStart(StorageFullException cause) {
    try (Stream<Path> files = Files.walk(directory)) {
      long largestBytes = files.filter(each -> !each.equals(file.toAbsolutePath()))
          .filter(each -> !each.toString().endsWith(TABLE_SUFFIX))
          .mapToLong(each -> each.toFile().length()).max().orElse(0);
      long missingBytes = wholeBytes + memtables * largestBytes - usableBytes();
      return missingBytes <= 0 ? cause : new StorageFullException("recovery has no room on the disk of " + directory
          + "; free " + Math.ceilDiv(missingBytes, 1 << 20) + " MiB there, and open it again", cause);
    } catch (IOException | UncheckedIOException e) {
      cause.addSuppressed(e);
      return cause;
    }
  }

  /// Frees its space. Every start that succeeds does so, because a copied file may be a hole that holds none.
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
