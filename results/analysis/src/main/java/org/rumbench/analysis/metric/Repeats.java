package org.rumbench.analysis.metric;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.Aggregation;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;

/// Which repeats of a design at one point are samples of a figure: those that were measured to the end, each once.
public final class Repeats {
  private static final List<MarkKind> INCOMPLETE =
      List.of(MarkKind.FAILED, MarkKind.PARTIAL, MarkKind.NOT_APPLICABLE);
  /// Complete cells whose figures are not those of the design's own work at its own speed.
  private static final List<MarkKind> UNLIKE =
      List.of(MarkKind.COPIES_DIFFER, MarkKind.MISSED_WRITES, MarkKind.PROFILED, MarkKind.SHARE);

  private Repeats() {}

  /// The complete cells. Simulated ones of equal seed are copies to the last digit, so only the first of them is there.
  static List<Cell> measured(List<Cell> cells) {
    return withoutCopies(cells.stream().filter(Cell::isComplete).toList());
  }

  /// The cells that are samples of a metric. The worst repeat may be one that failed.
  static List<Cell> counted(List<Cell> cells, Metric metric) {
    List<Cell> valid =
        preferred(cells, metric).stream().filter(cell -> !Warnings.on(cell, metric).contains(MarkKind.OVERLOADED)).toList();
    return metric.spec().aggregation() == Aggregation.WORST ? withoutCopies(valid) : measured(valid);
  }

  /// The cells without those in which the machine disturbed a metric, if the others suffice for an interval; else all.
  public static List<Cell> preferred(List<Cell> cells, Metric metric) {
    if (cells.size() <= MedianInterval.FEWEST || metric.spec().aggregation() == Aggregation.WORST
        || cells.stream().noneMatch(cell -> cell.hasMark(MarkKind.DISTURBED))) {
      return cells;
    }
    List<Cell> kept = cells.stream().filter(cell -> !cell.isComplete() || !Warnings.on(cell, metric).contains(MarkKind.DISTURBED)
        || Warnings.on(cell, metric).contains(MarkKind.OVERLOADED)).toList();
    long clean = kept.stream().filter(cell -> refusal(cell, metric).isEmpty() && metric.of(cell).isPresent()).count();
    return clean >= MedianInterval.FEWEST ? kept : cells;
  }

  /// The cells, of simulated ones with equal seeds only the first.
  public static List<Cell> withoutCopies(List<Cell> cells) {
    Set<Optional<Long>> seeds = new HashSet<>();
    return cells.stream()
        .filter(cell -> !cell.isSimulated() || seeds.add(Optional.ofNullable(cell.workload().seed())))
        .toList();
  }

  /// Why no verdict on a metric may rest on a cell.
  public static Optional<MarkKind> refusal(Cell cell, Metric metric) {
    List<MarkKind> bypass = cell.hasBypassedDisk() ? List.of(MarkKind.CACHED_READS) : List.of();
    List<MarkKind> distorted = List.of(MarkKind.OVERLOADED, MarkKind.DISTURBED, MarkKind.UNCOUNTED_WRITES);
    return Stream.of(INCOMPLETE, UNLIKE, bypass, distorted).flatMap(List::stream)
        .filter(Warnings.on(cell, metric)::contains).findFirst()
        .or(() -> Optional.of(MarkKind.HARNESS_LIMIT).filter(_ -> isAtCeiling(cell, metric)));
  }

  /// Whether a value is that of the simulated client, and says nothing about the design.
  public static boolean isAtCeiling(Cell cell, Metric metric) {
    return Warnings.marks(cell, metric).anyMatch(mark -> mark.cause() == MarkCause.IDLE_STORE);
  }

  /// Whether a cell did its design's own work at its own speed.
  public static boolean isLikeOthers(Cell cell) {
    return UNLIKE.stream().noneMatch(kind -> hasThroughout(cell, kind));
  }

  /// Whether a cell has a warning, other than for the writes that an overloaded step of a ladder missed.
  public static boolean hasThroughout(Cell cell, MarkKind kind) {
    return cell.marks().stream()
        .anyMatch(mark -> mark.kind() == kind && (kind != MarkKind.MISSED_WRITES || mark.phase() == null));
  }
}
