package org.rumbench.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.reference.mvstore.MvstoreFactory;
import org.rumbench.reference.rocksdb.RocksdbLeveledFactory;
import org.rumbench.reference.sqlite.SqliteFactory;
import org.rumbench.reference.system.SyncedVersionFile;
import org.rumbench.testkit.system.KeptStore;

/// Stores of outside engines that earlier builds left open whole, whatever version of the engine reads them.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class KeptStoreTest {
  @TempDir
  private Path directory;

  @Test
  void rocksdb() {
    assertThat(KeptStore.read(new RocksdbLeveledFactory(), "rocksdb-leveled", directory))
        .isEqualTo(new KeptStore(3_000, 344_211_853L));
  }

  /// Of 300 keys every third was deleted, and is a tombstone.
  @Test
  void rocksdbAsAReplica() {
    assertThat(KeptStore.read(new RocksdbLeveledFactory().forReplica(), "rocksdb-leveled-replica", directory))
        .isEqualTo(new KeptStore(200, 2_990_733_950L));
  }

  /// Killed after 300 puts, the last of them synced.
  @Test
  void rocksdbAsAReplicaWithItsSyncedVersion() {
    assertThat(KeptStore.read(new RocksdbLeveledFactory().forReplica(), "rocksdb-leveled-synced", directory))
        .isEqualTo(new KeptStore(300, 2_854_138_931L));
    assertThat(SyncedVersionFile.read(directory.toString())).hasValue(300);
  }

  @Test
  void sqlite() {
    assertThat(KeptStore.read(new SqliteFactory(), "sqlite", directory))
        .isEqualTo(new KeptStore(3_000, 3_814_001_964L));
  }

  @Test
  void mvstore() {
    assertThat(KeptStore.read(new MvstoreFactory(), "mvstore", directory)).isEqualTo(new KeptStore(300, 2_997_823_169L));
  }
}
