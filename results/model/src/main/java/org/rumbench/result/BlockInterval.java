package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value with its 99 % confidence interval, from the same value in four consecutive blocks of its window.
///
/// @param value the value over the whole window.
/// @param low lower bound.
/// @param high upper bound.
/// @param blocks the value in each block.
public record BlockInterval(double value, double low, double high, List<Double> blocks) {
  /// Few blocks are long, and so nearly independent.
  public static final int BLOCKS = 4;

  /// Student's two-sided 99 % quantile for three degrees of freedom.
  private static final double QUANTILE = 5.841;
  /// Four blocks may agree by accident, so every interval reaches at least this far to either side.
  static final double MIN_REACH = 0.006;

  /// Copies the list.
  public BlockInterval {
    blocks = List.copyOf(blocks);
  }

  /// Null unless all values are positive. Deviations count from `value` and not from the mean of the blocks, because
  /// blocks as long as a compaction cycle all err alike.
  public static @Nullable BlockInterval of(double value, List<Double> blocks) {
    return of(value, blocks, MIN_REACH);
  }

  static @Nullable BlockInterval of(double value, List<Double> blocks, double minReach) {
    double squares = blocks.stream().mapToDouble(block -> StrictMath.pow(StrictMath.log(block / value), 2)).sum();
    if (blocks.size() != BLOCKS || value <= 0 || !Double.isFinite(squares)) {
      return null;
    }
    double factor = Math.max(1 + minReach, StrictMath.exp(QUANTILE * Math.sqrt(squares / (BLOCKS - 1) / BLOCKS)));
    return new BlockInterval(value, value / factor, value * factor, blocks);
  }

  /// The standard error of the value's logarithm.
  public double logError() {
    return Math.log(high / value) / QUANTILE;
  }

  /// The same for a value that is proportional to this one.
  public BlockInterval scaledTo(double other) {
    double factor = other / value;
    return new BlockInterval(other, low * factor, high * factor, blocks.stream().map(each -> each * factor).toList());
  }
}
