package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.rocksdb.HistogramType;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.OwnAccount;
import org.rumbench.reference.LedgerRows;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.IoPurpose;

/// What RocksDB says of itself: tickers, properties, and its OPTIONS file. Any thread.
///
/// @param database      whose figures
/// @param configuration with its statistics, which count from opening on
/// @param reads         what its point reads touch
/// @param scans         what its scans read
/// @param files         its directory
/// @param tableBytes    the most that [#compactionBytes] has returned
/// @param listed        the latest result of [#liveTables]
record RocksdbFigures(
    RocksDB database, RocksdbConfiguration configuration, SampledReads reads, ScanReads scans, OwnFiles files,
    AtomicLong tableBytes, AtomicReference<LiveTables> listed) {
  private static final String COUNTERS =
      "'s own tickers: WAL_FILE_BYTES, FLUSH_WRITE_BYTES, COMPACT_WRITE_BYTES and COMPACT_READ_BYTES (blob files "
          + "included), BLOB_DB_GC_BYTES_RELOCATED; point reads by its PerfContext for one read in 16, "
          + "blob files included; ";
  private static final String OMISSIONS =
      "; the reads of repairs and the manifest are left out; space is the lengths of its files, "
          + "without manifest and info log";
  /// They grow with the age of a store and not with its data, so a small store would have no steady space.
  static final Pattern GROWING_FILES = Pattern.compile("MANIFEST-.*|LOG.*");

  private long ticker(TickerType type) {
    Statistics statistics = configuration.statistics;
    return statistics.getTickerCount(type);
  }

  private long property(String name) {
    try {
      return database.getLongProperty("rocksdb." + name);
    } catch (RocksDBException e) {
      throw RocksdbFailures.of("tell " + name, e);
    }
  }

  /// Whether it runs and plans nothing.
  boolean isSettled() {
    return property("compaction-pending") == 0 && isQuiet();
  }

  /// Whether it runs nothing and no flush is due. Immutable memtables may wait for others to merge with.
  boolean isQuiet() {
    return property("mem-table-flush-pending") == 0
        && property("num-running-flushes") == 0
        && property("num-running-compactions") == 0
        && configuration.events.compacting.get() == 0;
  }

  EngineMetrics metrics(long pointReads, long refusedWrites) {
    long positives = ticker(TickerType.BLOOM_FILTER_FULL_POSITIVE);
    SampledReads.Sums sums = reads.of(pointReads);
    long stalledMicros = ticker(TickerType.STALL_MICROS);
    return new EngineMetrics(
        memory(),
        new EngineMetrics.Reads(
            pointReads,
            sums.sources(),
            sums.filters(),
            Math.max(0, positives - ticker(TickerType.BLOOM_FILTER_FULL_TRUE_POSITIVE)),
            sums.blocks(),
            sums.cached()),
        new EngineMetrics.Work(
            configuration.events.flushes.get(), configuration.events.compactions.get(), 0, 0,
            (int) (property("num-running-flushes") + property("num-running-compactions"))),
        shape(),
        isSettled() ? 0 : property("estimate-pending-compaction-bytes"),
        EngineMetrics.Stalls.of(List.of(new EngineMetrics.StallCause("delayed or stopped writes",
            configuration.statistics.getHistogramData(HistogramType.WRITE_STALL).getCount(), stalledMicros * 1_000))),
        refusedWrites,
        -1);
  }

  private EngineMetrics.Memory memory() {
    long memtableBytes = property("size-all-mem-tables");
    long cacheBytes =
        configuration.chosen.hasSharedCache ? SharedCache.withoutMemtables(cacheBytes(), memtableBytes) : cacheBytes();
    return new EngineMetrics.Memory(memtableBytes, property("estimate-table-readers-mem"), 0, cacheBytes, 0);
  }

  /// Without a cache there is no such property.
  private long cacheBytes() {
    return (configuration.chosen.hasCache ? property("block-cache-usage") : 0)
        + (configuration.chosen.hasBlobCache ? property("blob-cache-usage") : 0);
  }

  private LiveTables liveTables() {
    return listed.updateAndGet(last -> last.at(property("current-super-version-number"), database));
  }

  private List<EngineMetrics.Level> shape() {
    List<EngineMetrics.Level> shape = new ArrayList<>(liveTables().levels());
    long blobFiles = property("num-blob-files");
    if (blobFiles > 0) {
      shape.add(new EngineMetrics.Level("blobs", (int) blobFiles, property("total-blob-file-size")));
    }
    return shape;
  }

  /// The part of the compactions' writes that is not relocated blobs. RocksDB counts writes as they happen but relocations
  /// when their compaction ends, so the plain difference can decrease. This does not, and is too high by at most the blobs
  /// of the compactions that ran at one time.
  static long compactionBytes(AtomicLong most, long writtenBytes, long relocatedBytes) {
    return most.accumulateAndGet(writtenBytes - relocatedBytes, Math::max);
  }

  /// `pointReads` are all so far.
  OwnAccount account(long pointReads) {
    long written = ticker(TickerType.COMPACT_WRITE_BYTES);
    long compacted = compactionBytes(tableBytes, written, ticker(TickerType.BLOB_DB_GC_BYTES_RELOCATED));
    LedgerRows rows = new LedgerRows();
    rows.wrote(
        IoPurpose.LOG, ticker(TickerType.WRITE_WITH_WAL), ticker(TickerType.WAL_FILE_BYTES),
        ticker(TickerType.WAL_FILE_SYNCED));
    rows.wrote(IoPurpose.FLUSH, configuration.events.flushes.get(), ticker(TickerType.FLUSH_WRITE_BYTES), 0);
    rows.wrote(IoPurpose.COMPACTION, configuration.events.compactions.get(), compacted, 0);
    rows.read(IoPurpose.COMPACTION, configuration.events.compactions.get(), ticker(TickerType.COMPACT_READ_BYTES));
    rows.wrote(IoPurpose.GARBAGE_COLLECTION, ticker(TickerType.BLOB_DB_GC_NUM_KEYS_RELOCATED), Math.max(0, written - compacted), 0);
    SampledReads.Sums sums = reads.of(pointReads);
    rows.read(IoPurpose.USER_READ, sums.fileReads(), sums.fileBytes());
    scans.addTo(rows);
    rows.read(IoPurpose.READ_BEFORE_WRITE, reads.fileReadsBeforeWrites.sum(), reads.fileBytesBeforeWrites.sum());
    String settings = configuration.settings(files);
    return new OwnAccount(rows.snapshot(files.spaceWithout(GROWING_FILES, liveTables().bytesByName())),
        "RocksDB " + RocksDB.rocksdbVersion() + COUNTERS + scans.source() + OMISSIONS + configuration.noticesText(),
        settings);
  }
}
