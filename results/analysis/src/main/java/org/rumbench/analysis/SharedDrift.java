package org.rumbench.analysis;

import java.util.List;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.SteadyRate;

/// A drift in throughput that two cells had alike in the same rounds. It casts doubt on each value, but cancels in
/// their ratio.
final class SharedDrift {
  /// The least drift that gets a warning. Two drifts that differ by more make the ratio itself drift.
  private static final double MAX_DIFFERENCE = 0.2;

  private SharedDrift() {}

  /// The warnings that cast doubt on a design's part in its ratio to another.
  static List<MarkKind> doubts(Metric metric, CellSummary own, CellSummary other) {
    List<Cell> cells = own.cells().stream().map(cell -> unmarked(metric, cell, other.cells())).toList();
    return new CellSummary(own.design(), own.sweep(), cells, own.pointName()).doubts(metric);
  }

  /// The cell without its warning of a drift, if the one of `others` that it is paired with in a metric shares it.
  static Cell unmarked(Metric metric, Cell cell, List<Cell> others) {
    boolean isShared = others.stream()
        .filter(other -> metric.pairedValue(cell).flatMap(value -> value.against(other.id())).isPresent())
        .anyMatch(other -> areAlike(driftRatio(cell), driftRatio(other)));
    return isShared ? cell.withMarks(cell.marks().stream().filter(mark -> !isDrift(mark)).toList()) : cell;
  }

  /// Both have one direction, and the smaller is at least half of the larger.
  private static boolean areAlike(double first, double second) {
    double smaller = Math.min(Math.abs(first), Math.abs(second));
    return first * second > 0 && Math.abs(first - second) <= Math.min(smaller, MAX_DIFFERENCE);
  }

  private static double driftRatio(Cell cell) {
    return cell.closedLoop().map(Phase::steadyRate).map(SteadyRate::driftRatio).orElse(0.0);
  }

  private static boolean isDrift(Mark mark) {
    return mark.kind() == MarkKind.NOT_STEADY && mark.scoped().cause() == MarkCause.DRIFT && mark.study() == null;
  }
}
