package org.rumbench.reference.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

class OptionsTextTest {
  private static final Path DB_BENCH = Path.of("src/test/resources/options/db_bench-7.8.3");

  @TempDir
  private Path directory;

  private String settingsWith(Map<String, String> options) {
    Design design = new Design(new RocksdbLeveledFactory(), new TreeMap<>(options));
    try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory.resolve("store"))) {
      return Objects.requireNonNull(store.engine().account()).settings();
    }
  }

  @Test
  void aFileOfDbBenchRunsWithoutItsPaths() throws IOException {
    Path theirs = directory.resolve("theirs");
    Path file = Files.writeString(directory.resolve("OPTIONS-000007"),
        Files.readString(DB_BENCH).replace("/var/lib/theirs", theirs.toString()).replace("\n", "\r\n"), UTF_16);
    assertThat(settingsWith(Map.of("optionsFile", file.toString(), "blockCacheBytes", "256m")))
        .contains("  write_buffer_size=67108864", "LRUCache, 268435456 B", "# optionsFile OPTIONS-000007 sha256:")
        .doesNotContain(theirs.toString());
    assertThat(theirs).doesNotExist();
  }

  @Test
  void extraOptionsGoToTheirSections() {
    assertThat(settingsWith(Map.of("extra", "filter_policy=ribbonfilter:10;prefix_extractor=fixed:4;max_subcompactions=3; write_buffer_size=5M;"
        + "block_based_table_factory={block_size=8192};compaction_options_universal={size_ratio=7}")))
        .contains("  max_subcompactions=3", "  write_buffer_size=5242880", "  block_size=8192", "size_ratio=7;");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "wal_dir=/tmp | Rumbench chooses",
      "no_such_option=1 | no OPTIONS file",
      "best_efforts_recovery=true | replay the WAL",
      "wal_compression=kZSTD | before compression",
      "use_direct_reads=false | directReads",
      "filter_policy=ribbonfiltr:10 | cannot create",
      "memtable_factory=vectr | cannot create",
      "write_buffer_size=many | RocksDB refuses",
      "comparator=rocksdb.ReverseBytewiseComparator | byte order",
      "manual_wal_flush=true | kill -9",
      "compaction_style=kCompactionStyleFIFO | keep all data",
      "compaction_style=kCompactionStyleUniversal | rocksdb-universal",
      "a={b=1 | braces"})
  void optionsThatWouldMisleadAreRefused(String extra, String reason) {
    assertThatThrownBy(() -> settingsWith(Map.of("extra", extra)))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason);
  }

  @Test
  void aDamagedFileIsRefusedOrReadsBackTheSameWithoutPaths() throws IOException {
    String file = Files.readString(DB_BENCH);
    Seeds.of(300).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      StringBuilder damaged = new StringBuilder(file);
      for (int edits = random.nextInt(1, 8); edits > 0; edits--) {
        int at = random.nextInt(damaged.length() - 3);
        damaged.replace(at, at + random.nextInt(3), String.valueOf("[]{}=;#\" \tx\n".charAt(random.nextInt(12))));
      }
      String text;
      try {
        text = OptionsText.parse(damaged.toString(), "default").toString();
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal.getMessage()).as("seed %d", seed).contains("optionsFile").hasLineCount(1);
        return;
      }
      assertThat(OptionsText.parse(text, "default")).as("seed %d", seed).hasToString(text);
      assertThat(text).as("seed %d", seed).doesNotContain("  wal_dir=");
    });
  }

  @Test
  void anOptionStringReadsBackAsItWasBuilt() {
    Seeds.of(300).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      Map<String, String> options = IntStream.range(0, random.nextInt(6)).boxed().collect(Collectors.toMap(
          i -> "option_" + i, i -> List.of("1", "64M", "{a=1;b={c=2;};}", "x:y").get(random.nextInt(4))));
      String text = options.entrySet().stream().map(each -> each.getKey() + " ".repeat(random.nextInt(2)) + "=" + each.getValue())
          .collect(Collectors.joining(random.nextInt(2) == 0 ? ";" : " ; "));
      assertThat(OptionsText.parseString(text)).as("seed %d", seed).isEqualTo(options);
    });
  }
}
