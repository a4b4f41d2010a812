package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.verdict.GoalGate;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.whatif.VariantRow;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The answers of the RocksDB recipe, from byte counts of small runs.
@Tag("deep")
class RocksdbRecipeRunTest {
  private static final String INPUTS = "src/test/resources/options/recipe/";
  private static final String SMALL_CACHE = "engine.*.blockCacheBytes=256k";
  private static final List<String> QUICK = List.of(
      "floor=false", "max.seconds=1", "max.extraSeconds=0", "jvm.compiler=c1", "jvm.warmUpSeconds=0");

  @TempDir
  private Path directory;

  private List<Cell> run(String command, String... settings) throws IOException {
    Path out = directory.resolve("run");
    StringWriter told = new StringWriter();
    String[] arguments = Stream.of(Stream.of(command.split(" ", -1)), Stream.of("--out", out.toString()),
        Stream.concat(QUICK.stream(), Stream.of(settings)).map(each -> "--set=" + each))
        .flatMap(each -> each).toArray(String[]::new);
    assertThat(RumbenchCommand.execute(new PrintWriter(told, true), arguments)).as(told.toString()).isIn(0, 3);
    return RunStore.load(out).record().cells();
  }

  private static double ratio(String metric, List<Cell> cells) {
    return value(metric, cells.getLast()) / value(metric, cells.getFirst());
  }

  private static double value(String metric, Cell cell) {
    return MetricCatalogue.find(MetricCatalogue.of(List.of("max"), List.of()), metric).orElseThrow()
        .of(cell).orElseThrow();
  }

  /// Nightly, because it fills two RocksDB trees.
  @Test
  @Tag("nightly")
  void aLargerWriteBufferWritesLess() throws IOException {
    List<Cell> cells = run("run " + INPUTS + "buffer.yaml --value-bytes 400 --reads 0%", SMALL_CACHE);

    assertThat(cells).map(cell -> cell.sweep().get("buffer")).containsExactly("1M", "4M");
    assertThat(ratio("engine-write", cells)).isBetween(0.65, 0.9);
  }

  /// Nightly, because it fills two RocksDB trees, as the next test does without compression.
  @Test
  @Tag("nightly")
  void compressedBlobsWriteLessInAboutTheSameSpace() throws IOException {
    List<Cell> cells = run("run ../../workloads/experiments/your-rocksdb.yaml --compression 2.5",
        "file=" + INPUTS + "OPTIONS-000007",
        "engines=rocksdb-leveled,rocksdb-blobdb", "run.seconds=1", "run.rate=200", SMALL_CACHE);

    assertThat(cells).map(Cell::design).containsExactly("rocksdb-leveled", "rocksdb-blobdb");
    assertThat(ratio("engine-write", cells)).isLessThan(0.9);
    assertThat(ratio("engine-space-mean", cells)).isBetween(0.85, 1.3);
  }

  @Test
  void blobsWriteLessThanAUniversalFile() throws IOException {
    List<Cell> cells = run("run ../../workloads/experiments/your-rocksdb.yaml", "file=" + INPUTS + "universal.ini",
        "engines=rocksdb-universal,rocksdb-blobdb", "run.seconds=1", "run.rate=200", SMALL_CACHE);

    assertThat(cells).map(Cell::design).containsExactly("rocksdb-universal", "rocksdb-blobdb");
    assertThat(ratio("engine-write", cells)).isBetween(0.45, 0.8);
  }

  /// Nightly, because it needs enough data for several merged buffers.
  @Test
  @Tag("nightly")
  void mergedWriteBuffersGetEnoughDataToSettle() throws IOException {
    List<Cell> cells = run("run ../../workloads/experiments/your-rocksdb.yaml", "file=" + INPUTS + "merged-buffers.ini",
        "engines=rocksdb-leveled", "run.seconds=1", "run.rate=200", SMALL_CACHE);

    assertThat(cells.getFirst().marks()).map(Mark::kind).doesNotContain(MarkKind.UNSETTLED, MarkKind.FAILED);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      gate.yaml --data 3MB --reads 99%     | write budget, leveled: missed
      two-goals.yaml --set engines=leveled | impossible, bitcask: not measured
      missed-check.yaml                    | impossible, bitcask: missed
      """)
  void theGateFails(String arguments, String reason) throws IOException {
    Path out = directory.resolve("run");
    String command = "run " + INPUTS + arguments + " --require-goals --out " + out;

    assertThat(RumbenchCommand.execute(new PrintWriter(new StringWriter()), command.split(" ", -1))).isEqualTo(1);
    assertThat(GoalGate.failures(RunStore.load(out).record())).anyMatch(line -> line.startsWith(reason));
  }

  /// Nightly, because it fills a RocksDB tree for each variant. `WhatIfRunTest` runs the variants of our designs.
  @Test
  @Tag("nightly")
  void eachVariantDoesWhatItsLabelSays() throws IOException {
    List<Cell> cells = run("run " + INPUTS + "level0.yaml --what-if", "workload.sharp=false");
    RunRecord run = RunStore.load(directory.resolve("run")).record();
    Map<String, VariantRow> rows = WhatIf.of(run).orElseThrow().tables().getFirst().rows().stream()
        .collect(Collectors.toMap(VariantRow::label, row -> row));

    for (String label : List.of("later level-0 trigger", "twice the write buffer")) {
      VariantRow row = Objects.requireNonNull(rows.get(label));
      assertThat(ratio("engine-write", List.of(cells.getFirst(), row.summary().shown()))).as(label).isLessThan(0.88);
      assertThat(row.lines().lines()).contains("max_bytes_for_level_base=8388608");
    }
    assertThat(rows.values()).allSatisfy(row -> assertThat(List.of(Metric.FILTERS_PROBED, Metric.ENGINE_SPACE_PEAK))
        .as("these need repeats").noneMatch(noisy -> PairVerdict.of(noisy, row.summary(), row.base()).isDecided()));
  }
}
