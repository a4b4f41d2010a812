package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.PlanText;
import org.rumbench.reference.library.RocksdbExample;
import org.rumbench.result.Cell;
import org.rumbench.result.RunStore;

/// The recipe for a fork of RocksDB, from the command line to the record, with one build on both sides.
@Tag("deep")
class ForkRecipeTest {
  private static final String RECIPE = "../example-native/fork.yaml";
  private static final String COMPRESSIBLE = "workload.valueCompressibility=0.75";

  @TempDir
  private Path directory;

  private String plan(String... settings) {
    String library = RocksdbExample.build().toString();
    Map<String, String> given = new HashMap<>(Map.of("engine.base.library", library, "engine.fork.library", library));
    Stream.of(settings).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
    ExperimentFile file = ExperimentFile.find(RECIPE, directory);
    return String.join("\n", PlanText.lines(ExperimentPlan.of(file, given, Engines.all())));
  }

  /// Returns the command's errors.
  private static String recipe(int status, String... arguments) {
    String library = RocksdbExample.build().toString();
    Stream<String> common =
        Stream.of("run", RECIPE, "--set=engine.base.library=" + library, "--set=engine.fork.library=" + library);
    StringWriter told = new StringWriter();
    String[] all = Stream.concat(common, Stream.of(arguments)).toArray(String[]::new);
    assertThat(RumbenchCommand.execute(new PrintWriter(told, true), all)).as("%s", told).isEqualTo(status);
    return told.toString();
  }

  private List<Cell> run(String... arguments) throws IOException {
    Stream<String> small = Stream.of("--out=" + directory.resolve("run"), "--data=1MB",
        "--set=max.extraSeconds=0", "--set=jvm.warmUpSeconds=0", "--set=engine.*.budgetBytes=512k");
    var _ = recipe(0, Stream.concat(small, Stream.of(arguments)).toArray(String[]::new));
    return RunStore.load(directory.resolve("run")).record().cells();
  }

  private String settings(Cell cell) throws IOException {
    return Files.readString(directory.resolve("run").resolve(cell.id() + RunStore.SETTINGS_SUFFIX));
  }

  @Test
  void aFractionOfAUnitIsTheSameSize() throws IOException {
    List<Cell> cells = run("--set=max.operations=2000", "--set=engine.base.options=max_bytes_for_level_base=2560K",
        "--set=engine.fork.options=max_bytes_for_level_base=2.5M");

    assertThat(settings(cells.getLast())).contains("  max_bytes_for_level_base=2621440")
        .isEqualTo(settings(cells.getFirst()));
    assertThat(Metric.ENGINE_WRITE.of(cells.getLast()).orElseThrow())
        .isCloseTo(Metric.ENGINE_WRITE.of(cells.getFirst()).orElseThrow(), withinPercentage(30));
  }

  @Test
  void aCacheOfHalfAGigabyteHoldsTheData() throws IOException {
    List<Cell> cells = run("--reads=100%", "--set=max.operations=20000",
        "--set=engine.fork.options=block_based_table_factory={block_cache=0.5G}");

    assertThat(settings(cells.getLast())).contains("# departure\tblock_cache\t536870912\t");
    assertThat(Metric.FILE_READS.of(cells.getFirst()).orElseThrow()).isGreaterThan(0.5);
    assertThat(Metric.FILE_READS.of(cells.getLast()).orElseThrow()).isLessThan(0.05);
  }

  @Test
  void theColumnFamilyIsNamedAndCanBeChosen() {
    assertThat(plan("engine.*.optionsFile=src/test/resources/options/inputs/family.ini",
        "engine.fork.columnFamily=usertable"))
        .contains("base: runs the column family 'default'; columnFamily chooses among the others: 'usertable'",
            "fork: runs the column family 'usertable'", "memtableBytes 64m (base), 1m (fork)",
            "budgetBytes has no effect")
        .doesNotContain("columnFamily has no effect");
  }

  @Test
  void theNoticeOnCompressionFollowsTheOptionsThatRun() {
    String notice = "no design's options turn compression on";

    assertThat(plan(COMPRESSIBLE)).doesNotContain(notice);
    assertThat(plan(COMPRESSIBLE, "engine.*.options=compression=kNoCompression")).contains(notice);
    assertThat(plan(COMPRESSIBLE, "engines=sqlite,mvstore,leveled")).contains(notice);
    assertThat(plan(COMPRESSIBLE, "engines=base,leveled",
        "engine.base.library=" + RocksdbExample.readingItsOwnOptions())).doesNotContain(notice);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      wal_compression=kZSTD | but RocksDB counts the WAL's bytes before compression
      write_bufer_size=4M   | write write_buffer_size, or remove it
      """)
  void thePlanRefusesInOneLine(String options, String reason) {
    assertThat(recipe(2, "--plan", "--compression=4", "--set=engine.fork.options=" + options))
        .contains("engine.fork: options has '" + options + "'", reason).hasLineCount(1);
  }
}
