package org.rumbench.harness.plan;

import java.util.List;
import java.util.Set;
import org.rumbench.harness.UserException;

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
  /// Ends the key of its own operation mix.
  public static final String MIX = ".mix";
  /// Ends the key of its limit in overwrites.
  public static final String OVERWRITES = ".overwrites";
  /// The mix of a phase that has none of its own.
  public static final String OF_WORKLOAD = "workload";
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
  /// Follows the name of a phase, or of the load, in the key of its concurrent requests.
  public static final String IN_FLIGHT = ".inFlight";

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

  /// Refuses an experiment without phases, on behalf of a setting or a study that needs one.
  public static void requireAny(List<PhasePlan> phases, String subject) {
    UserException.require(!phases.isEmpty(),
        subject + " needs a measured phase, but the experiment has none; list one under phases");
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
    return takesShare(configuration) && configuration.text(name + ".rateOf").equals(REFERENCE);
  }

  /// Whether a configuration has it run at a share of a closed loop's throughput, the cell's own or a baseline's.
  public boolean takesShare(Configuration configuration) {
    return !isClosed(configuration) && !isRecorded(configuration) && configuration.doubleOf(name + ".rate") == 0
        && !CommonRate.applies(configuration, this);
  }

  double rateShareIn(Configuration configuration) {
    return configuration.doubleOf(name + ".rateShare");
  }

  /// The settings of this phase.
  public List<Key<?>> keys() {
    return List.of(
        Key.choice(name + ".arrival", arrival, ARRIVALS, "arrival process of phase " + name),
        Key.positive(name + ".seconds", seconds,
            "duration of phase " + name).atMost(Integer.MAX_VALUE),
        Key.count(name + EXTRA, 0,
            "extra time that a closed loop may take to reach steady throughput, of which only the end then counts; "
                + "0: a fixed length, all of which counts").atMost(Integer.MAX_VALUE),
        Key.count(name + ".operations", 0,
            "operations after which phase " + name + " ends early; 0: no limit"),
        Key.decimal(name + OVERWRITES, "0",
            "sets " + name + ".operations to those that write this multiple of the records; 0: no limit"),
        Key.text(name + MIX, OF_WORKLOAD,
            "operation mix of phase " + name + " as weights, such as 'read=95 update=5'; 'workload': that of the workload"),
        Key.bool(name + REOPEN, false,
            "close the engine without a flush before phase " + name + " and reopen it, cold if cache=cold; the time "
                + "is the metric open-time"),
        Key.positive(name + ".inFlight", inFlight,
            "operations in flight (closed loop), or their bound (open loop), in phase " + name).atMost(Integer.MAX_VALUE),
        Key.decimal(name + ".rate", plain(rate),
            "offered rate of an open loop, in op/s; 0: use commonShare or rateShare"),
        Key.decimal(name + CommonRate.SHARE, plain(commonShare),
            "offered rate as a fraction of rate.base, equal for all designs and the no-op engine; 0: use rateShare"),
        Key.bool(name + SETTLE, false,
            "after phase " + name + ", wait for the compaction backlog, so that the next phase does not inherit it"),
        Key.positive(name + ".burst", 64,
            "operations that arrive together when the arrival process is burst").atMost(Integer.MAX_VALUE)
            .onlyIf(settings -> settings.text(name + ".arrival").equals("burst"), name + ".arrival is not burst"),
        Key.decimal(name + PEAK, "4",
            "with arrival=ramp, the offered rate rises to this multiple in mid-phase and falls back; 1 to 1000")
            .onlyIf(settings -> settings.text(name + ".arrival").equals("ramp"), name + ".arrival is not ramp"),
        Key.decimal(name + ".rateShare", plain(rateShare),
            "offered rate as a fraction of the preceding closed loop's throughput; with --set it turns commonShare off"),
        Key.choice(name + ".rateOf", OWN, List.of(OWN, REFERENCE),
            "whose throughput rateShare refers to: the design's own, or its baseline's"));
  }

  /// The same as plain settings.
  public List<Setting> settings() {
    return keys().stream().map(key -> key.setting).toList();
  }

  private static String plain(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
