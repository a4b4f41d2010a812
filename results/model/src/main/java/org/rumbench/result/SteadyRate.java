package org.rumbench.result;

import java.util.Arrays;

/// The rate of a closed loop over its whole seconds, or the last of them if the phase could be extended, with drift and
/// noise told apart. A phase without a whole second has its mean rate here.
///
/// @param beginSecond first of those seconds in the timeline.
/// @param seconds number of those seconds.
/// @param operationsPerSecond operations that ended ok in them, over their number.
/// @param driftRatio change of a straight line through them from first to last, over the mean; its sign is the trend.
/// @param noiseRatio standard deviation of the seconds from that line, over the mean.
/// @param isSteady whether drift and twice its standard error together are at most a quarter of the mean.
public record SteadyRate(
    long beginSecond, int seconds, double operationsPerSecond, double driftRatio, double noiseRatio, boolean isSteady) {

  /// The rate over seconds with their operations that ended ok, and the verdict on it.
  public static SteadyRate of(long beginSecond, double[] perSecond) {
    Steadiness steadiness = Steadiness.of(perSecond);
    return new SteadyRate(beginSecond, perSecond.length, Arrays.stream(perSecond).average().orElse(0),
        steadiness.driftRatio(), steadiness.noiseRatio(), steadiness.isSteady());
  }
}
