package org.rumbench.harness.plan.workload;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.workload.TraceReplay;
import org.rumbench.workload.system.TraceFiles;
import org.rumbench.workload.trace.Trace;

/// The settings of a trace replay, and those that follow from the trace.
public final class TraceSettings {
  /// The path of the trace.
  public static final String KEY = "workload.trace";
  /// The remedy for a trace that is too large; no setting sizes it.
  public static final String SHRINK = "import the trace with a smaller --sample";
  /// Derived: the SHA-256 of the trace.
  public static final String DIGEST = "workload.traceDigest";
  /// The multiple of the recorded speed.
  public static final String SPEED = "workload.traceSpeed";
  /// Whether TTLs are replayed.
  public static final String TTL = "workload.traceTtl";
  /// The `seconds` of a phase that only its operations limit.
  public static final long UNLIMITED_SECONDS = Integer.MAX_VALUE;

  /// Derived: the path of a trace that was found beside the experiment file.
  static final String FILE = "workload.traceFile";

  public static final List<Key<?>> SETTINGS = List.of(
      Key.text(KEY, "-",
          "an imported trace to replay instead of workload.spec; '-': none"),
      Key.decimal(SPEED, "1",
          "multiple of the trace's speed in phases with arrival=recorded; divides gaps and TTLs"),
      Key.bool(TTL, true, "replay the trace's TTLs; false: nothing expires")
          .onlyIf(TraceSettings::isOn, KEY + " is not set"));

  private static final Set<String> GENERATOR_KEYS = Set.of(WorkloadSettings.SPEC, WorkloadSettings.RECORDS,
      WorkloadSettings.DISTRIBUTION, "workload.update", "workload.keyBytes", "workload.absentShare",
      "workload.zipf", "workload.overwrites", "memory.dataRatio", WorkloadSettings.DATA_BYTES.name());

  /// Opening reads the whole file, and a run needs the summary even after the file has gone.
  private static final Map<String, Trace> BY_DIGEST = new ConcurrentHashMap<>();

  private final Path experiment;
  private final Map<String, Trace> byPath = new HashMap<>();

  public TraceSettings(Path experiment) {
    this.experiment = experiment;
  }

  /// Whether the settings of a planned cell replay a trace.
  public static boolean isOn(Configuration settings) {
    return settings.texts().containsKey(DIGEST);
  }

  /// Whether a key describes the generated workload that a trace has replaced.
  public static boolean replaces(Configuration settings, String key) {
    return isOn(settings) && (GENERATOR_KEYS.contains(key) || key.startsWith(KeyNames.YCSB_PREFIX));
  }

  /// The replay of a planned cell. Refuses a file that has changed since planning.
  public static TraceReplay replay(Configuration settings) {
    Trace trace = BY_DIGEST.computeIfAbsent(settings.text(DIGEST), digest -> {
      Trace opened = open(path(settings));
      if (!opened.digest().equals(digest)) {
        throw new UserException(KEY + " has changed since the run started; restore it, or start a new run");
      }
      return opened;
    });
    return new TraceReplay(trace, settings.doubleOf(SPEED), settings.booleanOf(TTL));
  }

  /// The file that a planned cell replays.
  public static String path(Configuration settings) {
    return settings.texts().getOrDefault(FILE, settings.text(KEY));
  }

  private static Trace open(String path) {
    try {
      return TraceFiles.open(Path.of(path));
    } catch (IllegalArgumentException e) {
      throw new UserException(KEY + ": " + e.getMessage());
    }
  }

  /// Adds what follows from the trace, if there is one.
  public void derive(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    String path = settings.text(KEY);
    if (path.equals("-")) {
      return;
    }
    PhasePlan.requireAny(phases, KEY);
    if (settings.doubleOf(SPEED) == 0) {
      throw new UserException(
          SPEED + " must be above 0; for a closed loop set " + phases.getLast().name() + ".arrival=closed");
    }
    Map<String, String> derived = new TreeMap<>();
    if (!Files.exists(Path.of(path)) && Files.exists(experiment.resolveSibling(path))) {
      derived.put(FILE, experiment.resolveSibling(path).toString());
    }
    Trace trace = byPath.computeIfAbsent(derived.getOrDefault(FILE, path), TraceSettings::open);
    BY_DIGEST.put(trace.digest(), trace);
    derived.putAll(Map.of(DIGEST, trace.digest(), WorkloadSettings.SPEC, TraceReplay.NAME,
        WorkloadSettings.RECORDS, Long.toString(trace.summary().preloaded().count()),
        "workload.update", "whole-record", "workload.overwrites", "0"));
    point.replace(Rule.TRACE, derived);
    TracePhases.deriveArrivals(point, phases);
  }

  /// Refuses what a replay cannot do, and recorded arrivals without a trace.
  public static void check(Configuration settings, List<PhasePlan> phases) {
    TracePhases.check(settings, phases);
    if (!isOn(settings)) {
      return;
    }
    refuse(Share.of(settings).isPart(), Share.KEY);
    StudyPlan.needing(Need.GENERATED_WORKLOAD, settings).ifPresent(key -> refuse(true, key.name()));
    if (!settings.target().isBare()) {
      checkCluster(settings, replay(settings));
    }
  }

  private static void refuse(boolean isSet, String key) {
    if (isSet) {
      throw new UserException(key + " needs a generated workload; turn it off, or leave out " + KEY);
    }
  }

  private static void checkCluster(Configuration settings, TraceReplay replay) {
    boolean isExternal = settings.target().isExternal();
    if (replay.hasTtls() && (isExternal || !settings.text("version.mode").equals("last-write-wins"))) {
      String key = isExternal ? KeyNames.TARGET : "version.mode";
      throw new UserException(
          key + "=" + settings.text(key) + " does not support the trace's TTLs; set " + TTL + "=false to ignore them");
    }
  }
}
