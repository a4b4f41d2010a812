package org.rumbench.harness.plan;

/// Where the offered rate of a measured phase comes from.
public sealed interface RateSource {
  /// A closed loop, which has no offered rate.
  record Closed() implements RateSource {}

  /// The timestamps of a trace.
  record Recorded() implements RateSource {}

  /// A rate that is known before the cell starts.
  record Fixed(double operationsPerSecond) implements RateSource {}

  /// A share of the [CommonRate]'s base, which is yet to be chosen.
  record OfBase(double share) implements RateSource {}

  /// A share of the throughput of the preceding closed loop, `phase`: in the design's own cell, or in that of its
  /// baseline if `isOfBaseline` and it has one.
  record OfPhase(double share, String phase, boolean isOfBaseline) implements RateSource {}

  /// The offered rate for a share of a throughput or of the base rate.
  static double atShare(double share, double operationsPerSecond) {
    return Math.max(1, Math.rint(share * operationsPerSecond));
  }

  /// `closedLoop` names the last closed loop before the phase.
  static RateSource of(Configuration settings, PhasePlan phase, String closedLoop) {
    if (phase.isClosed(settings)) {
      return new Closed();
    }
    if (phase.isRecorded(settings)) {
      return new Recorded();
    }
    if (phase.takesShare(settings)) {
      return new OfPhase(phase.rateShareIn(settings), closedLoop, phase.isAtRateOfReference(settings));
    }
    return CommonRate.isPending(settings, phase)
        ? new OfBase(settings.doubleOf(phase.name() + CommonRate.SHARE))
        : new Fixed(CommonRate.of(settings, phase, settings.doubleOf(CommonRate.BASE)));
  }
}
