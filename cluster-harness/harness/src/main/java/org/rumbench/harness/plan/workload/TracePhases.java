package org.rumbench.harness.plan.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.workload.TraceReplay;

/// Divides a trace among the phases of a cell. Nothing is replayed twice, which would turn inserts into updates.
public final class TracePhases {
  private static final long DAY_SECONDS = 86_400;

  private TracePhases() {}

  /// Returns the phases that run. Where only counts are shown, the first one replays all of a trace.
  public static List<PhasePlan> derive(PointSettings point, List<PhasePlan> listed, boolean showsTimings) {
    if (!TraceSettings.isOn(point.current())) {
      return listed;
    }
    List<PhasePlan> phases = showsTimings ? listed : List.of(listed.getFirst());
    point.replace(Rule.TRACE_PHASES, divided(point, phases));
    return phases;
  }

  /// Gives the phases without an operation limit equal parts of what the others leave. Lifts the durations that were
  /// not chosen for this trace: the defaults, and those of the experiment if the command line names the trace.
  private static Map<String, String> divided(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    TraceReplay replay = TraceSettings.replay(settings);
    Layer chosen = point.isSet(TraceSettings.KEY, Layer.COMMAND_LINE) ? Layer.POINT : Layer.PHASE;
    long total = replay.trace().summary().operations();
    long[] limits =
        phases.stream().mapToLong(phase -> Math.min(total, settings.longOf(phase.name() + ".operations"))).toArray();
    long unassigned = total - Arrays.stream(limits).sum();
    long unlimited = Arrays.stream(limits).filter(limit -> limit == 0).count();
    Map<String, String> derived = new TreeMap<>();
    long position = 0;
    for (int i = 0; i < limits.length; i++) {
      String name = phases.get(i).name();
      long count = Math.min(limits[i], total - position);
      if (limits[i] == 0) {
        count = unassigned / unlimited--;
        unassigned -= count;
      }
      if (count < 1) {
        throw new UserException(String.format(Locale.ROOT, "the trace's %,d operations leave none for phase %s; "
            + "lower the other phases' operations, or run the experiment replay", total, name));
      }
      String arrival = settings.text(name + ".arrival");
      long seconds = point.isSet(name + ".seconds", chosen) || arrival.equals("ramp")
          ? settings.longOf(name + ".seconds")
          : TraceSettings.UNLIMITED_SECONDS;
      if (arrival.equals(PhasePlan.RECORDED)) {
        // The margin leaves time for the last response.
        seconds = Math.min(seconds, (long) Math.ceil(replay.seconds(position, count) + 0.01));
      }
      derived.putAll(Map.of(name + ".operations", Long.toString(count), name + ".seconds", Long.toString(seconds)));
      position += count;
    }
    return derived;
  }

  /// Without timestamps, recorded arrivals fall back to a closed loop, unless a point or `--set` asks for them.
  static void deriveArrivals(PointSettings point, List<PhasePlan> phases) {
    boolean hasTimes = TraceSettings.replay(point.current()).trace().summary().hasTimes();
    for (PhasePlan phase : phases.stream().filter(each -> !hasTimes && each.isRecorded(point.current())).toList()) {
      String key = phase.name() + ".arrival";
      UserException.require(!point.isSet(key, Layer.POINT),
          key + " is recorded, but the trace has no timestamps; set closed, or poisson and a rate");
      point.replace(Rule.TRACE, Map.of(key, "closed"));
    }
  }

  static void check(Configuration settings, List<PhasePlan> phases) {
    long maxSeconds = settings.target().hasVirtualTime() ? DAY_SECONDS - 60 : 30 * DAY_SECONDS;
    for (PhasePlan phase : phases) {
      String name = phase.name();
      if (phase.isRecorded(settings) && !TraceSettings.isOn(settings)) {
        throw new UserException("phase " + name + " needs a trace; convert one with ./rumbench trace import FILE "
            + "-o OUT, and add --set " + TraceSettings.KEY + "=OUT");
      }
      if (phase.isRecorded(settings) && settings.longOf(name + ".seconds") > maxSeconds) {
        throw new UserException(String.format(Locale.ROOT, "phase %s would last more than %,d s; raise %s",
            name, maxSeconds, TraceSettings.SPEED));
      }
    }
  }

  /// Says where the phases of a point do not each see the whole trace.
  public static List<String> notices(Configuration settings, List<PhasePlan> phases) {
    if (!TraceSettings.isOn(settings)) {
      return List.of();
    }
    List<String> notices = new ArrayList<>();
    if (phases.size() > 1) {
      notices.add("each phase replays another part of the trace, so their results come from different requests; "
          + "the experiment replay has one phase");
    }
    TraceReplay replay = TraceSettings.replay(settings);
    long position = 0;
    for (PhasePlan phase : phases) {
      long count = settings.longOf(phase.name() + ".operations");
      long seconds = settings.longOf(phase.name() + ".seconds");
      if (seconds < (phase.isRecorded(settings) ? replay.seconds(position, count) : TraceSettings.UNLIMITED_SECONDS)) {
        notices.add(phase.name() + ".seconds may end the trace early");
      }
      position += count;
    }
    if (position < replay.trace().summary().operations()) {
      notices.add(phases.getLast().name() + ".operations ends the trace early");
    }
    return List.copyOf(notices);
  }

  /// Whether the duration of a phase is known in advance, so that faults and membership changes can be timed.
  public static boolean isTimed(Configuration settings, String phase) {
    return settings.longOf(phase + ".operations") == 0 || settings.text(phase + ".arrival").equals(PhasePlan.RECORDED);
  }

  /// The setting that makes a phase [#isTimed].
  public static String timedSetting(Configuration settings, String phase) {
    return phase + (TraceSettings.isOn(settings) ? ".arrival=recorded" : ".operations=0");
  }
}
