package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.CellMethod;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.PointValues;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoreRole;

/// `verify` and `report` accept the runs of earlier releases, and a new report leaves them valid.
class GoldenRunCommandsTest {
  @ParameterizedTest
  @CsvSource({"v1, bitcask", "node-loss, Faults", "cap-partition, write-all", "versioning-cost, dotted-version-vectors"})
  void verifyAndReportAcceptTheRun(String name, String shown, @TempDir Path directory) throws IOException {
    Path run = GoldenRun.unpack(name, directory);
    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains(shown, "<svg");
    assertSucceeds("verify", run);
  }

  @ParameterizedTest
  @CsvSource({"micro, LedgerCountBenchmark.read, ledgercountbenchmark.read", "micro-forks, valueBytes 100, get"})
  void microbenchmarksReportAndCompare(String name, String shown, String figure, @TempDir Path directory)
      throws IOException {
    Path run = GoldenRun.unpack(name, directory);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains(shown, "<svg");
    assertThat(RumbenchCommand.execute("report", run.toString(), "--figures", directory.toString())).isZero();
    assertThat(directory.resolve(figure + ".svg")).isNotEmptyFile();
    assertThat(RumbenchCommand.execute("compare", run.toString(), run.toString())).isZero();
  }

  @Test
  void aPackedRunOpens(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-v1.zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains("Anti-entropy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"packed-quickstart-v1.zip", "packed-turns-v1.zip"})
  void aPackedQuickstartOpens(String name, @TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden", name), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains("size-tiered", "<svg");
  }

  @ParameterizedTest
  @Tag("deep")
  @ValueSource(strings = {
    "repair-cost-4cda4e47", "log-stacking-95ce034d", "larger-than-memory-95ce034d", "quickstart-05ea1bbb"})
  void aRunOfABuildBetweenReleasesOpens(String name, @TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-" + name + ".zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains("<svg");
  }

  @Test
  @Tag("deep")
  void aSuiteFromPreparedStoresKeepsItsAmplification(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-prepared-v1.zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(RunStore.load(run).record().cells()).filteredOn(cell -> cell.sweep().containsValue("ageing"))
        .isNotEmpty().allMatch(cell -> Metric.ENGINE_WRITE.of(cell).isPresent());
  }

  /// The quickstart also has the facts of its plan, and histogram logs without tags.
  @ParameterizedTest
  @Tag("deep")
  @CsvSource({"simulation, Simulated on busy cloud disks", "suite, Older peaks are those of all nodes together"})
  void aRunOfRelease12Opens(String name, String shown, @TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-" + name + "-v1.zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(run.resolve(RunStore.REPORT_FILE)).content().contains(shown);
  }

  @Test
  @Tag("deep")
  void aRunKeepsTheMethodsOfItsCells(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-methods-v1.zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(RunStore.load(run).record().cells()).map(cell -> cell.workload().method()).hasSize(12)
        .doesNotContainNull()
        .startsWith(new CellMethod(
            StoreRole.OWN, 0, 0, 1.020006661317427, false, 0, false, List.of(), null, null, null, null));
  }

  /// Both are WiscKey under YCSB E. The first has the peak of the nodes' sum, and a scaled burst of requests.
  @Test
  @Tag("deep")
  void aScaleModelKeepsItsValuesAndIsNotJudgedByLaterRules(@TempDir Path directory) throws IOException {
    List<RunRecord> runs = new ArrayList<>();
    for (String version : List.of("v1", "v2")) {
      Path archive = Path.of("src/test/resources/golden/packed-scale-model-" + version + ".zip");
      Path run = RunArchive.unpack(archive, Files.createDirectory(directory.resolve(version)));
      assertSucceeds("verify", run);
      runs.add(RunStore.load(run).record());
    }

    assertThat(runs).map(run -> Math.round(1000 * Metric.ENGINE_SPACE_PEAK.of(run.cells().getFirst()).orElseThrow()))
        .containsExactly(1530L, 1550L);
    assertThat(runs).map(run -> Metric.SCAN_DISK_READS.of(run.cells().getFirst()).isPresent())
        .containsExactly(false, true);
    assertThat(RunComparison.of(runs.getFirst(), runs.getLast()).changes())
        .filteredOn(change -> change.note().contains("methods differ")).map(FigureChange::metric)
        .contains(Metric.ENGINE_SPACE_PEAK, Metric.READ_P99).doesNotContain(Metric.ENGINE_WRITE);
  }

  @Test
  void aRunKeepsTheSettingsOfItsPoints(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-points-v1.zip"), directory);

    assertSucceeds("verify", run);
    assertSucceeds("report", run);
    assertThat(RunStore.load(run).record().provenance().points()).map(PointValues::settings)
        .containsExactly(new TreeMap<>(Map.of("cluster.jitterPercent", "33")),
            new TreeMap<>(Map.of("cluster.jitterPercent", "33", "cluster.readPolicy", "ask-all")));
  }

  private static void assertSucceeds(String command, Path run) {
    StringWriter output = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(output, true), command, run.toString());
    assertThat(status).as("%s: %s", command, output).isZero();
  }
}
