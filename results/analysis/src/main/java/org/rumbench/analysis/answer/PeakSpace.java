package org.rumbench.analysis.answer;

import static org.rumbench.analysis.metric.Metric.ENGINE_SPACE_MEAN;
import static org.rumbench.analysis.metric.Metric.ENGINE_SPACE_PEAK;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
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

  private PeakSpace() {}

  /// The metrics with the peak after the mean, if it was measured.
  static List<Metric> afterMean(List<Metric> metrics, Rivals rivals) {
    List<Metric> all = new ArrayList<>(metrics);
    if (isMissing(metrics, rivals)) {
      all.add(all.indexOf(ENGINE_SPACE_MEAN) + 1, ENGINE_SPACE_PEAK);
    }
    return List.copyOf(all);
  }

  /// Whether the metrics have the mean alone, although the peak was measured.
  static boolean isMissing(List<Metric> metrics, Rivals rivals) {
    return metrics.contains(ENGINE_SPACE_MEAN) && !metrics.contains(ENGINE_SPACE_PEAK)
        && !rivals.measured(ENGINE_SPACE_PEAK).isEmpty();
  }

  /// The sentence, after a space, on the designs that win or tie in a finding on the mean, but peak much higher than
  /// a rival; empty without any.
  static String caveat(Finding finding, Rivals rivals) {
    List<PairVerdict> peaks = favourable(finding, rivals)
        .filter(mean -> mean.metric().equals(ENGINE_SPACE_MEAN) && mean.isCompared() && !mean.isWorse())
        .filter(mean -> mean.subject().median(ENGINE_SPACE_PEAK)
            > MUCH_HIGHER * mean.reference().median(ENGINE_SPACE_PEAK))
        .map(mean -> PairVerdict.of(ENGINE_SPACE_PEAK, mean.subject(), mean.reference()))
        .filter(RunWarnings::needsMoreData)
        .toList();
    List<PairVerdict> widest = Groups.grouped(peaks, peak -> peak.subject().design()).values().stream()
        .map(own -> Collections.max(own, Comparator.comparingDouble(PairVerdict::ratio)))
        .toList();
    return widest.isEmpty() ? "" : Groups.grouped(widest, peak -> value(peak.reference())).entrySet().stream()
        .map(each -> Names.list(each.getValue().stream().map(peak -> value(peak.subject())).toList())
            + ", against " + each.getKey())
        .collect(Collectors.joining("; and ", " But the peak space amplification is ", "."));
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
    return pairs.stream().filter(pair -> pair.metric().equals(ENGINE_SPACE_MEAN))
        .flatMap(pair -> Stream.of(pair,
            PairVerdict.of(ENGINE_SPACE_MEAN, /* subject= */ pair.reference(), /* reference= */ pair.subject())));
  }

  private static String value(CellSummary summary) {
    return FindingText.range(ENGINE_SPACE_PEAK, List.of(summary)) + " for " + summary.name();
  }
}
