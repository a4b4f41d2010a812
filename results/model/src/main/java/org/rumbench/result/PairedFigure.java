package org.rumbench.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/// Names a throughput or percentile that any phase may have, with or without turns.
///
/// @param statistic  what it is
/// @param operations operation types of a percentile, of which the first that was measured counts
public record PairedFigure(PairedStatistic statistic, List<String> operations) {
  /// The throughput of a closed loop.
  public static final PairedFigure THROUGHPUT = new PairedFigure(PairedStatistic.THROUGHPUT, List.of());

  /// Copies the list.
  public PairedFigure {
    operations = List.copyOf(operations);
  }

  /// Its value without the dropped rounds, in operations per second or nanoseconds. Empty where the phase has none.
  public OptionalDouble in(Phase phase) {
    if (statistic != PairedStatistic.THROUGHPUT && phase.response(operations, statistic.fraction()).isEmpty()) {
      return OptionalDouble.empty();
    }
    OptionalDouble ofAllRounds = ofAllRounds(phase);
    Optional<PairedValue> kept = paired(phase).filter(_ -> phase.hasDroppedRounds() || ofAllRounds.isEmpty());
    if (kept.isEmpty()) {
      return ofAllRounds;
    }
    return statistic == PairedStatistic.THROUGHPUT || LatencySummary.supports(kept.get().samples(), statistic.fraction())
        ? OptionalDouble.of(kept.get().value())
        : OptionalDouble.empty();
  }

  private OptionalDouble ofAllRounds(Phase phase) {
    return switch (statistic) {
      case THROUGHPUT -> OptionalDouble.of(phase.sustainedOperationsPerSecond());
      case P50 -> nanos(phase, LatencySummary::p50Nanos);
      case P95 -> OptionalDouble.empty();
      case P99 -> nanos(phase, LatencySummary::p99Nanos);
      case P999 -> nanos(phase, LatencySummary::p999Nanos);
    };
  }

  private OptionalDouble nanos(Phase phase, ToDoubleFunction<LatencySummary> percentile) {
    return phase.response(operations, statistic.fraction()).stream().mapToDouble(percentile).findFirst();
  }

  /// What the turns of a phase measured of it.
  public Optional<PairedValue> paired(Phase phase) {
    String operation = phase.latency(operations, LatencyKind.RESPONSE).map(LatencySummary::operation).orElse(null);
    return Optional.ofNullable(phase.turns()).flatMap(turns -> turns.value(statistic, operation));
  }

  /// Its interval in a simulated phase.
  public Optional<BlockInterval> interval(Phase phase) {
    String operation = phase.latency(operations, LatencyKind.RESPONSE).map(LatencySummary::operation).orElse(null);
    return Objects.requireNonNullElse(phase.intervals(), List.<TimingInterval>of()).stream()
        .filter(each -> each.statistic() == statistic && Objects.equals(each.operation(), operation))
        .map(TimingInterval::interval)
        .findFirst();
  }
}
