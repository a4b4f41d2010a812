package org.rumbench.study.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;
import org.rumbench.study.Studies;

/// Runs under a memory budget, from the settings to the stored record.
class MemoryStudyTest {
  private static final String EXPERIMENT = """
      name: budget
      question: Does it fit?
      designs: [bitcask]
      settings:
        target: engine
        storage: direct-reads
        floor: false
        memory: {budgetMiB: 2, dataRatio: 8, readOnlyPhase: read}
        workload: {keyBytes: 16, update: whole-record, distribution: uniform, overwrites: 0}
        workload.ycsb: {fieldcount: 1, fieldlength: 1000}
        read: {arrival: closed, inFlight: 4, seconds: 1}
        jvm.heapMiB: 256
      phases: [read]
      """;

  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  @TempDir private Path directory;

  private RunRecord run(String name, Map<String, String> settings) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("budget.yaml"), EXPERIMENT);
    Map<String, String> all = new TreeMap<>(settings);
    all.putIfAbsent("data.dir", onDisk("data").toString());
    assertThat(new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run(file.toString(), all, directory.resolve(name))).as("%s", terminal).isZero();
    RunRecord run = RunStore.load(directory.resolve(name)).record();
    assertThat(Studies.verify(run)).isEmpty();
    return run;
  }

  /// The system's temporary directory may be in memory.
  private Path onDisk(String name) {
    return Path.of("target", directory.getFileName() + "-" + name);
  }

  private static void assumeDirectReadsAreCounted() {
    Host.assumeDirectIo(Path.of("target"));
    Host.assumeIoCounters();
  }

  private static double value(Cell cell, MetricSpec metric) {
    return Metric.stored(metric).of(cell).orElseThrow();
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void aKeyDirectoryLargerThanTheBudgetIsTheResult() throws IOException, InterruptedException {
    assumeDirectReadsAreCounted();
    Cell cell = run("run", Map.of("workload.ycsb.fieldlength", "200", "memory.budgetMiB", "1",
        "data.nodeDirs", onDisk("a").toString())).cells().getFirst();

    assertThat(cell.hasMark(MarkKind.OVER_BUDGET)).isTrue();
    assertThat(value(cell, MemoryStudy.DATA_RATIO)).isBetween(8.0, 8.5);
    assertThat(value(cell, MemoryStudy.KEY_DIRECTORY)).isGreaterThan(1);
    assertThat(value(cell, MemoryStudy.CACHE)).isZero();
    assertThat(value(cell, MemoryStudy.DEVICE_BYTES)).isGreaterThan(4000);
    assertThat(terminal.toString(StandardCharsets.UTF_8)).containsPattern("bitcask\\s+was\\s+over\\s+budget");
    assertThat(onDisk("a")).doesNotExist();
  }

  @Tag("deep")
  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void bitcaskFitsWithLargeValuesAndAmplifiesAsOnChannel() throws IOException, InterruptedException {
    assumeDirectReadsAreCounted();
    Cell direct = run("direct", Map.of("workload.overwrites", "3")).cells().getFirst();
    Cell channel = run("channel", Map.of("workload.overwrites", "3", "storage", "channel")).cells().getFirst();

    assertThat(direct.hasMark(MarkKind.OVER_BUDGET)).isFalse();
    assertThat(value(direct, MemoryStudy.DEVICE_RECORDS)).isGreaterThan(0.5);
    assertThat(value(channel, MemoryStudy.DEVICE_RECORDS)).isLessThan(0.5);
    for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE)) {
      assertThat(metric.of(direct).orElseThrow()).as(metric.key())
          .isCloseTo(metric.of(channel).orElseThrow(), withinPercentage(10));
    }
  }

  /// Method: a short burst of updates, whose compactions are left to the settling.
  @Tag("deep")
  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void theDeviceShareLeavesOutTheSettlingAfterThePhase() throws IOException, InterruptedException {
    assumeDirectReadsAreCounted();
    Cell cell = run("run", Map.of("engines", "leveled", "memory.readOnlyPhase", "-", "memory.dataRatio", "2",
        "read.mix", "read=0.2,update=0.8", "read.operations", "2000", "read.seconds", "300", "read.settle", "true"))
        .cells().getFirst();

    assertThat(value(cell, MemoryStudy.DEVICE_SHARE)).isBetween(0.97, 1.5);
  }

  @Tag("deep")
  @Test
  void nodesTakeTheirDirectoriesInTurnAndExplicitSettingsWin() throws IOException, InterruptedException {
    Cell cell = run("run", Map.of("target", "embedded", "storage", "channel", "workload.records", "300",
        "engine.bitcask.segmentBytes", "64k", "data.keep", "true", "data.dir", directory.resolve("data").toString(),
        "data.nodeDirs", directory.resolve("a") + ", " + directory.resolve("b"))).cells().getFirst();

    assertThat(cell.workload().records()).isEqualTo(300);
    assertThat(directory.resolve("a", cell.id()).toFile().list()).containsExactlyInAnyOrder("node-0", "node-2");
    assertThat(directory.resolve("b", cell.id(), "node-1", "engine").toFile().listFiles())
        .isNotEmpty().allMatch(file -> file.length() < 100_000);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      memory.budgetMiB     | 0              | memory.dataRatio needs a budget
      memory.budgetMiB     | 99999999999999 | above the limit of 67,108,864
      memory.readOnlyPhase | max            | must name the first phase
      data.nodeDirs        | a,,b           | has an empty entry
      data.nodeDirs        | TEMP           | is not empty
      """)
  void refusesBadSettingsInOneLineAndLeavesNothing(String key, String text, String message) {
    String name = String.valueOf(directory.getFileName());

    assertThatThrownBy(() -> run("run", Map.of(key, text.replace("NAME", name).replace("TEMP", directory.toString()))))
        .isInstanceOf(UserException.class).hasMessageContainingAll(key, message).hasMessageNotContaining("\n");
    assertThat(List.of(directory.resolve("run"), onDisk("data"), Path.of("/dev/shm", name))).noneMatch(Files::exists);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data.nodeDirs", "data.dir"})
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void refusesADirectoryInMemory(String key) {
    refusesBadSettingsInOneLineAndLeavesNothing(key, "/dev/shm/NAME", "(tmpfs) has no direct I/O");
  }
}
