package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;

/// Options as engineers bring them, from the command line to the record.
class RocksdbInputsTest {
  private static final Path INPUTS = Path.of("src/test/resources/options/inputs");
  private static final String DESIGN = "engine.rocksdb-leveled.";

  @TempDir
  private Path directory;
  private int runs;

  /// The arguments of `--set` for an input of the small experiment, and others.
  private static Map<String, String> given(String input, String... others) throws IOException {
    Map<String, String> given = new HashMap<>();
    Stream<String> ofInput = input.endsWith(".ini") ? Stream.of(DESIGN + "optionsFile=" + INPUTS.resolve(input))
        : input.endsWith(".args")
            ? Stream.of(Files.readString(INPUTS.resolve(input)).replaceAll("--set |\"", "").strip())
        : Stream.empty();
    Stream.concat(ofInput, Stream.of(others)).map(each -> each.split("=", 2))
        .forEach(each -> given.put(each[0], each[1]));
    return given;
  }

  private static String experiment(String input) {
    return INPUTS.resolve(input.endsWith(".yaml") ? input : "small.yaml").toString();
  }

  private String plan(String input, String... others) throws IOException {
    return String.join("\n", PlanText.lines(
        ExperimentPlan.of(ExperimentFile.find(experiment(input), directory), given(input, others), Engines.all())));
  }

  private Path run(String input, String... others) throws IOException, InterruptedException {
    Path out = directory.resolve("run-" + runs++);
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    int status = new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, UTF_8))
        .run(experiment(input), given(input, others), out);
    assertThat(status).as("%s", terminal).isZero();
    return out;
  }

  private static Cell cell(Path run) throws IOException {
    return RunStore.load(run).record().cells().getFirst();
  }

  private static double value(Metric metric, Path run) throws IOException {
    return metric.of(cell(run)).orElseThrow();
  }

  @ParameterizedTest
  @Tag("deep")
  @CsvSource(delimiter = '|', textBlock = """
      1-section-without-family.ini | filter_policy=bloomfilter:10:false
      1-cache-in-file.ini          | LRUCache, 1073741824 B
      2-commas.args                | max_write_buffer_number=8 & write_buffer_size=4194304 & compression=kLZ4Compression
      5-dotted.args                | write_buffer_size=16000000 & block_size=16000 & filter_policy=bloomfilter:10:false
      5-per-level.args             | kNoCompression:kNoCompression:kSnappyCompression:kZlibCompression & level=2;
      5-several-lines.yaml         | cache_index_and_filter_blocks=true & compression=kLZ4Compression
      6-beside/experiment.yaml     | write_buffer_size=262144
      """)
  void optionsRunAsWritten(String input, String expected) throws IOException, InterruptedException {
    Path run = run(input, "workload.records=100", "max.operations=100");

    assertThat(Files.readString(run.resolve(cell(run).id() + RunStore.SETTINGS_SUFFIX)))
        .contains(expected.split(" & ", -1));
  }

  @Test
  @Tag("deep")
  void theFilterOfAnOldFileIsBuilt() throws IOException, InterruptedException {
    String input = "1-old-filter-name.ini";
    String absent = "workload.absentShare=0.5";
    String cache = DESIGN + "blockCacheBytes=256k";
    Path old = run(input, absent, cache);
    Path named = run(input, absent, cache, DESIGN + "extra=filter_policy=bloomfilter:10:false");

    assertThat(plan(input)).contains("rocksdb.BuiltinBloomFilter does not give the bits per key");
    assertThat(value(Metric.FILTERS_PROBED, old)).isPositive();
    assertThat(value(Metric.FILE_READS, old)).isCloseTo(value(Metric.FILE_READS, named), withinPercentage(30));
  }

  @Test
  @Tag("deep")
  void bytesPerGetAreLeftEmptyUnderDirectReads() throws IOException, InterruptedException {
    Host.assume(DirectReads.temporaryParent().isPresent(), "direct I/O");
    Cell cell = cell(run("small.yaml", "storage=direct-reads", "memory.budgetMiB=4"));

    assertThat(Metric.FILE_READS.of(cell)).isPresent();
    assertThat(Metric.FILE_BYTES.of(cell)).isEmpty();
    assertThat(Metric.READ_BYTES.of(cell)).isEmpty();
  }

  @Test
  @Tag("deep")
  void compressionPerLevelCompresses() throws IOException, InterruptedException {
    String compressible = "workload.valueCompressibility=0.5";
    // Files that are left in level 0 would make the space a matter of timing.
    String compacted = DESIGN + "extra=level0_file_num_compaction_trigger=1";
    Path lz4 = run("1-section-without-family.ini", compressible, compacted + ";compression=kLZ4Compression");

    assertThat(value(Metric.ENGINE_SPACE, run("1-compression-per-level.ini", compressible, compacted)))
        .isLessThan(1.1 * value(Metric.ENGINE_SPACE, lz4));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2-units.args | workload.seed=1 | has 'target_file_size_base=4*1024*1024', of which RocksDB would read
      6-binary-families.ini | engine.rocksdb-leveled.columnFamily=6 | one of 'default', '\\x01', '\\x06', '\\x09'
      """)
  void thePlanRefuses(String input, String setting, String message) {
    assertThatThrownBy(() -> plan(input, setting)).isInstanceOf(UserException.class).hasMessageContaining(message);
  }

  @Test
  void aSharedOptionThatTheFileReplacesIsNamed() throws IOException {
    assertThat(plan("4-production-sizes.ini", "engine.*.memtableBytes=1m"))
        .contains("engine.*.memtableBytes has no effect");
    assertThat(plan("small.yaml", "engine.*.memtableBytes=1m")).doesNotContain("no effect");
  }

  @Test
  void thePlanDescribesTheOptionsThatRun() throws IOException {
    assertThat(plan("4-production-sizes.ini", "engines=leveled,rocksdb-leveled"))
        .contains("memtableBytes 2m (leveled), 64m (rocksdb-leveled)", "tableBytes 2m (leveled), 64m (rocksdb-leveled)",
            "baseLevelBytes 8m (leveled), 256m (rocksdb-leveled)", "bloomBitsPerKey 10 (leveled), 0 (rocksdb-leveled)",
            "compression none (leveled), lz4 (rocksdb-leveled)", "l0StopTrigger 36 (leveled), 12 (rocksdb-leveled)")
        .doesNotContain("l0CompactionTrigger");
    assertThat(plan("small.yaml", "engines=leveled,rocksdb-leveled",
        DESIGN + "extra=write_buffer_size=1.5M;max_bytes_for_level_base=64 MiB"))
        .contains("1536k (rocksdb-leveled)", "64m (rocksdb-leveled)");
    assertThat(plan("small.yaml", "memory.budgetMiB=4", DESIGN + "extra=write_buffer_size=64M;block_cache=1G"))
        .contains("takes blockCacheBytes, memtableBytes from its own file or extra");
    assertThat(plan("6-binary-families.ini", "engines=leveled,rocksdb-leveled", DESIGN + "columnFamily=\\x06"))
        .contains("1m (rocksdb-leveled)", "runs the column family '\\x06'");
    assertThat(plan("6-mix-as-map.yaml")).contains("(95 % read, 5 % update)");
  }

  @Test
  @Tag("deep")
  void aMemtableThatNeverFillsIsNamedAndFlagged() throws IOException, InterruptedException {
    assertThat(plan("4-memtable-sweep.yaml")).contains("the write buffer of 64 MiB fills too seldom");
    assertThat(cell(run("4-memtable-sweep.yaml")).marks()).map(Mark::cause).contains(MarkCause.TOO_FEW_WRITES);
    assertThat(cell(run("small.yaml", "max.operations=0", "max.seconds=1", DESIGN + "memtableBytes=64k")).marks())
        .map(Mark::cause).doesNotContain(MarkCause.TOO_FEW_WRITES);
  }

  @Test
  void yourRocksdbChoosesDataThatFillTheTree() {
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find("your-rocksdb", Path.of("../../workloads/experiments")),
        Map.of("file", INPUTS.resolve("4-production-sizes.ini").toString(), "workload.spec", "b"), Engines.all());

    assertThat(WorkloadSettings.workload(plan.base()).loadedBytes()).isCloseTo(512L << 20, withinPercentage(1));
    assertThat(PlanText.lines(plan)).noneMatch(notice -> notice.contains("fills too seldom"));
  }

  @Test
  @Tag("deep")
  void yourRocksdbRunsAFileOfVersion9AsThreeDesigns() throws IOException, InterruptedException {
    Path out = directory.resolve("yours");
    int status = new ExperimentRun(new Home(directory), "test", System.out).run(
        "../../workloads/experiments/your-rocksdb.yaml", given("", "file=src/test/resources/options/rocksdb-9.8.4",
            "workload.dataBytes=200kB", "max.seconds=1", "run.seconds=1", "run.rate=100"), out);

    assertThat(status).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(Map.of("leveled", "kCompactionStyleLevel", "universal", "kCompactionStyleUniversal", "blobdb",
        "enable_blob_garbage_collection=true")).allSatisfy((design, option) ->
            assertThat(out.resolve("rocksdb-" + design + "_r1" + RunStore.SETTINGS_SUFFIX)).content()
                .contains("  write_buffer_size=67108864", option));
  }

  /// The library is a copy of the bundled one, so that the plan must try it in another JVM.
  @Test
  @Tag("deep")
  void anotherLibraryChecksTheOptionsToo() throws Exception {
    Path bundled = Path.of(RocksDB.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String library = DESIGN + "library=" + Files.copy(bundled, directory.resolve("other.jar"));

    assertThat(plan("1-old-filter-name.ini", library)).contains("does not give the bits per key");
    assertThatThrownBy(() -> plan("2-units.args", library)).hasMessageContaining("would read only the start");
  }

  @Test
  @Tag("deep")
  void aChangedOptionIsJudgedIfItIsNamed() throws IOException, InterruptedException {
    String base = run("1-section-without-family.ini", "workload.valueCompressibility=0.5",
        DESIGN + "extra=compression=kZSTD").toString();
    String candidate = run("1-section-without-family.ini", "workload.valueCompressibility=0.5").toString();

    assertThat(command("compare", base, candidate)).contains("not the same experiment");
    assertThat(command("compare", base, candidate, "--vary", "engine.*.extra"))
        .contains("varied: engine.rocksdb-leveled.extra compression=kZSTD / -")
        .doesNotContain("not the same experiment");
    assertThat(command("compare", base, candidate, "--vary", "extra")).contains("did you mean engine.*.extra?");
  }

  @Test
  void anArgumentFileMayBeInUtf16() throws IOException {
    Path file = Files.writeString(directory.resolve("my.args"), "\ufeff--set workload.records=many\r\n", UTF_16LE);

    assertThat(command("run", experiment("small.yaml"), "--plan", "@" + file)).contains("workload.records", "many");
  }

  @Test
  void anArgumentFileMayHaveWindows1252OnlyInComments() throws IOException {
    Path file = Files.writeString(
        directory.resolve("my.args"), "--plan # it's für\n--out 'a # für'\n", Charset.forName("windows-1252"));

    assertThat(command("run", "tour", "@" + file)).contains("my.args: line 2 ", "save the file as UTF-8");
  }

  private static String command(String... arguments) {
    StringWriter text = new StringWriter();
    int _ = RumbenchCommand.execute(new PrintWriter(text, true), arguments);
    return text.toString();
  }
}
