package org.example.library;

import module java.base;
import com.sleepycat.bind.ByteArrayBinding;
import com.sleepycat.collections.StoredSortedMap;
import com.sleepycat.je.*;
import org.rumbench.reference.library.OrderedLibrary;

public final class BerkeleyDb extends OrderedLibrary<Database> {
  private static final ByteArrayBinding BYTES = new ByteArrayBinding();
  public BerkeleyDb() { super("berkeley-db"); }

  public Database open(Path directory, long budgetBytes, Properties options) {
    options.putIfAbsent("je.log.fileMax", Long.toString(Math.clamp(budgetBytes / 4, 1 << 20, 64 << 20)));
    options.putIfAbsent("je.checkpointer.bytesInterval", Long.toString(budgetBytes));
    var config = new EnvironmentConfig(options).setAllowCreate(true).setTransactional(true);
    config.setLockTimeout(0, TimeUnit.SECONDS).setCacheSize(budgetBytes).setDurability(Durability.COMMIT_WRITE_NO_SYNC);
    var table = new DatabaseConfig().setAllowCreate(true).setTransactional(true);
    return new Environment(directory.toFile(), config).openDatabase(null, "records", table);
  }

  public byte[] get(Database db, byte[] key) { return map(db).get(key); }
  public void put(Database db, byte[] k, byte[] v) { db.put(null, new DatabaseEntry(k), new DatabaseEntry(v)); }
  public void delete(Database db, byte[] key) { db.delete(null, new DatabaseEntry(key)); }
  public void sync(Database db) { db.getEnvironment().flushLog(true); }
  public Iterable<Map.Entry<byte[], byte[]>> scan(Database db, byte[] from) { return map(db).tailMap(from).entrySet(); }
  public void awaitCompaction(Database db) { db.getEnvironment().cleanLog(); }
  public void close(Database db) { try (Environment _ = db.getEnvironment()) { db.close(); } }
  private static SortedMap<byte[], byte[]> map(Database db) { return new StoredSortedMap<>(db, BYTES, BYTES, false); }
}
