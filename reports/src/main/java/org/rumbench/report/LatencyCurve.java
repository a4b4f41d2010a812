package org.rumbench.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.rumbench.report.draw.Text;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.PairedStatistic;
import org.rumbench.result.Phase;

/// The samples behind one curve of percentiles. Repeats are merged; percentiles are never averaged.
///
/// @param histograms those of the run, by file name
/// @param repeats    one phase of a design, in each repeat
record LatencyCurve(Map<String, Histogram> histograms, List<Phase> repeats, String operation, LatencyKind kind) {
  /// Follows the name of samples that include disturbed rounds.
  static final String ALL_ROUNDS = ", with disturbed rounds";

  Histogram allRounds() {
    return merged(repeats.stream().flatMap(phase -> all(phase).stream()).toList());
  }

  /// The samples of the tables. Empty if no round was dropped, or if the run did not store them.
  Optional<Histogram> keptRounds() {
    List<Histogram> kept = repeats.stream().flatMap(phase -> kept(phase).stream()).toList();
    return hasDroppedRounds() && kept.size() == repeats.size() ? Optional.of(merged(kept)) : Optional.empty();
  }

  /// How the curve differs from the tables, as words that follow its name; empty if it does not.
  String remark() {
    String pooled = repeats.size() > 1 ? ", " + repeats.size() + " repeats merged" : "";
    if (!hasDroppedRounds() || keptRounds().isPresent()) {
      return pooled;
    }
    return pooled + ALL_ROUNDS + repeats.stream().filter(_ -> repeats.size() == 1 && kind == LatencyKind.RESPONSE)
        .flatMap(phase -> Stream.ofNullable(phase.turns()))
        .flatMap(turns -> turns.value(PairedStatistic.P99, operation).stream())
        .map(p99 -> " (p99 without them: " + Text.millis(p99.value()) + " ms)").findFirst().orElse("");
  }

  private boolean hasDroppedRounds() {
    return repeats.stream().anyMatch(Phase::hasDroppedRounds);
  }

  private Optional<Histogram> all(Phase phase) {
    return phase.latency(operation, kind).map(latency -> histograms.get(latency.file()));
  }

  private Optional<Histogram> kept(Phase phase) {
    return !phase.hasDroppedRounds()
        ? all(phase)
        : Optional.ofNullable(phase.turns()).filter(_ -> kind == LatencyKind.RESPONSE)
            .flatMap(turns -> turns.keptResponse(operation));
  }

  /// A single histogram keeps its own precision, and so its values.
  private static Histogram merged(List<Histogram> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    Histogram merged = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
    parts.forEach(merged::add);
    return merged;
  }
}
