package org.rumbench.study.replication;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.StudyResult;

/// The clients' read tail of one design in clusters, against the same design on one node.
record QuorumTail(CellSummary oneNode, List<CellSummary> clusters) {
  /// The point that the experiment asks about, which the sentence begins with.
  private static final String PLAIN_QUORUM = "R=2";

  /// One for each design that has a p99 at exactly one point with one node, and at some with more.
  static List<QuorumTail> of(List<CellSummary> summaries) {
    return summaries.stream()
        .filter(each -> each.estimate(Metric.READ_P99).isPresent())
        .collect(Collectors.groupingBy(CellSummary::design, LinkedHashMap::new, Collectors.toList()))
        .values().stream().flatMap(points -> ofDesign(points).stream()).toList();
  }

  private static Optional<QuorumTail> ofDesign(List<CellSummary> points) {
    List<CellSummary> alone = points.stream().filter(each -> nodes(each) == 1).toList();
    List<CellSummary> clusters = points.stream().filter(each -> nodes(each) > 1)
        .sorted(Comparator.comparingDouble(QuorumTail::p99Millis)).toList();
    return alone.size() == 1 && !clusters.isEmpty()
        ? Optional.of(new QuorumTail(alone.getFirst(), clusters))
        : Optional.empty();
  }

  private static double nodes(CellSummary summary) {
    StudyResult result = summary.shown().studyResults().get(ReplicationStudy.NAME);
    return result == null ? 0 : result.observations().getOrDefault(ReplicationProbe.NODES, 0.0);
  }

  private static double p99Millis(CellSummary summary) {
    return summary.estimate(Metric.READ_P99).orElseThrow().median();
  }

  private static String mark(List<CellSummary> points) {
    return points.stream().allMatch(each -> each.doubts(Metric.READ_P99).isEmpty()) ? "" : "*";
  }

  String sentence() {
    Map<Boolean, List<CellSummary>> byLead =
        clusters.stream().collect(Collectors.partitioningBy(each -> each.pointName().equals(PLAIN_QUORUM)));
    List<String> clauses = Stream.of(true, false)
        .flatMap(isLead -> byLead.getOrDefault(isLead, List.of()).stream()
            .collect(Collectors.groupingBy(this::words, LinkedHashMap::new, Collectors.toList())).entrySet().stream())
        .map(each -> clause(each.getKey(), each.getValue())).toList();
    return "Against " + Units.number(p99Millis(oneNode)) + " ms" + mark(List.of(oneNode)) + " on one node, the "
        + (oneNode.shown().isSimulated() ? "modelled " : "") + "read p99 of " + Headlines.timed(oneNode.design())
        + " was "
        + String.join("; ", clauses) + ".";
  }

  private String words(CellSummary cluster) {
    PairVerdict verdict = PairVerdict.atOwnRates(Metric.READ_P99, cluster, oneNode);
    return switch (verdict.outcome()) {
      case LOWER -> "lower";
      case HIGHER -> "higher";
      case EQUAL, UNDECIDED -> verdict.isCompared() ? "not significantly different" : Placing.Kind.NOT_COMPARED.words();
    };
  }

  private static String clause(String outcome, List<CellSummary> points) {
    String names = points.stream().map(CellSummary::pointName).collect(Collectors.joining(", "));
    String range = Stream.of(points.getFirst(), points.getLast()).map(each -> Units.number(p99Millis(each)))
        .distinct().collect(Collectors.joining(" to "));
    return outcome + " with " + names + " (" + range + " ms" + mark(points) + ")";
  }

  StudyView.Block chart() {
    List<CellSummary> drawn = Stream.concat(Stream.of(oneNode), clusters.stream()).toList();
    List<StudyView.Bar> bars = drawn.stream()
        .sorted(Comparator.comparingDouble(QuorumTail::p99Millis))
        .map(each -> new StudyView.Bar(each.pointName() + mark(List.of(each)), each.design(),
            new LinkedHashMap<>(Map.of("read p99", p99Millis(each)))))
        .toList();
    return new StudyView.Stacks("Read p99 of " + oneNode.design() + " at the client", "ms", bars, drawn);
  }
}
