package org.rumbench.harness.run;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.Replacement;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StudyResult;

/// Carries the base rate that the first cell of a sweep point chose to the later cells and to the record. One owner.
final class ChosenRates {
  /// Above this fraction of a design's throughput, queueing dominates its tail.
  private static final double MAX_UTILIZATION = 0.5;
  /// The same in a simulation, whose requests do not compete with compaction for a real CPU.
  private static final double MAX_SIMULATED_UTILIZATION = 0.7;

  private final Map<SortedMap<String, String>, String> baseByPoint = new HashMap<>();
  private final Map<Map<String, String>, String> baseByGroup = new HashMap<>();
  /// From a stored run, in which the cell that chose the rate may have been discarded.
  private final Map<SortedMap<String, String>, Double> baseByReplacedPoint = new HashMap<>();
  /// From cells that are still running.
  private final Map<Map<String, String>, Announced> announcedByGroup = new HashMap<>();
  /// By design, what the study of saturation observed in each finished ageing.
  private final Map<Ageing, Map<String, Map<String, Double>>> diskTimes = new HashMap<>();
  private final Map<String, String> settings = new HashMap<>();
  /// By the id of the cell after which each was told.
  private final Map<String, String> lines = new LinkedHashMap<>();
  private final RecordedRates recorded;

  /// Of the slowest design's saturation throughput, a base rate may be so much above or below. An open loop at 60 % of
  /// the base then has 50 to 70 %.
  private static final double MAX_ERROR = 1 / 6.0;

  private record Announced(String cellId, String base) {}

  private record Ageing(Map<String, String> point, int repeat) {}

  ChosenRates(RecordedRates recorded) {
    this.recorded = recorded;
  }

  /// The cell with its recorded rates, and with the base rate of its point if that is chosen already, and with the
  /// disk times from which it can choose one.
  PlannedCell apply(PlannedCell cell) {
    String base = Optional.ofNullable(baseByPoint.get(cell.point()))
        .or(() -> Optional.ofNullable(baseByGroup.get(cell.rateGroup())))
        .filter(_ -> cell.configuration().doubleOf(CommonRate.BASE) == 0 || baseByPoint.containsKey(cell.point()))
        .orElse(null);
    PlannedCell informed = cell.with(cell.script().withDiskTimes(
        Map.copyOf(diskTimes.getOrDefault(new Ageing(cell.script().store().point(), cell.repeat()), Map.of()))));
    return recorded.apply(base == null ? informed : informed.with(Map.of(CommonRate.BASE, base)));
  }

  /// Takes note of the base rate that a running cell has chosen. Returns whether it is the first for its group.
  boolean onAnnounced(PlannedCell cell, double base) {
    return announcedByGroup.putIfAbsent(cell.rateGroup(), new Announced(cell.id(), plain(base))) == null;
  }

  /// As [#apply], but also with a base rate that a running cell has announced.
  PlannedCell applyAnnounced(PlannedCell cell) {
    PlannedCell applied = apply(cell);
    Announced announced = announcedByGroup.get(cell.rateGroup());
    boolean isOpen = applied.configuration().doubleOf(CommonRate.BASE) == 0;
    return announced != null && isOpen ? applied.with(Map.of(CommonRate.BASE, announced.base)) : applied;
  }

  /// Whether the base rate of a cell's point comes from an estimate of a saturation throughput, which may be wrong.
  boolean isEstimated(PlannedCell cell) {
    Configuration configuration = recorded.apply(cell).configuration();
    return CommonRate.SATURATION.in(configuration) && !CommonRate.ACROSS_POINTS.in(configuration)
        && cell.phases().stream().anyMatch(phase -> CommonRate.isPending(configuration, phase));
  }

  /// The saturation throughput of the slowest of a point's `cells`, if their base rate was too far from it.
  static Optional<Double> missedThroughput(List<Cell> cells) {
    // An overloaded cell may have failed, but its disk time still holds.
    Optional<Double> slowest = cells.stream()
        .flatMap(cell -> CommonRate.ofStudy(cell, Saturation.OF_RUN.key()).stream()).min(Double::compare);
    return baseOf(cells).flatMap(base -> slowest.filter(throughput -> Math.abs(base / throughput - 1) > MAX_ERROR));
  }

  private static Optional<Double> baseOf(List<Cell> cells) {
    return cells.stream().flatMap(cell -> CommonRate.ofStudy(cell, CommonRate.BASE).stream()).findFirst();
  }

  /// Takes note that the base rate of these `cells` stays, although it has missed a `throughput`. Returns the notice.
  String keepMissed(List<Cell> cells, double throughput) {
    Cell last = cells.getLast();
    String text = String.format(Locale.ROOT,
        "notice: the base rate%s is %.0f %% of the slowest design's throughput; to match it, set %s=%.0f",
        last.sweep().isEmpty() ? "" : " at " + last.pointName(), 100 * baseOf(cells).orElseThrow() / throughput,
        CommonRate.BASE, throughput);
    lines.put(last.id(), text);
    return text;
  }

  /// Forgets the `cells` of a point's first repeat, of which `first` is one. They get the base rate of `throughput`.
  void correct(PlannedCell first, List<Cell> cells, double throughput) {
    double corrected = CommonRate.baseOf(throughput, first.configuration());
    baseByPoint.remove(first.point());
    baseByGroup.remove(first.rateGroup());
    announcedByGroup.put(first.rateGroup(), new Announced(first.id(), plain(corrected)));
    cells.forEach(cell -> lines.remove(cell.id()));
  }

  /// What to tell the user about a rate. A line that is no notice only says which rate was chosen.
  record Line(String text, boolean isNotice) {}

  /// Takes note of a finished cell, and returns what to tell the user about its rates.
  Optional<Line> onMeasured(PlannedCell planned, Cell cell) {
    Configuration configuration = apply(planned).configuration();
    StudyResult saturation = cell.studyResults().get(Saturation.STUDY);
    if (saturation != null && planned.script().agesForOthers() && cell.isComplete()) {
      diskTimes.computeIfAbsent(new Ageing(planned.script().store().point(), cell.repeat()), _ -> new HashMap<>())
          .put(cell.design(), saturation.observations());
    }
    List<PhasePlan> common =
        planned.phases().stream().filter(phase -> CommonRate.applies(configuration, phase)).toList();
    Optional<Phase> closed =
        CommonRate.basePhase(configuration, planned.phases()).flatMap(phase -> cell.phase(phase.name()));
    if (common.isEmpty() || (closed.isEmpty() && saturation == null) || !cell.isComplete()) {
      return Optional.empty();
    }
    Share share = Share.of(configuration);
    double throughput = closed.map(phase -> phase.sustainedOperationsPerSecond() * share.drivers())
        .orElse(Metric.stored(Saturation.OF_RUN).of(cell).orElse(Double.MAX_VALUE));
    boolean isFirst = common.stream().anyMatch(phase -> CommonRate.isPending(configuration, phase));
    Optional<Double> shared = cell.phase(common.getFirst().name()).map(Phase::turns).map(PhaseTurns::baseOperationsPerSecond);
    Optional<Double> ofStudy = CommonRate.ofStudy(cell, CommonRate.BASE);
    double chosen = baseByReplacedPoint.getOrDefault(
        planned.point(), shared.or(() -> ofStudy).orElse(CommonRate.baseOf(throughput, configuration)));
    double base = isFirst ? chosen : configuration.doubleOf(CommonRate.BASE);
    String text = plain(base);
    baseByPoint.put(planned.point(), text);
    if (isFirst) {
      baseByGroup.put(planned.rateGroup(), text);
    }
    double rate = common.stream().mapToDouble(phase -> CommonRate.of(configuration, phase, base)).min().orElseThrow();
    // Each of several drivers chooses its own part of the rate, and none of them knows the total.
    if (share.isPart()) {
      return Optional.empty();
    }
    boolean isOfWholeRun = planned.rateGroup().isEmpty();
    if (isOfWholeRun && base != planned.configuration().doubleOf(CommonRate.BASE)) {
      settings.put(CommonRate.BASE, text);
    }
    if (isFirst) {
      // With several points, --set would give them all this one's rate.
      String hint = isOfWholeRun ? "repeat it with --set" : "this point has";
      Announced announced = announcedByGroup.get(planned.rateGroup());
      String chooser = announced == null ? cell.id() : announced.cellId;
      String source = shared.isPresent() || saturation != null ? "the slowest" : chooser;
      return note(cell, false, String.format(Locale.ROOT,
          "offered rate: %,.0f op/s%s for all designs, chosen from %s; %s %s=%s",
          rate, common.size() > 1 ? " and up" : "", source, hint, CommonRate.BASE, text));
    }
    double maxUtilization = configuration.target().hasVirtualTime() ? MAX_SIMULATED_UTILIZATION : MAX_UTILIZATION;
    boolean isCheckedLater = isEstimated(planned) && !planned.isVariant();
    return rate <= maxUtilization * throughput || (ofStudy.isPresent() && saturation == null) || isCheckedLater
        ? Optional.empty()
        : note(cell, true, String.format(Locale.ROOT,
            "notice: %,.0f op/s is %.0f %% of the throughput of %s, so queueing inflates its tail; lower %s.rate",
            rate, 100 * rate / Math.max(1, throughput), cell.id(), common.getFirst().name()));
  }

  /// The base rate of a point, if it has a common rate and a finished cell.
  Optional<Double> baseAt(SortedMap<String, String> point) {
    return Optional.ofNullable(baseByPoint.get(point)).map(Double::valueOf);
  }

  /// Takes note of the cells of a stored run, in the order in which they ran, and so makes the same choices.
  /// They are matched by point, because the plan may omit the design or repeat that chose.
  void replay(ExperimentPlan plan, RunRecord run) {
    for (Replacement replaced : Optional.ofNullable(run.experiment().replacements()).orElse(List.of())) {
      baseByReplacedPoint.computeIfAbsent(replaced.sweep(), _ -> replaced.baseOperationsPerSecond());
    }
    Map<SortedMap<String, String>, PlannedCell> planned = new HashMap<>();
    plan.cells().forEach(cell -> planned.putIfAbsent(cell.sweep(), cell));
    for (String id : run.provenance().cellOrder()) {
      Cell measured = run.cell(id);
      PlannedCell cell = planned.get(measured.sweep());
      if (cell != null) {
        onMeasured(cell, measured);
      }
    }
    // A replacement may have discarded every cell of its point.
    baseByReplacedPoint.forEach((point, base) -> baseByPoint.putIfAbsent(point, plain(base)));
  }

  private static String plain(double rate) {
    return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
  }

  private Optional<Line> note(Cell cell, boolean isNotice, String text) {
    lines.put(cell.id(), text);
    return Optional.of(new Line(text, isNotice));
  }

  /// What was chosen, as settings of the whole run.
  Map<String, String> settings() {
    return settings;
  }

  /// What the user was told, in the form of [PlanText#lines].
  List<String> lines() {
    return List.copyOf(lines.values());
  }
}
