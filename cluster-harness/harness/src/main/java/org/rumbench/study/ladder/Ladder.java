package org.rumbench.study.ladder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.Units;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;

/// The steps that a cell ran, and the target by which they are judged.
///
/// @param steps       in running order
/// @param percentile  50, 99 or 99.9
/// @param targetNanos the bound on that percentile, for every operation type
record Ladder(List<Step> steps, double percentile, double targetNanos) {
  static final String PERCENTILE = "percentile";
  static final String TARGET_NANOS = "targetNanos";
  /// Starts the observation with a step's nominal rate. Its phase has the rate that the random schedule came to.
  static final String RATE = "rate.";

  record Step(double rate, Phase phase) {}

  enum Verdict { MET, MISSED, TOO_FEW_SAMPLES }

  static Ladder of(Cell cell, Map<String, Double> observations) {
    return new Ladder(
        cell.phases().stream().map(phase -> new Step(observations.getOrDefault(RATE + phase.name(), 0.0), phase))
            .filter(step -> step.rate > 0).toList(),
        observations.getOrDefault(PERCENTILE, 0.0), observations.getOrDefault(TARGET_NANOS, 0.0));
  }

  static long nanosAt(LatencySummary latency, double percentile) {
    return percentile == 50 ? latency.p50Nanos() : percentile == 99 ? latency.p99Nanos() : latency.p999Nanos();
  }

  /// Failed operations count as slower than any target.
  Verdict judge(Step step) {
    if (step.phase.isOverloaded()) {
      return Verdict.MISSED;
    }
    List<LatencySummary> responses = step.phase.latencies().stream()
        .filter(latency -> latency.kind() == LatencyKind.RESPONSE && latency.count() > 0).toList();
    Verdict verdict = responses.isEmpty() ? Verdict.TOO_FEW_SAMPLES : Verdict.MET;
    for (LatencySummary latency : responses) {
      if (!latency.supports(percentile / 100)) {
        verdict = Verdict.TOO_FEW_SAMPLES;
      } else if (nanosAt(latency, percentile) > targetNanos
          || step.phase.response(List.of(latency.operation()), percentile / 100).isEmpty()) {
        return Verdict.MISSED;
      }
    }
    return verdict;
  }

  /// The highest rate that met the target; 0 if all missed it, and empty if none met it but some cannot be judged.
  Optional<Double> rateAtTarget() {
    return steps.stream().allMatch(step -> judge(step) == Verdict.MISSED)
        ? Optional.of(0.0)
        : steps.stream().filter(step -> judge(step) == Verdict.MET).map(Step::rate).max(Double::compare);
  }

  /// Whether a step below [#rateAtTarget] missed the target.
  boolean hasLowerMiss() {
    double highest = rateAtTarget().orElse(0.0);
    return steps.stream().anyMatch(step -> step.rate < highest && judge(step) == Verdict.MISSED);
  }

  /// Whether a step above [#rateAtTarget] has too few samples to be judged.
  boolean hasHigherUnjudged() {
    double highest = rateAtTarget().orElse(Double.POSITIVE_INFINITY);
    return steps.stream().anyMatch(step -> step.rate > highest && judge(step) == Verdict.TOO_FEW_SAMPLES);
  }

  /// Whether latencies within the target can leave enough operations unanswered at a step's end to count as overload.
  boolean hasShortSteps() {
    return steps.stream()
        .anyMatch(step -> targetNanos / 1e9 > (1 - Phase.SUSTAINED_FRACTION) * step.phase.durationSeconds());
  }

  double sustainedRate() {
    return steps.stream().filter(step -> !step.phase.isOverloaded()).mapToDouble(Step::rate).max().orElse(0);
  }

  /// Such as `p99 of at most 10 ms`.
  String target() {
    return "p" + Units.number(percentile) + " of at most " + Units.format(targetNanos, "ns", Units::number);
  }
}
