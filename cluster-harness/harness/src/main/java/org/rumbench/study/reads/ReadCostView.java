package org.rumbench.study.reads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.Leaders;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.result.MarkKind;

/// A row for each point and a column for each design, and the point at which the designs differ most.
record ReadCostView(List<String> designs, List<CellSummary> summaries) {
  private static final Metric READS = Metric.stored(ReadCostStudy.READS);
  private static final Metric BYTES = Metric.stored(ReadCostStudy.BYTES);
  private static final double LARGE_FACTOR = 2;
  /// A ratio of costs that are both negligible says nothing.
  private static final double MIN_READS = 0.5;
  private static final String UNMEASURED = "has no value";

  /// The cheapest and the dearest design at a point.
  private record Spread(CellSummary least, CellSummary most) {
    double factor() {
      return reads(most) / reads(least);
    }
  }

  StudyView view() {
    List<String> points = summaries.stream().map(CellSummary::pointName).distinct().toList();
    List<StudyView.GridRow> rows = points.stream()
        .map(point -> new StudyView.GridRow(point, designs.stream().map(design -> tile(point, design)).toList()))
        .toList();
    return new StudyView(ReadCostStudy.NAME, "What reads cost", finding(points) + obstacles(), true, List.of(
        new StudyView.Grid(
            "File reads and bytes per get or scan; the fewest reads are tinted", "point", designs, rows, summaries),
        new StudyView.Details("Every value",
            new StudyView.MetricTable("Every value", summaries, List.of(READS, BYTES, Metric.MEMORY_PEAK_PER_NODE))),
        new StudyView.Note("Reads that the engine's cache answers are not counted. Reads of paged indexes are. "
            + "A design that does not fit the memory budget has no value.")));
  }

  private static double reads(CellSummary summary) {
    return summary.median(ReadCostStudy.READS);
  }

  private static Optional<String> obstacle(CellSummary summary) {
    if (summary.marks().contains(MarkKind.NOT_APPLICABLE)) {
      return Optional.of("cannot run");
    }
    if (summary.marks().contains(MarkKind.OVER_BUDGET)) {
      return Optional.of("needs more memory");
    }
    if (summary.estimate(READS).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(summary.marks().contains(MarkKind.OWN_COUNTERS) ? "counted no such reads" : UNMEASURED);
  }

  private List<CellSummary> ranked(String point) {
    return summaries.stream().filter(each -> each.pointName().equals(point) && obstacle(each).isEmpty())
        .sorted(Comparator.comparingDouble(ReadCostView::reads)).toList();
  }

  private StudyView.Tile tile(String point, String design) {
    CellSummary summary = summaries.stream()
        .filter(each -> each.pointName().equals(point) && each.design().equals(design)).findFirst().orElse(null);
    Optional<String> obstacle = summary == null ? Optional.of(UNMEASURED) : obstacle(summary);
    if (summary == null || obstacle.isPresent()) {
      return new StudyView.Tile("", "–", obstacle.orElseThrow());
    }
    boolean isLeast = ranked(point).size() > 1 && Leaders.unbeaten(READS, ranked(point)).contains(summary);
    return new StudyView.Tile(isLeast ? design : "", Units.number(reads(summary)),
        summary.estimate(BYTES).map(bytes -> Units.format(bytes.median(), "B", Units::number))
            .orElse("bytes not counted"));
  }

  private String obstacles() {
    Map<String, List<String>> affected = new LinkedHashMap<>();
    for (String design : designs) {
      Map<String, List<String>> points = new LinkedHashMap<>();
      summaries.stream().filter(each -> each.design().equals(design)).forEach(each -> obstacle(each).ifPresent(
          why -> points.computeIfAbsent(why, _ -> new ArrayList<>()).add(each.pointName())));
      points.forEach((why, names) -> affected
          .computeIfAbsent(" With " + String.join(" and ", names) + ", {} " + why + ".", _ -> new ArrayList<>())
          .add(design));
    }
    return affected.entrySet().stream()
        .map(each -> each.getKey().replace(
            "{}", (each.getValue().size() > 1 ? "each of " : "") + String.join(", ", each.getValue())))
        .collect(Collectors.joining());
  }

  private String finding(List<String> points) {
    if (points.stream().allMatch(point -> ranked(point).size() < 2)) {
      return "No point has values of two designs to compare.";
    }
    return points.stream().map(this::ranked).filter(ranked -> ranked.size() > 1)
        .map(ranked -> new Spread(ranked.getFirst(), ranked.getLast()))
        .filter(spread -> reads(spread.most) >= MIN_READS && spread.factor() >= LARGE_FACTOR)
        .filter(spread -> PairVerdict.of(READS, spread.least, spread.most).isDecided())
        .max(Comparator.comparingDouble(Spread::factor))
        .map(spread -> "The designs differ most with " + spread.most.pointName() + ", where " + spread.most.design()
            + " makes " + Units.number(reads(spread.most)) + " file reads per request and " + spread.least.design()
            + " " + Units.number(reads(spread.least)) + ".")
        .orElse("Wherever a request needs half a file read or more, the designs differ by less than a factor of two.");
  }
}
