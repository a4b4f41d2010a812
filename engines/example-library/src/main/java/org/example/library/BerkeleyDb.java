package org.example.library;

import com.sleepycat.bind.ByteArrayBinding;
import com.sleepycat.collections.StoredSortedMap;
import com.sleepycat.je.Database;
import com.sleepycat.je.DatabaseConfig;
import com.sleepycat.je.DatabaseEntry;
import com.sleepycat.je.Durability;
import com.sleepycat.je.Environment;
import com.sleepycat.je.EnvironmentConfig;
import com.sleepycat.je.LockMode;
import com.sleepycat.je.OperationStatus;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.rumbench.reference.library.OrderedLibrary;

/// Berkeley DB Java Edition, a B-tree in an append-only log, as the design `berkeley-db`.
///
/// An open store is one [Database] in an [Environment] of its own. Calls that pass `null` as their transaction commit
/// by themselves.
public final class BerkeleyDb extends OrderedLibrary<Database> {
  private static final long MIN_LOG_FILE_BYTES = 1 << 20;
  private static final long MAX_LOG_FILE_BYTES = 64 << 20;

  public BerkeleyDb() {
    super("berkeley-db");
  }

  /// `options` are Berkeley DB's own, as in `--set engine.berkeley-db.options=je.cleaner.minUtilization=70`.
  @Override
  protected Database open(Path directory, long budgetBytes, Properties options) {
    addDefaults(options, budgetBytes);
    EnvironmentConfig config = new EnvironmentConfig(options);
    config.setAllowCreate(true);
    config.setTransactional(true);
    config.setCacheSize(budgetBytes);
    // A put must survive kill -9, so each commit reaches the operating system. Only sync() waits for the disk.
    config.setDurability(Durability.COMMIT_WRITE_NO_SYNC);
    // Without a timeout, a get that meets a put on a busy machine waits instead of failing.
    config.setLockTimeout(0, TimeUnit.SECONDS);

    Environment environment = new Environment(directory.toFile(), config);
    return environment.openDatabase(null, "records", new DatabaseConfig().setAllowCreate(true).setTransactional(true));
  }

  private static void addDefaults(Properties options, long budgetBytes) {
    // The cleaner deletes only whole log files, and only after a checkpoint, so both must suit the size of the store.
    long logFileBytes = Math.clamp(budgetBytes / 4, MIN_LOG_FILE_BYTES, MAX_LOG_FILE_BYTES);
    options.putIfAbsent(EnvironmentConfig.LOG_FILE_MAX, Long.toString(logFileBytes));
    options.putIfAbsent(EnvironmentConfig.CHECKPOINTER_BYTES_INTERVAL, Long.toString(budgetBytes));
    // By default it refuses to write unless 5 GiB of the file system stay free.
    options.putIfAbsent(EnvironmentConfig.FREE_DISK, "0");
  }

  @Override
  protected byte[] get(Database database, byte[] key) {
    DatabaseEntry value = new DatabaseEntry();
    OperationStatus status = database.get(null, new DatabaseEntry(key), value, LockMode.DEFAULT);
    return status == OperationStatus.SUCCESS ? value.getData() : null;
  }

  @Override
  protected void put(Database database, byte[] key, byte[] value) {
    database.put(null, new DatabaseEntry(key), new DatabaseEntry(value));
  }

  @Override
  protected void delete(Database database, byte[] key) {
    database.delete(null, new DatabaseEntry(key));
  }

  @Override
  protected void sync(Database database) {
    database.getEnvironment().flushLog(/* fsync= */ true);
  }

  /// The iterator of this read-only view holds no cursor between its calls, so it blocks no put and needs no closing.
  @Override
  protected Iterable<Map.Entry<byte[], byte[]>> scan(Database database, byte[] from) {
    ByteArrayBinding bytes = new ByteArrayBinding();
    SortedMap<byte[], byte[]> records = new StoredSortedMap<>(database, bytes, bytes, /* writeAllowed= */ false);
    return records.tailMap(from).entrySet();
  }

  /// The log cleaner is Berkeley DB's compaction.
  @Override
  protected void awaitCompaction(Database database) {
    database.getEnvironment().cleanLog();
  }

  @Override
  protected void close(Database database) {
    try (Environment _ = database.getEnvironment()) {
      database.close();
    }
  }
}
