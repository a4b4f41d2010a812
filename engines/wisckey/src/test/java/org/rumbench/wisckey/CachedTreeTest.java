package org.rumbench.wisckey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;

/// Flushes and compactions leave the tree in the block cache while it fits there.
final class CachedTreeTest {
  private static final int KEYS = 300;

  private static Store overwritten(Store store, int passes) {
    store.open();
    for (int version = 1; version <= passes * KEYS; version++) {
      store.put("key" + (version * 7 + version / KEYS) % KEYS, version);
    }
    store.join(store.engine().flush());
    store.join(store.engine().settle());
    return store;
  }

  private static long fileReads(Store store, IoPurpose purpose) {
    return store.storage().ledger().snapshot().row(purpose).readCalls();
  }

  @ParameterizedTest
  @CsvSource({"block, none", "two-level, none", "hash, lz4"})
  void neitherGetsNorGcReadATreeThatFits(String index, String compression) {
    Store store = overwritten(new Store(1).with("blockCacheBytes", "512k").with("index", index)
        .with("compression", compression), 6);
    long separated = 0;
    for (int key = 0; key < KEYS; key++) {
      String found = store.get("key" + key);
      separated += Long.parseLong(found.substring(found.indexOf('=') + 1)) % 5 == 0 ? 0 : 1;
    }

    assertThat(store.collections()).isPositive();
    assertThat(fileReads(store, IoPurpose.COLLECTION_LOOKUP)).isZero();
    assertThat(fileReads(store, IoPurpose.USER_READ)).isEqualTo(separated);
    store.close();
  }

  /// Method: a reopened store caches just the blocks that gets need, which are nearly all of its tree.
  @ParameterizedTest
  @CsvSource({"block", "two-level"})
  void theCacheKeepsNoBlockOfAReplacedTable(String index) {
    Store store = overwritten(new Store(1).with("blockCacheBytes", "512k").with("index", index), 6);
    long cachedBytes = store.engine().metrics().memory().cacheBytes();
    store.close();
    store.open();
    for (int key = 0; key < KEYS; key++) {
      store.get("key" + key);
    }

    assertThat(cachedBytes).isPositive().isLessThan(2 * store.engine().metrics().memory().cacheBytes());
    store.close();
  }

  @Test
  void aTreeThatDoesNotFitIsCachedOnlyByReads() {
    Store store = new Store(1).with("blockCacheBytes", "16k").open();
    for (int version = 1; version <= 10 * KEYS; version++) {
      store.put("key" + version * 7 % (10 * KEYS), version);
    }
    store.join(store.engine().settle());
    EngineMetrics metrics = store.engine().metrics();

    assertThat(metrics.work().compactions()).isPositive();
    assertThat(metrics.memory().cacheBytes()).isLessThan(4096);
    store.close();
  }

  /// Method: the same operations without a cache, with one that the tree outgrows, and with one that holds it.
  @Test
  void theCacheChangesNoAnswerAndNoByteWritten() {
    Seeds.of(20).forEach(seed -> {
      Outcome uncached = outcome(seed, "0");

      assertThat(outcome(seed, "16k")).as("seed %d", seed).isEqualTo(uncached);
      assertThat(outcome(seed, "512k")).as("seed %d", seed).isEqualTo(uncached);
    });
  }

  /// @param appendedBytes by purpose, which includes the files that were deleted again
  /// @param files         the content of each file at the end
  private record Outcome(List<String> answers, List<Long> appendedBytes, Map<String, UnsafeBuffer> files) {}

  private static Outcome outcome(long seed, String cacheBytes) {
    RandomStream random = new RandomStream(seed);
    Store store = new Store(seed).with("blockCacheBytes", cacheBytes)
        .with("index", List.of("block", "two-level", "hash").get(random.nextInt(3)))
        .with("compression", List.of("none", "lz4").get(random.nextInt(2)))
        .with("relocateInCompaction", List.of("false", "true").get(random.nextInt(2))).open();
    List<String> answers = new ArrayList<>();
    for (int version = 1; version <= 5 * KEYS; version++) {
      String key = "key" + random.nextInt(KEYS);
      switch (random.nextInt(10)) {
        case 0 -> store.delete(key, version);
        case 1, 2 -> answers.add(store.get(key));
        case 3 -> answers.addAll(store.scan(key, key + "5", null));
        default -> store.put(key, version);
      }
      store.run(random.nextInt(4));
    }
    store.join(store.engine().settle());
    answers.addAll(store.scan(null, null, null));
    assertThat(store.collections()).isPositive();
    Outcome outcome = new Outcome(answers,
        store.storage().ledger().snapshot().rows().stream().map(row -> row.appendedBytes()).toList(), files(store));
    store.close();
    return outcome;
  }

  private static Map<String, UnsafeBuffer> files(Store store) {
    Map<String, UnsafeBuffer> files = new TreeMap<>();
    for (String name : store.storage().list()) {
      StorageFile file = store.storage().open(name, IoPurpose.HARNESS);
      UnsafeBuffer content = new UnsafeBuffer(new byte[(int) file.lengthBytes()]);
      file.read(0, content, 0, content.capacity(), IoPurpose.HARNESS);
      file.release();
      files.put(name, content);
    }
    return files;
  }
}
