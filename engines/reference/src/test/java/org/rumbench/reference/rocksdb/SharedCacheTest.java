package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.system.Backend;

class SharedCacheTest {
  private static final long BUDGET_BYTES = 4 << 20;
  private static final int RECORDS = 8_000;

  @TempDir private Path directory;

  private RealStore open(EngineFactory factory, Map<String, String> changes, String name) {
    TreeMap<String, String> options = new TreeMap<>(factory.optionsForBudget(BUDGET_BYTES));
    options.putAll(changes);
    return RealStore.open(new Design(factory, options), Backend.CHANNEL, directory.resolve(name));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCacheGetsWhatTheMemtablesLeave(boolean hasBlobs) throws Exception {
    try (RealStore store = open(hasBlobs ? new RocksdbBlobFactory() : new RocksdbLeveledFactory(), Map.of(), "a")) {
      put(store, RECORDS);
      store.drive(store.engine().flush());
      store.drive(store.engine().settle());
      for (int index = 0; index < RECORDS; index++) {
        store.reader().get("key" + index, 0, null);
      }
      EngineMetrics.Memory reading = store.engine().metrics().memory();
      put(store, 700);
      EngineMetrics.Memory writing = store.engine().metrics().memory();

      assertThat(reading.cacheBytes()).isGreaterThan(BUDGET_BYTES * 85 / 100);
      assertThat(writing.memtableBytes()).isGreaterThan(700_000);
      assertThat(writing.cacheBytes()).isLessThan(reading.cacheBytes() - 400_000);
      assertThat(List.of(reading, writing)).allMatch(memory -> memory.totalBytes() <= BUDGET_BYTES);
    }
  }

  private static void put(RealStore store, int count) throws Exception {
    for (int index = 0; index < count; index++) {
      Edit put = new Edit.Put("key" + index, index + 1, 1_000, 0);
      store.write(List.of(put), Durability.BUFFERED, _ -> {});
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "filter_policy=ribbonfilter:7;index_type=kTwoLevelIndexSearch;partition_filters=true",
      "filter_policy=nullptr;block_size=16K;db_write_buffer_size=2M;compression_opts.level=5"})
  void itChangesNoOtherOption(String extra) {
    assertThat(optionsFile(extra, "true")).contains("kAll").isEqualTo(optionsFile(extra, "false"));
  }

  private String optionsFile(String extra, String isShared) {
    Map<String, String> changes = Map.of("extra", extra, "sharedCache", isShared);
    try (RealStore store = open(new RocksdbLeveledFactory(), changes, isShared)) {
      return Objects.requireNonNull(store.engine().account()).settings();
    }
  }
}
