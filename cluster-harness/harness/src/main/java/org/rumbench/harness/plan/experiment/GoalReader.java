package org.rumbench.harness.plan.experiment;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Expectation;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.SourceKind;
import org.rumbench.workload.Likely;

/// Reads the goals of an experiment file.
final class GoalReader {
  private static final List<String> FIELDS = List.of("name", "point", "designs", "metric", "figure", "againstDesign",
      "againstPoint", "phase", "operation", "of", "atLeast", "atMost", "source", "kind", "method", "expected",
      "tolerance", "missReason");
  private static final Pattern TOLERANCE =
      Pattern.compile("(?:±|-([0-9]{1,3}(?:\\.[0-9]+)?) *%? +to +\\+)?([0-9]{1,4}(?:\\.[0-9]+)?) *%");

  /// Metrics of `summary.csv` that belong to a phase. A goal may name another phase or operation.
  private static final Map<String, OfPhase> OF_PHASES = Map.of(
      "max-throughput", new OfPhase(GoalFigure.RATE, Phase.MAX, null),
      "read-p999", new OfPhase(GoalFigure.RESPONSE_P999, Phase.RUN, OperationGroup.READS.name()),
      "write-p999", new OfPhase(GoalFigure.RESPONSE_P999, Phase.RUN, OperationGroup.WRITES.name()));

  private static final int LEAST_PLAUSIBLE_BOUND = 5_000;

  private record OfPhase(GoalFigure figure, @Nullable String phase, @Nullable String operation) {}

  private GoalReader() {}

  static List<Goal> read(YamlValue node, List<Metric> metrics) {
    return node.list().stream().map(each -> goal(each, metrics)).toList();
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

  private static Goal goal(YamlValue node, List<Metric> metrics) {
    node.allowOnly(FIELDS);
    if (!node.has("name") || node.has("metric") == node.has("figure")) {
      throw node.error("a goal needs a name and one metric");
    }
    String name = node.get("name").text();
    String of = node.get("of").textOr("ratio");
    if (!of.equals("ratio") && !of.equals("value")) {
      throw node.get("of").error("'" + of + "' is neither ratio nor value");
    }
    try {
      List<String> designs = node.get("designs").texts();
      YamlValue key = node.get(node.has("metric") ? "metric" : "figure");
      OfPhase figure = figure(key.text(), node);
      MetricSpec metric = figure == null ? inPhase(metric(key, metrics), node.get("phase")) : null;
      String unit = of.equals("ratio")
          ? "×"
          : figure == null ? Objects.requireNonNull(metric).unit() : MetricCatalogue.unit(figure.figure());
      Double least = bound(node, "atLeast", unit, figure != null);
      Double most = bound(node, "atMost", unit, figure != null);
      Double expected = bound(node, "expected", unit, figure != null);
      if (expected != null || node.has("tolerance")) {
        if (expected == null || expected <= 0 || !node.has("tolerance") || least != null || most != null) {
          throw node.error("write a positive 'expected' with a 'tolerance', or else atLeast and atMost");
        }
        Matcher percents = TOLERANCE.matcher(node.get("tolerance").text());
        if (!percents.matches()) {
          throw node.get("tolerance").error("write a percentage such as 10%, or a range such as -15% to +5%");
        }
        least = expected * (1 - Double.parseDouble(percents.group(percents.group(1) == null ? 2 : 1)) / 100);
        most = expected * (1 + Double.parseDouble(percents.group(2)) / 100);
      }
      return new Goal(name, orNull(node, "point"), designs.isEmpty() ? null : designs,
          orNull(node, "againstDesign"), orNull(node, "againstPoint"), figure == null ? null : figure.figure(),
          node.has("phase") || figure == null ? orNull(node, "phase") : figure.phase(),
          node.has("operation") || figure == null ? orNull(node, "operation") : figure.operation(), of.equals("ratio"),
          least, most, metric, expectation(node, expected));
    } catch (IllegalArgumentException e) {
      throw node.error(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable Expectation expectation(YamlValue goal, @Nullable Double value) {
    if (Stream.of("source", "kind", "method", "expected", "missReason").noneMatch(goal::has)) {
      return null;
    }
    SourceKind kind = Stream.of(SourceKind.values()).filter(each -> each.name().equalsIgnoreCase(goal.get("kind").text()))
        .findFirst().orElse(null);
    if (kind == null || goal.get("source").text().isEmpty()) {
      throw goal.error("a check needs a source, and a kind: measured, formula, tool or setup");
    }
    return new Expectation(goal.get("source").text(), kind, goal.get("method").text(), value, orNull(goal, "missReason"));
  }

  /// The [GoalFigure] that a key stands for, if any. Programs read such goals from the field `figure` of a record.
  private static @Nullable OfPhase figure(String key, YamlValue goal) {
    boolean isCoreMetric = !goal.has("phase") && MetricCatalogue.find(Metric.core(), key).isPresent();
    OfPhase ofPhase = OF_PHASES.get(key);
    return ofPhase != null ? ofPhase : GoalFigure.named(key).filter(figure -> !figure.isOfPhase() || !isCoreMetric)
        .map(figure -> new OfPhase(figure, null, null)).orElse(null);
  }

  private static MetricSpec inPhase(Metric metric, YamlValue phase) {
    if (!phase.isAbsent() && !metric.isPerPhase()) {
      throw phase.error("the metric " + metric.key() + " takes no phase; remove it");
    }
    return (phase.isAbsent() ? metric : metric.in(phase.text())).spec();
  }

  /// The metric that a value names. An unknown one is rejected with the nearest known key.
  static Metric metric(YamlValue node, List<Metric> metrics) {
    String key = node.text();
    return MetricCatalogue.find(metrics, key).orElseThrow(() -> node.error("unknown metric '" + key + "'"
        + Likely.of(key, metrics.stream().map(Metric::key).toList(), Math.max(3, key.length() / 3))
            .map(known -> "; did you mean " + known + "?").orElse("")
        + " (./rumbench metrics --all lists all)"));
  }

  private static @Nullable String orNull(YamlValue node, String field) {
    return node.has(field) ? node.get(field).text() : null;
  }

  /// Durations and sizes need a unit. On a [GoalFigure] a bare number is in nanoseconds or bytes.
  private static @Nullable Double bound(YamlValue goal, String field, String unit, boolean isGoalFigure) {
    String text = orNull(goal, field);
    if (text == null) {
      return null;
    }
    double value;
    try {
      value = Units.parse(text, unit);
    } catch (IllegalArgumentException e) {
      boolean isRatio = !"value".equals(orNull(goal, "of"));
      throw goal.get(field).error(
          e.getMessage() + (isRatio ? "; to bound the value instead of a ratio, add 'of: value'" : ""));
    }
    if (Units.isDurationOrSize(unit) && text.strip().matches(".*[0-9.]") && value != 0 && !isGoalFigure) {
      throw goal.get(field).error(text + " has no unit; write " + Units.expected(unit));
    }
    return value;
  }
}
