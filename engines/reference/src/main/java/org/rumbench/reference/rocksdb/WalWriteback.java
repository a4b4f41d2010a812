package org.rumbench.reference.rocksdb;

import java.util.function.Consumer;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.system.TrickleFsync;

/// Starts the writeback of RocksDB's WAL at a fixed interval. Its own `wal_bytes_per_sync` spares the last MiB of a
/// file, which is the whole WAL of a small memtable. Like our logs, it also gets a [TrickleFsync].
/// One writer at a time.
final class WalWriteback {
  private static final String SUFFIX = ".log";

  private final OwnFiles files;
  private final long intervalBytes;
  private final Consumer<String> start;
  private long dirtyBytes;
  private String wal = "";
  private long walBytes;
  private long trickledBytes;

  /// An interval of 0 turns it off. `start` starts the writeback of the file that it is given by name.
  WalWriteback(OwnFiles files, long intervalBytes, Consumer<String> start) {
    this.start = start;
    this.files = files;
    this.intervalBytes = intervalBytes;
  }

  boolean isOn() {
    return intervalBytes > 0;
  }

  void onWritten(long bytes) {
    dirtyBytes += bytes;
    if (dirtyBytes < intervalBytes) {
      return;
    }
    // A WAL that grew by less than was written has been replaced. Only then is the directory listed.
    if (wal.isEmpty() || files.lengthBytes(wal) - walBytes < dirtyBytes) {
      String newest = files.newestName(SUFFIX);
      trickledBytes = newest.equals(wal) ? trickledBytes : 0;
      wal = newest;
    }
    dirtyBytes = 0;
    if (!wal.isEmpty()) {
      walBytes = files.lengthBytes(wal);
      start.accept(wal);
      if (walBytes - trickledBytes > TrickleFsync.INTERVAL_BYTES) {
        trickledBytes = walBytes;
        files.requestTrickleFsync(wal);
      }
    }
  }
}
