package org.rumbench.result;

import java.util.Arrays;
import java.util.Locale;

/// Verdict whether a rate was steady, with drift and noise judged apart: a machine that others share makes the seconds
/// of a steady rate differ by a fifth and more.
///
/// A straight line through the seconds gives the drift. The rate is steady when drift and twice its standard error together
/// are at most a quarter of the mean: it has been shown to change little, so a phase with `extraSeconds` may end.
/// A warning needs the opposite evidence, [#isDrifting]. A short, noisy series has neither.
///
/// @param isSteady   whether the rate has been shown to change little
/// @param driftRatio change of the line from the first to the last second, over the mean; its sign is the trend
/// @param noiseRatio standard deviation of the seconds from the line, over the mean
/// @param errorRatio standard error of the drift
public record Steadiness(boolean isSteady, double driftRatio, double noiseRatio, double errorRatio) {
  /// Fewer seconds than this are never steady.
  public static final int LEAST_SECONDS = 5;

  private static final double MOST_CHANGE = 0.25;
  private static final double ERRORS = 2;
  /// A line that drifts by this much makes the halves of the phase differ by a tenth.
  private static final double MIN_DRIFT = 0.2;
  /// Noise alone exceeds this in 4 % of series of five seconds, and in 1.3 % of those of eight.
  private static final double DRIFT_ERRORS = 3.5;

  /// Judges a series with one value per second; one without any value above zero is never steady.
  public static Steadiness of(double[] perSecond) {
    int count = perSecond.length;
    double mean = Arrays.stream(perSecond).average().orElse(0);
    if (count < LEAST_SECONDS || mean <= 0) {
      return new Steadiness(false, 0, 0, Double.POSITIVE_INFINITY);
    }
    double middle = (count - 1) / 2.0;
    double squares = count * ((double) count * count - 1) / 12;
    double slope = 0;
    for (int i = 0; i < count; i++) {
      slope += (i - middle) * perSecond[i] / squares;
    }
    double residuals = 0;
    for (int i = 0; i < count; i++) {
      double residual = perSecond[i] - mean - slope * (i - middle);
      residuals += residual * residual;
    }
    double deviation = Math.sqrt(residuals / (count - 2));
    double drift = slope * (count - 1) / mean;
    double error = deviation / Math.sqrt(squares) * (count - 1) / mean;
    return new Steadiness(Math.abs(drift) + ERRORS * error <= MOST_CHANGE, drift, deviation / mean, error);
  }

  /// The verdict that a stored rate was given; too few seconds are never steady.
  public static Steadiness of(SteadyRate rate) {
    if (rate.seconds() < LEAST_SECONDS) {
      return new Steadiness(false, 0, 0, Double.POSITIVE_INFINITY);
    }
    double count = rate.seconds();
    return new Steadiness(rate.isSteady(), rate.driftRatio(), rate.noiseRatio(),
        rate.noiseRatio() * (count - 1) / Math.sqrt(count * (count * count - 1) / 12));
  }

  /// Whether the rate has been shown to change, and by an amount that matters.
  public boolean isDrifting() {
    return Math.abs(driftRatio) > Math.max(MIN_DRIFT, DRIFT_ERRORS * errorRatio);
  }

  /// The seconds to judge an extended closed loop by: its last ones, as many as `least`, or half if that is more.
  public static double[] latest(double[] perSecond, int least) {
    int count = Math.min(perSecond.length, Math.max(least, perSecond.length / 2));
    return Arrays.copyOfRange(perSecond, perSecond.length - count, perSecond.length);
  }

  /// Why it is not steady, as a sentence for a mark, with what to do.
  public String reason() {
    if (Double.isInfinite(errorRatio)) {
      return "fewer than " + LEAST_SECONDS + " whole seconds measured; use a longer phase";
    }
    return ERRORS * errorRatio > Math.abs(driftRatio)
        ? String.format(Locale.ROOT,
            "throughput varies by %.0f %%, which may hide a drift; use an idle machine or a longer phase", noiseRatio * 100)
        : String.format(Locale.ROOT,
            "a drift of %+.0f %% (noise %.0f %%); use a longer phase or warm-up", driftRatio * 100,
            noiseRatio * 100);
  }
}
