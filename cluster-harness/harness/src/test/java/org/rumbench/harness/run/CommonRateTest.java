package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.Cell;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The quickstart offers one rate to all designs and the floor, unless the user asks for something else.
class CommonRateTest {
  private static final Home HOME = new Home(Path.of("../..").toAbsolutePath().normalize());

  @TempDir private Path directory;

  private static ExperimentPlan quickstart(Map<String, String> given) {
    return ExperimentPlan.of(ExperimentFile.find("quickstart", HOME.experiments()), given, Engines.all());
  }

  private static String text(Map<String, String> given) {
    return String.join("\n", PlanText.lines(quickstart(given)));
  }

  @Test
  void similarThroughputsGiveTheSameBaseRate() {
    assertThat(List.of(300.0, 22_600.0, 22_700.0, 45_200.0, 45_300.0)).map(CommonRate::baseOf)
        .containsExactly(250.0, 16_000.0, 32_000.0, 32_000.0, 64_000.0);
    assertThat(CommonRate.baseOf(0)).isPositive();
  }

  @Test
  void cellsStartAtTheFirstBaseRateThatARunningCellAnnounces() {
    List<PlannedCell> cells =
        ExperimentPlan.of(ExperimentFile.find("tail-latency", HOME.experiments()), Map.of(), Engines.all()).cells();
    ChosenRates rates = new ChosenRates(RecordedRates.NONE);
    PlannedCell last = cells.getLast();

    assertThat(rates.applyAnnounced(last).configuration().doubleOf(CommonRate.BASE)).isZero();
    assertThat(rates.onAnnounced(cells.getFirst(), 1200)).isTrue();
    assertThat(rates.onAnnounced(cells.get(1), 2400)).isFalse();
    assertThat(rates.applyAnnounced(last).configuration().doubleOf(CommonRate.BASE)).isEqualTo(1200);
    assertThat(rates.applyAnnounced(last.with(Map.of(CommonRate.BASE, "5"))).configuration().text(CommonRate.BASE))
        .isEqualTo("5");
  }

  @Test
  void aDesignAndItsBaselineTakeTheirRateFromTheSameClosedLoop() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("shares.yaml"), """
        designs: [leveled, bitcask]
        against: {bitcask: leveled}
        settings:
          target: simulated
          workload: {records: 100, overwrites: 0, update: whole-record}
          warm: {arrival: closed, inFlight: 1, operations: 100}
          peak: {arrival: closed, inFlight: 16, operations: 300}
          run: {arrival: uniform, operations: 500, rateShare: 0.5, rateOf: reference}
        phases: [warm, peak, run]
        """);
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream());
    new ExperimentRun(new Home(directory), "run", terminal).run(file.toString(), Map.of(), directory.resolve("run"));

    RunRecord run = RunStore.load(directory.resolve("run")).record();
    double half = run.cell("leveled_r1").phase("peak").orElseThrow().sustainedOperationsPerSecond() / 2;
    assertThat(run.cells()).hasSize(2).allSatisfy(cell -> assertThat(
        cell.phase(Phase.RUN).orElseThrow().targetOperationsPerSecond()).isCloseTo(half, withinPercentage(10)));
  }

  @Test
  void explicitRatesWin() {
    assertThat(text(Map.of())).contains("at 20 % of the base rate");
    assertThat(text(Map.of("rate.base", "10000"))).contains("at 2,000 op/s");
    assertThat(text(Map.of("run.rate", "700", "rate.base", "10000"))).contains("at 700 op/s");
    assertThat(text(Map.of("run.rateShare", "0.5"))).contains("at 50 % of the closed-loop").doesNotContain("base rate");
    assertThat(text(Map.of("run.rateOf", "own"))).contains("at 60 % of the closed-loop");
    assertThatThrownBy(() -> quickstart(Map.of("max.arrival", "poisson"))).hasMessageContaining("set rate.base");
  }

  @Test
  void theFloorTakesItsRateFromPhaseMaxAndIsNotCutShortByOverwrites() throws IOException {
    Files.writeString(directory.resolve("warmed.yaml"), """
        designs: [leveled]
        settings: {target: engine, max.overwrites: 3}
        phases: [{name: warm, arrival: closed}, max]
        """);
    PlannedCell floor = FloorCell.of(ExperimentPlan.of(ExperimentFile.find("warmed", directory), Map.of(), Engines.all())).orElseThrow();

    assertThat(floor.phases()).singleElement().satisfies(phase -> assertThat(phase.name()).isEqualTo(Phase.MAX));
    assertThat(floor.configuration().longOf("max.operations")).isZero();
  }

  @Test
  void theFloorRunsCommonRatesOnlyAndWithoutFaults() {
    PlannedCell floor =
        FloorCell.of(quickstart(Map.of("run.rate", "700", "faults", "kill node=1 at=5 for=2"))).orElseThrow();
    assertThat(floor.phases()).hasSize(2);
    assertThat(PlannedFaults.isDeclared(floor.configuration())).isFalse();
    assertThat(FloorCell.of(quickstart(Map.of("run.rateShare", "0.5"))).orElseThrow().phases()).hasSize(1);
    assertThat(FloorCell.of(quickstart(Map.of("target", "simulated")))).isEmpty();
  }

  @Test
  void theFirstCompleteCellChoosesForAllRepeats() throws IOException {
    Cell measured = RunStore.load(GoldenRun.unpack("versioning-cost", directory)).record().cells().getFirst();
    double throughput = measured.closedLoop().orElseThrow().sustainedOperationsPerSecond();
    List<PlannedCell> cells = quickstart(Map.of("run.repeats", "2", "run.commonShare", "1")).cells();
    ChosenRates rates = new ChosenRates(RecordedRates.NONE);

    assertThat(rates.onMeasured(cells.get(0), measured.withMarks(List.of(new Mark(MarkKind.FAILED, ""))))).isEmpty();
    assertThat(rates.onMeasured(cells.get(1), measured).orElseThrow().text()).contains("--set rate.base=");
    assertThat(rates.onMeasured(cells.get(2), measured).orElseThrow().text()).contains("queueing inflates its tail");
    assertThat(rates.apply(cells.getLast()).configuration().doubleOf(CommonRate.BASE))
        .isEqualTo(CommonRate.baseOf(throughput));
  }

  @Test
  void theMixedLoopChoosesRatherThanTheReadOnlyOneAndForItsPointAlone() throws IOException {
    PlannedCell cell = ExperimentPlan
        .of(ExperimentFile.find("larger-than-memory", HOME.experiments()), Map.of(), Engines.all()).cells().getFirst();
    Cell measured = RunStore.load(GoldenRun.unpack("versioning-cost", directory)).record().cells().getFirst();

    assertThat(CommonRate.basePhase(cell.configuration(), cell.phases()).orElseThrow().name()).isEqualTo("max");
    assertThat(new ChosenRates(RecordedRates.NONE).onMeasured(cell, measured).orElseThrow().text())
        .contains("this point has rate.base=").doesNotContain("--set");
  }

  /// Nightly, because it measures several cells in real time. `QuickstartTurnsTest` has a real run at a common rate.
  @Test
  @Tag("nightly")
  void designsAndFloorRunAtTheRecordedRate() throws IOException, InterruptedException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    Path out = directory.resolve("run");
    int status = new ExperimentRun(HOME, "test", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run("quickstart", Map.of("engines", "leveled,bitcask", "workload.records", "500", "max.seconds", "1",
            "run.seconds", "2", "run.arrival", "uniform", "jvm.heapMiB", "256", "jvm.jitWarmUpSeconds", "1",
            "cluster.timeoutMillis", "20000"), out);

    assertThat(status).as(terminal.toString(StandardCharsets.UTF_8)).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(out)).isEmpty();
    RunRecord run = RunStore.load(out).record();
    double base = Double.parseDouble(run.provenance().configuration().getOrDefault(CommonRate.BASE, ""));
    // An offered rate is a positive whole number, which matters if the machine has stalled in the closed loop.
    double rate = Math.max(1, Math.rint(base / 5));
    Phase floor = Objects.requireNonNull(run.floor().phases()).getFirst();
    assertThat(floor.targetOperationsPerSecond()).isEqualTo(rate);
    assertThat(run.cells()).map(cell -> cell.phase(Phase.RUN).orElseThrow().offeredOperations())
        .containsExactly(floor.offeredOperations(), floor.offeredOperations());
    Files.delete(out.resolve(floor.latencies().getFirst().file()));
    assertThat(RunChecks.verify(out)).singleElement().asString().contains("floor.phases run");
  }
}
