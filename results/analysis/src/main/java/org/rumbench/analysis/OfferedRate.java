package org.rumbench.analysis;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.rumbench.result.Floor;
import org.rumbench.result.Phase;

/// The load at which latencies were measured. They are comparable only at equal rates.
public final class OfferedRate {
  private static final double TOLERANCE = 1.05;

  private OfferedRate() {}

  /// The rate that all designs shared in a phase, in op/s; empty if their rates differ or none ran it.
  public static OptionalDouble common(List<CellSummary> designs, String phase) {
    DoubleSummaryStatistics rates = designs.stream()
        .flatMapToDouble(summary -> summary.cells().stream().flatMap(cell -> cell.phase(phase).stream())
            .mapToDouble(OfferedRate::of).average().stream())
        .summaryStatistics();
    return rates.getCount() > 0 && rates.getMax() <= TOLERANCE * rates.getMin()
        ? OptionalDouble.of(rates.getAverage())
        : OptionalDouble.empty();
  }

  /// The floor's phase of that name, if it ran at the sweep point and the rate of these designs.
  public static Optional<Phase> floor(Floor floor, List<CellSummary> designs, String phase) {
    double rate = common(designs, phase).orElse(Double.NaN);
    return floor.openLoop(phase).filter(open -> Math.max(of(open) / rate, rate / of(open)) <= TOLERANCE
        && designs.stream().allMatch(each -> floor.sweep() == null || each.sweep().equals(floor.sweep())));
  }

  private static double of(Phase phase) {
    return Objects.requireNonNullElse(phase.targetOperationsPerSecond(), phase.sustainedOperationsPerSecond());
  }
}
