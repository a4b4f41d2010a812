package org.rumbench.study.frontier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.Cell;
import org.rumbench.study.BuiltInRun;

class FrontierStudyTest {
  @TempDir
  private Path directory;

  @Test
  void aPointIsDominatedOnlyByItsOwnDesign() {
    List<StudyView.Dot> dots = List.of(new StudyView.Dot("a", "", 1, 5, false), new StudyView.Dot("a", "", 2, 5, true),
        new StudyView.Dot("a", "", 3, 2, false), new StudyView.Dot("b", "", 1, 1, true));

    assertThat(dots).map(dot -> dot.isDominated(dots)).containsExactly(false, true, false, false);
  }

  @Test
  @Tag("deep")
  void bitcaskFollowsTheCostOfLogCleaningAndRepeatsItself() throws IOException, InterruptedException {
    String[] settings = {"engines=bitcask", "workload.records=3000", "workload.distribution=uniform", "memory.budgetMiB=0",
        "engine.bitcask.segmentBytes=128k", "engine.bitcask.mergeMinimumDeadBytes=1", "engine.bitcask.smallSegmentBytes=0",
        "frontier.spaceBounds=1.01,1.5"};
    BuiltInRun run = BuiltInRun.of(directory, "frontier", settings);
    List<StudyView.Dot> dots = run.blocks(StudyView.Frontier.class).getFirst().dots();
    List<List<String>> rows = run.blocks(StudyView.TextRows.class).getFirst().rows();

    assertThat(dots).hasSize(6).noneMatch(dot -> dot.isDominated(dots)).allSatisfy(dot -> {
      double dead = dot.isDefault() ? 0.4 : Double.parseDouble(dot.setting().replaceFirst(".*=", ""));
      // Merges begin when a segment closes: on average half a segment late, which is 2 % of the data.
      assertThat(dot.y()).as("%s", dot).isCloseTo(1.09 / (dead + 0.02), withinPercentage(5));
      assertThat(dot.x()).as("%s", dot).isCloseTo(1.09 * -Math.log(1 - dead) / dead, withinPercentage(10));
    });
    assertThat(rows.getFirst()).contains("1.01", "no setting fits");
    assertThat(rows.getLast()).contains("1.5", "none");
    assertThat(run.terminal()).contains("no setting fits");
    assertThat(run.stored().directory().resolve("report.html")).content().contains("rings mark defaults", "mergeDeadFraction=0.1");
    assertThat(BuiltInRun.of(directory, "frontier", settings).blocks(StudyView.Frontier.class))
        .isEqualTo(run.blocks(StudyView.Frontier.class));
  }

  @Test
  void anAmplificationPhaseThatTheRunLacksIsRefused() {
    assertThatThrownBy(() -> BuiltInRun.of(directory, "frontier", "frontier.phase=amplification"))
        .isInstanceOf(UserException.class).hasMessageContainingAll("frontier.phase", "no such phase");
  }

  @Test
  void writesWithinTheMarginTie() {
    assertThat(FrontierCurve.leaders(List.of(new FrontierCurve.Cost("bitcask", 2, false),
        new FrontierCurve.Cost("wisckey", 2.28, false), new FrontierCurve.Cost("leveled", 2.32, false)))).hasSize(2);
  }

  @Test
  void aStepJustBeyondTheBoundCounts() {
    FrontierCurve wisckey = new FrontierCurve("wisckey", List.of(new FrontierCurve.Step(1.16, 10.34),
        new FrontierCurve.Step(1.253, 5.63), new FrontierCurve.Step(1.251, 11), new FrontierCurve.Step(1.5, 2.86)));
    FrontierCurve leveled = new FrontierCurve("leveled", List.of(new FrontierCurve.Step(1.18, 9.83)));
    FrontierCurve tiered = new FrontierCurve("size-tiered", List.of(new FrontierCurve.Step(1.2, 5.5)));

    List<FrontierCurve.Cost> ranked = FrontierCurve.ranked(List.of(wisckey, leveled, tiered), 1.25);

    assertThat(ranked).map(FrontierCurve.Cost::design).containsExactly("size-tiered", "wisckey", "leveled");
    assertThat(ranked.get(1).write()).isCloseTo(5.78, withinPercentage(1));
    assertThat(FrontierCurve.leaders(ranked)).hasSize(2);
    assertThat(wisckey.within(1.1)).isEmpty();
    FrontierCurve tight = new FrontierCurve("leveled", List.of(new FrontierCurve.Step(1.1, 30)));
    assertThat(FrontierCurve.leaders(FrontierCurve.ranked(List.of(wisckey, tight), 1.15)))
        .as("wisckey misses the bound by 1 percent").map(FrontierCurve.Cost::isNearMiss).containsExactly(true, false);
    assertThat(wisckey.within(9).orElseThrow().write()).isEqualTo(2.86);
  }

  @Test
  @Tag("deep")
  void theMapHasAColumnForEachPointAndARowForEachBoundAndVariant() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("map.yaml"), """
        designs: [size-tiered, bitcask]
        settings:
          {target: simulated, floor: false, frontier: true, frontier.map: true, frontier.spaceBounds: "0.01,9",
           cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}, memory.budgetMiB: 1,
           workload: {update: whole-record, records: 300}, workload.ycsb.fieldcount: 1, engine.*.compression: lz4}
        phases: [{name: write, arrival: uniform, rate: 2500, overwrites: 2}]
        points:
          small: {settings: {workload.ycsb.fieldlength: 1000}}
          large: {designs: [bitcask], settings: {workload.ycsb.fieldlength: 2000}}
        sweep: {workload.valueCompressibility: [0, 0.9]}
        """);

    BuiltInRun run = BuiltInRun.of(directory, "map.yaml");

    StudyView.Grid grid = run.blocks(StudyView.Grid.class).getFirst();
    assertThat(run.stored().record().cells()).hasSize(6);
    assertThat(grid.columns()).containsExactly("small", "large");
    assertThat(grid.rows()).hasSize(4).allMatch(row -> row.name().startsWith("mean space amplification up to "));
    assertThat(grid.rows().getFirst().tiles()).allMatch(tile -> tile.text().equals("none fits"));
    assertThat(grid.rows().getLast().tiles().getLast().words()).matches("bitcask \\([\\d.]+; no other fits\\)");
    assertThat(run.stored().directory().resolve("report.html")).content().contains("class=\"tile ", "none fits in 4");
  }

  @Test
  @Tag("deep")
  void meanSpaceLeavesOutTheFilesThatWaitForDeletion() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("deletion.yaml"), """
        designs: [leveled]
        settings:
          {target: simulated, floor: false, frontier: true, workload: {update: whole-record, records: 2000},
           cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}, memory.budgetMiB: 1}
        phases: [{name: write, arrival: uniform, rate: 2500, overwrites: 3}]
        sweep: {engine.leveled.deleteBytesPerSecond: [0, 1m]}
        """);

    List<Cell> cells = BuiltInRun.of(directory, "deletion.yaml").stored().record().cells();

    for (Metric mean : List.of(Metric.ENGINE_SPACE_MEAN, SpaceBound.MEAN.metric())) {
      assertThat(mean.of(cells.getLast()).orElseThrow())
          .isCloseTo(mean.of(cells.getFirst()).orElseThrow(), withinPercentage(1));
    }
    assertThat(Metric.ENGINE_SPACE_PEAK.of(cells.getLast()).orElseThrow())
        .isGreaterThan(1.05 * Metric.ENGINE_SPACE_PEAK.of(cells.getFirst()).orElseThrow());
  }

  @Test
  @Tag("deep")
  void itTakesATrace() throws IOException, InterruptedException {
    TestTraces.write(directory.resolve("trace"), 0, 0);

    BuiltInRun run = BuiltInRun.of(directory, "frontier", "engines=time-window", "workload.trace=" + directory.resolve("trace"));

    assertThat(run.blocks(StudyView.Frontier.class).getFirst().dots()).singleElement().matches(StudyView.Dot::isDefault);
  }
}
