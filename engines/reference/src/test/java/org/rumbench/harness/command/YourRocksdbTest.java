package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.VariantCells;

/// The plans of the RocksDB recipe, for files as programs write them.
@Tag("deep")
class YourRocksdbTest {
  private static final Path INPUTS = Path.of("src/test/resources/options/recipe");
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final String SMALL_CACHE = "engine.*.blockCacheBytes=256k";

  @TempDir
  private Path directory;

  /// `input` is an experiment, or the file of `your-rocksdb`.
  private static ExperimentPlan plan(String input, String... settings) {
    Map<String, String> given = new HashMap<>();
    Stream.of(settings).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
    String path = INPUTS.resolve(input).toString();
    if (!input.endsWith(".yaml")) {
      given.put("file", path);
    }
    return ExperimentPlan.of(
        ExperimentFile.find(input.endsWith(".yaml") ? path : "your-rocksdb", EXPERIMENTS), given, Engines.all());
  }

  private static String text(ExperimentPlan plan) {
    return String.join("\n", PlanText.lines(plan));
  }

  private static long loadedBytes(ExperimentPlan plan) {
    return WorkloadSettings.workload(plan.base()).loadedBytes();
  }

  @Test
  void aWhatIfWithoutTimingsRunsSideBySideWithAProcessForEachCell() {
    ExperimentFile file = ExperimentFile.find("your-rocksdb", EXPERIMENTS);
    ExperimentPlan plan = ExperimentPlan.of(file, Map.of("whatIf", "true"), Engines.all());

    assertThat(Batch.of(plan, 2)).singleElement()
        .satisfies(batch -> assertThat(batch.separate()).hasSameSizeAs(plan.cells()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      c-api-filter.ini   | so bloomfilter:10:false runs
      list-in-braces.ini | runs the options of 'list-in-braces.ini'
      decimal-commas.ini | runs the options of 'decimal-commas.ini'
      rate-limiter.ini   | skips options that RocksDB has removed: rate_limiter
      fork.ini           | does not have: refresh_options_sec, use_dynamic_delay, use_spdb_writes
      blobs-from-4k.ini  | rocksdb-blobdb: separates no value of 1,000 B, because min_blob_size is 4,096 B
      zstd-sweep.yaml    | rocksdb-leveled: compresses, but the values are random bytes
      """)
  void thePlanSaysWhatBecomesOfAFile(String input, String notice) {
    assertThat(text(plan(input))).contains(notice);
  }

  @Test
  void valuesThatAreSeparatedAndCompressedNeedNoNotice() {
    assertThat(text(plan("blobs-from-4k.ini", "workload.ycsb.fieldlength=500", "workload.valueCompressibility=0.5")))
        .doesNotContain("separates no value", "random bytes", "turn compression on");
    assertThat(text(plan("universal.ini"))).doesNotContain("random bytes");
    assertThat(text(plan("universal.ini", "workload.valueCompressibility=0.5"))).contains("turn compression on");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      plain.ini         | -                                          | rocksdb-leveled
      universal.ini     | -                                          | rocksdb-universal
      blobs-from-4k.ini | -                                          | rocksdb-blobdb
      plain.ini         | compaction_style=kCompactionStyleLevel     | rocksdb-leveled
      plain.ini         | compaction_style=kCompactionStyleUniversal | rocksdb-universal
      blobs-from-4k.ini | enable_blob_files=false                    | rocksdb-leveled
      """)
  void theDesignOfTheOptionsIsTheBaseline(String input, String extra, String baseline) {
    Map<String, String> against = plan(input, "engine.*.extra=" + extra).experiment().against();

    assertThat(against).hasSize(2).doesNotContainKey(baseline);
    assertThat(against.values()).containsOnly(baseline);
  }

  @Test
  void whatIfRunsTheUsersDesignAloneWithOneDataSize() {
    ExperimentPlan plan = plan("universal.ini", "whatIf=true");

    assertThat(plan.designs()).containsExactly("rocksdb-universal");
    assertThat(text(plan)).contains("twice the write buffer", "BlobDB").doesNotContain("but the ratios are to");
    assertThat(plan.cells()).map(cell -> WorkloadSettings.workload(cell.configuration()).loadedBytes())
        .hasSizeGreaterThan(3).containsOnly(loadedBytes(plan));
  }

  @Test
  void anotherBaselineIsNamed() {
    assertThat(text(plan("universal.ini", "engines=rocksdb-leveled,rocksdb-blobdb")))
        .contains("your options are those of rocksdb-universal, but the ratios are to rocksdb-leveled");
    assertThat(text(plan("universal.ini"))).doesNotContain("but the ratios are to");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      enable_blob_files=true~compression=kLZ4Compression | with kLZ4Compression, but the file's own design with kNoCompression
      compaction_style=kCompactionStyleUniversal~enable_blob_files=true~compression=kNoCompression~blob_compression_type=kZSTD | with compression=kZSTD
      """)
  void aConversionKeepsOrNamesTheCompressionOfBlobs(String lines, String notice) throws IOException {
    Path file = Files.writeString(directory.resolve("x.ini"), "[CFOptions \"default\"]\n" + lines.replace('~', '\n'));

    assertThat(text(plan(file.toString()))).contains(notice);
  }

  @ParameterizedTest
  @CsvSource({"max_backround_job=8, max_background_jobs", "compression_type=kZSTD, compression"})
  void aMistakeIsRefusedInAGeneratedFileToo(String line, String meant) throws IOException {
    Path file = Files.writeString(directory.resolve("x.ini"), Files.readString(INPUTS.resolve("fork.ini")) + line);

    assertThatThrownBy(() -> plan(file.toString())).hasMessageContaining("write " + meant + ",");
  }

  @Test
  void aSweepThatAFileReplacesIsNamedBesideAnotherDesign() {
    assertThat(text(plan("memtable-sweep.yaml", "engines=leveled,rocksdb-leveled")))
        .contains("the sweep of engine.*.memtableBytes changes nothing for rocksdb-leveled");
    assertThat(text(plan("memtable-sweep.yaml"))).contains("engine.*.memtableBytes has no effect");
  }

  @Test
  void aReadHeavyLoadTakesNoLonger() {
    assertThat(text(plan("plain.ini", "workload.ycsb.readproportion=0.999")).lines())
        .filteredOn(line -> line.startsWith("amplification"))
        .containsExactlyElementsOf(
            text(plan("plain.ini")).lines().filter(line -> line.startsWith("amplification")).toList())
        .isNotEmpty();
  }

  @Test
  void aDatabaseStandsForItsNewestFile() throws IOException {
    assertThatThrownBy(() -> plan(directory.toString())).hasMessageContaining("a directory without OPTIONS-NNNNNN");
    Files.copy(INPUTS.resolve("plain.ini"), directory.resolve("OPTIONS-999999"));
    Files.copy(INPUTS.resolve("universal.ini"), directory.resolve("OPTIONS-1000002"));
    Files.writeString(directory.resolve("OPTIONS-1000004.dbtmp"), "[Vers");
    ExperimentPlan plan = plan(directory.toString());

    assertThat(text(plan)).contains("runs the options of 'OPTIONS-1000002'");
    assertThat(ExternalEngines.files(plan.cells())).contains("OPTIONS-1000002 sha256:");
  }

  @Test
  void mergedWriteBuffersNeedMoreData() {
    assertThat(loadedBytes(plan("merged-buffers.ini", SMALL_CACHE)))
        .isCloseTo(6 * loadedBytes(plan("plain.ini", SMALL_CACHE)), withinPercentage(1));
  }

  @Test
  void aSweepOfTheWriteBufferHasOneDataSize() {
    ExperimentPlan plan = plan("buffer.yaml", SMALL_CACHE);

    assertThat(plan.cells()).map(cell -> WorkloadSettings.workload(cell.configuration()).loadedBytes()).hasSize(2)
        .containsOnly(loadedBytes(plan));
    assertThat(loadedBytes(plan)).isCloseTo(32L << 20, withinPercentage(1));
    assertThat(plan.cells())
        .map(cell -> StoreSettings.effectiveOptions(Engines.named(cell.design()), cell.configuration()))
        .map(options -> options.texts().get("memtableBytes")).containsExactly("1m", "4m");
  }

  @Test
  void sizesWithoutALimitNeedADataSize() {
    assertThatThrownBy(() -> plan("no-limit.ini")).isInstanceOf(UserException.class).hasMessageContaining("--data");
    assertThat(text(plan("no-limit.ini", "workload.dataBytes=2MB"))).contains("fills too seldom");
  }

  @Test
  void withoutTheExternalEnginesTheirArchiveIsNamed() {
    List<EngineFactory> own = Engines.all().stream().filter(design -> !design.isOutside()).toList();

    assertThatThrownBy(() -> ExperimentPlan.of(ExperimentFile.find("your-rocksdb", EXPERIMENTS), Map.of(), own))
        .hasMessageContaining("unpack rumbench-external-engines-VERSION.tar.gz");
    assertThatThrownBy(
        () -> ExperimentPlan.of(ExperimentFile.find("tour", EXPERIMENTS), Map.of("engines", "sqlite"), own))
        .hasMessageContaining("unpack rumbench-external-engines-VERSION.tar.gz");
  }

  @ParameterizedTest
  @CsvSource({"2, 0.5000", "0.13, 0.8700", "1, 0.0000", "20, 0.9500", "0.05, 0.9500"})
  void compressionIsARatioOrItsReciprocal(double ratio, String compressibility) {
    assertThat(WorkloadOptions.ofCompression(Double.toString(ratio))).containsValue(compressibility);
  }

  @Test
  void theDataOutgrowTheCacheOrThePlanSaysSo() {
    assertThat(loadedBytes(plan("small.ini"))).isCloseTo(128L << 20, withinPercentage(1));
    assertThat(text(plan("small.ini"))).doesNotContain("cached database");
    assertThat(text(plan("small.ini", "workload.dataBytes=17MB"))).contains("cached database; set --data 135MB");
  }

  @Test
  void aVariantThatCannotActIsNamedOrMadeToAct() {
    ExperimentPlan plan = plan("idle.ini", "whatIf=true");

    assertThat(plan.base().text(VariantCells.NOTICES)).contains(
        "'BlobDB' of rocksdb-leveled is skipped: it separates no value of 1,000 B, because min_blob_size is 4,096 B",
        "'LZ4 compression' of rocksdb-leveled is skipped: it compresses, but the values are random bytes");
    assertThat(plan.base().texts().values()).anyMatch(lines -> lines.contains("db_write_buffer_size=2097152"));
  }

  @Test
  void eachDroppedVariantOfAUserIsNamed() {
    assertThat(text(plan("dropped.yaml", "whatIf=true"))).contains(
        "'larger buffer' of rocksdb-leveled is skipped: it sets memtableBytes, which optionsFile or extra replaces",
        "'more bits' of rocksdb-leveled is skipped: it sets bloomBitsPerKey");
  }

  @Test
  void aWhatIfMeasuresTimingsOnlyWhereItCouldDecideThem() {
    ExperimentPlan counts = plan("small.ini", "whatIf=true");

    assertThat(counts.showsTimings()).isFalse();
    assertThat(counts.base().longOf("run.seconds")).isOne();
    assertThat(List.of("run.repeats=5", "run.seconds=9", "storage=direct-reads"))
        .allMatch(setting -> plan("small.ini", "whatIf=true", setting).showsTimings());
  }
}
