package org.rumbench.interfaces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/// RocksDB's Java binding with its default sizes, a Bloom filter and no compression.
final class BareRocksdb implements StoreRows.Contestant {
  /// What gives a design the same terms. RocksDB keeps its own sizes, because our smaller defaults would slow it down.
  static final Map<String, String> EQUAL_SETTINGS = Map.of(
      "engine.*.memtableBytes", "64m",
      "engine.*.blockCacheBytes", "32m",
      "engine.*.tableBytes", "64m",
      "engine.*.baseLevelBytes", "256m",
      "engine.*.blockBytes", "4096",
      "engine.*.bloomBitsPerKey", "10",
      "engine.*.compression", "none");

  static {
    RocksDB.loadLibrary();
  }

  private final LRUCache cache = new LRUCache(32 << 20);
  private final BloomFilter filter = new BloomFilter(10);
  private final Options options = new Options()
      .setCreateIfMissing(true)
      .setCompressionType(CompressionType.NO_COMPRESSION)
      .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
  private final WriteOptions writing;
  private final RocksDB database;

  BareRocksdb(Path directory, boolean isSynced) throws RocksDBException {
    writing = new WriteOptions().setSync(isSynced);
    database = RocksDB.open(options, directory.toString());
  }

  @Override
  public void put(byte[] key, byte[] value) throws RocksDBException {
    database.put(writing, key, value);
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws RocksDBException {
    return database.get(key);
  }

  @Override
  public List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit) {
    List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
    try (RocksIterator cursor = database.newIterator()) {
      for (cursor.seek(from); cursor.isValid(); cursor.next()) {
        entries.add(Map.entry(cursor.key(), cursor.value()));
        if (entries.size() == limit) {
          break;
        }
      }
    }
    return entries;
  }

  @Override
  public void settle() throws RocksDBException {
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
      database.flush(flush);
    }
    while (database.getLongProperty("rocksdb.compaction-pending") > 0
        || database.getLongProperty("rocksdb.num-running-compactions") > 0) {
      // Pausing waits for the scheduled compactions, and continuing schedules the next ones.
      database.pauseBackgroundWork();
      database.continueBackgroundWork();
    }
  }

  @Override
  public void close() {
    try (cache; filter; options; writing) {
      database.close();
    }
  }
}
