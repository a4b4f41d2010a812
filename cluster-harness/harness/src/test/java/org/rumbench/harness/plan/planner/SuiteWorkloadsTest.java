package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.PreparedStart;
import org.rumbench.workload.WorkloadSpec;

/// The plans of the suite with workloads from the command line.
class SuiteWorkloadsTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final String LIST = "sweep.workload";

  @TempDir private Path directory;

  @Test
  void aListReplacesTheWorkloadsAndAFileKeepsItsRecordsButNotTheirNumber() throws IOException {
    Path photos = Files.writeString(directory.resolve("My Photos.properties"),
        "recordcount=7\nfieldcount=1\nfieldlength=8000\ninsertorder=ordered\nreadproportion=1\nupdateproportion=0\n");
    Path growing = Files.writeString(directory.resolve("load.properties"),
        "readproportion=0.5\nupdateproportion=0\ninsertproportion=0.5\n");
    PlannedRun run = plan(Map.of(LIST, photos + ",E," + growing));
    WorkloadSpec spec = WorkloadSettings.workload(cellAt(run, "my-photos").configuration());

    assertThat(points(run)).containsExactly("ageing", "my-photos", "ageing-e", "e", "file-load");
    assertThat(spec.shape().meanValueBytes()).isEqualTo(8000);
    assertThat(spec.isOrdered()).isTrue();
    assertThat((double) spec.loadedBytes()).isCloseTo(128e6, withinPercentage(1));
    assertThat(run.plan().experiment().question()).endsWith("under my-photos, YCSB E and file-load?");
    assertThat(run.plan().notices())
        .anyMatch(notice -> notice.matches("no prepared store at file-load, .*many inserts.*"));

    Files.writeString(directory.resolve(RunInputs.FILE), RunInputs.text(run, "a build", Map.of()));
    Files.delete(photos);
    assertThat(directory.resolve(RunInputs.FILE)).content().doesNotContain(directory.toString());
    assertThat(RunInputs.read(directory).plan(Map.of(), Map.of(), null).plan().cells()).isEqualTo(run.plan().cells());
  }

  @Test
  void aSingleFileKeepsItsUpdatesAndIsPlannedAgainUnlessTheUserNamesOthers() throws IOException {
    Path photos = Files.writeString(directory.resolve("photos.properties"),
        "writeallfields=false\nreadproportion=0.7\nupdateproportion=0.3\n");
    PlannedRun run = plan(Map.of(WorkloadSettings.SPEC, photos.toString()));
    Files.writeString(directory.resolve(RunInputs.FILE), RunInputs.text(run, "a build", Map.of()));
    RunInputs inputs = RunInputs.read(directory);

    assertThat(WorkloadSettings.workload(cellAt(run, "photos").configuration()).isUpdateReading()).isTrue();
    assertThat(inputs.plan(Map.of(WorkloadSettings.SPEC, "a"), Map.of(), null).plan().cells())
        .isEqualTo(run.plan().cells());
    assertThat(points(inputs.plan(Map.of(), Map.of(LIST, "b,c"), null))).containsExactly("ageing", "b", "c");
  }

  @Test
  void aGoalOnLatencyMayNameADesignOfTheCommandLineAndKeepsEveryLongPhase() throws IOException {
    String suite = Files.readString(EXPERIMENTS.resolve("ycsb-suite.yaml"));
    Path copy = Files.writeString(directory.resolve("own.yaml"),
        suite + "goals: [{name: fast, designs: [mine], metric: read-p99, of: value, atMost: 5ms}]\n");
    PlannedRun run = PlannedRun.of(
        copy.toString(), EXPERIMENTS, Map.of("engines", "mine", "engine.mine.design", "leveled", "points", "a,f"));

    assertThat(PhaseLength.OVERWRITES.in(cellAt(run, "f").configuration())).isEqualTo(6);
  }

  @Test
  void aShareOfReadsIsOneMixAndOtherOptionsApplyToEveryWorkload() {
    PlannedRun mix = plan(RunOption.READS.settings("80%"));

    assertThat(points(mix)).containsExactly("ageing", "mix");
    assertThat(WorkloadSettings.workload(cellAt(mix, "mix").configuration()).mix().read()).isEqualTo(0.8);
    assertThat(points(mix.with(Map.of("points", "mix")))).containsExactly("ageing", "mix");
    assertThat(points(plan(RunOption.VALUE_BYTES.settings("4000"))))
        .containsExactly("ageing", "a", "b", "c", "d", "e", "f");
  }

  @Test
  void aWorkloadHasTheShortPhaseIfAnEarlierOneHasItsWritesAndTheUserHasNotNamedIt() {
    PlannedRun both = plan(Map.of("points", "a,f"));

    assertThat(PhaseLength.OVERWRITES.in(cellAt(both, "a").configuration())).isEqualTo(6);
    assertThat(PhaseLength.OVERWRITES.in(cellAt(both, "f").configuration())).isZero();
    assertThat(PhaseLength.OVERWRITES.in(cellAt(plan(Map.of(LIST, "a,f")), "f").configuration())).isEqualTo(6);
  }

  @Test
  void aCloneWithShortCompactionCyclesGetsAThirdOfTheLongPhase() {
    PlannedCell clone = cellAt(plan(Map.of(WorkloadSettings.SPEC, "a")), "a");
    PlannedCell often = PhaseLength.ofClone(clone, new PreparedStart("", "", 20_000_000));
    PlannedCell rarely = PhaseLength.ofClone(clone, new PreparedStart("", "", 262_000_000));

    assertThat(PhaseLength.OVERWRITES.in(often.configuration())).isCloseTo(2, withinPercentage(1));
    assertThat(often.script().spansCycles(2 * often.script().records())).isTrue();
    assertThat(PhaseLength.OVERWRITES.in(rarely.configuration())).isEqualTo(6);
    assertThat(rarely.script().spansCycles(2 * rarely.script().records())).isFalse();
  }

  @Test
  void aListWithoutAClearMeaningIsRefused() {
    assertThatThrownBy(() -> plan(Map.of(LIST, "a,workloada"))).hasMessageContaining("two workloads are named a");
    assertThatThrownBy(() -> plan(Map.of(LIST, "a,,b"))).hasMessageContaining("a name is missing");
    assertThatThrownBy(() -> plan(Map.of(LIST, "a,b", WorkloadSettings.SPEC, "c")))
        .hasMessageContaining("leave one out");
    assertThatThrownBy(() -> plan(Map.of(LIST, "a,b", "points", "a-synced"))).hasMessageContaining("not among");
    Map<String, String> withReads = new TreeMap<>(RunOption.READS.settings("80%"));
    withReads.put(LIST, "a,b");
    assertThatThrownBy(() -> plan(withReads)).hasMessageContaining("the same operations");
  }

  private static PlannedRun plan(Map<String, String> given) {
    Map<String, String> all = new TreeMap<>(given);
    all.put("engines", "leveled");
    return PlannedRun.of("ycsb-suite", EXPERIMENTS, all);
  }

  private static List<String> points(PlannedRun run) {
    return run.plan().cells().stream().map(cell -> Cell.pointName(cell.sweep())).toList();
  }

  private static PlannedCell cellAt(PlannedRun run, String point) {
    return run.plan().cells().get(points(run).indexOf(point));
  }
}
