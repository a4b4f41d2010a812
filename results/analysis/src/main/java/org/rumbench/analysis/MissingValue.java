package org.rumbench.analysis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.MetricFamily.Trait;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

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
    if (metric.isSpoiltIn(cell)) {
      return Optional.of("ran side by side");
    }
    if (metric.isLatency()) {
      return summary.warnings(metric).contains(MarkKind.OVERLOADED)
          ? Optional.of("rate too high")
          : ScarcePercentiles.reason(metric, cell);
    }
    if (metric.family().has(Trait.PER_WRITE) && AgedStore.hasFewWrites(cell)) {
      return Optional.of("too few writes");
    }
    return Optional.of("not counted")
        .filter(_ -> isUncounted(metric, cell) || (cell.hasMark(MarkKind.OWN_COUNTERS) && !metric.isTimed()));
  }

  /// Whether it is a cost that the cell's engine has hidden from the ledger.
  static boolean isUncounted(Metric metric, Cell cell) {
    return (!metric.isTimed() || metric.equals(Metric.STALL_TIME)) && metric.spec().direction() == Direction.LOWER
        && cell.hasUncountedFiles();
  }

  /// For each design with uncounted bytes, failed calls or cached data, a sentence with the reason.
  static Stream<String> warnings(RunRecord run) {
    Map<List<Object>, String> sentences = new LinkedHashMap<>();
    for (Cell cell : run.cells()) {
      for (Mark mark : cell.marks()) {
        String topic = switch (mark.kind()) {
          case ENGINE_ERRORS -> "Errors of ";
          case CACHED_DATA -> "The data were cached for ";
          case UNCOUNTED_WRITES -> cell.lacksWrites() ? "Not counted for " : "Writes are not ranked for ";
          default -> "";
        };
        if (!topic.isEmpty()) {
          sentences.putIfAbsent(List.of(cell.design(), topic), topic + cell.design() + ": " + mark.reason() + ".");
        }
      }
    }
    return sentences.values().stream();
  }

  /// Whether a value that is missing belongs to the ageing of a prepared store, or to the cells that start from it.
  public static boolean isElsewhere(Metric metric, CellSummary summary) {
    return PreparedMetrics.isLeftToAgeing(metric, summary.shown()) || AgedStore.isAgeing(summary.shown());
  }
}
