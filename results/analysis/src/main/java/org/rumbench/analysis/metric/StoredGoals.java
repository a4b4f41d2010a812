package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Expectation;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.RunRecord;

/// Reads the goals of a run. Older runs stored some metrics as a [GoalFigure], with bounds in nanoseconds or bytes.
public final class StoredGoals {
  private StoredGoals() {}

  /// The goals and checks of a run, each with a metric of the catalogue.
  public static List<Goal> of(RunRecord run) {
    return Objects.requireNonNullElse(run.experiment().goals(), List.<Goal>of()).stream()
        .map(StoredGoals::withMetric).toList();
  }

  static Goal withMetric(Goal goal) {
    GoalFigure figure = goal.figure();
    if (figure == null) {
      return goal;
    }
    double divisor = goal.isRatio() ? 1 : switch (figure) {
      case RESPONSE_P999 -> 1e6;
      case OPEN_TIME -> 1e9;
      case PEAK_MEMORY -> 1 << 20;
      default -> 1;
    };
    Metric metric = MetricCatalogue.inPhase(metricOf(figure, goal.operation()), goal.phase());
    Expectation old = goal.expectation();
    Expectation expectation = old == null
        ? null
        : new Expectation(old.source(), old.kind(), old.method(), divided(old.value(), divisor), old.missReason());
    return new Goal(goal.name(), goal.point(), goal.designs(), goal.againstDesign(), goal.againstPoint(), null,
        goal.phase(), goal.operation(), goal.isRatio(), divided(goal.atLeast(), divisor),
        divided(goal.atMost(), divisor), metric.spec(), expectation);
  }

  /// The metric that a stored name stands for, in a goal on this operation.
  public static Metric metricOf(GoalFigure figure, @Nullable String operation) {
    return switch (figure) {
      case RATE -> Metric.MAX_THROUGHPUT;
      case RESPONSE_P999 -> "WRITES".equals(operation) ? Metric.WRITE_P999 : Metric.READ_P999;
      default -> MetricCatalogue.find(Metric.core(), figure.key()).orElseThrow();
    };
  }

  private static @Nullable Double divided(@Nullable Double value, double divisor) {
    return value == null ? null : value / divisor;
  }
}
