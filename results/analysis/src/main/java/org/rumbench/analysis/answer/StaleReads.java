package org.rumbench.analysis.answer;

import static org.rumbench.analysis.text.Names.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.Finding.CostOfFreshReads;
import org.rumbench.analysis.answer.Finding.Stale;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// Finds and words which points of a sweep have stale reads, and what the other points pay to avoid them.
final class StaleReads {
  private static final Metric STALE = Metric.STALE_READS;

  private StaleReads() {}

  /// The stale points, and then a finding for each of the `costs` that is worse without stale reads. There are none
  /// unless every design has a value at every point, and the verdicts tell the stalest point from those without any.
  static List<Finding> findings(Rivals rivals, List<Metric> costs) {
    List<List<CellSummary>> points = rivals.points();
    boolean isWhole = rivals.measured(STALE).size() == rivals.workloads().size()
        && points.stream().map(StaleReads::designs).distinct().count() == 1;
    if (!isWhole) {
      return List.of();
    }
    List<List<CellSummary>> stale = points.stream().filter(point -> highest(point) > 0)
        .sorted(Comparator.comparingDouble(point -> -highest(point))).toList();
    List<List<CellSummary>> fresh = points.stream().filter(point -> highest(point) == 0).toList();
    if (stale.isEmpty() || fresh.isEmpty() || !fresh.stream()
        .flatMap(point -> verdicts(STALE, point, stale.getFirst()).stream()).allMatch(PairVerdict::isBetter)) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>(List.of(new Stale(stale)));
    for (Metric metric : costs) {
      List<List<PairVerdict>> paying = fresh.stream()
          .filter(point -> rivals.measured(metric).containsAll(point)
              && rivals.measured(metric).containsAll(stale.getFirst()))
          .map(point -> verdicts(metric, point, stale.getFirst()))
          .filter(pairs -> pairs.stream().allMatch(pair -> pair.isWorse() && FindingText.ratio(pair).isPresent()))
          .toList();
      if (!paying.isEmpty()) {
        findings.add(new CostOfFreshReads(metric, paying));
      }
    }
    return List.copyOf(findings);
  }

  /// The condition of simulated stale reads; empty unless all points have the same slow links.
  static Optional<String> slowLinks(RunRecord run, List<Metric> metrics) {
    if (!metrics.contains(STALE)) {
      return Optional.empty();
    }
    List<Optional<String>> byPoint = run.cells().stream().filter(Cell::isSimulated)
        .map(cell -> slowLinks(run.provenance().configurationAt(cell.sweep()))).distinct().toList();
    return byPoint.size() == 1 ? byPoint.getFirst() : Optional.empty();
  }

  private static Optional<String> slowLinks(Map<String, String> settings) {
    return positive(settings.get("link.slowShare")).flatMap(share -> positive(settings.get("link.slowMillis"))
        .map(millis -> "Slow links delay " + Units.number(100 * share) + " % of the message batches by "
            + Units.number(millis) + " ms on average, and those behind them, "
            + "which raises both stale reads and latency."));
  }

  /// An older record has the values of all its points in one text.
  private static Optional<Double> positive(@Nullable String text) {
    return Optional.ofNullable(text).filter(each -> each.matches("\\d+(\\.\\d+)?")).map(Double::valueOf)
        .filter(value -> value > 0);
  }

  /// Whether one of these findings is about a metric.
  static boolean answers(List<Finding> findings, Metric metric) {
    return metric.equals(STALE)
        || findings.stream().anyMatch(each -> each instanceof CostOfFreshReads cost && cost.metric().equals(metric));
  }

  private static List<String> designs(List<CellSummary> point) {
    return point.stream().map(CellSummary::design).toList();
  }

  /// Of any repeat, since a median of 0 does not mean that no read was stale.
  private static double highest(List<CellSummary> point) {
    return point.stream().flatMapToDouble(each -> Arrays.stream(each.values(STALE))).max().orElse(0);
  }

  private static List<PairVerdict> verdicts(Metric metric, List<CellSummary> point, List<CellSummary> reference) {
    return IntStream.range(0, point.size())
        .mapToObj(design -> PairVerdict.of(metric, point.get(design), reference.get(design))).toList();
  }

  /// "Modelled stale reads: 2.4 % with level one, and none at the other points".
  static String sentence(Stale finding, FindingText words) {
    return finding.points().stream()
        .map(point -> FindingText.range(STALE, point) + " " + PointLabels.phrase(point.getFirst().pointName()))
        .collect(Collectors.joining(", ", words.fullNoun(STALE) + ": ", ", and none at any other point"));
  }

  /// "Against level one, avoiding them raises read p50 by a factor of 36 (level quorum) and 84 (level all)".
  static String sentence(CostOfFreshReads finding, FindingText words) {
    Metric metric = finding.metric();
    List<String> factors = finding.points().stream()
        .map(pairs -> factors(metric, pairs) + " (" + pairs.getFirst().subject().pointName() + ")").toList();
    return "against %s, avoiding them %s %s by a factor of %s".formatted(
        finding.points().getFirst().getFirst().reference().pointName(),
        metric.isMoreBetter() ? "lowers" : "raises", words.noun(metric), list(factors));
  }

  /// The smallest and the largest of the designs.
  private static String factors(Metric metric, List<PairVerdict> pairs) {
    List<PairVerdict> sorted =
        pairs.stream().sorted(Comparator.comparingDouble(pair -> Math.abs(Math.log(pair.ratio())))).toList();
    return Stream.of(sorted.getFirst(), sorted.getLast()).flatMap(pair -> FindingText.ratio(pair).stream()).distinct()
        .collect(Collectors.joining(" to ")) + FindingText.star(metric, FindingText.sides(pairs));
  }
}
