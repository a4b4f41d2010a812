package org.rumbench.reference.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

/// A user's option applies as written, is skipped with a notice, or is refused with its place.
@Tag("deep")
class UserOptionsTest {
  private static final Path DB_BENCH = Path.of("src/test/resources/options/db_bench-7.8.3");
  private static final String FAMILY = "[CFOptions \"default\"]\n";

  @TempDir
  private Path directory;

  private String settingsWith(Map<String, String> options) {
    return settingsWith(new RocksdbLeveledFactory(), options);
  }

  private String settingsWith(EngineFactory factory, Map<String, String> options) {
    Design design = new Design(factory, new TreeMap<>(options));
    try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory.resolve("store"))) {
      return Objects.requireNonNull(store.engine().account()).settings();
    }
  }

  private static EffectiveOptions effective(EngineFactory design, Map<String, String> options) {
    return design.effectiveOptions(EngineOptions.of(design.options(), options));
  }

  private Map<String, String> file(String text) throws IOException {
    return Map.of("optionsFile", Files.writeString(directory.resolve("OPTIONS"), text).toString());
  }

  @Test
  void aFileOfDbBenchRunsWithoutItsPaths() throws IOException {
    Path theirs = directory.resolve("theirs");
    Path file = Files.writeString(directory.resolve("OPTIONS-000007"),
        Files.readString(DB_BENCH).replace("/var/lib/theirs", theirs.toString()).replace("\n", "\r\n"), UTF_16);
    assertThat(settingsWith(Map.of("optionsFile", file.toString(), "blockCacheBytes", "256m")))
        .contains("  write_buffer_size=67108864", "Cache, 268435456 B", "# optionsFile OPTIONS-000007 sha256:")
        .doesNotContain(theirs.toString());
    assertThat(theirs).doesNotExist();
  }

  @Test
  void extraOptionsGoToTheirSections() {
    assertThat(settingsWith(Map.of("extra", "filter_policy=ribbonfilter:10;prefix_extractor=fixed:4;"
        + "max_subcompactions=3; write_buffer_size=5M;block_based_table_factory={block_size=8192};"
        + "compaction_options_universal={size_ratio=7};"
        + "compaction_options_universal.min_merge_width=3;memtable=vector;allow_concurrent_memtable_write=0")))
        .contains("  max_subcompactions=3", "  write_buffer_size=5242880", "  block_size=8192", "size_ratio=7;",
            "min_merge_width=3;", "VectorRepFactory", "LRUCache, 16777216 B");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      rate_limiter_bytes_per_sec=0 | [DBOptions]
      prefix_extractor=capped:8;memtable=prefix_hash:1000;allow_concurrent_memtable_write=false | HashSkipListRepFactory
      compression_opts=-14:6:0;compression_opts.max_dict_bytes=16K | level=6;
      compression_opts.max_dict_bytes=16K;compression_opts=-14:6:0 | max_dict_bytes=16384;
      block_cache=1M | LRUCache, 1048576 B
      """)
  void optionStringsOfOtherProgramsRun(String extra, String expected) {
    assertThat(settingsWith(Map.of("extra", extra, "blockCacheBytes", "0", "compression", "snappy")))
        .contains(expected, "compression=kSnappyCompression");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      [TableOptions/BlockBasedTable]~filter_policy=bloomfilter          | filter_policy=bloomfilter:10:false
      [TableOptions/BlockBasedTable]~filter_policy=rocksdb.RibbonFilter | id=ribbonfilter:10:0
      max_bytes_for_level_multiplier_additional=1:{2}:{1}:{1}:{1}:{1}:{1} | multiplier_additional=1:2:1:1:1:1:1
      memtable_prefix_bloom_size_ratio=0,150000                         | memtable_prefix_bloom_size_ratio=0.150000
      ttl=77~[DBOptions]~rate_limiter=nullptr                           | ttl=77
      """)
  void linesAsOtherVersionsAndBindingsWriteThemRun(String lines, String expected) throws IOException {
    assertThat(settingsWith(file(FAMILY + lines.replace('~', '\n')))).contains(expected);
  }

  @Test
  void aFileKeepsRocksdbsDefaultCacheAndItsFilter() throws IOException {
    assertThat(settingsWith(
        file(FAMILY + "[TableOptions/BlockBasedTable]\nfilter_policy=bloomfilter:7.5\nblock_size=8K")))
        .contains("AutoHyperClockCache, 16777216 B", "  filter_policy=bloomfilter:7.5:false", "  block_size=8192");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "wal_dir=/tmp | Rumbench chooses",
      "no_such_option=1 | no OPTIONS file",
      "compaction_options_universal={no_such_member=1} | compaction_options_universal.no_such_member",
      "best_efforts_recovery=true | replay the WAL",
      "wal_compression=kZSTD | before compression",
      "enable_blob_direct_write=true | neither counts nor recovers",
      "use_direct_reads=false | directReads",
      "filter_policy=ribbonfiltr:10 | cannot create",
      "memtable_factory=vectr | cannot create",
      "compression=lz4 | has 'compression=lz4', which RocksDB refuses",
      "write_buffer_size=many | write digits",
      "write_buffer_size=4,194,304 | write digits",
      "target_file_size_base=4*1024*1024 | write digits",
      "max_compaction_bytes=1e9 | write digits",
      "compaction_options_universal={size_ratio=5%} | write digits",
      "block_cache={capacity=1 Gigabyte} | write digits",
      "max_bytes_for_level_multiplier=2,5 | not a number",
      "ttl=30d | no units of time",
      "periodic_compaction_seconds=10m | no units of time",
      "compression_opts=-14:2x:0 | list of numbers",
      "paranoid_checks=yes | true or false",
      "comparator=rocksdb.ReverseBytewiseComparator | byte order",
      "manual_wal_flush=true | kill -9",
      "compaction_style=kCompactionStyleFIFO | keep all data",
      "compaction_style=kCompactionStyleUniversal | rocksdb-universal",
      "a={b=1 | braces",
      "a={{{{{{{{{}}}}}}}}} | 8 deep"})
  void thePlanRefusesOptionsThatWouldMislead(String extra, String reason) {
    assertThatThrownBy(() -> effective(new RocksdbLeveledFactory(), Map.of("extra", extra)))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason).hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "ttl=5~[CFOptions \"default\"] | line 1 of optionsFile has 'ttl=5', before the first section",
      "[CFOptions \"default\"]~[Tables] | line 2 of optionsFile is the unknown section",
      "[CFOptions \"default\"]~ttl=5~ttl=6 | line 3 of optionsFile has 'ttl=6', but line 2",
      "[CFOptions \"default\"]~~write_bufer_size=5 | line 3 of optionsFile has 'write_bufer_size=5'",
      "[CFOptions \"default\"]~ttl=5;num_levels=3 | more than one value",
      "[CFOptions \"default\"]~compression=zip | line 2 of optionsFile has 'compression=zip', which RocksDB refuses",
      "[CFOptions \"default\"]~[TableOptions/PlainTable \"default\"] | only BlockBasedTable",
      "[CFOptions \"default\"]~[TableOptions/BlockBasedTable \"defualt\"] | table options for 'defualt'",
      "2026/01/01-00:00:00.000000 1 RocksDB version: 9.8.4 | is a LOG"})
  void aBadLineIsNamed(String lines, String reason) throws IOException {
    Map<String, String> options = file(lines.replace('~', '\n'));
    assertThatThrownBy(() -> effective(new RocksdbLeveledFactory(), options))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason);
  }

  @Test
  void whatIsSkippedOrChangedIsNamed() throws IOException {
    List<String> notices = effective(new RocksdbLeveledFactory(), file("""
        [Version]
        rocksdb_version=99.0.0
        [DBOptions]
        use_direct_reads=true
        allow_mmap_reads=false
        preserve_deletes=false
        allow_concurrent_memtable_write=false
        [CFOptions "default"]
        option_of_the_future=1
        compaction_options_fifo={ttl=0;member_of_the_future=1}
        merge_operator=TheirOperator
        write_buffer_size=1000
        level0_slowdown_writes_trigger=-1
        memtable_factory=HashSkipListRepFactory
        [CFOptions "data"]
        """)).notices();

    assertThat(notices).filteredOn(notice -> notice.startsWith("skips")).singleElement().asString().contains(
        "the run's storage decides: use_direct_reads;",
        "RocksDB has removed: compaction_options_fifo.ttl, preserve_deletes;",
        "does not have: compaction_options_fifo.member_of_the_future, option_of_the_future;",
        "code of your program: merge_operator=TheirOperator");
    assertThat(String.join("\n", notices)).contains(
        "changes write_buffer_size from 1000 to 65536", "changes level0_slowdown_writes_trigger from -1 to 4",
        "changes memtable_factory to a skip list", "the others: 'data'");
  }

  @Test
  void theClassesOfAForkAreSkippedOrReplaced() throws IOException {
    Map<String, String> options = file("""
        [Version]
        rocksdb_version=8.6.7
        fork_version=2.8.0
        [CFOptions "default"]
        comparator=TheirComparator_v3
        memtable_factory=fork.HashRepFactory
        prefix_extractor=TheirTransform
        [TableOptions/BlockBasedTable "default"]
        filter_policy=fork.PairedBloomFilter:23.2
        pinning_policy={id=fork.Scoped;capacity=1}
        """);

    assertThat(String.join("\n", effective(new RocksdbLeveledFactory(), options).notices())).contains(
        "comparator=TheirComparator_v3", "memtable_factory=fork.HashRepFactory", "prefix_extractor=TheirTransform",
        "fork.PairedBloomFilter:23.2, so a Bloom filter", "does not have: pinning_policy");
    assertThat(settingsWith(options)).contains("filter_policy=bloomfilter:10:false", "leveldb.BytewiseComparator");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      write_bufer_size=5                              | write write_buffer_size, or remove it
      wrtie_buffer_size=5                             | write write_buffer_size, or remove it
      block_cahce=1M                                  | write block_cache, or remove it
      compaction_options_universal={size_ration=5}    | write compaction_options_universal.size_ratio, or
      memtable_factory=vectr                          | cannot create
      comparator=leveldb.BytewiseComparator.u64ts     | byte order
      compaction_style=kCompactionStyleFIFO           | keep all data
      """)
  void aGeneratedFileIsRefusedForAMistakeOrLostData(String line, String reason) throws IOException {
    Map<String, String> options = file("[Version]\nrocksdb_version=9.8.4\n" + FAMILY + line);

    assertThatThrownBy(() -> effective(new RocksdbLeveledFactory(), options)).hasMessageContaining(reason);
  }

  @Test
  void theNamedCompressionReachesTheBlobs() {
    assertThat(settingsWith(new RocksdbBlobFactory(), Map.of("compression", "zstd")))
        .contains("  blob_compression_type=kZSTD");
  }

  @Test
  void aDesignOverridesTheCompactionOfAFile() {
    Map<String, String> options = Map.of("optionsFile", DB_BENCH.toString());

    assertThat(effective(new RocksdbBlobFactory(), options).notices()).contains("runs the file, which is for "
        + "rocksdb-leveled, with enable_blob_files=true, enable_blob_garbage_collection=true");
    assertThat(effective(new RocksdbUniversalFactory(), options).notices())
        .anyMatch(notice -> notice.endsWith("with compaction_style=kCompactionStyleUniversal"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      compression=kLZ4Compression                                  | - | kLZ4Compression
      compression=kLZ4Compression~bottommost_compression=kZSTD     | - | kZSTD
      compression_per_level=kNoCompression:kZSTD                   | - | kZSTD
      compression=kNoCompression                                   | - | kNoCompression
      compression=kLZ4Compression~blob_compression_type=kZSTD      | - | kZSTD
      compression=kNoCompression  | compression=kZSTD                    | kZSTD
      compression=kLZ4Compression | blob_compression_type=kNoCompression | kNoCompression
      """)
  void blobsKeepTheCompressionOfAFileWithoutBlobs(String lines, String extra, String expected) throws IOException {
    Map<String, String> options = new TreeMap<>(file(FAMILY + lines.replace('~', '\n')));
    options.put("extra", extra);

    assertThat(settingsWith(new RocksdbBlobFactory(), options)).contains("  blob_compression_type=" + expected);
  }

  @Test
  void tablesKeepTheCompressionOfAFileWithBlobs() throws IOException {
    assertThat(settingsWith(
        file(FAMILY + "enable_blob_files=true\ncompression=kNoCompression\nblob_compression_type=kZSTD")))
        .contains("  compression=kZSTD");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void anotherEncodingGivesTheSameOptions(String charset) throws IOException {
    Path file = Files.writeString(directory.resolve("OPTIONS"),
        "# caf\u00e9\n" + Files.readString(DB_BENCH).replace("  ", "\u00a0 "), Charset.forName(charset));
    assertSameAsDbBench(file);
  }

  @Test
  void windows1252IsReadInACommentAndRefusedInAValue() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    Path file = directory.resolve("OPTIONS");
    assertSameAsDbBench(Files.writeString(file, Files.readString(DB_BENCH).replace("]\n", "] # café\n"), windows));

    Files.writeString(file, "[DBOptions]\n  wal_dir=café\n", windows);
    assertThatThrownBy(() -> WrittenOptions.of(Map.of("optionsFile", file.toString())))
        .hasMessageContainingAll("optionsFile", "line 2 ", "save the file as UTF-8");
  }

  @Test
  void otherColumnFamiliesMayHaveNamesOfAnyBytes() throws IOException {
    String others = "[CFOptions \"\0\"]\n[CFOptions \"\u00fe\"]\n  num_levels=3\n[CFOptions \"\u00ff\"]\n";
    Path file = Files.writeString(directory.resolve("OPTIONS"), Files.readString(DB_BENCH) + others, ISO_8859_1);

    assertSameAsDbBench(file);
    assertThatCode(() -> WrittenOptions.of(Map.of("optionsFile", file.toString(), "columnFamily", "\\x00")))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> WrittenOptions.of(Map.of("optionsFile", file.toString(), "columnFamily", "\ufffd")))
        .hasMessageContaining("has no column family");
  }

  static Stream<UnaryOperator<String>> layouts() {
    return Stream.of(
        text -> "\ufeff" + text.replace("\n", "\r\n"),
        text -> text.replace("\n", "\r"),
        text -> text.replace("\n  ", "\n\t"),
        text -> text.replace("\n  ", "\n\u2003\u200b"),
        text -> text.replaceAll("(?m)^  (\\w+)=", "$1 = "),
        text -> Pattern.compile("(?m)^(  \\w+=|\\[[\\w/]+)").matcher(text)
            .replaceAll(name -> name.group().toUpperCase(Locale.ROOT)));
  }

  @ParameterizedTest
  @MethodSource("layouts")
  void anotherLayoutGivesTheSameOptions(UnaryOperator<String> layout) throws IOException {
    assertSameAsDbBench(Files.writeString(directory.resolve("OPTIONS"), layout.apply(Files.readString(DB_BENCH))));
  }

  private static void assertSameAsDbBench(Path file) {
    assertThat(WrittenOptions.of(Map.of("optionsFile", file.toString())))
        .hasToString(WrittenOptions.of(Map.of("optionsFile", DB_BENCH.toString())).toString());
  }
}
