package org.rumbench.harness.run;

import java.util.List;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;
import org.rumbench.study.Studies;

/// The overloads for which a run exits with [ExperimentRun#OVERLOADED]: all but those of variants, and those that a
/// study causes on purpose.
final class UnexpectedOverloads {
  private UnexpectedOverloads() {}

  static boolean exist(RunRecord run) {
    return !reasons(run).isEmpty();
  }

  /// The first one, for the run's ending; empty without any. The answer warns only of those that affect its metrics.
  static String text(RunRecord run) {
    List<String> reasons = reasons(run);
    if (reasons.isEmpty()) {
      return "";
    }
    String others = reasons.size() == 1 ? "" : " (the first of " + reasons.size() + " overloaded phases)";
    return RunText.wrap(
        "OVERLOADED (exit code " + ExperimentRun.OVERLOADED + ") " + RunText.ascii(reasons.getFirst()) + others,
        RunText.TABLE_COLUMNS);
  }

  private static List<String> reasons(RunRecord run) {
    return CellSummary.of(VariantCells.defaults(run)).stream()
        .flatMap(summary -> summary.cells().stream()
            .filter(cell -> !isExpected(cell))
            .flatMap(cell -> cell.marks().stream())
            .filter(mark -> mark.kind() == MarkKind.OVERLOADED)
            .map(mark -> summary.name() + ": " + mark.reason()))
        .toList();
  }

  private static boolean isExpected(Cell cell) {
    return Studies.all().stream().anyMatch(study -> study.expectsOverload(cell));
  }
}
