package org.rumbench.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.library.LmdbFactory;
import org.rumbench.reference.library.NativeFactory;
import org.rumbench.reference.rocksdb.RocksdbLeveledFactory;
import org.rumbench.reference.sqlite.SqliteFactory;
import org.rumbench.reference.system.SyncedVersionFile;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFullException;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

/// An external replica with damaged files refuses to open or reports itself failed.
class DamagedReplicaTest {
  private static final int KEYS = 300;
  private static final EngineFactory ROCKSDB = new RocksdbLeveledFactory();

  @TempDir
  private Path root;

  private TestStore open(String name, EngineFactory factory, Map<String, String> options) {
    return new TestStore(new Design(factory.forReplica(), new TreeMap<>(options)), new RealMachine(root.resolve(name)))
        .open();
  }

  private static TestStore filled(TestStore store) {
    for (int i = 1; i < KEYS; i++) {
      store.write(List.of(new Edit.Put("k" + (1000 + i), i, 200, 0)), Durability.BUFFERED, _ -> {});
    }
    StoreFiles.writeSynced(store, new Edit.Put("last", KEYS, 200, 0));
    return store;
  }

  /// Without the synced version, as under buffered writes, only RocksDB can notice.
  @ParameterizedTest
  @ValueSource(strings = {"-", "wal_recovery_mode=kSkipAnyCorruptedRecords", "paranoid_checks=false"})
  void aFlippedBitInRocksdbsWalStopsTheOpening(String extra) throws IOException {
    filled(open("store", ROCKSDB, Map.of("extra", extra))).close();
    Files.delete(root.resolve("store").resolve(SyncedVersionFile.NAME));
    StoreFiles.flipBitInTheMiddle(StoreFiles.largest(root.resolve("store"), ".log"));

    assertThatThrownBy(() -> open("store", ROCKSDB, Map.of("extra", extra))).isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {".log", "-wal"})
  void aMissingWalStopsTheOpening(String ending) throws IOException {
    assumeTrue(ending.equals(".log") || System.getProperty("os.name").equals("Linux"), "SQLite needs Linux");
    EngineFactory factory = ending.equals(".log") ? ROCKSDB : new SqliteFactory();
    TestStore store = filled(open("store", factory, Map.of()));
    StoreFiles.copy(root.resolve("store"), root.resolve("killed"));
    store.close();
    Files.delete(StoreFiles.largest(root.resolve("killed"), ending));

    assertThatThrownBy(() -> open("killed", factory, Map.of())).hasMessageContaining("has lost");
  }

  @Test
  void aBadBlockAfterAKillOpensAsFailedAndServesTheOtherKeys() throws IOException {
    TestStore store = filled(open("store", ROCKSDB, Map.of()));
    store.drive(store.engine().flush());
    StoreFiles.copy(root.resolve("store"), root.resolve("killed"));
    store.close();
    StoreFiles.flipBitInTheMiddle(StoreFiles.largest(root.resolve("killed"), ".sst"));

    TestStore failed = open("killed", ROCKSDB, Map.of());

    assertThat(failed.engine().failure()).isInstanceOf(CorruptionException.class);
    assertThat(failed.engine().highestVersion()).isEqualTo(KEYS);
    assertThat(failed.get("last", 0, null).version()).isEqualTo(KEYS);
    assertThatThrownBy(() -> failed.get("k1150", 0, null)).isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> filled(failed)).isInstanceOf(CorruptionException.class);
    failed.close();
  }

  @Test
  void aCompactionThatMeetsABadBlockIsTheFailureAndMetricsGoOn() throws IOException {
    TestStore store = filled(open("store", ROCKSDB, Map.of()));
    store.drive(store.engine().flush());
    store.close();
    StoreFiles.flipBitInTheMiddle(StoreFiles.largest(root.resolve("store"), ".sst"));
    TestStore damaged = open("store", ROCKSDB, Map.of("l0CompactionTrigger", "1"));

    damaged.write(List.of(new Edit.Put("k1001", 900, 9, 0), new Edit.Put("z", 901, 9, 0)), Durability.BUFFERED, _ -> {});
    damaged.engine().flush();

    assertThat(damaged.runUntil(() -> damaged.engine().failure() != null)).isTrue();
    assertThat(damaged.engine().failure()).isInstanceOf(CorruptionException.class);
    assertThat(damaged.engine().metrics().shape()).isNotEmpty();
    damaged.close();
  }

  /// As RocksDB after a full disk at a WAL write: the next calls fail with another error.
  @Test
  void aFullDiskStaysTheCauseOfLaterFailures() {
    Path library = LmdbFactory.build("full", "int rumbench_close(void *opened) {", """
        static int is_full;
        int unused_write(void *, const rumbench_record *, size_t);
        int rumbench_sync(void *opened) { return is_full ? 5 : 0; }
        int rumbench_close(void *opened) { return is_full ? 5 : 0; }
        int rumbench_write(void *opened, const rumbench_record *records, size_t count) {
          is_full |= records->key_bytes == 4;
          return is_full ? RUMBENCH_FULL : unused_write(opened, records, count);
        }
        #define rumbench_sync unused_sync
        #define rumbench_write unused_write
        int unused_close(void *opened) {""");
    TestStore store = open("store", new NativeFactory(), Map.of("library", library.toString()));

    assertThatThrownBy(() -> StoreFiles.writeSynced(store, new Edit.Put("full", 1, 9, 0)))
        .isInstanceOf(StorageFullException.class);
    assertThatThrownBy(() -> store.drive(store.engine().flush())).hasMessageContaining("status 5");

    assertThat(store.engine().failure()).isInstanceOf(StorageFullException.class);
    store.close();
  }

  @Test
  void theSyncedVersionKeepsItsFormatAndEveryFlippedBitIsFound() throws IOException {
    byte[] golden = HexFormat.of().parseHex("8bae341c010000002c01000000000000");
    Path file = Files.write(root.resolve(SyncedVersionFile.NAME), golden);
    assertThat(SyncedVersionFile.read(root.toString())).hasValue(KEYS);

    for (int bit = 0; bit < Byte.SIZE * golden.length; bit++) {
      byte[] damaged = golden.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file, damaged);
      assertThatThrownBy(() -> SyncedVersionFile.read(root.toString())).isInstanceOf(CorruptionException.class);
    }
  }
}
