package org.rumbench.analysis.answer;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.RunWarnings;

/// Puts the peak space amplification beside the mean. The mean ranks the designs, but a disk must hold the peak. One
/// repeat on the real clock gives peaks no verdict, so their values are quoted and not ranked.
final class PeakSpace {
  private static final double MUCH_HIGHER = 1 + MetricFamily.PEAK_SPACE.marginFraction().orElseThrow();
  private static final Map<Metric, Metric> BY_MEAN = Map.of(
      Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK,
      Metric.CLUSTER_SPACE_MEAN, Metric.CLUSTER_SPACE_PEAK);

  private PeakSpace() {}

  /// The peak that belongs to the mean space of a replica or a cluster.
  static Metric of(Metric mean) {
    return Objects.requireNonNull(BY_MEAN.get(mean));
  }

  /// The metrics with the peak after the mean, if it was measured.
  static List<Metric> afterMean(List<Metric> metrics, Rivals rivals) {
    return metrics.stream()
        .flatMap(metric -> isMissing(metric, metrics, rivals) ? Stream.of(metric, of(metric)) : Stream.of(metric))
        .toList();
  }

  /// Whether a metric is a mean whose peak was measured, but is not among the `metrics`.
  static boolean isMissing(Metric metric, List<Metric> metrics, Rivals rivals) {
    return BY_MEAN.containsKey(metric) && !metrics.contains(of(metric)) && !rivals.measured(of(metric)).isEmpty();
  }

  /// The sentence, after a space, on the designs that win or tie in a finding on the mean, but peak much higher than
  /// a rival; empty without any.
  static String caveat(Finding finding, Rivals rivals) {
    List<PairVerdict> peaks = favourable(finding, rivals)
        .filter(mean -> BY_MEAN.containsKey(mean.metric()) && mean.isCompared() && !mean.isWorse())
        .filter(mean -> mean.subject().median(of(mean.metric()))
            > MUCH_HIGHER * mean.reference().median(of(mean.metric())))
        .map(mean -> PairVerdict.of(of(mean.metric()), mean.subject(), mean.reference()))
        .filter(RunWarnings::needsMoreData)
        .toList();
    List<PairVerdict> widest = Groups.grouped(peaks, peak -> peak.subject().design()).values().stream()
        .map(own -> Collections.max(own, Comparator.comparingDouble(PairVerdict::ratio)))
        .toList();
    if (widest.isEmpty()) {
      return "";
    }
    Metric metric = widest.getFirst().metric();
    return Groups.grouped(widest, peak -> value(metric, peak.reference())).entrySet().stream()
        .map(each -> Names.list(each.getValue().stream().map(peak -> value(metric, peak.subject())).toList())
            + ", against " + each.getKey())
        .collect(Collectors.joining("; and ", " But the " + Headlines.noun(metric) + " is ", "."));
  }

  /// The pairs whose subject the finding may name as best, better or equal.
  private static Stream<PairVerdict> favourable(Finding finding, Rivals rivals) {
    return switch (finding) {
      case Finding.Best best -> best.leads().stream()
          .flatMap(lead -> lead.values().stream().filter(own -> lead.designs().contains(own.design())))
          .flatMap(own -> rivals.verdicts(best.metric(), own).stream());
      case Finding.AgainstBaseline against -> bothWays(against.pairs());
      case Finding.Undecided undecided -> bothWays(undecided.pairs());
      case Finding.Alone _, Finding.Trend _, Finding.Stale _, Finding.CostOfFreshReads _, Finding.Overload _ ->
          Stream.empty();
    };
  }

  private static Stream<PairVerdict> bothWays(List<PairVerdict> pairs) {
    return pairs.stream().filter(pair -> BY_MEAN.containsKey(pair.metric()))
        .flatMap(pair -> Stream.of(pair,
            PairVerdict.of(pair.metric(), /* subject= */ pair.reference(), /* reference= */ pair.subject())));
  }

  private static String value(Metric peak, CellSummary summary) {
    return FindingText.range(peak, List.of(summary)) + " for " + summary.name();
  }
}
