package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.workload.TraceReplay;

/// Divides a trace among the phases of a cell. Nothing is replayed twice, which would turn inserts into updates.
final class TracePhases {
  private static final long DAY_SECONDS = 86_400;

  private TracePhases() {}

  /// The phases that replay a trace. Where only counts are shown, the first one replays all of it.
  static List<PhasePlan> replaying(Configuration settings, List<PhasePlan> phases, boolean showsTimings) {
    return showsTimings || settings.text(TraceSettings.KEY).equals("-") ? phases : List.of(phases.getFirst());
  }

  /// Gives the phases without an operation limit equal parts of what the others leave. Lifts the durations that were
  /// not chosen for this trace: the defaults, and those of the experiment if the command line names the trace.
  static Configuration effective(Configuration settings, List<Assignment> assignments, List<PhasePlan> phases) {
    TraceReplay replay = TraceSettings.replay(settings);
    Set<String> explicit = Assignment.texts(assignments).keySet();
    boolean isTraceGiven = assignments.stream()
        .anyMatch(each -> each.key().equals(TraceSettings.KEY) && each.layer() == Assignment.Layer.COMMAND_LINE);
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
      String arrival = arrival(settings, assignments, phases.get(i), replay);
      boolean isLimited = assignments.stream().anyMatch(each -> each.key().equals(name + ".seconds")
          && (!isTraceGiven || each.layer().compareTo(Assignment.Layer.POINT) >= 0));
      long seconds = isLimited || arrival.equals("ramp")
          ? settings.longOf(name + ".seconds")
          : TraceSettings.UNLIMITED_SECONDS;
      if (arrival.equals(PhasePlan.RECORDED)) {
        // The margin leaves time for the last response.
        seconds = Math.min(seconds, (long) Math.ceil(replay.seconds(position, count) + 0.01));
      } else if (arrival.equals("closed") && !explicit.contains(name + ".inFlight")) {
        derived.put(name + ".inFlight", Long.toString(PhasePlan.max().inFlight()));
      }
      derived.putAll(Map.of(name + ".arrival", arrival, name + ".operations", Long.toString(count),
          name + ".seconds", Long.toString(seconds)));
      position += count;
    }
    return settings.with(derived);
  }

  /// Without timestamps, recorded arrivals fall back to a closed loop, unless `--set` or a sweep asks for them.
  private static String arrival(
      Configuration settings, List<Assignment> assignments, PhasePlan phase, TraceReplay replay) {
    String key = phase.name() + ".arrival";
    if (!phase.isRecorded(settings) || replay.trace().summary().hasTimes()) {
      return settings.text(key);
    }
    if (assignments.stream()
        .anyMatch(each -> each.key().equals(key) && each.layer().compareTo(Assignment.Layer.POINT) >= 0)) {
      throw new UserException(key + " is recorded, but the trace has no timestamps; set closed, or poisson and a rate");
    }
    return "closed";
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
  static List<String> notices(PlannedPoint point) {
    Configuration settings = point.configuration();
    if (!TraceSettings.isOn(settings)) {
      return List.of();
    }
    List<String> notices = new ArrayList<>();
    if (point.phases().size() > 1) {
      notices.add("each phase replays another part of the trace, so their results come from different requests; "
          + "the experiment replay has one phase");
    }
    TraceReplay replay = TraceSettings.replay(settings);
    long position = 0;
    for (PhasePlan phase : point.phases()) {
      long count = settings.longOf(phase.name() + ".operations");
      long seconds = settings.longOf(phase.name() + ".seconds");
      if (seconds < (phase.isRecorded(settings) ? replay.seconds(position, count) : TraceSettings.UNLIMITED_SECONDS)) {
        notices.add(phase.name() + ".seconds may end the trace early");
      }
      position += count;
    }
    return notices;
  }

  /// Whether the duration of a phase is known in advance, so that faults and membership changes can be timed.
  static boolean isTimed(Configuration settings, String phase) {
    return settings.longOf(phase + ".operations") == 0 || settings.text(phase + ".arrival").equals(PhasePlan.RECORDED);
  }

  /// The setting that makes a phase [#isTimed].
  static String timedSetting(Configuration settings, String phase) {
    return phase + (TraceSettings.isOn(settings) ? ".arrival=recorded" : ".operations=0");
  }
}
