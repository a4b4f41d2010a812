package org.rumbench.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Cell;
import org.rumbench.result.Experiment;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.TurnFixture;

/// What one repeat in turns says in findings, rankings and goals.
final class PairedFindingTest {
  private static final Map<String, Double> SPEEDS = Map.of("leveled", 1.0, "tiered", 1.02, "bitcask", 2.0);

  @TempDir
  private Path root;

  private RunRecord designs() throws IOException {
    return run(new RunFixture.Plan("turns", 7, List.of("leveled", "tiered", "bitcask"), "", List.of(), 1, 8, 2_000, "", ""),
        cell -> SPEEDS.getOrDefault(cell.design(), 0.0));
  }

  private RunRecord run(RunFixture.Plan plan, ToDoubleFunction<Cell> speed) throws IOException {
    return TurnFixture.inTurns(RunFixture.write(new RunStore(root), plan).record(), speed);
  }

  private static RunRecord disturbed(RunRecord run, MarkCause cause) {
    return ChangedRuns.cells(run, cell -> cell.withMarks(List.of(new Mark(MarkKind.DISTURBED, cause, ""))));
  }

  @Test
  void namesTheDecidedPairsAndBoundsTheOthers() throws IOException {
    RunRecord run = designs();

    assertThat(RunAnswer.of(run, List.of()).details())
        .containsPattern("Throughput is higher for bitcask than for leveled and tiered; the other pair is within \\d\\d %")
        .contains("Read latency p99 is lower for bitcask")
        .doesNotContain("repeat");
    assertThat(new RunFinding(run).leaders().at(0, Metric.MAX_THROUGHPUT)).hasValue("bitcask");
    assertThat(new RunFinding(run).advice()).isEmpty();
  }

  @Test
  void metricsOmitTheDroppedRoundsAndTheirWarning() throws IOException {
    Cell cell = disturbed(designs(), MarkCause.OTHER_PROCESSES).cells().getLast();

    assertThat(Metric.MAX_THROUGHPUT.of(cell)).hasValue(2_000);
    assertThat(Warnings.on(cell, Metric.READ_P99)).isEmpty();
    assertThat(Warnings.on(cell, Metric.READ_MAX)).as("covers all rounds").containsExactly(MarkKind.DISTURBED);
  }

  @Test
  void aCpuQuotaIsNoCauseOfDroppedRounds() throws IOException {
    RunRecord run = disturbed(designs(), MarkCause.CPU_QUOTA);

    assertThat(new PairedFinding(run, List.of()).ratios().get(Metric.MAX_THROUGHPUT))
        .hasSize(3).allMatch(PairedRatio::isInDoubt);
  }

  @Test
  void aPercentileWithFewSamplesGetsNoVerdict() throws IOException {
    RunRecord run = designs();

    assertThat(new PairedFinding(run, List.of(Metric.READ_P999)).ratios()).doesNotContainKey(Metric.READ_P999);
    assertThat(Leaders.obstacle(Metric.READ_P999, CellSummary.of(run)).orElseThrow()).contains("40", "run.seconds");
  }

  @Test
  void anOverloadedDesignGetsNoVerdictInLatency() throws IOException {
    RunRecord run = ChangedRuns.cells(designs(),
        cell -> cell.design().equals("bitcask") ? ChangedRuns.marked(cell, MarkKind.OVERLOADED) : cell);
    PairedFinding finding = new PairedFinding(run, List.of());

    assertThat(finding.ratios().get(Metric.READ_P99)).extracting(PairedRatio::name).containsExactly("tiered / leveled");
    assertThat(finding.sentences()).contains("bitcask, which was overloaded");
  }

  @Test
  void aGoalOnTwoPointsIsCertainFromOneRepeat() throws IOException {
    RunRecord run = disturbed(run(
        new RunFixture.Plan("versions", 7, List.of("leveled"), "version", List.of("old", "new"), 1, 4, 300, "", ""),
        cell -> cell.sweep().containsValue("new") ? 2 : 1), MarkCause.STEAL_TIME);
    List<Goal> goals = List.of(atLeast(1.5), atLeast(1.9));
    RunRecord asked = RunRecord.sealed(run.id(), run.provenance(),
        new Experiment("r", "", "", List.of("leveled"), List.of("version"), 1, null, goals, null, null, ""),
        run.floor(), run.cells());

    List<GoalRow> rows = GoalRow.of(asked);

    assertThat(rows).extracting(GoalRow::words).containsExactly("met", "met?");
    assertThat(Objects.requireNonNull(rows.getFirst().ratio()).median()).isCloseTo(2, within(1e-9));
    assertThat(rows.getFirst().warnings(asked)).isEqualTo("disturbed");
    assertThat(RunAnswer.of(asked, List.of()).details())
        .contains("higher for leveled with new than for leveled with old");
  }

  @Test
  void anIntervalThatOnlyReachesOneProvesNoGoalOfOne() {
    GoalRow row = new GoalRow(atLeast(1), "leveled", new TreeMap<>(), "old", null, null,
        new Estimate(1.3, 1.0, 1.5, 1, true), List.of(), 0);

    assertThat(row.words()).isEqualTo("met?");
  }

  @Test
  void saysWhichPointsAndDesignsTookNoTurns() throws IOException {
    RunFixture.Plan plan =
        new RunFixture.Plan("some", 7, List.of("leveled", "tiered", "bitcask"), "mix", List.of("a", "c"), 1, 4, 300, "", "");
    RunRecord alone = RunFixture.write(new RunStore(root), plan).record();
    RunRecord run = ChangedRuns.cells(TurnFixture.inTurns(alone, _ -> 1),
        cell -> cell.sweep().containsValue("a") || cell.design().equals("bitcask") ? alone.cell(cell.id()) : cell);

    assertThat(new PairedFinding(run, List.of()).sentences())
        .contains("No pair is decided in throughput with c:", "No verdict on bitcask (c)");
    assertThat(new RunFinding(run).advice()).isPresent();
  }

  private static Goal atLeast(double ratio) {
    return new Goal("faster", "new", List.of("leveled"), null, "old", GoalFigure.RATE, Phase.MAX, null, true, ratio, null);
  }

  @Test
  void aWideBoundIsAFactor() {
    assertThat(PairedFinding.within(0.431)).isEqualTo("within 44 %");
    assertThat(PairedFinding.within(22.12)).isEqualTo("within a factor of 23.2");
  }
}
