package org.rumbench.study;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.TimelineRow;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.PhaseResult;

/// A study's hooks into one running cell. All are called on the driver's thread. The phase hooks cover the measured
/// phases, not the load or the warm-up.
public interface Probe {
  /// Whether a closed loop must run for exactly its planned time, instead of until its throughput is steady.
  default boolean needsFixedDuration(String phase) {
    return false;
  }

  /// Whether to skip an open-loop phase at this offered rate, given the phases so far.
  default boolean skipsRate(double operationsPerSecond) {
    return false;
  }

  /// The offered rate and the duration of an open-loop phase.
  record Step(double operationsPerSecond, long seconds) {}

  /// An open-loop phase as the study wants it, given the phases so far; empty for the planned one.
  default Optional<Step> step(String phase, double plannedOperationsPerSecond) {
    return Optional.empty();
  }

  /// Compaction has caught up after a slice of the load or of the warm-up. Preconditioning counts as load.
  default void afterSlice(String phase) {}

  /// The same after a step of the cell's script.
  default void afterStep(CellScript.Step step) {}

  /// The phase is about to start; the driver is idle.
  default void beforePhase(String phase) {}

  /// The driver has just started the phase: the moment to schedule actions.
  default void onPhaseStart(String phase) {}

  /// A second of any phase has ended, including the load and the warm-up. Must not block.
  default void onSecond(DrivenSecond second) {}

  /// A cell that takes turns is about to go on, and learns how its previous turn went. Its clock is stopped.
  default void afterTurn(TurnVerdict verdict) {}

  /// The phase has ended; the nodes' counters are sampled next.
  default void afterPhase(PhaseResult result) throws IOException {}

  /// If the study made operations of the latest phase fail on purpose, the failures that it does not explain. Only
  /// those count against the cell's error budget.
  default OptionalLong unexplainedFailures(PhaseResult result) {
    return OptionalLong.empty();
  }

  /// Whether the target can still settle after the user interrupted the cell.
  default boolean canSettleAfterInterrupt() {
    return true;
  }

  /// The target has settled after the last phase; `nodes` are its final counters.
  default void afterSettle(List<NodeSample> nodes) {}

  /// Key and value bytes that the engines hold after the last phase for partitions that have moved away. To an engine
  /// they are live data, so they are not its space amplification.
  default long leftoverBytes() {
    return 0;
  }

  /// The raw values for [Study#derive] so far. Stored after every phase, so that a killed cell keeps them.
  default Map<String, Double> observations() {
    return Map.of();
  }

  /// Adds to the core record what belongs there: faults, events or marks. Called whenever the record is stored.
  default Cell amend(Cell cell, List<TimelineRow> timeline) {
    return cell;
  }
}
