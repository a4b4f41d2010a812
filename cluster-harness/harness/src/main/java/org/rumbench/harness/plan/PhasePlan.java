package org.rumbench.harness.plan;

import java.util.List;
import java.util.Set;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Setting.Kind;

/// One measured phase of an experiment; its figures are settings `<name>.seconds` and so on, so that `--set` and sweeps
/// reach them.
///
/// @param name      in lower case; also a name in results
/// @param arrival   default arrival process
/// @param seconds   default length
/// @param inFlight  default operations in flight of a closed loop, or their bound in an open loop
/// @param rate      default rate in operations per second; 0: `rateShare` of the rate of the closed phase before
/// @param rateShare default share
/// @param commonShare default fraction of the base rate, see [CommonRate]; 0: `rateShare` applies
public record PhasePlan(
    String name, String arrival, long seconds, long inFlight, double rate, double rateShare, double commonShare) {
  /// The arrival process that follows the timestamps of a trace.
  public static final String RECORDED = "recorded";

  /// Arrival processes.
  public static final List<String> ARRIVALS = List.of("closed", "poisson", "uniform", "burst", "ramp", RECORDED);

  /// The rate of an open phase comes from the design's own closed phase.
  public static final String OWN = "own";

  /// It comes from the closed phase of the design that this one is held against, in the same repeat.
  public static final String REFERENCE = "reference";

  /// Ends the key of whether a phase begins with an opening.
  public static final String REOPEN = ".reopen";

  /// Ends the key of how much longer a closed loop may go on.
  public static final String EXTRA = ".extraSeconds";

  /// Ends the key of whether a phase ends by waiting for the compaction backlog.
  public static final String SETTLE = ".settle";

  /// Ends the key of a ramp's peak rate over its base rate.
  public static final String PEAK = ".peakFactor";

  private static final Set<String> RESERVED = Set.of("load", "drain", "burst", "settled", "workload", "cluster", "data",
      "jvm", "engine", "ycsb", "version");

  /// Checks the name.
  public PhasePlan {
    if (!name.matches("[a-z][a-z0-9-]*") || RESERVED.contains(name)) {
      throw new UserException("phase name '" + name + "' is invalid: use lower-case letters, digits and '-', and none of "
          + RESERVED.stream().sorted().toList());
    }
  }

  /// A phase without a common rate.
  public PhasePlan(String name, String arrival, long seconds, long inFlight, double rate, double rateShare) {
    this(name, arrival, seconds, inFlight, rate, rateShare, 0);
  }

  /// The closed loop that finds the sustainable rate.
  public static PhasePlan max() {
    return new PhasePlan("max", "closed", 8, 64, 0, 0);
  }

  /// The open loop that measures latency.
  public static PhasePlan run() {
    return new PhasePlan("run", "poisson", 10, 1024, 0, 0.8);
  }

  /// The phase of a name with the defaults that fit it: `max` is closed, everything else open.
  public static PhasePlan named(String name) {
    PhasePlan base = name.equals("max") ? max() : run();
    return new PhasePlan(name, base.arrival, base.seconds, base.inFlight, base.rate, base.rateShare);
  }

  /// Whether a configuration makes it a closed loop.
  public boolean isClosed(Configuration configuration) {
    return configuration.text(name + ".arrival").equals("closed");
  }

  /// Whether a configuration makes it follow the timestamps of a trace.
  public boolean isRecorded(Configuration configuration) {
    return configuration.text(name + ".arrival").equals(RECORDED);
  }

  /// Whether a configuration has it run at a rate that another design's closed phase gives.
  public boolean isAtRateOfReference(Configuration configuration) {
    return !isClosed(configuration) && !isRecorded(configuration) && configuration.doubleOf(name + ".rate") == 0
        && !CommonRate.applies(configuration, this) && configuration.text(name + ".rateOf").equals(REFERENCE);
  }

  /// The offered rate that `rateShare` gives for a closed loop's throughput.
  public double rateAtShareOf(Configuration configuration, double operationsPerSecond) {
    return Math.max(1, Math.rint(configuration.doubleOf(name + ".rateShare") * operationsPerSecond));
  }

  /// The settings of this phase.
  public List<Setting> settings() {
    return List.of(
        new Setting(name + ".arrival", Kind.CHOICE, arrival, ARRIVALS, "arrival process of phase " + name),
        new Setting(name + ".seconds", Kind.POSITIVE, Long.toString(seconds), List.of(),
            "duration of phase " + name),
        new Setting(name + EXTRA, Kind.COUNT, "24", List.of(),
            "extra time that a closed loop may take to reach steady throughput; 0: none"),
        new Setting(name + ".operations", Kind.COUNT, "0", List.of(),
            "operations after which phase " + name + " ends early; 0: no limit"),
        new Setting(name + REOPEN, Kind.BOOLEAN, "false", List.of(),
            "close the engine without a flush before phase " + name + " and reopen it, cold if cache=cold; the time "
                + "is the metric open-time"),
        new Setting(name + ".inFlight", Kind.POSITIVE, Long.toString(inFlight), List.of(),
            "operations in flight (closed loop), or their bound (open loop), in phase " + name),
        new Setting(name + ".rate", Kind.DECIMAL, plain(rate), List.of(),
            "offered rate of an open loop, in op/s; 0: use commonShare or rateShare"),
        new Setting(name + CommonRate.SHARE, Kind.DECIMAL, plain(commonShare), List.of(),
            "offered rate as a fraction of rate.base, equal for all designs and the floor; 0: use rateShare"),
        new Setting(name + SETTLE, Kind.BOOLEAN, "false", List.of(),
            "after phase " + name + ", wait for the compaction backlog, so that the next phase does not inherit it"),
        new Setting(name + ".burst", Kind.POSITIVE, "64", List.of(),
            "operations that arrive together when the arrival process is burst"),
        new Setting(name + PEAK, Kind.DECIMAL, "4", List.of(),
            "with arrival=ramp, the offered rate rises to this multiple in mid-phase and falls back; 1 to 1000"),
        new Setting(name + ".rateShare", Kind.DECIMAL, plain(rateShare), List.of(),
            "offered rate as a fraction of the preceding closed loop's throughput; with --set it turns commonShare off"),
        new Setting(name + ".rateOf", Kind.CHOICE, OWN, List.of(OWN, REFERENCE),
            "whose throughput rateShare refers to: the design's own, or its baseline's"));
  }

  private static String plain(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
