package org.rumbench.report;

import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// The sentences that end the caption of a saved chart: what the cells that it draws ran, and in which run. One owner.
final class Conditions {
  private final RunRecord run;
  /// Many charts draw the same cells.
  private final Map<List<String>, String> byCellIds = new HashMap<>();

  Conditions(RunRecord run) {
    this.run = run;
  }

  String of(List<CellSummary> drawn) {
    List<Cell> cells = drawn.stream().flatMap(summary -> summary.cells().stream()).toList();
    return byCellIds.computeIfAbsent(cells.stream().map(Cell::id).toList(), _ -> sentences(cells));
  }

  private String sentences(List<Cell> cells) {
    return new Subtitle(run, cells).sentences() + preparation(cells) + " Rumbench run " + run.id() + ".";
  }

  private String preparation(List<Cell> cells) {
    if (cells.stream().noneMatch(AgedStore::isPrepared)) {
      return "";
    }
    return cells.stream().anyMatch(AgedStore::isAgeing)
        ? Ageings.sentence(run)
        : " The replicas started from a store that overwrites had aged.";
  }

  /// What whiskers are, unless a chart explains its own.
  static String whiskers(RunRecord run) {
    if (run.experiment().repeats() == 1) {
      return "Whiskers are 99 % confidence intervals from one repeat.";
    }
    return "Values are medians of " + repeats(run) + " repeats. Whiskers are "
        + (run.experiment().repeats() < MedianInterval.FEWEST
            ? "their range."
            : "a confidence interval of at least 95 %, or the range where fewer than " + MedianInterval.FEWEST
                + " count.");
  }

  /// Repeats as measured; where some are missing, out of how many.
  static String repeats(RunRecord run) {
    IntSummaryStatistics measured = CellSummary.of(run).stream()
        .filter(summary -> !summary.marks().contains(MarkKind.NOT_APPLICABLE))
        .mapToInt(summary -> summary.measured().size())
        .summaryStatistics();
    int planned = run.experiment().repeats();
    if (measured.getCount() == 0 || measured.getMin() == planned) {
      return Integer.toString(planned);
    }
    return (measured.getMin() == measured.getMax() ? "" : measured.getMin() + " to ") + measured.getMax() + " of "
        + planned;
  }
}
