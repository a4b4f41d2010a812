package org.rumbench.reference.rocksdb;

import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.FlushOptions;
import org.rocksdb.HistogramType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.Statistics;
import org.rocksdb.WriteOptions;
import org.rumbench.reference.system.OwnFiles;

/// The native objects that a database is opened with and that must outlive it. One owner.
final class RocksdbConfiguration {
  final Statistics statistics = new Statistics(EnumSet.allOf(HistogramType.class));
  final Cache cache;
  final boolean hasCache;
  final String cacheText;
  final boolean hasFilters;
  final boolean hasBlobCache;
  final Options options;
  /// In total order, whatever prefix extractor the user has set.
  final ReadOptions reading = new ReadOptions().setTotalOrderSeek(true);
  final WriteOptions writing = new WriteOptions();
  final FlushOptions flushing = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
  final RocksdbEvents events;
  private final BloomFilter filter;
  private final AutoCloseable shapeOptions;
  private final @Nullable OptionsText text;
  private final String fileComments;
  private String settings = "";

  RocksdbConfiguration(
      String design, RocksdbOptions wanted, RocksdbShape shape, RocksdbOverrides overrides, RocksdbEvents events) {
    this.events = events;
    cache = new LRUCache(wanted.blockCacheBytes());
    filter = new BloomFilter(Math.max(1, wanted.bloomBitsPerKey()));
    BlockBasedTableConfig tables =
        new BlockBasedTableConfig().setBlockSize(wanted.blockBytes()).setChecksumType(wanted.checksum());
    if (wanted.blockCacheBytes() > 0) {
      tables.setBlockCache(cache);
    } else {
      tables.setNoBlockCache(true);
    }
    if (wanted.bloomBitsPerKey() > 0) {
      tables.setFilterPolicy(filter);
    }
    Options named = new Options()
        .setCreateIfMissing(true)
        .setTableFormatConfig(tables)
        .setWriteBufferSize(wanted.memtableBytes())
        .setMaxWriteBufferNumber(wanted.maxImmutableMemtables() + 1)
        .setCompressionType(wanted.compression())
        .setMaxBackgroundJobs(wanted.backgroundJobs())
        .setLevel0FileNumCompactionTrigger(wanted.l0CompactionTrigger())
        .setLevel0SlowdownWritesTrigger(wanted.l0SlowdownTrigger())
        .setLevel0StopWritesTrigger(wanted.l0StopTrigger())
        .setTargetFileSizeBase(wanted.tableBytes())
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setKeepLogFileNum(2)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
    shapeOptions = shape.apply(named);
    text = overrides.needsText() ? overrides.text(named, wanted.blockCacheBytes(), design) : null;
    options = text == null ? named : RocksdbOverrides.load(text);
    if (text != null) {
      named.close();
    }
    options.setCreateIfMissing(true).setStatistics(statistics).setListeners(List.of(events));
    if (overrides.directReads()) {
      options.setUseDirectReads(true);
    }
    String capacity = Long.toString(wanted.blockCacheBytes());
    hasCache = text == null ? wanted.blockCacheBytes() > 0 : text.get("no_block_cache", "false").matches("false|0");
    cacheText = hasCache ? "LRUCache, " + (text == null ? capacity : text.get("block_cache", capacity)) + " B" : "none";
    hasBlobCache = text != null && !text.get("blob_cache", "nullptr").equals("nullptr");
    hasFilters = text == null ? wanted.bloomBitsPerKey() > 0 : !text.get("filter_policy", "nullptr").equals("nullptr");
    fileComments = overrides.library().comment() + overrides.optionsFile().comment();
  }

  /// The OPTIONS file of the open database, with its departures from the defaults. Read once; any thread.
  synchronized String settings(OwnFiles files) {
    if (settings.isEmpty()) {
      settings = fileComments + RocksdbDefaults.withDepartures(files.newestText("OPTIONS-"), this);
    }
    return settings;
  }

  /// Throws if the open database lacks what the user asked for.
  void check(OwnFiles files) {
    if (text != null) {
      text.checkObjects(OptionsText.parse(files.newestText("OPTIONS-"), "default"));
    }
  }

  /// The options of the user's file that had no effect, as the end of a sentence.
  String skippedText() {
    return text == null || text.dropped.isEmpty() ? "" : "; skipped options: " + String.join(", ", text.dropped);
  }

  /// Frees everything, after the database.
  void close() {
    writing.close();
    reading.close();
    flushing.close();
    options.close();
    RocksdbFailures.closed(shapeOptions);
    events.close();
    filter.close();
    cache.close();
    statistics.close();
  }
}
