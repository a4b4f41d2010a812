package org.rumbench.analysis.warning;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Replacement;
import org.rumbench.result.RunRecord;

/// Which disturbances matter enough to measure a repeat again, and what a run says of those that it replaced.
public final class ReplacedRepeats {
  private static final List<MarkKind> FAILURES =
      List.of(MarkKind.FAILED, MarkKind.PARTIAL, MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);

  private ReplacedRepeats() {}

  /// The disturbances of a cell that affect a metric of the answer, a headline metric, or a goal at its point.
  public static List<Mark> disturbances(RunRecord run, Cell cell) {
    return affecting(run, cell, MarkKind.DISTURBED);
  }

  /// Whether one of those metrics was not steady, or the cell was overloaded although nothing disturbed it. Replacing
  /// such repeats would hide that a design stalls or decays.
  public static boolean isUnsteady(RunRecord run, Cell cell) {
    return !affecting(run, cell, MarkKind.NOT_STEADY).isEmpty()
        || (cell.hasMark(MarkKind.OVERLOADED) && !cell.hasMark(MarkKind.DISTURBED));
  }

  private static List<Mark> affecting(RunRecord run, Cell cell, MarkKind kind) {
    List<Mark> marks = cell.marks().stream().filter(mark -> mark.kind() == kind).toList();
    List<Metric> metrics = marks.isEmpty() ? List.of() : asked(run, cell);
    return marks.stream()
        .filter(mark -> metrics.stream().anyMatch(each -> !Warnings.on(cell.withMarks(List.of(mark)), each).isEmpty()))
        .toList();
  }

  private static List<Metric> asked(RunRecord run, Cell cell) {
    Stream<Metric> ofAnswer = Optional.ofNullable(run.experiment().answer()).stream()
        .flatMap(each -> each.metrics().stream())
        .flatMap(key -> MetricCatalogue.find(MetricCatalogue.of(run), key).stream());
    Stream<Metric> ofGoals = StoredGoals.of(run).stream()
        .filter(goal -> goal.point() == null || cell.sweep().containsValue(goal.point())
            || (goal.againstPoint() != null && cell.sweep().containsValue(goal.againstPoint())))
        .map(MetricCatalogue::ofGoal);
    return Stream.of(ofAnswer, Headlines.of(run).stream(), ofGoals).flatMap(each -> each)
        .filter(metric -> metric.spec().phase() != null || metric.of(cell).isPresent())
        .toList();
  }

  /// Whether a cell has shown a failure, such as a lost write, which no second measurement may erase.
  public static boolean hasFailure(Cell cell) {
    return FAILURES.stream().anyMatch(cell::hasMark)
        || Stream.concat(Metric.core().stream(), MetricCatalogue.ofStudies(List.of(cell)).stream())
            .anyMatch(metric -> metric.spec().direction() == Direction.ZERO && metric.of(cell).orElse(0) > 0);
  }

  /// How many repeats were replaced and why; empty if none was.
  public static String sentence(RunRecord run) {
    List<Replacement> all = run.experiment().replacements();
    if (all == null) {
      return "";
    }
    long replaced = all.stream().map(each -> List.of(each.sweep(), each.repeat())).distinct().count();
    long repeats = run.cells().stream().map(cell -> List.of(cell.sweep(), cell.repeat())).distinct().count();
    String causes = all.stream().flatMap(each -> each.disturbances().stream())
        .flatMap(mark -> Stream.ofNullable(mark.cause())).distinct().sorted()
        .map(ReplacedRepeats::words).collect(Collectors.joining(", "));
    return "Disturbed from outside (%s) and measured again for all designs: %d of %d repeats%s.".formatted(causes,
        replaced, Math.max(replaced, repeats), all.size() > replaced ? ", in " + all.size() + " replacements" : "");
  }

  private static String words(MarkCause cause) {
    return cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
