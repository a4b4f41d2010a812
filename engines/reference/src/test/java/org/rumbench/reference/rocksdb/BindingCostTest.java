package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// What of a get is the Java binding and not RocksDB. Prints it, for whoever compares a design in Java with RocksDB:
/// `mvn -pl engines/reference -am test -Dtest=BindingCostTest -Dsurefire.failIfNoSpecifiedTests=false`.
class BindingCostTest {
  private static final int CALLS = 100_000;
  private static final int ROUNDS = 4;

  @TempDir
  private Path directory;

  @Test
  @Tag("deep")
  void anEmptyCallIsASmallPartOfAGet() throws RocksDBException {
    RocksDB.loadLibrary();
    try (Options options = new Options().setCreateIfMissing(true);
        ReadOptions reading = new ReadOptions();
        RocksDB database = RocksDB.open(options, directory.toString())) {
      ByteBuffer key = ByteBuffer.allocateDirect(16);
      ByteBuffer value = ByteBuffer.allocateDirect(1_000);
      double absent = nanos(() -> get(database, reading, key.clear(), value.clear()));
      for (long i = 0; i < CALLS; i++) {
        database.put(ByteBuffer.allocate(16).putLong(i * 0x9E3779B97F4A7C15L).array(), new byte[100]);
      }
      long[] next = new long[1];
      double found = nanos(() -> {
        key.clear().putLong(0, next[0]++ % CALLS * 0x9E3779B97F4A7C15L);
        return get(database, reading, key, value.clear());
      });
      double empty = nanos(database::getLatestSequenceNumber);
      System.out.printf(
          Locale.ROOT, "RocksDB's binding: empty call %.0f ns, get in an empty database %.0f ns, get of one of %,d records "
              + "of 100 B %.0f ns%n", empty, absent, CALLS, found);
      assertThat(empty).isLessThan(found);
    }
  }

  private static long get(RocksDB database, ReadOptions reading, ByteBuffer key, ByteBuffer value) {
    try {
      return database.get(reading, key, value);
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The quickest round: the others were disturbed.
  private static double nanos(LongSupplier call) {
    double best = Double.MAX_VALUE;
    long sum = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long start = System.nanoTime();
      for (int i = 0; i < CALLS; i++) {
        sum += call.getAsLong();
      }
      best = Math.min(best, (System.nanoTime() - start) / (double) CALLS);
    }
    assertThat(sum).isNotEqualTo(Long.MIN_VALUE);
    return best;
  }
}
