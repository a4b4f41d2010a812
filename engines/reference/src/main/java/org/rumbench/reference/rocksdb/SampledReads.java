package org.rumbench.reference.rocksdb;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// What point reads touch, according to RocksDB's counters for the reading thread (PerfContext), sampled for about one
/// read in 16. RocksDB's tickers cannot be used: they include the look-ups of compactions and leave out blobs. Any
/// thread.
final class SampledReads {
  /// The golden section: its multiples are evenly distributed and do not coincide with any pattern of the workload.
  private static final long STRIDE = 0x9E3779B97F4A7C15L;
  private static final int INTERVAL_BITS = 4;

  /// Of version checks, each of which is counted.
  final LongAdder fileReadsBeforeWrites = new LongAdder();
  final LongAdder fileBytesBeforeWrites = new LongAdder();

  private final boolean hasFilters;
  private final LongAdder reads = new LongAdder();
  private final LongAdder memtables = new LongAdder();
  private final LongAdder tables = new LongAdder();
  private final LongAdder filters = new LongAdder();
  private final LongAdder dataBlocks = new LongAdder();
  private final LongAdder cachedBlocks = new LongAdder();
  private final LongAdder blobs = new LongAdder();
  private final LongAdder fileReads = new LongAdder();
  private final LongAdder fileBytes = new LongAdder();
  private Sums latest = new Sums(0, 0, 0, 0, 0, 0);
  private long turn; // Threads may overwrite each other's count: only the rate of samples depends on it.

  /// Without filters every table is looked into.
  SampledReads(boolean hasFilters) {
    this.hasFilters = hasFilters;
  }

  /// Called before a read; null when the read is not sampled, otherwise the context to pass to [#end] after it.
  @Nullable PerfContext begin(RocksDB database) {
    long product = turn++ * STRIDE;
    if (product >>> (Long.SIZE - INTERVAL_BITS) != 0) {
      return null;
    }
    return startCounting(database);
  }

  /// Until [#end] or [#endBeforeWrite], because counting slows every call.
  static PerfContext startCounting(RocksDB database) {
    database.setPerfLevel(PerfLevel.ENABLE_COUNT);
    PerfContext context = database.getPerfContext();
    context.reset();
    return context;
  }

  /// Called on the thread that began the sample.
  void end(RocksDB database, PerfContext context) {
    database.setPerfLevel(PerfLevel.DISABLE);
    long hits = context.getBlockCacheHitCount();
    long blocksRead = context.getBlockReadCount();
    long passed = context.getBloomSstHitCount();
    long blobReads = context.getBlobReadCount();
    reads.increment();
    memtables.add(Math.max(1, context.getFromMemtableCount())); // RocksDB leaves an empty memtable out; ours is counted.
    tables.add(hasFilters ? passed : hits + blocksRead);
    filters.add(passed + context.getBloomSstMissCount());
    dataBlocks.add(hits + blocksRead);
    cachedBlocks.add(hits);
    blobs.add(blobReads);
    fileReads.add(blocksRead + blobReads);
    fileBytes.add(context.getBlockReadByte() + context.getBlobReadByte());
  }

  /// Called after a version check, on its thread.
  void endBeforeWrite(RocksDB database, PerfContext context) {
    database.setPerfLevel(PerfLevel.DISABLE);
    fileReadsBeforeWrites.add(context.getBlockReadCount() + context.getBlobReadCount());
    fileBytesBeforeWrites.add(context.getBlockReadByte() + context.getBlobReadByte());
  }

  /// Estimated sums over `pointReads` reads, of which the sampled ones are a part. Like counters, the sums never
  /// decrease, although the share of sampled reads varies a little.
  synchronized Sums of(long pointReads) {
    double scale = pointReads / (double) Math.max(1, reads.sum());
    long consulted = scaled(tables, scale);
    long blobReads = scaled(blobs, scale);
    latest = latest.atLeast(
        new Sums(
            scaled(memtables, scale) + consulted + blobReads, scaled(filters, scale),
            scaled(dataBlocks, scale) + consulted + blobReads, scaled(cachedBlocks, scale) + consulted,
            scaled(fileReads, scale), scaled(fileBytes, scale)));
    return latest;
  }

  private static long scaled(LongAdder sum, double scale) {
    return Math.round(sum.sum() * scale);
  }

  /// Estimates, counted as our designs count.
  ///
  /// @param sources   memtables, tables after their filters, and blob files looked into
  /// @param filters   filters asked
  /// @param blocks    data blocks, the index of each table, which is always in memory, and blobs
  /// @param cached    of these, in memory
  /// @param fileReads blocks and blobs read from files
  /// @param fileBytes their bytes
  record Sums(long sources, long filters, long blocks, long cached, long fileReads, long fileBytes) {
    private Sums atLeast(Sums others) {
      return new Sums(
          Math.max(sources, others.sources), Math.max(filters, others.filters), Math.max(blocks, others.blocks),
          Math.max(cached, others.cached), Math.max(fileReads, others.fileReads), Math.max(fileBytes, others.fileBytes));
    }
  }
}
