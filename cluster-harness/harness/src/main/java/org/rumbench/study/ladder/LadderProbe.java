package org.rumbench.study.ladder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkCause;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.PhaseResult;

/// Records the rate of each step, keeps an overloaded step from affecting others, and ends the ladder at saturation.
final class LadderProbe implements Probe {
  /// A step that answered a smaller fraction in time ends the ladder. It is lower than the bound for overload, which
  /// one pause at the end of a step can cross.
  private static final double SATURATED_FRACTION = 0.95;

  private final StudyContext context;
  private final Map<String, Double> observations = new HashMap<>();
  private double saturatedRate = Double.POSITIVE_INFINITY;

  LadderProbe(StudyContext context, double percentile, double targetNanos) {
    this.context = context;
    observations.put(Ladder.PERCENTILE, percentile);
    observations.put(Ladder.TARGET_NANOS, targetNanos);
  }

  @Override
  public boolean skipsRate(double operationsPerSecond) {
    return operationsPerSecond >= saturatedRate;
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (result.phase() instanceof DrivenPhase.Run step) {
      observations.put(Ladder.RATE + step.name(), step.arrivals().ratePerSecond());
      if (answeredLessThan(SATURATED_FRACTION, result)) {
        saturatedRate = step.arrivals().ratePerSecond();
      }
      // The driver has drained its own queue; this waits for the compaction backlog.
      if (answeredLessThan(Phase.SUSTAINED_FRACTION, result) && !context.isStopped().getAsBoolean()) {
        context.target().settle();
      }
    }
  }

  private static boolean answeredLessThan(double fraction, PhaseResult result) {
    return result.phase() instanceof DrivenPhase.Run
        && result.totals().answeredInWindow() < fraction * result.totals().offered();
  }

  /// Overload explains timeouts and shed requests, but not errors.
  @Override
  public OptionalLong unexplainedFailures(PhaseResult result) {
    return answeredLessThan(Phase.SUSTAINED_FRACTION, result)
        ? OptionalLong.of(result.counts().values().stream().flatMap(counts -> counts.entrySet().stream())
            .filter(count -> isError(count.getKey())).mapToLong(Map.Entry::getValue).sum())
        : OptionalLong.empty();
  }

  private static boolean isError(OperationOutcome outcome) {
    return switch (outcome) {
      case FAILED, UNAVAILABLE, UNSUPPORTED, TOO_LARGE -> true;
      default -> false;
    };
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  /// Above half of the design's throughput, threads are late because of the load that the ladder is there to apply.
  /// CPU use by other processes remains a disturbance.
  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    double busyRate = cell.closedLoop().map(Phase::sustainedOperationsPerSecond).orElse(saturatedRate) / 2;
    List<String> busy = Ladder.of(cell, observations).steps().stream().filter(step -> step.rate() > busyRate)
        .map(step -> step.phase().name()).toList();
    return cell.withMarks(cell.marks().stream()
        .filter(mark -> mark.cause() != MarkCause.SCHEDULING_DELAY || !busy.contains(mark.phase()))
        .toList());
  }
}
