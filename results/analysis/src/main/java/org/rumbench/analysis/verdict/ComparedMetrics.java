package org.rumbench.analysis.verdict;

import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.metric.SimulatedDisks;
import org.rumbench.result.Direction;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Which metrics a comparison judges. Those without a direction are never among them.
public final class ComparedMetrics {
  /// A run without the mean space has no reserved space either, and its fewer samples find lower peaks.
  private static final List<Metric> SAMPLED = List.of(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_RESERVED,
      Metric.ENGINE_SPACE_PEAK, Metric.CLUSTER_SPACE_MEAN, Metric.CLUSTER_SPACE_PEAK);

  private ComparedMetrics() {}

  /// The headline, goal and study metrics of either run; with `isAll`, the rest of their catalogues too.
  public static List<Metric> of(RunRecord base, RunRecord candidate, boolean isAll) {
    boolean isSampledAlike = Headlines.hasMeanSpace(base) == Headlines.hasMeanSpace(candidate);
    return Stream.of(candidate, base)
        .flatMap(run -> Stream.of(withDiskReads(headlines(run), base, candidate), ofGoals(run),
            isAll ? MetricCatalogue.of(run) : MetricCatalogue.ofStudies(run.cells())))
        .flatMap(List::stream).flatMap(metric -> shown(metric, base, candidate))
        .filter(metric -> isSampledAlike || !SAMPLED.contains(metric))
        .filter(metric -> metric.spec().direction() != Direction.NONE).distinct().toList();
  }

  /// Some points may have a closed loop, although others have a saturation throughput.
  private static Stream<Metric> shown(Metric metric, RunRecord base, RunRecord candidate) {
    Metric shown = Headlines.shown(base, Headlines.shown(candidate, metric));
    return Saturation.includes(shown) ? Stream.of(shown, metric) : Stream.of(shown);
  }

  /// File reads stay unless both runs have counted their disks.
  private static List<Metric> withDiskReads(List<Metric> metrics, RunRecord base, RunRecord candidate) {
    return metrics.stream().map(metric -> {
      Metric shown = SimulatedDisks.shown(base, metric);
      return shown.equals(SimulatedDisks.shown(candidate, metric)) ? shown : metric;
    }).toList();
  }

  /// A named phase adds its latencies, and its throughput if it is a closed loop.
  private static List<Metric> headlines(RunRecord run) {
    List<Metric> metrics = Stream.concat(MetricCatalogue.requested(run).stream(), Headlines.DEFAULT.stream()).toList();
    Stream<Metric> ofPhases = run.cells().stream().flatMap(cell -> cell.phases().stream())
        .filter(phase -> phase.isMeasured() && !phase.name().equals(Phase.MAX) && !phase.name().equals(Phase.RUN))
        .flatMap(phase -> metrics.stream()
            .filter(metric -> (metric.isLatency() && metric.isPerPhase())
                || (metric.equals(Metric.MAX_THROUGHPUT) && phase.targetOperationsPerSecond() == null))
            .map(metric -> metric.in(phase.name())));
    return Stream.concat(metrics.stream(), ofPhases).toList();
  }

  private static List<Metric> ofGoals(RunRecord run) {
    List<Goal> goals = run.experiment().goals();
    return goals == null ? List.of() : goals.stream().map(ComparedMetrics::ofGoal).toList();
  }

  /// A [GoalFigure] has no direction, so it is mapped to a metric that has one.
  private static Metric ofGoal(Goal goal) {
    Metric bounded = MetricCatalogue.ofGoal(goal);
    GoalFigure figure = goal.figure();
    String phase = goal.phase();
    if (figure == null || phase == null) {
      return MetricCatalogue.find(Metric.core(), bounded.key()).orElse(bounded);
    }
    if (figure == GoalFigure.RATE || figure == GoalFigure.SYNCS_PER_WRITE) {
      Metric core = figure == GoalFigure.RATE ? Metric.MAX_THROUGHPUT : Metric.SYNCS_PER_WRITE;
      return phase.equals(core.spec().phase()) ? core : core.in(phase);
    }
    String title =
        (figure == GoalFigure.OPEN_TIME ? Metric.OPEN_TIME.title() : goal.operation() + " p99.9") + ", " + phase;
    return new Metric(MetricSpec.of(title, title, "ms", Direction.LOWER, bounded.spec().kind()).inPhase(phase),
        bounded.family(), cell -> bounded.of(cell).stream().map(nanos -> nanos / 1e6).findFirst());
  }
}
