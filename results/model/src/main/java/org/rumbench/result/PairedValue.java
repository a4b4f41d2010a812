package org.rumbench.result;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A throughput or percentile, pooled over the rounds that were not dropped.
///
/// @param statistic what it is.
/// @param operation operation type of a percentile; absent for the throughput.
/// @param value operations per second, or nanoseconds to two significant digits.
/// @param samples successful operations that it is taken from.
/// @param errors one for each cell that has the same value from the same rounds.
/// @param burstFraction largest fraction of the samples beyond the percentile that two adjacent blocks of the 16 hold;
///     absent for the throughput and in older runs.
public record PairedValue(
    PairedStatistic statistic, @Nullable String operation, double value, long samples, List<PairedError> errors,
    @Nullable Double burstFraction) {
  /// Copies the list.
  public PairedValue {
    errors = List.copyOf(errors);
  }

  /// A value without a burst fraction.
  public PairedValue(
      PairedStatistic statistic, @Nullable String operation, double value, long samples, List<PairedError> errors) {
    this(statistic, operation, value, samples, errors, null);
  }

  /// The error of its ratio to the value of another cell; empty if they did not take turns with each other.
  public Optional<PairedError> against(String cell) {
    return errors.stream().filter(error -> error.cell().equals(cell)).findFirst();
  }
}
