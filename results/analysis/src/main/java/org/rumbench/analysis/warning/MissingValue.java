package org.rumbench.analysis.warning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.FileReads;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily.Trait;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Why a design has no value of a metric.
public final class MissingValue {
  private MissingValue() {}

  /// For a design that has no value of the metric.
  public static Absence reason(Metric metric, CellSummary summary) {
    Cell cell = summary.source(metric).shown();
    if (!cell.isComplete()) {
      Absence ofEnded = cell.hasMark(MarkKind.FAILED) ? Absence.FAILED : Absence.STOPPED;
      return cell.hasMark(MarkKind.NOT_APPLICABLE) ? Absence.CANNOT_RUN : ofEnded;
    }
    if (Saturation.isUnlimited(metric, cell)) {
      return Absence.NO_DISK_LIMIT;
    }
    if (Ageings.isMeasuredElsewhere(metric, cell)) {
      return Absence.ELSEWHERE;
    }
    if (metric.isSpoiltIn(cell)) {
      return Absence.SIDE_BY_SIDE;
    }
    if (isUnsustained(metric, summary)) {
      boolean isOfBacklog = isSkipped(metric, cell) && !cell.hasMark(MarkKind.OVERLOADED);
      return isOfBacklog ? Absence.BACKLOG_GROWS : Absence.RATE_TOO_HIGH;
    }
    if (metric.isLatency() || metric.equals(Metric.SCAN_P50)) {
      boolean lacksPhase = metric.isLatency() && cell.phase(OfferedRate.phaseOf(metric)).isEmpty();
      if (!lacksPhase && cell.studyResults().keySet().stream().anyMatch(name -> metric.key().startsWith(name + "."))) {
        return Absence.FEW_SAMPLES;
      }
      return ScarcePercentiles.reason(metric, cell)
          .orElse(lacksPhase ? Absence.NO_LATENCY_PHASE : Absence.NOT_MEASURED);
    }
    return ofCount(metric, cell);
  }

  private static Absence ofCount(Metric metric, Cell cell) {
    boolean isPerWrite = metric.family().has(Trait.PER_WRITE);
    if (isPerWrite && lacks(cell, OperationGroup.WRITES.operations())) {
      return Absence.NO_WRITES;
    }
    if (isPerWrite && AgedStore.hasFewWrites(cell)) {
      return Absence.FEW_WRITES;
    }
    Absence ofReads = switch (metric.family()) {
      case GET_READS, GET_BYTES -> lacks(cell, List.of("READ", "READ_MODIFY_WRITE")) ? Absence.NO_GETS : null;
      case FILTER_PROBES -> lacks(cell, List.of("READ", "READ_MODIFY_WRITE")) ? Absence.NO_GETS
          : FileReads.areDescribed(cell) ? Absence.NO_FILTERS : null;
      case SCAN_READS, SCAN_BYTES -> lacks(cell, List.of("SCAN")) ? Absence.NO_SCANS : null;
      case REQUEST_READS, REQUEST_BYTES -> lacks(cell, OperationGroup.READS.operations()) ? Absence.NO_READS : null;
      default -> null;
    };
    if (ofReads != null) {
      return ofReads;
    }
    boolean isUncounted = metric.isUncountedIn(cell) || (cell.hasMark(MarkKind.OWN_COUNTERS) && !metric.isTimed());
    return isUncounted ? Absence.NOT_COUNTED : Absence.NOT_MEASURED;
  }

  /// Whether the workload had none of these operations. Measured phases tell, since the others also age the store.
  private static boolean lacks(Cell cell, List<String> operations) {
    boolean hasMeasured = cell.phases().stream().anyMatch(Phase::isMeasured);
    return cell.phases().stream()
        .filter(phase -> hasMeasured ? phase.isMeasured() : !phase.name().equals(Phase.LOAD))
        .flatMap(phase -> phase.operations().stream())
        .noneMatch(count -> count.successful() > 0 && operations.contains(count.operation()));
  }

  /// Whether it is a latency at a rate that the design did not sustain.
  static boolean isUnsustained(Metric metric, CellSummary summary) {
    Cell cell = summary.shown();
    return metric.isLatency() && (isSkipped(metric, cell)
        ? cell.hasMark(MarkKind.OVERLOADED) || cell.hasMark(MarkKind.GROWING_BACKLOG)
        : summary.warnings(metric).contains(MarkKind.OVERLOADED));
  }

  /// A ladder skips the steps above one that was not sustained.
  private static boolean isSkipped(Metric latency, Cell cell) {
    return cell.studyResults().containsKey("ladder") && cell.phase(OfferedRate.phaseOf(latency)).isEmpty();
  }

  /// For each design with uncounted bytes, failed calls or cached data, a warning with the reason.
  public static Stream<Warning> warnings(RunRecord run) {
    Map<String, Warning> warnings = new LinkedHashMap<>();
    for (Cell cell : run.cells()) {
      for (Mark mark : cell.marks()) {
        String predicate = switch (mark.kind()) {
          case ENGINE_ERRORS -> " had errors";
          case CACHED_DATA -> " can cache most of the data";
          case UNCOUNTED_WRITES ->
              cell.lacksWrites() ? " wrote bytes that were not counted" : " may have written more than was counted";
          default -> "";
        };
        if (!predicate.isEmpty()) {
          warnings.computeIfAbsent(cell.design() + predicate,
              subject -> new Warning(Warning.Group.of(mark), subject + ": " + mark.reason(), Remedy.NONE));
        }
      }
    }
    return warnings.values().stream();
  }
}
