package org.rumbench.analysis.metric;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Every metric of a run: the core ones, those of named phases, and those that studies stored. The terminal,
/// `summary.csv`, goals, `compare` and the charts all take their metrics from here.
public final class MetricCatalogue {
  private MetricCatalogue() {}

  /// All metrics of a run, in the column order of `summary.csv`.
  public static List<Metric> of(RunRecord run) {
    List<String> phases = run.cells().stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
        .map(Phase::name).distinct().toList();
    return of(phases, ofStudies(run.cells()));
  }

  /// All metrics of an experiment with these phases and these metrics of studies.
  public static List<Metric> of(List<String> phases, List<Metric> ofStudies) {
    List<Metric> all = new ArrayList<>(Metric.core());
    List<String> named = phases.stream().filter(phase -> !phase.equals(Phase.MAX) && !phase.equals(Phase.RUN)).toList();
    List<Metric> ofEachPhase = new ArrayList<>(Metric.ofPhases());
    ofEachPhase.addAll(List.of(Metric.READ_SERVICE_P99, Metric.WRITE_SERVICE_P99));
    named.forEach(phase -> ofEachPhase.forEach(metric -> all.add(metric.in(phase))));
    all.addAll(ofStudies);
    phases.forEach(phase -> all.addAll(PhaseBytes.in(phase)));
    return List.copyOf(all);
  }

  /// The metrics that studies stored in any of these cells.
  public static List<Metric> ofStudies(List<Cell> cells) {
    return cells.stream().flatMap(cell -> cell.studyResults().values().stream())
        .flatMap(study -> study.metrics().stream()).map(each -> Metric.stored(each.metric())).distinct().toList();
  }

  /// The metric with that key, or a labelled variant of a study's.
  public static Optional<Metric> find(List<Metric> metrics, String key) {
    int at = key.indexOf(MetricSpec.LABEL);
    return metrics.stream().filter(metric -> metric.key().equals(key)).findFirst()
        .or(() -> at < 0
            ? Optional.empty()
            : find(metrics, key.substring(0, at)).filter(metric -> !Metric.core().contains(metric))
                .map(metric -> Metric.stored(metric.spec().labelled(key.substring(at + 1)))));
  }

  /// The metrics that the experiment file asks to show first.
  public static List<Metric> requested(RunRecord run) {
    List<String> keys = run.experiment().figures();
    if (keys == null) {
      return List.of();
    }
    List<Metric> all = of(run);
    return keys.stream().flatMap(key -> find(all, key).stream()).toList();
  }

  /// The metrics by which the experiment file answers its question.
  public static List<Metric> ofAnswer(RunRecord run) {
    List<Metric> all = of(run);
    return Optional.ofNullable(run.experiment().answer()).stream().flatMap(answer -> answer.metrics().stream())
        .flatMap(key -> find(all, key).stream()).toList();
  }

  /// The metric that a goal names. Its bounds are in that unit if it comes from a file or from [StoredGoals].
  public static Metric ofGoal(Goal stored) {
    Goal goal = StoredGoals.withMetric(stored);
    MetricSpec spec = Objects.requireNonNull(goal.metric());
    String phase = spec.phase();
    List<Metric> bytes = phase == null ? List.of() : PhaseBytes.in(phase);
    Metric metric = Stream.concat(Metric.core().stream(), bytes.stream())
        .flatMap(each -> phase != null && each.isPerPhase() ? Stream.of(each, each.in(phase)) : Stream.of(each))
        .filter(each -> each.key().equals(spec.key())).findFirst().orElseGet(() -> Metric.stored(spec));
    String operation = goal.operation();
    return operation == null ? metric : metric.ofOperation(operation);
  }

  /// A metric in a phase; the metric itself without a phase, and in its usual one.
  public static Metric inPhase(Metric metric, @Nullable String phase) {
    return phase == null || phase.equals(metric.spec().phase()) ? metric : metric.in(phase);
  }
}
