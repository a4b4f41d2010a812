package org.rumbench.harness.plan.experiment;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Expectation;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.SourceKind;
import org.rumbench.workload.Likely;

/// Reads the goals of an experiment file.
final class GoalReader {
  private static final List<String> FIELDS = List.of("name", "point", "designs", "metric", "figure", "againstDesign",
      "againstPoint", "phase", "operation", "of", "atLeast", "atMost", "source", "kind", "method", "expected",
      "tolerance", "missReason");
  private static final Pattern TOLERANCE =
      Pattern.compile("(?:±|-([0-9]{1,3}(?:\\.[0-9]+)?) *%? +to +\\+)?([0-9]{1,4}(?:\\.[0-9]+)?) *%");

  private GoalReader() {}

  static List<Goal> read(YamlValue node, List<Metric> metrics) {
    return node.list().stream().map(each -> goal(each, metrics)).toList();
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
      Metric metric = inPhase(bounded(key, node, metrics), node.get("phase"));
      String operation = orNull(node, "operation");
      String ownUnit = (operation == null ? metric : metric.ofOperation(operation)).unit();
      String unit = of.equals("ratio") ? "×" : ownUnit;
      Double least = bound(node, "atLeast", unit);
      Double most = bound(node, "atMost", unit);
      Double expected = bound(node, "expected", unit);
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
      // The planner checks that the experiment has the phase.
      String phase = metric.pairedFigure().isPresent() ? metric.spec().phase() : orNull(node, "phase");
      return new Goal(name, orNull(node, "point"), designs.isEmpty() ? null : designs,
          orNull(node, "againstDesign"), orNull(node, "againstPoint"), null, phase, operation, of.equals("ratio"),
          least, most, metric.spec(), expectation(node, expected));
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

  /// The metric of a goal. The names `rate` and `response-p999` leave the phase and the operation to the goal.
  private static Metric bounded(YamlValue key, YamlValue goal, List<Metric> metrics) {
    GoalFigure figure = GoalFigure.named(key.text()).filter(_ -> MetricCatalogue.find(metrics, key.text()).isEmpty())
        .orElse(null);
    if (figure == null) {
      return metric(key, metrics);
    }
    if (!goal.has("phase")) {
      throw goal.error("the metric " + figure.key() + " needs a phase");
    }
    if (figure == GoalFigure.RESPONSE_P999 && !goal.has("operation")) {
      throw goal.error("the metric " + figure.key() + " needs an operation");
    }
    return StoredGoals.metricOf(figure, orNull(goal, "operation"));
  }

  private static Metric inPhase(Metric metric, YamlValue phase) {
    if (!phase.isAbsent() && !metric.isPerPhase()) {
      throw phase.error("the metric " + metric.key() + " takes no phase; remove it");
    }
    return MetricCatalogue.inPhase(metric, phase.isAbsent() ? null : phase.text());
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

  /// Durations and sizes need a unit.
  private static @Nullable Double bound(YamlValue goal, String field, String unit) {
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
    if (Units.isDurationOrSize(unit) && text.strip().matches(".*[0-9.]") && value != 0) {
      throw goal.get(field).error(text + " has no unit; write " + Units.expected(unit));
    }
    return value;
  }
}
