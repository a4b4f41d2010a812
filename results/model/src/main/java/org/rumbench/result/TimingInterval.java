package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The confidence interval of a simulated throughput or tail latency.
///
/// @param statistic what it is of.
/// @param operation operation type of a percentile; absent for throughput.
/// @param interval in operations per second or nanoseconds.
public record TimingInterval(PairedStatistic statistic, @Nullable String operation, BlockInterval interval) {
  PairedFigure figure() {
    return new PairedFigure(statistic, operation == null ? List.of() : List.of(operation));
  }
}
