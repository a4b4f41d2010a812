package org.rumbench.harness.plan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.result.Cell;
import org.rumbench.result.StudyResult;

/// Offered rates that are equal for all designs and repeats of a sweep point: fractions of one base rate.
///
/// Unless it is set, the base rate is the throughput of the first cell at that point in its [#basePhase], or in turns
/// that of the slowest. This needs no calibration run, and reflects the target, the workload and a warm JVM. A measured
/// one is rounded coarsely, so that runs on one machine usually agree.
public final class CommonRate {
  /// The setting with the base rate; 0 until it is chosen.
  public static final String BASE = "rate.base";

  /// Ends the key of a phase's fraction of the base rate.
  public static final String SHARE = ".commonShare";

  /// Starts the name of a study's observation with the rate that it chose: for the base, or for a phase.
  public static final String OBSERVED = "rate.";

  /// What forecasts of time assume.
  public static final Key<Double> FORECAST = Key.decimal("rate.forecast", "0",
      "base rate in op/s that the plan's times assume until rate.base is chosen; 0: that of a small machine");

  public static final Key<Boolean> ACROSS_POINTS = Key.bool("rate.acrossPoints", false,
      "the named points share the base rate that the first of them chooses").perRun("move it to settings")
      .with(Key.Trait.SWITCH);

  public static final Key<Boolean> SATURATION = Key.bool("saturation", false,
      "in a simulation with a device, replace the closed loops by the load that would keep the busiest disk fully "
          + "busy, which also gives the base rate; off with --threads, fsyncs, faults or a --set of a closed loop")
      .with(Key.Trait.SWITCH);

  private CommonRate() {}

  /// The rate that a study has chosen, under the `name` of its observation.
  public static Optional<Double> ofStudy(Stream<Map<String, Double>> observations, String name) {
    return observations.flatMap(each -> Stream.ofNullable(each.get(name))).findFirst();
  }

  /// The same for a finished cell.
  public static Optional<Double> ofStudy(Cell cell, String name) {
    return ofStudy(cell.studyResults().values().stream().map(StudyResult::observations), name);
  }

  /// The base rate for a throughput: the nearest of ... 500, 1,000, 2,000, 4,000 ... on a logarithmic scale.
  public static double baseOf(double operationsPerSecond) {
    return Math.scalb(1000.0, Math.getExponent(Math.max(1, operationsPerSecond) * Math.sqrt(2) / 1000));
  }

  /// The same for a cell with these settings. A simulation's throughput has no noise to hide, so it keeps two digits.
  public static double baseOf(double operationsPerSecond, Configuration settings) {
    return settings.target().hasVirtualTime()
        ? new BigDecimal(Math.max(1, operationsPerSecond)).round(new MathContext(2)).doubleValue()
        : baseOf(operationsPerSecond);
  }

  /// The closed loop that gives the base rate: the last one before a common rate follows.
  public static Optional<PhasePlan> basePhase(Configuration settings, List<PhasePlan> phases) {
    return phases.stream().dropWhile(phase -> !phase.isClosed(settings)).takeWhile(phase -> !applies(settings, phase))
        .filter(phase -> phase.isClosed(settings)).reduce((_, later) -> later);
  }

  /// Whether a phase is an open loop with a common rate, even if an explicit rate overrides its fraction.
  public static boolean applies(Configuration settings, PhasePlan phase) {
    return !phase.isClosed(settings) && !phase.isRecorded(settings) && settings.doubleOf(phase.name() + SHARE) > 0;
  }

  /// Whether a phase's rate depends on a base rate that is yet to be chosen.
  public static boolean isPending(Configuration settings, PhasePlan phase) {
    return applies(settings, phase) && settings.doubleOf(phase.name() + ".rate") == 0 && settings.doubleOf(BASE) == 0;
  }

  /// The offered rate of a phase that has an explicit one, or to which a common rate [#applies].
  public static double of(Configuration settings, PhasePlan phase, double base) {
    double rate = settings.doubleOf(phase.name() + ".rate");
    return rate > 0 ? rate : RateSource.atShare(settings.doubleOf(phase.name() + SHARE), base);
  }

  /// Turns common rates off where a point or the command line asks for a fraction of each design's throughput.
  public static void derive(PointSettings point, List<PhasePlan> phases) {
    phases.stream().map(PhasePlan::name)
        .filter(name -> point.isSet(name + ".rateShare", Layer.POINT) || point.isSet(name + ".rateOf", Layer.POINT))
        .forEach(name -> point.deriveBelow(Layer.POINT, Rule.OWN_RATE, Map.of(name + SHARE, "0")));
  }

  /// Rejects a common rate that has nothing to be derived from.
  public static void check(Configuration settings, List<PhasePlan> phases) {
    phases.stream().takeWhile(phase -> !phase.isClosed(settings))
        .filter(phase -> isPending(settings, phase) && !SATURATION.in(settings))
        .findFirst().ifPresent(phase -> {
          throw new UserException(phase.name() + SHARE + " needs a base rate; set " + BASE
              + ", or put a closed loop such as max before phase " + phase.name());
        });
  }
}
