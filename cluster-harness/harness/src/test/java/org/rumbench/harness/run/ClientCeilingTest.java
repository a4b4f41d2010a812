package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.warning.Remedy;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// What the simulated client, network and CPU decide is no result of a design.
@Tag("deep")
class ClientCeilingTest {
  private static final String READS = """
      designs: [leveled, bitcask]
      settings:
        target: simulated
        device: nvme
        device.directReads: true
        cpu.taskMicros: 1
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        memory.budgetMiB: 4
        workload: {spec: c, distribution: uniform, records: 8000, overwrites: 0}
        max: {operations: 6000}
        run: {operations: 2000, rate: 2000}
      phases: [max, run]
      answer: {metrics: [read-p99]}
      """;

  @TempDir private Path directory;

  @Test
  void aFastDiskGivesNoVerdictOnTimesAndLeadsToAMeasuredRun() throws Exception {
    RunRecord run = new SmallRuns(directory).run(READS, "floor=false");
    RunAnswer answer = RunAnswer.of(run, List.of());
    NextStep next = NextStep.of(run, answer).orElseThrow();

    assertThat(verdict(Metric.MAX_THROUGHPUT, run).warnings()).contains(MarkKind.HARNESS_LIMIT);
    assertThat(verdict(Metric.MAX_THROUGHPUT, run).reason()).contains("ceiling of the simulated client");
    assertThat(verdict(Metric.READ_P99, run).isCompared()).isFalse();
    assertThat(Warning.line(answer.warnings())).contains("the model cannot judge this disk");
    assertThat(next.settings()).isEqualTo(Map.of("target", "embedded", "device", "none"));
    assertThat(new Plans(directory).of(READS, "target=embedded", "device=none").cells()).isNotEmpty();
  }

  @Test
  void norDoGoalsAndCompareJudgeTheCeiling() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    String withGoal = READS + "goals: [{name: fast, metric: max-throughput, of: value, atLeast: 1}]";
    RunRecord base = runs.run(withGoal, "engines=bitcask");
    RunRecord candidate = runs.run(withGoal, "engines=bitcask link.jitterMicros=60");

    assertThat(GoalRow.of(base).getFirst().verdict()).isNotEqualTo(GoalRow.Verdict.MET);
    assertThat(RunComparison.of(base, candidate, false, Set.of("link.jitterMicros")).changes())
        .filteredOn(change -> change.metric().equals(Metric.MAX_THROUGHPUT)).singleElement()
        .extracting(FigureChange::verdict).isEqualTo(FigureChange.Verdict.NONE);
  }

  @Test
  void anExperimentThatNeedsItsModelLeadsToAnotherOne() throws Exception {
    RunRecord run = new SmallRuns(directory).run(READS + "sweep: {device.order: [arrival, reads-first]}",
        "engines=bitcask");
    NextStep next = NextStep.of(run, RunAnswer.of(run, List.of())).orElseThrow();
    ExperimentFile other = ExperimentFile.find(next.experiment(), Path.of("../../workloads/experiments"));

    assertThat(next.command()).startsWith("./rumbench run latency-over-load ").doesNotContain("device");
    assertThat(next.settings()).containsEntry("workload.records", "8000").containsEntry("memory.budgetMiB", "4");
    assertThat(Remedy.MEASURED.addedTo("run --set target=simulated --device nvme"))
        .isEqualTo("run --set device=none --set target=embedded");
    assertThat(ExperimentPlan.of(other, next.settings(), Engines.all()).cells()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"max.inFlight=64", "threads=16", "device=single-queue"})
  void aChosenConcurrencyOrABusyDiskKeepsItsVerdict(String setting) throws Exception {
    RunRecord run = new SmallRuns(directory).run(READS, setting);

    assertThat(verdict(Metric.MAX_THROUGHPUT, run).warnings()).doesNotContain(MarkKind.HARNESS_LIMIT);
    assertThat(verdict(Metric.MAX_THROUGHPUT, run).obstacle()).isNotEqualTo(Obstacle.UNEQUAL_TERMS);
  }

  @Test
  void soDoesAnEngineThatStalls() throws Exception {
    Cell cell = new SmallRuns(directory).run(READS, "engines=leveled workload.spec=a workload.records=1000 "
        + "engine.leveled.memtableBytes=32k engine.leveled.compactionBytesPerSecond=1m cpu.nanosPerByte=20")
        .cells().getFirst();

    assertThat(Metric.STALL_TIME.of(cell).orElseThrow()).isPositive();
    assertThat(cell.marks()).filteredOn(mark -> Phase.MAX.equals(mark.phase()))
        .noneMatch(mark -> mark.kind() == MarkKind.HARNESS_LIMIT && mark.cause() != null);
  }

  private static PairVerdict verdict(Metric metric, RunRecord run) {
    List<CellSummary> designs = CellSummary.of(run);
    return PairVerdict.of(metric, designs.getFirst(), designs.getLast());
  }
}
