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
import java.util.stream.Stream;
import org.rumbench.result.RunRecord;

/// States how one or two metrics compare in a run, as measured: between designs, with baselines or along a sweep.
final class AnswerSentence {
  private static final int MOST_NAMED_POINTS = 4;

  private final RunRecord run;
  private final RunFinding finding;
  private final List<CellSummary> summaries;

  AnswerSentence(RunRecord run, RunFinding finding) {
    this.run = run;
    this.finding = finding;
    this.summaries = CellSummary.of(run);
  }

  /// Empty if nothing was measured.
  String of(List<Metric> metrics, RunAnswer.Kind kind) {
    boolean isOfOneDesign = summaries.stream().map(CellSummary::design).distinct().count() == 1;
    List<String> clauses = metrics.stream().flatMap(metric -> (switch (kind) {
      case DESIGNS -> bestByPoint(metric);
      case BASELINE -> againstBaselines(metric);
      case SWEEP -> isOfOneDesign ? extremes(metric) : firstToLast(metric);
    }).or(() -> finding.range(metric)).stream()).toList();
    return clauses.isEmpty() ? "" : "In this run " + String.join("; ", clauses) + ".";
  }

  /// The summaries with a value, by point.
  private List<List<CellSummary>> points(Metric metric) {
    return List.copyOf(summaries.stream().filter(each -> each.values(metric).length > 0)
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
  }

  /// Without the points at which a warning affects a timing, if two remain: work that was deferred would look best.
  private List<List<CellSummary>> soundPoints(Metric metric) {
    List<List<CellSummary>> sound = points(metric).stream()
        .filter(point -> !metric.isTimed() || point.stream().allMatch(each -> each.doubts(metric).isEmpty())).toList();
    return sound.size() > 1 ? sound : points(metric);
  }

  /// Designs within 5 % of the best count as best too.
  private Optional<String> bestByPoint(Metric metric) {
    List<List<CellSummary>> points = points(metric).stream().filter(point -> point.size() > 1).toList();
    Map<String, List<String>> byBest = new LinkedHashMap<>();
    for (List<CellSummary> point : points) {
      DoubleSummaryStatistics all = point.stream().mapToDouble(each -> value(each, metric)).summaryStatistics();
      double best = metric.isMoreBetter() ? all.getMax() : all.getMin();
      List<String> names = point.stream().filter(each -> Math.abs(value(each, metric) - best) <= FigureChange.LEAST * best)
          .map(CellSummary::design).toList();
      String verdict = names.size() == point.size()
          ? "about equal"
          : (metric.isMoreBetter() ? "highest for " : "lowest for ") + RunFinding.list(names);
      byBest.computeIfAbsent(verdict, _ -> new ArrayList<>()).add(name(point.getFirst()));
    }
    List<String> parts = new ArrayList<>();
    byBest.entrySet().stream().sorted(Comparator.comparingInt(each -> -each.getValue().size())).forEachOrdered(each -> {
      int count = each.getValue().size();
      boolean isRepeated = !parts.isEmpty() && !parts.getLast().startsWith("about");
      parts.add((isRepeated ? each.getKey().replaceFirst("^\\w+est ", "") : each.getKey()) + " at " + (count == points.size() ? "every point"
          : count <= MOST_NAMED_POINTS ? RunFinding.list(each.getValue()) : count + " of " + points.size() + " points"));
    });
    return points.size() < 2 ? Optional.empty() : Optional.of(noun(metric) + " was " + String.join(", ", parts));
  }

  private Optional<String> againstBaselines(Metric metric) {
    List<String> parts = new ArrayList<>();
    RunAnswer.baselines(run).forEach((design, baseline) -> {
      DoubleSummaryStatistics ratios = points(metric).stream()
          .mapToDouble(point -> valueOf(point, design, metric) / valueOf(point, baseline, metric)).filter(Double::isFinite)
          .summaryStatistics();
      if (ratios.getCount() > 0) {
        parts.add(design + " had " + Stream.of(ratios.getMin(), ratios.getMax()).map(Units::number).distinct()
            .collect(Collectors.joining(" to ")) + " times " + (parts.isEmpty() ? "the " + noun(metric) : "that") + " of " + baseline);
      }
    });
    return Optional.of(String.join(", and ", parts)).filter(text -> !text.isEmpty());
  }

  /// The lowest and the highest value of a single design, each with all its points.
  private Optional<String> extremes(Metric metric) {
    List<String> values = new ArrayList<>();
    soundPoints(metric).stream().map(List::getFirst).sorted(Comparator.comparingDouble(each -> value(each, metric)))
        .collect(Collectors.groupingBy(each -> Units.format(value(each, metric), metric.unit(), Units::number),
            LinkedHashMap::new, Collectors.mapping(this::name, Collectors.toList())))
        .forEach((value, names) -> values.add(value + " at " + RunFinding.list(names)));
    return values.size() < 2
        ? Optional.empty()
        : Optional.of(noun(metric) + " ranged from " + values.getFirst() + " to " + values.getLast());
  }

  /// The designs that change least and most from the first point to the last.
  private Optional<String> firstToLast(Metric metric) {
    List<List<CellSummary>> points = soundPoints(metric);
    if (points.size() < 2) {
      return Optional.empty();
    }
    TreeMap<Double, String> designs = new TreeMap<>();
    for (CellSummary first : points.getFirst()) {
      double ratio = valueOf(points.getLast(), first.design(), metric) / value(first, metric);
      if (Double.isFinite(ratio)) {
        designs.put(ratio, first.design());
      }
    }
    if (designs.isEmpty()) {
      return Optional.empty();
    }
    String least = Units.number(designs.firstKey());
    String most = Units.number(designs.lastKey());
    return Optional.of(noun(metric) + " at " + name(points.getLast().getFirst()) + " was " + least
        + (least.equals(most) ? "" : " (" + designs.firstEntry().getValue() + ") to " + most + " (" + designs.lastEntry().getValue() + ")")
        + " times that at " + name(points.getFirst().getFirst()));
  }

  private String noun(Metric metric) {
    return (metric.isTimed() && summaries.getFirst().shown().isSimulated() ? "modelled " : "") + Headlines.noun(metric);
  }

  /// A point, with only the last part of each key.
  private String name(CellSummary summary) {
    return summary.pointName().replaceAll("(?<=^|, )(?:[\\w*-]+\\.)+(?=\\w+=)", "");
  }

  private static double valueOf(List<CellSummary> point, String design, Metric metric) {
    return point.stream().filter(each -> each.design().equals(design)).mapToDouble(each -> value(each, metric)).findFirst()
        .orElse(Double.NaN);
  }

  private static double value(CellSummary summary, Metric metric) {
    return RunFinding.value(summary, metric);
  }
}
