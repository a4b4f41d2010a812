package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.model.Model;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

/// RocksDB's figures mean what those of our designs mean.
class RocksdbFiguresTest {
  private static final int KEYS = 2_000;
  private static final int VALUE_BYTES = 1_000;

  @TempDir
  private Path directory;

  private TestStore opened(EngineFactory factory, Map<String, String> options) {
    return new TestStore(new Design(factory, new TreeMap<>(options)), new RealMachine(directory)).open();
  }

  private static TestStore filled(TestStore store) {
    for (int i = 0; i < KEYS; i++) {
      store.write(List.of(new Edit.Put("k" + i, i + 1, VALUE_BYTES, 0)), Durability.BUFFERED, failure -> {});
    }
    store.drive(store.engine().flush());
    store.drive(store.engine().compactAll());
    return store;
  }

  private static LedgerSnapshot.Row readOnce(TestStore store) {
    for (int i = 0; i < KEYS; i++) {
      assertThat(store.get("k" + i, Model.NOTHING_EXPIRED, null).valueBytes()).isEqualTo(VALUE_BYTES);
    }
    return Objects.requireNonNull(store.engine().account()).ledger().row(IoPurpose.USER_READ);
  }

  /// All in one sorted run: a read looks into the memtable and one table (one index, one data block), and reads the block from its file.
  /// What the compaction before looked up is not in it.
  @Test
  void aReadOfOneRunWithoutACacheIsOneTableAndOneBlockFromAFile() {
    TestStore store = filled(opened(new RocksdbLeveledFactory(), Map.of("blockCacheBytes", "0")));
    LedgerSnapshot.Row row = readOnce(store);
    EngineMetrics metrics = store.engine().metrics();
    EngineMetrics.Reads reads = metrics.reads();
    assertThat(metrics.memory().cacheBytes()).isZero();
    double asked = reads.pointReads();
    assertThat(reads.sourcesConsulted() / asked).isCloseTo(2, within(0.02));
    assertThat(reads.blocksTouched() / asked).isCloseTo(2, within(0.02));
    assertThat(reads.cacheHits() / asked).isCloseTo(1, within(0.02));
    assertThat(row.readCalls() / asked).isCloseTo(1, within(0.02));
    assertThat(row.transferredBytes() / asked).isBetween(4_000.0, 6_000.0);
    store.close();
  }

  /// A value in a blob file is one more source, and its bytes are read.
  @Test
  void aBlobCounts() {
    TestStore store = filled(opened(new RocksdbBlobFactory(), Map.of()));
    LedgerSnapshot.Row row = readOnce(store);
    EngineMetrics.Reads reads = store.engine().metrics().reads();
    double asked = reads.pointReads();
    assertThat(reads.sourcesConsulted() / asked).isCloseTo(3, within(0.02));
    assertThat(reads.blocksTouched() / asked).isCloseTo(3, within(0.02));
    assertThat(row.readCalls() / asked).isBetween(1.0, 1.3);
    assertThat(row.transferredBytes() / asked).isBetween((double) VALUE_BYTES, VALUE_BYTES * 1.5);
    store.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "block_cache=8M", "filter_policy=ribbonfilter:10"})
  void theBlobsOfAVariantShareTheBlockCache(String extra) {
    TestStore store = filled(opened(new RocksdbLeveledFactory(),
        Map.of("changes", "enable_blob_files=true", "blockCacheBytes", "8m", "extra", extra)));
    long firstReads = readOnce(store).readCalls();

    assertThat(readOnce(store).readCalls() - firstReads).isLessThan(KEYS / 10);
    assertThat(store.engine().metrics().memory().cacheBytes()).isBetween(2_000_000L, 3_000_000L);
    store.close();
  }

  @Test
  void aFullCompactionCollectsAllBlobs() {
    TestStore store = opened(new RocksdbBlobFactory(), Map.of("memtableBytes", "128k"));
    for (int i = 0; i < KEYS * 3 / 2; i++) {
      int key = i < KEYS ? i : 2 * (i - KEYS);
      store.write(List.of(new Edit.Put("k" + key, i + 1, VALUE_BYTES, 0)), Durability.BUFFERED, failure -> {});
    }
    store.drive(store.engine().flush());
    store.drive(store.engine().compactAll());

    assertThat(store.engine().metrics().shape().getLast().bytes()).isLessThan(KEYS * VALUE_BYTES * 11L / 10);
    assertThat(Objects.requireNonNull(store.engine().account()).settings()).contains("age_cutoff=0.250000");
    store.close();
  }

  @Test
  void shapeAndSpaceFollowTheFilesAfterAnEarlierSample() throws IOException {
    TestStore store = opened(new RocksdbLeveledFactory(), Map.of("tableBytes", "128k"));
    assertThat(store.engine().metrics().shape()).isEmpty();
    filled(store);

    try (Stream<Path> files = Files.walk(directory)) {
      long tableBytes = files.filter(file -> file.toString().endsWith(".sst"))
          .mapToLong(file -> file.toFile().length()).sum();
      assertThat(store.engine().metrics().shape()).map(EngineMetrics.Level::bytes).containsExactly(tableBytes);
      assertThat(Objects.requireNonNull(store.engine().account()).ledger().space().live().allocatedBytes())
          .as("with the OPTIONS files").isBetween(tableBytes + 1, tableBytes + 32_000);
    }
    store.close();
  }

  /// The second sample falls into a compaction whose relocations RocksDB has not counted yet.
  @Test
  void compactionBytesNeverFallWhenRelocationsAreCountedLate() {
    AtomicLong most = new AtomicLong();

    assertThat(RocksdbFigures.compactionBytes(most, 100, 90)).isEqualTo(10);
    assertThat(RocksdbFigures.compactionBytes(most, 130, 90)).isEqualTo(40);
    assertThat(RocksdbFigures.compactionBytes(most, 200, 180)).isEqualTo(40);
    assertThat(RocksdbFigures.compactionBytes(most, 900, 810)).isEqualTo(90);
  }

  /// Whatever share of the reads is sampled at the moment of asking.
  @Test
  void countersNeverFall() {
    TestStore store = filled(opened(new RocksdbLeveledFactory(), Map.of()));
    long before = readOnce(store).readCalls();
    for (int i = 0; i < 200; i++) {
      store.get("k" + i % 3, Model.NOTHING_EXPIRED, null); // From the cache, so that no read of a file is added.
      long now = Objects.requireNonNull(store.engine().account()).ledger().row(IoPurpose.USER_READ).readCalls();
      assertThat(now).isGreaterThanOrEqualTo(before);
      before = now;
    }
    store.close();
  }

  /// RocksDB tells the end of successful flushes only: whoever waits for a failed one gets its failure.
  @Test
  void waitingAfterAFailedFlushEndsWithItsFailure() throws IOException {
    TestStore store = opened(new RocksdbLeveledFactory(), Map.of());
    store.write(List.of(new Edit.Put("k", 1, VALUE_BYTES, 0)), Durability.BUFFERED, failure -> {});
    Files.move(directory.resolve("own"), directory.resolve("gone"));
    assertThatThrownBy(() -> store.drive(store.engine().flush())).hasMessageContaining("RocksDB failed to flush");
    assertThatThrownBy(() -> store.drive(store.engine().settle()))
        .hasMessageContainingAll("RocksDB failed to continue its background work", "No such file");
    store.close();
  }
}
