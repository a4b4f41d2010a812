package org.rumbench.analysis;

import java.util.Optional;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;

/// Why a design has no value of a metric, in a few words that fit into its place in a grid.
public final class MissingValue {
  private MissingValue() {}

  /// Empty if no reason is known, as for a metric that does not apply at the design's point.
  public static Optional<String> reason(Metric metric, CellSummary summary) {
    Cell cell = summary.shown();
    if (!cell.isComplete()) {
      return Optional.of(
          cell.hasMark(MarkKind.NOT_APPLICABLE) ? "cannot run" : cell.hasMark(MarkKind.FAILED) ? "failed" : "stopped");
    }
    if (metric.isLatency()) {
      return summary.warnings(metric).contains(MarkKind.OVERLOADED)
          ? Optional.of("rate too high")
          : ScarcePercentiles.reason(metric, cell);
    }
    if (metric.key().matches("(engine|cluster|table|storage)-write(-burst)?") && AgedStore.hasFewWrites(cell)) {
      return Optional.of("too few writes");
    }
    return Optional.of("not counted").filter(_ -> cell.hasMark(MarkKind.OWN_COUNTERS) && !metric.isTimed());
  }

  /// Whether a value that is missing belongs to the ageing of a prepared store, or to the cells that start from it.
  public static boolean isElsewhere(Metric metric, CellSummary summary) {
    return PreparedMetrics.isLeftToAgeing(metric, summary.shown()) || AgedStore.isAgeing(summary.shown());
  }
}
