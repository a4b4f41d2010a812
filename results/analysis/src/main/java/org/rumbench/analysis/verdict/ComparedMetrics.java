package org.rumbench.analysis.verdict;

import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.result.Direction;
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
        .flatMap(run -> Stream.concat(
            headlines(run).stream().flatMap(metric -> chosen(metric, true, base, candidate)),
            others(run, isAll).flatMap(metric -> chosen(metric, false, base, candidate))))
        .filter(metric -> isSampledAlike || !SAMPLED.contains(metric))
        .filter(metric -> metric.spec().direction() != Direction.NONE).distinct().toList();
  }

  /// What the runs have for the quantity of a metric. File reads stay, unless they are a headline and both runs have
  /// counted their disks. Some points may have a closed loop, although others have a saturation throughput.
  private static Stream<Metric> chosen(Metric metric, boolean isHeadline, RunRecord base, RunRecord candidate) {
    Metric ofBase = MetricChoice.of(base, metric);
    Metric ofCandidate = MetricChoice.of(candidate, metric);
    Metric chosen = ofCandidate.equals(metric) ? ofBase : ofCandidate;
    if (MetricChoice.countsDiskReads(chosen)) {
      return Stream.of(isHeadline && ofBase.equals(ofCandidate) ? chosen : metric);
    }
    return Saturation.includes(chosen) ? Stream.of(chosen, metric) : Stream.of(chosen);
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

  private static Stream<Metric> others(RunRecord run, boolean isAll) {
    return Stream.concat(StoredGoals.of(run).stream().map(MetricCatalogue::ofGoal),
        (isAll ? MetricCatalogue.of(run) : MetricCatalogue.ofStudies(run.cells())).stream());
  }
}
