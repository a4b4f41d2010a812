package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

class RocksdbDefaultsTest {
  private static final String PREFIX = "# departure\t";

  @TempDir
  private Path directory;

  static Stream<EngineFactory> designs() {
    return Stream.of(new RocksdbLeveledFactory(), new RocksdbUniversalFactory(), new RocksdbBlobFactory());
  }

  private List<String> departures(EngineFactory factory, Map<String, String> options) {
    TestStore store = new TestStore(new Design(factory, new TreeMap<>(options)), new RealMachine(directory)).open();
    String settings = Objects.requireNonNull(store.engine().account()).settings();
    store.close();
    assertThat(settings).contains("[DBOptions]");
    return settings.lines().filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()).replace("\t", " | ")).toList();
  }

  @ParameterizedTest
  @MethodSource("designs")
  void keepsRocksdbsChecksumAndListsWhatTheAdapterSets(EngineFactory factory) {
    assertThat(departures(factory, Map.of()))
        .noneMatch(line -> line.startsWith("checksum "))
        .contains("write_buffer_size | 2097152 | 67108864", "filter_policy | bloomfilter:10:false | nullptr",
            "block_cache | AutoHyperClockCache, 16777216 B | AutoHyperClockCache, 33554432 B",
            "statistics | EXCEPT_DETAILED_TIMERS | none", "listeners | 1 | 0",
            "info_log_level | WARN_LEVEL | INFO_LEVEL");
  }

  @Test
  void followsTheGivenOptionsIntoNestedOnes() {
    assertThat(departures(new RocksdbUniversalFactory(),
        Map.of("checksum", "crc32c", "memtableBytes", "64m", "minMergeWidth", "16", "blockCacheBytes", "0")))
        .contains("checksum | kCRC32c | kXXH3", "compaction_options_universal.min_merge_width | 16 | 2",
            "block_cache | none | AutoHyperClockCache, 33554432 B")
        .noneMatch(line -> line.startsWith("write_buffer_size ") || line.contains("size_ratio"));
  }
}
