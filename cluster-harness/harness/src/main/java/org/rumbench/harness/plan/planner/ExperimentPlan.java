package org.rumbench.harness.plan.planner;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.check.WorkloadWords;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentPoint;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.method.UndecidedTimings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Goal;

/// An experiment with everything decided: its effective settings, and its cells in the order in which they run.
///
/// @param experiment the file
/// @param base       settings outside the sweep
/// @param designs    designs compared
/// @param phases     measured phases
/// @param cells      cells in running order: repeat by repeat, within one all sweep points, the designs rotated by one
///                   from point to point and from repeat to repeat, so that none is always first
/// @param notices    the keys that were set but have no effect, with the reasons
/// @param reasons    by point and key, why a derived value is what it is
public record ExperimentPlan(
    ExperimentFile experiment,
    Configuration base,
    List<String> designs,
    List<PhasePlan> phases,
    List<PlannedCell> cells,
    List<String> notices,
    Map<SortedMap<String, String>, SortedMap<String, String>> reasons) {

  /// Makes the plan, or throws a [UserException]. `given` holds the `--set` arguments.
  public static ExperimentPlan of(ExperimentFile experiment, Map<String, String> given, List<EngineFactory> factories) {
    return of(experiment, given, factories, spec -> WorkloadSettings.read(experiment.path(), spec));
  }

  /// The same, with `files` as the source of each `workload.spec`.
  static ExperimentPlan of(
      ExperimentFile file, Map<String, String> arguments, List<EngineFactory> factories,
      Function<String, Map<String, String>> files) {
    try {
      SuiteWorkloads suite = SuiteWorkloads.of(file, arguments, files);
      ExperimentFile experiment = suite.experiment();
      Map<String, String> given = suite.given();
      Function<String, Map<String, String>> reader = spec -> files.apply(suite.paths().getOrDefault(spec, spec));
      ExperimentPlan plan = planned(experiment, given, factories, reader, Optional.empty());
      ExperimentFile rebased = OwnBaseline.of(plan, factories).orElse(experiment);
      Optional<String> own = OwnBaseline.onlyDesign(plan, factories).filter(_ -> !given.containsKey("engines"));
      return rebased.equals(experiment) && own.isEmpty() ? plan : planned(rebased, given, factories, reader, own);
    } catch (UserException e) {
      throw e.onOneLine();
    }
  }

  private static ExperimentPlan planned(
      ExperimentFile experiment, Map<String, String> given, List<EngineFactory> factories,
      Function<String, Map<String, String>> reader, Optional<String> onlyDesign) {
    CommandSweep sweep = new CommandSweep(experiment, given, factories);
    if (!sweep.isEmpty()) {
      return sweep.plan((point, swept, across) ->
          new Planner(sweep.experiment(), point, swept, factories, reader, onlyDesign, across));
    }
    AcrossPoints across = new AcrossPoints(experiment);
    Planner planner = new Planner(experiment, given, Map.of(), factories, reader, onlyDesign, across);
    return across.settle(() -> planner.expand(IntUnaryOperator.identity()), factories);
  }

  /// The experiment's goals, without those that need a point that does not run.
  public List<Goal> goals() {
    List<String> chosen = KeyNames.listed(base.text(KeyNames.POINTS));
    List<String> leftOut = experiment.points().stream().filter(point -> !point.runs(chosen)).map(ExperimentPoint::name).toList();
    return experiment.goals().stream()
        .filter(goal -> Stream.of(goal.point(), goal.againstPoint()).filter(Objects::nonNull).noneMatch(leftOut::contains))
        .map(goal -> new Goal(goal.name(), measuring(goal.point()), goal.designs(), goal.againstDesign(),
            measuring(goal.againstPoint()), goal.figure(), goal.phase(), goal.operation(), goal.isRatio(),
            goal.atLeast(), goal.atMost(), goal.metric(), goal.expectation()))
        .toList();
  }

  /// The point whose cells stand for a goal's. A point that would only repeat the load of the ageing has no cells.
  private @Nullable String measuring(@Nullable String point) {
    boolean hasDesigns = experiment.points().stream().filter(each -> each.name().equals(point))
        .anyMatch(each -> each.designs().isEmpty() || !Collections.disjoint(each.designs(), designs));
    boolean isLeftToAgeing = hasDesigns && cells.stream().anyMatch(cell -> cell.script().agesForOthers())
        && cells.stream().noneMatch(cell -> cell.sweep().containsValue(point));
    return isLeftToAgeing ? AgedStore.AGEING_POINT : point;
  }

  /// The labels of its points and sweeps.
  public SortedMap<String, String> labels() {
    return WorkloadWords.labels(experiment, PreparedPoints.labels(this), cells);
  }

  /// Whether its summaries show throughput and latency.
  public boolean showsTimings() {
    return experiment.showsTimings() && !UndecidedTimings.areSkipped(base);
  }

  /// The plan without the cells of variants.
  public ExperimentPlan defaults() {
    return withCells(cells.stream().filter(cell -> !cell.isVariant()).toList());
  }

  /// The plan without the cells that age prepared stores.
  public ExperimentPlan withoutAgeing() {
    return withCells(cells.stream().filter(cell -> !cell.script().agesForOthers()).toList());
  }

  public ExperimentPlan withCells(List<PlannedCell> others) {
    return new ExperimentPlan(experiment, base, designs, phases, others, notices, reasons);
  }

  ExperimentPlan with(ExperimentFile file, List<String> allNotices) {
    return new ExperimentPlan(file, base, designs, phases, cells, allNotices, reasons);
  }
}
