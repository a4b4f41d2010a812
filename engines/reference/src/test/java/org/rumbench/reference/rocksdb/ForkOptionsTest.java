package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.reference.library.NativeFactory;
import org.rumbench.reference.library.RocksdbExample;
import org.rumbench.reference.system.UserFile;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

/// A fork's options pass the rules of the bundled RocksDB. The fork is the system's RocksDB, which is an older release.
@Tag("deep")
class ForkOptionsTest {
  private static final Path FILES = Path.of("src/test/resources/options");
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final String GENERATED = "[Version]~rocksdb_version=8.6.7~[CFOptions \"default\"]~";

  /// The options that `your-rocksdb` and the fork recipe give their designs.
  private static final SortedMap<String, String> YOURS = new TreeMap<>();
  private static final SortedMap<String, String> RECIPE = new TreeMap<>();

  @TempDir
  private Path directory;
  private int stores;

  @BeforeAll
  static void planBothExperiments() {
    String library = RocksdbExample.build().toString();
    RECIPE.putAll(ExperimentPlan.of(ExperimentFile.find("../example-native/fork.yaml", EXPERIMENTS),
        Map.of("engine.base.library", library, "engine.fork.library", library), Engines.all())
        .base().under("engine.fork."));
    YOURS.putAll(ExperimentPlan.of(ExperimentFile.find("your-rocksdb", EXPERIMENTS), Map.of(), Engines.all())
        .base().under("engine.rocksdb-leveled."));
    YOURS.keySet().removeAll(List.of("baseLevelBytes", "levelMultiplier"));
  }

  /// A file of the test resources, or one with these lines, between which stands `~`.
  private String file(String nameOrLines) throws IOException {
    return nameOrLines.contains("~")
        ? Files.writeString(directory.resolve("OPTIONS"), nameOrLines.replace('~', '\n')).toString()
        : FILES.resolve(nameOrLines).toString();
  }

  private Design fork(String file, String options) throws IOException {
    return new Design(new NativeFactory(), RECIPE)
        .with(Map.of("optionsFile", file.equals("-") ? file : file(file), "options", options));
  }

  /// The baseline of `your-rocksdb`.
  private Design yours(String file, String extra, String family) throws IOException {
    Design leveled = new Design(new RocksdbLeveledFactory(), YOURS).with(Map.of("extra", extra, "columnFamily", family))
        .with(file.equals("-") ? Map.of() : Map.of("optionsFile", file(file)));
    EngineFactory baseline = Engines.named(effective(leveled).baseline());
    return new Design(baseline, leveled.options());
  }

  private static EffectiveOptions effective(Design design) {
    return design.factory().effectiveOptions(design.engineOptions());
  }

  private String settings(Design design) {
    try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory.resolve("store-" + stores++))) {
      return Objects.requireNonNull(store.engine().account()).settings();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      db_bench-7.8.3                      | default   | -
      rocksdb-9.8.4                       | default   | format_version=5;write_dbid_to_manifest=false
      inputs/family.ini                   | usertable | -
      inputs/6-binary-families.ini        | \\x06     | -
      inputs/1-cache-in-file.ini          | default   | -
      inputs/1-compression-per-level.ini  | default   | -
      inputs/1-old-filter-name.ini        | default   | -
      inputs/1-section-without-family.ini | default   | no_block_cache=1
      recipe/blobs-from-4k.ini            | default   | blob_cache=1.5M;blob_garbage_collection_age_cutoff=0.4
      recipe/decimal-commas.ini           | default   | -
      recipe/list-in-braces.ini           | default   | -
      recipe/rate-limiter.ini             | default   | rate_limiter_bytes_per_sec=0;WAL_ttl_seconds=77
      recipe/universal.ini                | default   | compaction_options_universal.size_ratio=7
      recipe/plain.ini                    | default   | partition_filters=true;index_type=kTwoLevelIndexSearch
      - | default | max_bytes_for_level_base=2.5M;Write_Buffer_Size=8 MiB;block_based_table_factory={block_cache=0.5G}
      - | default | max_write_buffer_number=8,compression=kLZ4Compression,block_based_table_factory.block_size=1.5K
      - | default | compression_opts.max_dict_bytes=16K;compression_opts=-14:6:0;write_buffer_size=1000
      - | default | paranoid_checks=FALSE;wal_recovery_mode=kSkipAnyCorruptedRecords;info_log_level=INFO_LEVEL
      [DBOptions]~db_host_id=a\\:b~[CFOptions]~block_size=8K | default | -
      """)
  void bothRunTheSameValues(String file, String family, String options) throws IOException {
    Design fork = fork(file, options).with(Map.of("columnFamily", family));
    Design yours = yours(file, options, family);
    OptionsText ofFork = OptionsText.of(settings(fork));
    OptionsText ofYours = OptionsText.of(settings(yours));

    List<OptionEntry> given = new ArrayList<>(OptionString.flattened(options.replaceAll("^-$", ""), "options"));
    if (!file.equals("-")) {
      given.addAll(OptionsFile.parse(new UserFile("optionsFile", file(file)).text(), family).entries());
    }
    List<String> names = given.stream().flatMap(entry -> writtenNames(entry, ofFork))
        .filter(name -> !ofFork.get(name, "").isEmpty() && !ofYours.get(name, "").isEmpty()).toList();
    assertThat(names).isNotEmpty()
        .allSatisfy(name -> assertThat(value(ofFork, name)).as(name).isEqualTo(value(ofYours, name)));
    assertThat(effective(fork).texts().get("blockCacheBytes")).isEqualTo(
        file.equals("-") && !options.contains("block_cache") ? "6m" : effective(yours).texts().get("blockCacheBytes"));
    assertThat(effective(fork).texts().get("blobCacheBytes")).isEqualTo(effective(yours).texts().get("blobCacheBytes"));
  }

  /// Releases have other members in a struct, so each is compared alone.
  private static Stream<String> writtenNames(OptionEntry entry, OptionsText written) {
    String name = written.spelling(entry.name()).orElse(entry.name());
    String value = OptionString.hasMembers(entry.value()) ? entry.value() : written.get(name, "");
    return OptionString.hasMembers(value)
        ? OptionString.members(entry.with(name, value)).stream().map(member -> name + "." + member.name())
        : Stream.of(name);
  }

  /// Later releases write an object with its members.
  private static String value(OptionsText written, String name) {
    return written.get(name + ".id", written.get(name, ""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      - | wal_compression=kZSTD                           | before compression
      - | write_bufer_size=4M                             | write write_buffer_size, or remove it
      - | block_based_table_factory={blok_size=8K}        | write block_size, or remove it
      - | compaction_options_universal={size_ration=5}    | write compaction_options_universal.size_ratio, or
      - | no_such_option=1                                | correct or remove it
      - | plain_table_factory={user_key_len=8}            | correct or remove it
      - | target_file_size_base=4*1024*1024               | would read only the start
      - | max_compaction_bytes=1e9                        | would read only the start
      - | block_cache=1.5                                 | would read only the start
      - | ttl=30d                                         | no units of time
      - | max_bytes_for_level_multiplier=2,5              | not a number
      - | paranoid_checks=yes                             | true or false
      - | rate_limiter_bytes_per_sec=-1                   | not a rate
      - | compression=lz4                                 | has 'compression=lz4', which RocksDB refuses
      - | filter_policy=ribbonfiltr:10                    | cannot create
      - | memtable_factory=vectr                          | cannot create
      - | unordered_write=1;enable_pipelined_write=1      | RocksDB refuses these options
      - | comparator=rocksdb.ReverseBytewiseComparator    | byte order
      - | compaction_style=kCompactionStyleFIFO           | keep all data
      - | manual_wal_flush=1                              | kill -9
      - | best_efforts_recovery=true                      | replay the WAL
      - | wal_dir=elsewhere                               | Rumbench chooses
      - | use_direct_reads=true                           | directReads
      [DBOptions]~wal_compression=kZSTD~[CFOptions]       | - | line 2 of optionsFile has 'wal_compression=kZSTD'
      [CFOptions]~ttl=5~ttl=6                             | - | but line 2
      [CFOptions]~compression_opts={level=1};ttl=30d      | - | more than one value
      [CFOptions]~[TableOptions/PlainTable]               | - | only BlockBasedTable
      [CFOptions "data"]~ttl=5                            | - | set columnFamily to one of 'data'
      [Version]~rocksdb_version=7.8.3~[CFOptions]~tll=5   | - | write ttl, or remove it
      """)
  void bothRefuse(String file, String options, String reason) {
    assertThatThrownBy(() -> yours(file, options, "default")).hasMessageContaining(reason);
    assertThatThrownBy(() -> settings(fork(file, options))).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason).hasMessageNotContaining("\n").hasMessageNotContaining("extra");
  }

  @Test
  void theBudgetGivesTheSizesUnlessAFileDoes() throws IOException {
    assertThat(settings(fork("-", "-"))).contains("  write_buffer_size=4194304", "  target_file_size_base=4194304",
        "  max_bytes_for_level_base=16777216", "  filter_policy=bloomfilter:10:false", "block_cache\t6291456\t",
        "  wal_recovery_mode=kTolerateCorruptedTailRecords");
    assertThat(settings(fork("inputs/family.ini", "-")))
        .contains("  write_buffer_size=67108864", "  filter_policy=nullptr", "block_cache\t33554432\t");
  }

  @Test
  void aFileOfTheBundledRocksdbRunsWithoutWhatTheForkLacks() throws IOException {
    Design fork = fork(settings(yours("-", "block_size=8K", "default")) + "~", "format_version=5");

    assertThat(settings(fork)).contains("  block_size=8192", "  filter_policy=bloomfilter:10:false");
    assertThat(effective(fork).notices()).anyMatch(notice -> notice.contains("does not have: "));
  }

  @Test
  void anOptionThatTheBundledRocksdbHasRemovedReachesTheFork() throws IOException {
    String option = "level_compaction_dynamic_file_size=false";

    assertThat(effective(yours("-", option, "default")).notices()).anyMatch(notice -> notice.contains("has removed"));
    assertThat(settings(fork("-", option))).contains("  " + option);
  }

  @Test
  void optionsAndFiltersThatOnlyTheForkHasReachItAndAreSkippedForItsBase() throws IOException {
    Design base = fork(GENERATED + "fork_buffer_bytes=1.5M~compaction_options_universal={fork_ratio=9}~"
        + "table_properties_collectors={id=Theirs;share=0.250000}~"
        + "[TableOptions/BlockBasedTable]~filter_policy=fork.Ribbons:7", "-");
    Design fork = base.with(Map.of("library", RocksdbExample.withOwnNames().toString()));

    assertThat(settings(fork)).contains("  write_buffer_size=1572864", "size_ratio=9;", "ribbonfilter:7",
        "# departure\tfork_buffer_bytes\t1572864\t");
    assertThat(effective(fork).notices()).anyMatch(
        notice -> notice.endsWith("not confirmed: compaction_options_universal.fork_ratio, fork_buffer_bytes"));
    assertThat(settings(base)).contains("  write_buffer_size=67108864", "  filter_policy=bloomfilter:10:false");
    assertThat(String.join("\n", effective(base).notices())).contains("so a Bloom filter",
        "does not have: compaction_options_universal.fork_ratio, fork_buffer_bytes;", "table_properties_collectors=");
  }

  @Test
  void aReplicaRefusesACorruptWalWhateverItsOptions() throws IOException {
    Design bare = fork("-", "paranoid_checks=false;wal_recovery_mode=kSkipAnyCorruptedRecords");
    Design replica = new Design(bare.factory().forReplica(), bare.options());

    assertThat(settings(replica))
        .contains("  paranoid_checks=true", "  wal_recovery_mode=kTolerateCorruptedTailRecords");
    assertThat(effective(replica).notices()).anyMatch(notice -> notice.startsWith("as a replica"));
  }

  @Test
  void aLibraryThatReadsItsOwnOptionsGetsThemAsTheyAreWithANotice() throws IOException {
    Design design = fork("-", "create_if_missing=true;max_bytes_for_level_base=2.5M")
        .with(Map.of("library", RocksdbExample.readingItsOwnOptions().toString()));

    assertThat(settings(design)).contains("  max_bytes_for_level_base=2\n");
    assertThat(effective(design).notices()).anyMatch(notice -> notice.contains("its options are not checked"));
  }
}
