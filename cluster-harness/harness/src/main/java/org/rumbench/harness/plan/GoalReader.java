package org.rumbench.harness.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MetricCatalogue;
import org.rumbench.analysis.Units;
import org.rumbench.harness.UserException;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.workload.Likely;
import tools.jackson.databind.JsonNode;

/// Reads the goals of an experiment file.
final class GoalReader {
  private static final Set<String> FIELDS = new TreeSet<>(Set.of(
      "name", "point", "designs", "metric", "figure", "againstDesign", "againstPoint", "phase", "operation", "of",
      "atLeast", "atMost"));

  /// Figures of `summary.csv` that belong to a phase. A goal may name another phase or operation.
  private static final Map<String, OfPhase> OF_PHASES = Map.of(
      "max-throughput", new OfPhase(GoalFigure.RATE, Phase.MAX, null),
      "read-p999", new OfPhase(GoalFigure.RESPONSE_P999, Phase.RUN, OperationGroup.READS.name()),
      "write-p999", new OfPhase(GoalFigure.RESPONSE_P999, Phase.RUN, OperationGroup.WRITES.name()));

  private static final int LEAST_PLAUSIBLE_BOUND = 5_000;

  private record OfPhase(GoalFigure figure, @Nullable String phase, @Nullable String operation) {}

  private GoalReader() {}

  static List<Goal> read(Path path, JsonNode node, List<Metric> metrics) {
    List<Goal> result = new ArrayList<>();
    if (node.isMissingNode() || node.isNull()) {
      return result;
    }
    if (!node.isArray()) {
      throw new UserException(path + ": goals must be a list");
    }
    node.forEach(each -> result.add(goal(path, each, metrics)));
    return result;
  }

  /// Warns of upper bounds of so few nanoseconds or bytes that a unit was probably forgotten.
  static Stream<String> notices(List<Goal> goals) {
    return goals.stream().filter(goal -> goal.figure() != null && !goal.isRatio()).flatMap(goal -> {
      String unit = MetricCatalogue.ofGoal(goal).unit();
      return Stream.ofNullable(goal.atMost())
          .filter(most -> Units.isDurationOrSize(unit) && most < LEAST_PLAUSIBLE_BOUND)
          .map(most -> "goal " + goal.name() + " allows only " + Units.number(most) + " " + unit
              + "; for another unit write " + Units.expected(unit));
    });
  }

  private static Goal goal(Path path, JsonNode node, List<Metric> metrics) {
    ExperimentReader.checkFields(path, node, FIELDS, "a goal");
    if (!node.has("name") || node.has("metric") == node.has("figure")) {
      throw new UserException(path + ": a goal needs a name and one metric");
    }
    String name = ExperimentReader.text(node, "name", "");
    String of = ExperimentReader.text(node, "of", "ratio");
    if (!of.equals("ratio") && !of.equals("value")) {
      throw new UserException(path + ": goal " + name + " is of '" + of + "', but must be of ratio or value");
    }
    try {
      List<String> designs = ExperimentReader.texts(path, "designs of goal " + name, node.path("designs"));
      String key = ExperimentReader.text(node, node.has("metric") ? "metric" : "figure", "");
      OfPhase figure = figure(key, node);
      MetricSpec metric = figure == null ? metric(name, key, orNull(node, "phase"), metrics) : null;
      String unit = of.equals("ratio")
          ? "×"
          : figure == null ? Objects.requireNonNull(metric).unit() : MetricCatalogue.unit(figure.figure());
      return new Goal(name, orNull(node, "point"), designs.isEmpty() ? null : designs,
          orNull(node, "againstDesign"), orNull(node, "againstPoint"), figure == null ? null : figure.figure(),
          node.has("phase") || figure == null ? orNull(node, "phase") : figure.phase(),
          node.has("operation") || figure == null ? orNull(node, "operation") : figure.operation(), of.equals("ratio"),
          bound(node, "atLeast", unit, figure != null), bound(node, "atMost", unit, figure != null), metric);
    } catch (IllegalArgumentException e) {
      throw new UserException(path + ": " + e.getMessage());
    }
  }

  /// The [GoalFigure] that a key stands for, if any. Programs read such goals from the field `figure` of a record.
  private static @Nullable OfPhase figure(String key, JsonNode goal) {
    boolean isCoreMetric = !goal.has("phase") && MetricCatalogue.find(Metric.core(), key).isPresent();
    OfPhase ofPhase = OF_PHASES.get(key);
    return ofPhase != null ? ofPhase : GoalFigure.named(key).filter(figure -> !figure.isOfPhase() || !isCoreMetric)
        .map(figure -> new OfPhase(figure, null, null)).orElse(null);
  }

  private static MetricSpec metric(String goal, String key, @Nullable String phase, List<Metric> metrics) {
    Metric metric = MetricCatalogue.find(metrics, key)
        .orElseThrow(() -> new IllegalArgumentException("goal " + goal + " has " + unknown(key, metrics)));
    if (phase != null && !metric.isPerPhase()) {
      throw new IllegalArgumentException("goal " + goal + ": the metric " + key + " takes no phase; remove it");
    }
    return (phase == null ? metric : metric.in(phase)).spec();
  }

  /// Names an unknown metric, and the nearest known one.
  static String unknown(String key, List<Metric> metrics) {
    return "the unknown metric '" + key + "'"
        + Likely.of(key, metrics.stream().map(Metric::key).toList(), Math.max(3, key.length() / 3))
            .map(known -> "; did you mean " + known + "?").orElse("")
        + " (./rumbench metrics lists all)";
  }

  private static @Nullable String orNull(JsonNode node, String field) {
    return node.has(field) ? ExperimentReader.text(node, field, "") : null;
  }

  /// Durations and sizes need a unit. On a [GoalFigure] a bare number is in nanoseconds or bytes.
  private static @Nullable Double bound(JsonNode goal, String field, String unit, boolean isGoalFigure) {
    String text = orNull(goal, field);
    if (text == null) {
      return null;
    }
    String where = "goal " + orNull(goal, "name") + ", " + field + ": ";
    double value;
    try {
      value = Units.parse(text, unit);
    } catch (IllegalArgumentException e) {
      boolean isRatio = !"value".equals(orNull(goal, "of"));
      throw new IllegalArgumentException(
          where + e.getMessage() + (isRatio ? "; to bound the value instead of a ratio, add 'of: value'" : ""), e);
    }
    if (Units.isDurationOrSize(unit) && text.strip().matches(".*[0-9.]") && value != 0 && !isGoalFigure) {
      throw new IllegalArgumentException(where + text + " has no unit; write " + Units.expected(unit));
    }
    return value;
  }
}
