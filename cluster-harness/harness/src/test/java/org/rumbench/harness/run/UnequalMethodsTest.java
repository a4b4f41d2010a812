package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.CellMethod;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.SpaceUse;

/// What is recorded of a cell's method, and what is compared across methods.
@Tag("deep")
class UnequalMethodsTest {
  private static final String SMALL = """
      designs: [bitcask]
      settings:
        target: engine
        floor: false
        workload: {records: 500, update: whole-record}
        engine.bitcask: {segmentBytes: 128k, mergeMinimumDeadBytes: 128k}
        jvm.warmUpSeconds: 0
      phases: [{name: run, seconds: 1, rate: 100}]
      """;

  @TempDir private Path directory;
  private final PrintStream terminal = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
  private final PlantingLauncher launcher = new PlantingLauncher((result, _) -> result);

  @ParameterizedTest
  @ValueSource(strings = {
      "src/test/resources/ycsb-suite-73e1732e.zip",
      "src/test/resources/ycsb-suite-bc5c718e.zip"})
  void anotherPriorityLeavesOnlyTheOpenLoopUncompared(Path archive) throws IOException {
    RunRecord idle = RunStore.load(RunArchive.unpack(archive, directory)).record();
    RunRecord normal = RunJson.read(RunJson.write(idle).replaceAll(",\\s*\"idlePriorityThreads\" : \\d+", ""));
    RunComparison comparison = RunComparison.of(idle, normal);

    assertThat(comparison.isOfOneExperiment()).isFalse();
    assertThat(comparison.summary()).startsWith("measure the base again").contains("requestsFirst true / false");
    assertThat(comparison.changes()).filteredOn(change -> change.note().contains("methods differ"))
        .map(FigureChange::metric).contains(Metric.READ_P99).doesNotContain(Metric.ENGINE_WRITE, Metric.MAX_THROUGHPUT);
    assertThat(RunComparison.of(idle, normal, false, Set.of("requestsFirst")).isOfOneExperiment()).isTrue();
    assertThat(PairVerdict.of(Metric.READ_P50, at(idle, "leveled"), at(normal, "size-tiered")).reason())
        .contains("idle priority");
  }

  @Test
  void aFreshStoreIsComparedWithAnAgedOneOnlyIfTheExperimentVariesTheAge() throws Exception {
    List<CellSummary> points = CellSummary.of(run("run", SMALL + """
        points:
          aged: {settings: {workload.spec: a}}
          fresh: {settings: {workload.preconditioning: 0}}
          queue: {settings: {workload.spec: delete}}
        """, Map.of()));

    assertThat(points).map(each -> Objects.requireNonNull(each.shown().workload().method()))
        .map(CellMethod::preconditioningOverwrites)
        .containsExactly(3.0, 0.0, 0.0);
    assertThat(PairVerdict.of(Metric.ENGINE_WRITE, points.get(0), points.get(1)).reason()).doesNotContain("aged");
    assertThat(PairVerdict.of(Metric.ENGINE_WRITE, points.get(0), points.get(2)).reason())
        .isEqualTo("the stores were aged differently");
  }

  @Test
  void aWarmUpThatInsertsLessIsNoChangedDefault() throws Exception {
    RunRecord base = run("long", SMALL, Map.of("workload.spec", "d"));
    RunRecord fitted = run("short", SMALL, Map.of("workload.spec", "d", "workload.fitWarmUp", "true"));

    assertThat(RunComparison.of(base, fitted).summary()).startsWith("measure the base again");
  }

  /// Merges cannot keep up with the phase, but the counted window waits for them.
  @Test
  void thePeakOfSpaceIsThatOfTheCountedWindow() throws Exception {
    Map<String, String> burst = Map.of("target", "simulated", "run.rate", "5000",
        "engine.bitcask.mergeBytesPerSecond", "256k");
    Cell cell = run("timed", SMALL, burst).cells().getFirst();
    SpaceUse space = Objects.requireNonNull(cell.space());

    assertThat(Metric.ENGINE_SPACE_PEAK.of(cell).orElseThrow())
        .isGreaterThan(Metric.ENGINE_SPACE_MEAN.of(cell).orElseThrow());
    assertThat(space.countedPeakBytes()).isLessThan(space.peakBytes());
    assertThat(RunChecks.verify(directory.resolve("timed"))).isEmpty();
  }

  private static CellSummary at(RunRecord run, String design) {
    return CellSummary.of(run).stream()
        .filter(each -> each.design().equals(design) && each.estimate(Metric.READ_P50).isPresent())
        .findFirst().orElseThrow();
  }

  private RunRecord run(String name, String experiment, Map<String, String> settings) throws Exception {
    Path file = Files.writeString(directory.resolve("small.yaml"), experiment);
    assertThat(command().run(file.toString(), settings, directory.resolve(name))).isZero();
    return RunStore.load(directory.resolve(name)).record();
  }

  private ExperimentRun command() {
    return new ExperimentRun(new Home(directory), "test", terminal, launcher);
  }
}
