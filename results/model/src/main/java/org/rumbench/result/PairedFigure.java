package org.rumbench.result;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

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
    OptionalDouble ofAllRounds = ofAllRounds(phase);
    Optional<PairedValue> kept = paired(phase).filter(_ -> phase.hasDroppedRounds());
    if (kept.isEmpty() || ofAllRounds.isEmpty()) {
      return ofAllRounds;
    }
    return statistic == PairedStatistic.THROUGHPUT || LatencySummary.supports(kept.get().samples(), statistic.fraction())
        ? OptionalDouble.of(kept.get().value())
        : OptionalDouble.empty();
  }

  private OptionalDouble ofAllRounds(Phase phase) {
    if (statistic == PairedStatistic.THROUGHPUT) {
      return OptionalDouble.of(phase.sustainedOperationsPerSecond());
    }
    return phase.response(operations, statistic.fraction()).stream().mapToDouble(this::nanosOf).findFirst();
  }

  private double nanosOf(LatencySummary latency) {
    return switch (statistic) {
      case P50 -> latency.p50Nanos();
      case P99 -> latency.p99Nanos();
      case P999 -> latency.p999Nanos();
      case THROUGHPUT -> throw new IllegalStateException("a throughput is no percentile");
    };
  }

  /// What the turns of a phase measured of it.
  public Optional<PairedValue> paired(Phase phase) {
    String operation = phase.latency(operations, LatencyKind.RESPONSE).map(LatencySummary::operation).orElse(null);
    return Optional.ofNullable(phase.turns()).flatMap(turns -> turns.value(statistic, operation));
  }
}
