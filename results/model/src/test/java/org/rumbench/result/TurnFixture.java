package org.rumbench.result;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Invents the turns of a [RunFixture]'s run, in which all cells of a repeat ran together and one round was dropped.
public final class TurnFixture {
  private TurnFixture() {}

  /// A cell has `speed` times 1,000 op/s, and percentiles of 1 µs over `speed`. Each ratio has a small error.
  public static RunRecord inTurns(RunRecord run, ToDoubleFunction<Cell> speed) {
    List<Cell> cells = run.cells().stream().map(cell -> cell.withPhases(cell.phases().stream()
        .map(phase -> phase.isMeasured()
            ? atCommonRate(phase).withTurns(turns(run, cell, phase, speed.applyAsDouble(cell)))
            : phase)
        .toList())).toList();
    Experiment of = run.experiment();
    Experiment withUsualFigures = new Experiment(
        of.name(), of.question(), of.description(), of.designs(), of.sweepKeys(), of.repeats(), null, null, null, null, "");
    return RunRecord.sealed(run.id(), run.provenance(), withUsualFigures, run.floor(), cells);
  }

  private static Phase atCommonRate(Phase phase) {
    return phase.isClosedLoop() ? phase : new Phase(phase.name(), phase.arrival(), phase.beginSeconds(),
        phase.durationSeconds(), 1_000.0, 1_000, phase.offeredOperations(), phase.operations(), phase.latencies(),
        phase.background(), phase.updateReads(), null, null, phase.process(), phase.staleness());
  }

  private static PhaseTurns turns(RunRecord run, Cell cell, Phase phase, double speed) {
    List<PairedError> errors = run.cells().stream()
        .filter(other -> other.repeat() == cell.repeat() && !other.id().equals(cell.id()))
        .map(other -> new PairedError(other.id(), 0.01, 0.001))
        .toList();
    List<PairedValue> values = new ArrayList<>();
    if (phase.isClosedLoop()) {
      values.add(new PairedValue(PairedStatistic.THROUGHPUT, null, 1_000 * speed, phase.okOperations(), errors));
    }
    for (LatencySummary latency : phase.latencies()) {
      if (!phase.isClosedLoop() && latency.kind() == LatencyKind.RESPONSE) {
        for (PairedStatistic statistic : EnumSet.range(PairedStatistic.P50, PairedStatistic.P999)) {
          values.add(new PairedValue(statistic, latency.operation(), 1_000 / speed, latency.count(), errors));
        }
      }
    }
    return new PhaseTurns(20, List.of(3), false, 0.01, null, values);
  }
}
