package org.rumbench.result;

import java.util.List;

/// The least-squares line through evenly spaced samples of a counter or a size.
///
/// @param mean mean of the samples.
/// @param rise rise of the line over the stretch that they cover.
public record Trend(double mean, double rise) {
  static final Trend ZERO = new Trend(0, 0);

  /// The line over consecutive stretches of equal length.
  static Trend joined(List<Trend> parts) {
    int count = parts.size();
    double sum = 0;
    double moment = 0;
    for (int index = 0; index < count; index++) {
      Trend part = parts.get(index);
      sum += part.mean;
      // Positions within a stretch of length 1 have the variance 1/12.
      moment += part.rise / 12 + (index - (count - 1) / 2.0) * part.mean;
    }
    return new Trend(sum / count, 12 * moment / count / count);
  }

  /// Fits a line to two or more samples in constant memory. A sample that is not added counts as 0. One owner.
  public static final class Fit {
    private final long samples;
    private double sum;
    private double moment;

    /// For so many samples.
    public Fit(long samples) {
      this.samples = samples;
    }

    /// Adds to the sample with this index, from 0.
    public void add(long index, double value) {
      sum += value;
      moment += (index - (samples - 1) / 2.0) * value;
    }

    /// The line through all samples.
    public Trend trend() {
      return new Trend(sum / samples, 12 * moment / ((double) samples * samples - 1));
    }
  }
}
