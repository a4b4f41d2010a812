package org.rumbench.reference.rocksdb;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rumbench.reference.Lane;
import org.rumbench.reference.LedgerRows;
import org.rumbench.reference.OutsideStore.Walk;
import org.rumbench.reference.system.ProcessIo;
import org.rumbench.reference.system.ThreadIo;
import org.rumbench.storage.IoPurpose;

/// What clients' scans read from files. Every scan is counted: one over tombstones can cost as much as a thousand
/// others, so a sample would mislead. Any thread.
///
/// The counters belong to a thread and are read once for each scan, since reading them at each step would slow it. So
/// the count is right only if the thread makes no other call until it closes the scan, as the harness's threads do.
final class ScanReads {
  private final RocksDB database;
  private final LongAdder fileReads = new LongAdder();
  private final LongAdder fileBytes = new LongAdder();
  private final boolean hasOwnReadAhead;
  /// Null unless it replaces the PerfContext.
  private final @Nullable ThreadIo kernel;

  /// With direct reads RocksDB reads ahead into a buffer of its own, which its PerfContext leaves out. That is nearly
  /// all of a long scan, so the kernel counts instead.
  ScanReads(RocksDB database, boolean hasOwnReadAhead) {
    this.database = database;
    this.hasOwnReadAhead = hasOwnReadAhead;
    this.kernel = hasOwnReadAhead && ThreadIo.isAvailable() ? new ThreadIo() : null;
  }

  /// For the account. Analysis takes the words "of every scan" to mean that scans were counted.
  String source() {
    if (kernel != null) {
      return "file reads of every scan by the kernel's count for its thread";
    }
    return hasOwnReadAhead ? "scans are left out, since only Linux counts their direct read-ahead"
        : "file reads of every scan by its PerfContext";
  }

  /// Counts this thread's reads until the result is closed.
  Walk counted(Walk walk) {
    return new CountedWalk(walk);
  }

  void addTo(LedgerRows rows) {
    if (kernel != null) {
      ProcessIo io = kernel.total();
      rows.read(IoPurpose.SCAN, io.readCalls(), io.readBytes());
    } else if (!hasOwnReadAhead) {
      rows.read(IoPurpose.SCAN, fileReads.sum(), fileBytes.sum());
    }
  }

  private final class CountedWalk implements Walk {
    private final Walk walk;
    private final Thread owner = Thread.currentThread();
    private final PerfContext context = SampledReads.startCounting(database);

    CountedWalk(Walk walk) {
      this.walk = walk;
      if (kernel != null) {
        kernel.enter();
      }
    }

    @Override
    public boolean next() {
      return walk.next();
    }

    @Override
    public Lane lane() {
      return walk.lane();
    }

    @Override
    public void close() {
      walk.close();
      // The context is freed when its thread ends, so no other thread may read it.
      if (Thread.currentThread().equals(owner)) {
        database.setPerfLevel(PerfLevel.DISABLE);
        fileReads.add(context.getBlockReadCount() + context.getBlobReadCount());
        fileBytes.add(context.getBlockReadByte() + context.getBlobReadByte());
        if (kernel != null) {
          kernel.leave();
        }
      }
    }
  }
}
