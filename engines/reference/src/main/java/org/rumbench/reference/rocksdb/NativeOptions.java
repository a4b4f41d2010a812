package org.rumbench.reference.rocksdb;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.HyperClockCache;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDB;
import org.rocksdb.WALRecoveryMode;
import org.rumbench.runtime.system.Dilation;

/// RocksDB's options of a design, with the cache and the filter that they refer to. One owner.
///
/// The block cache is of the kind that this RocksDB has by default. Text can only ask for an LRU cache, so the default
/// one needs table options that survive a copy through the Java binding.
final class NativeOptions implements AutoCloseable {
  private static final String LRU = "LRUCache";
  private static final String USER_RATE_LIMIT = "rate_limiter_bytes_per_sec";

  final Options options;
  /// Null if the named options say everything.
  final @Nullable ResolvedOptions resolved;
  final boolean hasCache;
  final boolean hasFilters;
  /// Whether blobs have a cache of their own.
  final boolean hasBlobCache;
  final boolean hasSharedCache;
  final @Nullable TableTrickle trickle;
  final List<String> notices = new ArrayList<>();

  private final Deque<AutoCloseable> owned = new ArrayDeque<>();
  private final boolean isClockDefault = ResolvedOptions.isLoadedAtLeast(10, 7);
  private final long cacheBytes;
  private String cacheKind = isClockDefault ? "AutoHyperClockCache" : LRU;

  /// Bad options of the user's are an [IllegalArgumentException].
  NativeOptions(String design, RocksdbOptions wanted, RocksdbShape shape, RocksdbOverrides overrides) {
    if (!ResolvedOptions.isLoadedAtLeast(8, 8)) {
      throw new IllegalArgumentException(
          "library is RocksDB " + RocksDB.rocksdbVersion() + ", whose binding cannot count reads; use 8.8 or later");
    }
    cacheBytes = wanted.blockCacheBytes();
    try {
      Options named = named(wanted, shape);
      if (shape instanceof RocksdbShape.Blobs && !NamedOptions.replacedBy(overrides.extra()).contains("compression")) {
        // Blob files ignore the compression of tables.
        named.setBlobCompressionType(wanted.compression());
      }
      ResolvedOptions texts = overrides.needsText() ? ResolvedOptions.of(named, cacheBytes, overrides, design) : null;
      resolved = texts;
      hasCache = texts == null ? cacheBytes > 0 : texts.written().get("no_block_cache", "false").equals("false");
      hasFilters = texts == null ? wanted.bloomBitsPerKey() > 0 : !bloomBits(texts).equals("0");
      hasBlobCache = texts != null && !OptionsEditor.isOff(texts.text().get("blob_cache", ""));
      hasSharedCache = overrides.sharedCache() && hasCache && texts != null && !texts.hasUserCache();
      options = texts == null ? named : loaded(texts, cachesBlobs(texts, overrides));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    if (overrides.directReads()) {
      options.setUseDirectReads(true);
    }
    if (overrides.compactionBytesPerSecond() > 0) {
      limitRate(overrides.compactionBytesPerSecond(), RateLimiterMode.READS_ONLY);
    } else if (Dilation.factor() > 1 && resolved != null && !resolved.text().get(USER_RATE_LIMIT, "").isEmpty()) {
      // The limiter that RocksDB makes from that line is out of reach.
      limitRate(Long.parseLong(resolved.text().get(USER_RATE_LIMIT, "")), RateLimiter.DEFAULT_MODE);
    }
    if (options.bytesPerSync() == 0) {
      options.setBytesPerSync(overrides.writebackBytes());
    }
    trickle = overrides.writebackBytes() > 0 && TableTrickle.isNeeded(options) ? own(new TableTrickle()) : null;
  }

  /// RocksDB follows the machine's clock, so under dilation its limiter needs a longer period and a lower rate.
  private void limitRate(long bytesPerSecond, RateLimiterMode mode) {
    int factor = Dilation.factor();
    RateLimiter limiter = own(new RateLimiter(
        bytesPerSecond, factor * RateLimiter.DEFAULT_REFILL_PERIOD_MICROS, RateLimiter.DEFAULT_FAIRNESS, mode));
    options.setRateLimiter(limiter);
    owned.push(Dilation.onBegin(() -> limiter.setBytesPerSecond(Math.max(1, bytesPerSecond / factor))));
  }

  private <T extends AutoCloseable> T own(T resource) {
    owned.push(resource);
    return resource;
  }

  private Options named(RocksdbOptions wanted, RocksdbShape shape) {
    BlockBasedTableConfig tables =
        new BlockBasedTableConfig().setBlockSize(wanted.blockBytes()).setChecksumType(wanted.checksum());
    if (cacheBytes > 0) {
      tables.setBlockCache(newCache());
    } else {
      tables.setNoBlockCache(true);
    }
    if (wanted.bloomBitsPerKey() > 0) {
      tables.setFilterPolicy(own(new BloomFilter(Math.max(1, wanted.bloomBitsPerKey()))));
    }
    Options named = own(new Options())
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
    owned.addLast(shape.apply(named));
    return named;
  }

  /// An estimated charge of 0 chooses the automatic variant, and -1 the default shards.
  private Cache newCache() {
    return own(isClockDefault ? new HyperClockCache(cacheBytes, 0, -1, false) : new LRUCache(cacheBytes));
  }

  private static String bloomBits(ResolvedOptions texts) {
    return NamedOptions.bloomBits(texts.written().get("filter_policy", "nullptr"));
  }

  /// Where BlobDB is compared with a user's options, its values must not lose the cache that they had.
  private boolean cachesBlobs(ResolvedOptions texts, RocksdbOverrides overrides) {
    boolean isCompared = overrides.isBaseline() || overrides.changes().stream().anyMatch(DesignRules::choosesDesign);
    return isCompared && hasCache && !hasBlobCache && DesignRules.hasBlobs(texts.written());
  }

  private Options loaded(ResolvedOptions texts, boolean cachesBlobs) {
    notices.addAll(texts.notices());
    boolean wantsClock = isClockDefault && hasCache && !texts.hasUserCache() && !hasSharedCache;
    String bits = bloomBits(texts);
    if (wantsClock && OptionNumbers.isNumber(bits)) {
      // The binding's own handle of a loaded filter is invalid.
      BloomFilter filter = bits.equals("0") ? null : own(new BloomFilter(Double.parseDouble(bits)));
      Cache cache = newCache();
      UnaryOperator<BlockBasedTableConfig> change = tables -> tables.setFilterPolicy(filter).setBlockCache(cache);
      Options trial = own(OptionsLoader.load(ResolvedOptions.forTrial(texts.text()), change));
      OptionsText written = OptionsText.of(RocksdbDefaults.optionsFileOf(trial));
      if (written.section(OptionSection.TABLES).equals(texts.written().section(OptionSection.TABLES))) {
        Options withClock = own(OptionsLoader.load(texts.text(), change));
        if (cachesBlobs) {
          SharedCache.holdBlobs(cache, withClock);
        }
        return withClock;
      }
    }
    if (wantsClock) {
      notices.add("has an LRU block cache: the Java binding cannot combine these table options with HyperClockCache");
    }
    cacheKind = LRU;
    Options loaded = own(OptionsLoader.load(texts.text(), null));
    if (hasSharedCache || cachesBlobs) {
      long capacityBytes = texts.hasUserCache() ? NamedOptions.blockCacheBytes(texts.text()) : cacheBytes;
      SharedCache shared = own(new SharedCache(capacityBytes, loaded.dbWriteBufferSize()));
      shared.hold(loaded, texts, hasSharedCache, !hasBlobCache);
    }
    return loaded;
  }

  /// By default, RocksDB recovers up to the first corrupt record and drops the rest of its WAL without an error.
  void refuseCorruptWal() {
    if (options.walRecoveryMode() != WALRecoveryMode.AbsoluteConsistency) {
      options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
    }
    options.setParanoidChecks(true);
  }

  /// The block cache, as RocksDB's log describes one.
  String cacheText() {
    String capacity = Long.toString(cacheBytes);
    return hasCache
        ? cacheKind + ", " + (resolved == null ? capacity : resolved.text().get("block_cache", capacity)) + " B"
        : "none";
  }

  @Override
  public void close() {
    owned.forEach(RocksdbFailures::closed);
    owned.clear();
  }
}
