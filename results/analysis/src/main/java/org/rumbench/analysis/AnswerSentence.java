package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.result.Direction;
import org.rumbench.result.RunRecord;

/// States how a few metrics compare in a run, as measured: between designs, with baselines or along a sweep.
final class AnswerSentence {
  private static final int MAX_NAMED_POINTS = 3;

  private final RunRecord run;
  private final RunFinding finding;
  private final List<CellSummary> summaries;

  AnswerSentence(RunRecord run, RunFinding finding) {
    this.run = run;
    this.finding = finding;
    this.summaries = CellSummary.of(run);
  }

  /// Empty if nothing was measured. Designs are compared only in the metrics and at the points without a warning, if there are any.
  String of(List<Metric> metrics, RunAnswer.Kind kind) {
    boolean isOfOneDesign = summaries.stream().map(CellSummary::design).distinct().count() == 1;
    List<Metric> sound = metrics.stream().filter(metric -> !isOfLoss(metric) && switch (kind) {
      case DESIGNS -> points(metric).stream().anyMatch(point -> point.size() > 1 && isSound(point, metric));
      case BASELINE -> hasSoundPair(metric);
      case SWEEP -> false;
    }).toList();
    List<Metric> quoted = metrics.stream().filter(metric -> sound.isEmpty() || sound.contains(metric) || isOfLoss(metric)).toList();
    List<String> clauses = quoted.stream().flatMap(metric -> (switch (kind) {
      case DESIGNS -> bestByPoint(metric);
      case BASELINE -> againstBaselines(metric);
      case SWEEP -> isOfOneDesign ? extremes(metric) : firstToLast(metric).or(() -> everyPoint(metric));
    }).or(() -> finding.range(metric)).stream()).toList();
    String text = String.join("; ", clauses);
    List<String> designs = summaries.stream().map(CellSummary::design).distinct().toList();
    boolean namesDesigns = kind == RunAnswer.Kind.DESIGNS && designs.size() <= RunFinding.MAX_NAMED
        && !designs.stream().allMatch(text::contains);
    return text.isEmpty() ? "" : "In this run " + (namesDesigns ? "of " + RunFinding.list(designs) + ", " : "") + text
        + ".";
  }

  /// The summaries with a value, by point.
  private List<List<CellSummary>> points(Metric metric) {
    return List.copyOf(summaries.stream().filter(each -> each.values(metric).length > 0)
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
  }

  /// Lost writes and the like are quoted whatever else went wrong.
  private static boolean isOfLoss(Metric metric) {
    return metric.spec().direction() == Direction.ZERO;
  }

  private static boolean isSound(List<CellSummary> some, Metric metric) {
    return isOfLoss(metric) || isFreeOfDoubt(some, metric);
  }

  private static boolean isFreeOfDoubt(List<CellSummary> some, Metric metric) {
    return some.stream().allMatch(each -> each.doubts(metric).isEmpty());
  }

  /// A design and its baseline at each point where both have a value.
  private List<List<CellSummary>> pairs(String design, String baseline, Metric metric) {
    return points(metric).stream().filter(point -> Double.isFinite(valueOf(point, design, metric) / valueOf(point, baseline, metric)))
        .map(point -> point.stream().filter(each -> each.design().equals(design) || each.design().equals(baseline)).toList()).toList();
  }

  private boolean hasSoundPair(Metric metric) {
    return RunAnswer.baselines(run).entrySet().stream().flatMap(each -> pairs(each.getKey(), each.getValue(), metric).stream())
        .anyMatch(pair -> isSound(pair, metric));
  }

  /// Designs within 5 % of the best count as best too.
  private Optional<String> bestByPoint(Metric metric) {
    List<List<CellSummary>> points = points(metric).stream().filter(point -> point.size() > 1).toList();
    List<List<CellSummary>> sound = points.stream().filter(point -> isSound(point, metric)).toList();
    List<List<CellSummary>> quoted = sound.isEmpty() ? points : sound;
    Map<String, List<String>> byBest = new LinkedHashMap<>();
    for (List<CellSummary> point : quoted) {
      DoubleSummaryStatistics all = point.stream().mapToDouble(each -> value(each, metric)).summaryStatistics();
      double best = metric.isMoreBetter() ? all.getMax() : all.getMin();
      List<String> names = point.stream().filter(each -> Math.abs(value(each, metric) - best) <= FigureChange.LEAST * best)
          .map(CellSummary::design).toList();
      String verdict = names.size() == point.size()
          ? "about equal for all designs"
          : (metric.isMoreBetter() ? "highest for " : "lowest for ") + RunFinding.list(names);
      byBest.computeIfAbsent(verdict, _ -> new ArrayList<>()).add(point.getFirst().pointName());
    }
    List<String> parts = new ArrayList<>();
    byBest.entrySet().stream().sorted(Comparator.comparingInt(each -> -each.getValue().size())).forEachOrdered(each -> {
      boolean isRepeated = !parts.isEmpty() && !parts.getLast().startsWith("about");
      parts.add((isRepeated ? each.getKey().replaceFirst("^\\w+est ", "") : each.getKey())
          + (each.getValue().size() == points.size() ? " " + everywhere(points)
              : " with " + RunFinding.list(each.getValue())));
    });
    return points.size() < 2 ? Optional.empty() : Optional.of(noun(metric) + " was " + String.join(", ", parts)
        + (isNumber(quoted.getLast())
            ? " (" + text(quoted.getLast(), metric) + " with " + quoted.getLast().getFirst().pointName() + ")"
            : ""));
  }

  private static String everywhere(List<List<CellSummary>> points) {
    return points.size() > MAX_NAMED_POINTS
        ? "at every point"
        : "with " + RunFinding.list(points.stream().map(point -> point.getFirst().pointName()).toList());
  }

  private Optional<String> againstBaselines(Metric metric) {
    List<String> parts = new ArrayList<>();
    boolean hasSoundPair = hasSoundPair(metric);
    RunAnswer.baselines(run).forEach((design, baseline) -> {
      List<List<CellSummary>> all = pairs(design, baseline, metric);
      List<List<CellSummary>> quoted = all.stream().filter(pair -> !hasSoundPair || isSound(pair, metric))
          .sorted(Comparator.comparingDouble(pair -> ratio(pair, design, metric))).toList();
      if (quoted.isEmpty()) {
        return;
      }
      String least = Units.number(ratio(quoted.getFirst(), design, metric));
      String most = Units.number(ratio(quoted.getLast(), design, metric));
      String flag = hasSoundPair ? "" : "*";
      String range = least.equals(most) ? least + flag : least + flag + " (" + quoted.getFirst().getFirst().pointName()
          + ") to " + most + flag + " (" + quoted.getLast().getFirst().pointName() + ")";
      boolean needsScope = least.equals(most) && quoted.size() < points(metric).size();
      parts.add(design + " had " + range + " times " + (parts.isEmpty() ? "the " + noun(metric) : "that") + " of "
          + baseline
          + (needsScope ? " with " + RunFinding.list(quoted.stream().map(pair -> pair.getFirst().pointName())
              .toList()) : "")
          + (needsScope || quoted.size() == all.size() ? ""
              : " at the " + quoted.size() + " points without a warning"));
    });
    return Optional.of(String.join(", and ", parts)).filter(text -> !text.isEmpty());
  }

  private static double ratio(List<CellSummary> pair, String design, Metric metric) {
    List<CellSummary> ordered = pair.getFirst().design().equals(design) ? pair : pair.reversed();
    return BaselineRatio.of(metric, ordered.getFirst(), ordered.getLast()).map(Estimate::median).orElse(Double.NaN);
  }

  /// The lowest and the highest value of a single design, each with all its points.
  private Optional<String> extremes(Metric metric) {
    List<String> values = new ArrayList<>();
    points(metric).stream().map(List::getFirst).sorted(Comparator.comparingDouble(each -> value(each, metric)))
        .collect(Collectors.groupingBy(each -> text(List.of(each), metric),
            LinkedHashMap::new, Collectors.mapping(CellSummary::pointName, Collectors.toList())))
        .forEach((value, names) -> values.add(value + " with " + RunFinding.list(names)));
    return values.size() < 2
        ? Optional.empty()
        : Optional.of(noun(metric) + " ranged from " + values.getFirst() + " to " + values.getLast());
  }

  /// The values of all designs at each point.
  private Optional<String> everyPoint(Metric metric) {
    Map<String, List<String>> byValue = points(metric).stream().collect(Collectors.groupingBy(point -> text(point, metric),
        LinkedHashMap::new, Collectors.mapping(point -> point.getFirst().pointName(), Collectors.toList())));
    return byValue.isEmpty() ? Optional.empty() : Optional.of(byValue.entrySet().stream()
        .map(each -> each.getKey() + " with " + RunFinding.list(each.getValue()))
        .collect(Collectors.joining(", ", noun(metric) + " was ", "")));
  }

  /// The lowest and highest value, with an asterisk if a warning affects any.
  private static String text(List<CellSummary> some, Metric metric) {
    DoubleSummaryStatistics all = some.stream().mapToDouble(each -> value(each, metric)).summaryStatistics();
    String high = Units.format(all.getMax(), metric.unit(), Units::number);
    return (Units.number(all.getMin()).equals(Units.number(all.getMax())) ? "" : Units.number(all.getMin()) + " to ") + high
        + (isFreeOfDoubt(some, metric) ? "" : "*");
  }

  private static boolean isNumber(List<CellSummary> point) {
    return point.getFirst().sweep().values().stream().allMatch(text -> text.matches("[0-9.]+"));
  }

  /// The designs that change least and most from the first point to the last; empty unless that covers all of them, and
  /// the points have an order.
  private Optional<String> firstToLast(Metric metric) {
    List<List<CellSummary>> points = points(metric);
    if (points.size() < 2 || (points.size() > 2 && !points.stream().allMatch(AnswerSentence::isNumber))) {
      return Optional.empty();
    }
    TreeMap<Double, String> designs = new TreeMap<>();
    for (CellSummary first : points.getFirst()) {
      double ratio = valueOf(points.getLast(), first.design(), metric) / value(first, metric);
      if (!Double.isFinite(ratio) || points.getFirst().size() != points.getLast().size()) {
        return Optional.empty();
      }
      designs.put(ratio, first.design());
    }
    String least = Units.number(designs.firstKey());
    String most = Units.number(designs.lastKey());
    return Optional.of(noun(metric) + " with " + points.getLast().getFirst().pointName() + " was " + least
        + (least.equals(most) ? "" : " (" + designs.firstEntry().getValue() + ") to " + most + " (" + designs.lastEntry().getValue() + ")")
        + " times that with " + points.getFirst().getFirst().pointName());
  }

  private String noun(Metric metric) {
    return (metric.isTimed() && summaries.getFirst().shown().isSimulated() ? "modelled " : "") + Headlines.noun(metric);
  }

  private static double valueOf(List<CellSummary> point, String design, Metric metric) {
    return point.stream().filter(each -> each.design().equals(design)).mapToDouble(each -> value(each, metric)).findFirst()
        .orElse(Double.NaN);
  }

  private static double value(CellSummary summary, Metric metric) {
    return RunFinding.value(summary, metric);
  }
}
