package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.rumbench.analysis.warning.ReplacedRepeats;
import org.rumbench.harness.cell.Disturbance;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.Replacement;
import org.rumbench.result.RunRecord;

/// Chooses the repeats that are measured again at the end of a run, within its time budget. It never looks at a
/// throughput or a latency. The repeat with the fewest replacements is next, so that none uses up the budget of the
/// others. One owner.
final class DisturbedRepeats {
  private final ExperimentPlan plan;
  private final LongSupplier nanos;
  private final List<Replacement> replacements = new ArrayList<>();
  private long deadlineNanos;

  DisturbedRepeats(ExperimentPlan plan, LongSupplier nanos) {
    this.plan = plan;
    this.nanos = nanos;
  }

  /// Whether the plan allows any repeat to be replaced.
  static boolean isOn(ExperimentPlan plan) {
    return plan.cells().stream().map(PlannedCell::configuration).anyMatch(DisturbedRepeats::isOn);
  }

  private static boolean isOn(Configuration settings) {
    return Settings.REPLACE_SECONDS.isOn(settings) && Settings.REPLACE_SECONDS.whyUnused(settings) == null;
  }

  /// Whether a cell is one of those that a replacement measures again.
  static boolean covers(Replacement replacement, PlannedCell cell) {
    return cell.point().equals(replacement.sweep()) && cell.repeat() == replacement.repeat();
  }

  /// Takes over the replacements of an earlier attempt at the run.
  void continueFrom(RunRecord run) {
    Optional.ofNullable(run.experiment().replacements()).ifPresent(replacements::addAll);
  }

  /// The time budget begins.
  void start() {
    deadlineNanos = nanos.getAsLong() + TimeUnit.SECONDS.toNanos(Settings.REPLACE_SECONDS.in(plan.base()));
  }

  /// The next repeat to replace, which is recorded as replaced; empty if there is none, or no time is left.
  Optional<Replacement> next(RunRecord run, ChosenRates rates) {
    if (nanos.getAsLong() - deadlineNanos >= 0) {
      return Optional.empty();
    }
    Map<String, Cell> measured = run.cells().stream().collect(Collectors.toMap(Cell::id, cell -> cell));
    Optional<Replacement> next = plan.cells().stream().filter(cell -> isOn(cell.configuration()))
        .map(cell -> new Replacement(cell.point(), cell.repeat(), List.of())).distinct()
        .sorted(Comparator.comparingLong(this::timesReplaced))
        .map(repeat -> new Replacement(repeat.sweep(), repeat.repeat(), disturbances(run, measured, repeat),
            rates.baseAt(repeat.sweep()).orElse(null)))
        .filter(repeat -> !repeat.disturbances().isEmpty())
        .findFirst();
    next.ifPresent(replacements::add);
    return next;
  }

  private long timesReplaced(Replacement repeat) {
    return replacements.stream()
        .filter(each -> each.sweep().equals(repeat.sweep()) && each.repeat() == repeat.repeat()).count();
  }

  /// Cells in turns give no reason, because a disturbance meets them alike, and their rounds are replaced instead.
  private List<Mark> disturbances(RunRecord run, Map<String, Cell> measured, Replacement repeat) {
    List<Cell> cells = plan.cells().stream().filter(cell -> covers(repeat, cell))
        .flatMap(cell -> Optional.ofNullable(measured.get(cell.id())).stream()).toList();
    List<Mark> marks = cells.stream()
        .filter(cell -> cell.phases().stream().allMatch(phase -> phase.turns() == null))
        .flatMap(cell -> ReplacedRepeats.disturbances(run, cell).stream()
            .filter(mark -> Disturbance.isFromOutside(cell, mark))
            .map(mark -> mark.withReason(cell.id() + ", " + mark.reason())))
        .toList();
    boolean isKept = cells.stream()
        .anyMatch(cell -> ReplacedRepeats.hasFailure(cell) || ReplacedRepeats.isUnsteady(run, cell));
    return isKept ? List.of() : marks;
  }

  /// All so far, in order.
  List<Replacement> replacements() {
    return replacements;
  }
}
