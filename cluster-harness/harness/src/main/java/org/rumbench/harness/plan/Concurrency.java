package org.rumbench.harness.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;

/// Turns one number of concurrent requests into the client threads, operations in flight and storage threads that it
/// takes on each target.
public final class Concurrency {
  static final String KEY = "threads";
  private static final int MAX_THREADS = 65_536;
  /// That number.
  public static final Key<Long> THREADS = Key.count(KEY, 0,
      "requests at once in a closed loop: client threads on a bare engine, operations in flight in a cluster; unless "
          + "set, the threadcount of a workload file; 0: clientThreads and inFlight decide")
      .atMost(MAX_THREADS).with(Key.Trait.SWITCH);
  static final Key<Long> MAX_READ_LANES = Key.positive("cluster.maxReadLanes", 64,
      "limit of the read lanes that a node with storage threads gets for the requests in flight, unless "
          + "cluster.storageThreads is set").atMost(255).onlyOn(TargetKind::hasOwnNodes);
  /// The property of YCSB's client that stands for [#THREADS].
  public static final String THREAD_COUNT = "threadcount";

  private static final String IN_FLIGHT = ".inFlight";
  private static final int EARLIER_READ_LANES = AutoMemory.STORAGE_THREADS - 1;

  private Concurrency() {}

  /// Decides which of the settings that give a concurrency applies, and derives the threads of a bare engine. The one
  /// of the highest layer wins, and any of them wins over the workload's `threadcount`.
  static Configuration withThreads(Configuration settings, List<Assignment> assignments, List<PhasePlan> phases) {
    Optional<Assignment> own = highest(assignments.stream().filter(each -> each.key().equals(KEY)).toList());
    List<Assignment> rivals = assignments.stream().filter(each -> isRival(each.key(), settings, phases)).toList();
    Optional<Layer> rivalLayer = highest(rivals).map(Assignment::layer);
    long threads;
    if (own.isEmpty()) {
      threads = rivals.isEmpty() && canRunThreads(settings) ? threadCount(settings) : 0;
    } else {
      boolean isOverridden = rivalLayer.filter(layer -> layer.compareTo(own.get().layer()) > 0).isPresent();
      threads = isOverridden ? 0 : THREADS.in(settings);
    }
    Map<String, String> derived = new TreeMap<>(Map.of(THREADS.name(), Long.toString(threads)));
    if (threads == 0) {
      return settings.with(derived);
    }
    if (settings.target().isBare()) {
      UserException.require(threads <= ClientThreadSettings.MAX_COUNT, "a bare engine takes at most "
          + ClientThreadSettings.MAX_COUNT + " threads, not " + threads + "; give fewer with --threads");
      derived.put(ClientThreadSettings.COUNT.name(), Long.toString(threads));
      derived.put(ClientThreadSettings.READ_THREADS.name(), "0");
    }
    Configuration effective = withClosedLoops(settings.with(derived), phases);
    for (Assignment rival : rivals) {
      UserException.require(
          rival.layer() != own.orElseThrow().layer() || Setting.isEqual(rival.text(), effective.text(rival.key())),
          rival.origin() + ": " + rival.key() + " contradicts " + THREADS + "=" + threads + "; leave one out");
    }
    return effective;
  }

  private static Optional<Assignment> highest(List<Assignment> assignments) {
    return assignments.stream().max(Comparator.comparing(Assignment::layer));
  }

  private static boolean isRival(String key, Configuration settings, List<PhasePlan> phases) {
    return (settings.target().isBare() && isThreadsOfBareEngine(key))
        || phases.stream().anyMatch(phase -> key.equals(phase.name() + IN_FLIGHT) && phase.isClosed(settings));
  }

  private static boolean isThreadsOfBareEngine(String key) {
    return key.equals(ClientThreadSettings.COUNT.name()) || key.equals(ClientThreadSettings.READ_THREADS.name());
  }

  /// The setting that gives a run of a release without it the read lanes that it had; none if `plan` has those.
  static Map<String, String> ofEarlierRelease(ExperimentPlan plan) {
    boolean hasMoreLanes = plan.cells().stream().map(PlannedCell::configuration)
        .anyMatch(settings -> followsLoad(settings) && readLanes(settings) > EARLIER_READ_LANES);
    return hasMoreLanes ? Map.of(MAX_READ_LANES.name(), Integer.toString(EARLIER_READ_LANES)) : Map.of();
  }

  /// Corrects which of these keys count as set: those whose values differ from an earlier release's behaviour.
  static void correctExplicit(Set<String> keys, ExperimentPlan plan) {
    if (plan.cells().stream().map(PlannedCell::configuration).anyMatch(THREADS::isOn)) {
      keys.add(KEY);
    } else {
      keys.remove(KEY);
    }
    if (MAX_READ_LANES.in(plan.base()) == EARLIER_READ_LANES) {
      keys.remove(MAX_READ_LANES.name());
    }
  }

  /// Whether `given` is a number of threads, which takes the place of the setting `key`.
  static boolean replaces(Assignment given, String key) {
    return given.key().equals(THREADS.name()) && !Key.isOff(given.text())
        && (isThreadsOfBareEngine(key) || (key.endsWith(IN_FLIGHT) && !key.equals(MethodKeys.IN_FLIGHT.name())));
  }

  private static boolean canRunThreads(Configuration settings) {
    return !settings.target().isBare() || ClientThreadSettings.unmetNeed(settings).isEmpty();
  }

  /// The workload's `threadcount`; 0 without one.
  private static long threadCount(Configuration settings) {
    String key = Settings.YCSB_PREFIX + THREAD_COUNT;
    String text = settings.texts().get(key);
    if (text == null || !settings.text(TraceSettings.KEY).equals("-")) {
      return 0;
    }
    String count = text.strip();
    UserException.require(count.matches("[0-9]{1,9}") && Long.parseLong(count) <= MAX_THREADS,
        "workload " + settings.text(WorkloadSettings.SPEC) + ": " + THREAD_COUNT + " is '" + count
            + "', but must be a whole number up to " + MAX_THREADS + "; change it, or give --threads");
    return Long.parseLong(count);
  }

  private static Configuration withClosedLoops(Configuration settings, List<PhasePlan> phases) {
    String inFlight = settings.target().isBare() ? "1" : THREADS.in(settings).toString();
    Map<String, String> derived = new TreeMap<>();
    phases.stream().filter(phase -> phase.isClosed(settings))
        .forEach(phase -> derived.put(phase.name() + IN_FLIGHT, inFlight));
    return settings.with(derived);
  }

  /// Derives what depends on the final arrivals of the phases. Keys that were set (`explicit`) keep their values.
  static Configuration effective(Configuration given, Set<String> explicit, List<PhasePlan> phases) {
    Configuration settings = THREADS.isOn(given) ? withClosedLoops(given, phases) : given;
    Map<String, String> derived = new TreeMap<>();
    if (THREADS.isOn(settings) && settings.target().isBare()) {
      // The threads share the bound of an open loop, as they share its rate.
      phases.stream().filter(phase -> !phase.isClosed(settings)).forEach(phase -> derived.put(
          phase.name() + IN_FLIGHT, Long.toString(Math.ceilDiv(inFlight(settings, phase), THREADS.in(settings)))));
    }
    long storageThreads = StoreKeys.STORAGE_THREADS.in(settings);
    if (storageThreads == 0 && THREADS.isOn(settings) && settings.target().isRealCluster()) {
      storageThreads = AutoMemory.STORAGE_THREADS; // The event loop would run one get at a time.
    }
    if (followsLoad(settings) && storageThreads > 0) {
      long lanes = Math.min(MAX_READ_LANES.in(settings), requestsPerNode(settings, mostInFlight(settings, phases)));
      derived.put(StoreKeys.STORAGE_THREADS.name(), Long.toString(Math.max(storageThreads, 1 + lanes)));
    }
    derived.keySet().removeAll(explicit);
    return settings.with(derived);
  }

  /// A modelled disk has the queue depth of its preset, unless the user asks for more threads.
  private static boolean followsLoad(Configuration settings) {
    return settings.target().hasOwnNodes() && (THREADS.isOn(settings) || !DeviceSettings.isOn(settings));
  }

  /// The operations in flight of a phase, for each client thread.
  public static long inFlight(Configuration settings, PhasePlan phase) {
    return settings.longOf(phase.name() + IN_FLIGHT);
  }

  private static long mostInFlight(Configuration settings, List<PhasePlan> phases) {
    return phases.stream().filter(phase -> phase.isClosed(settings)).mapToLong(phase -> inFlight(settings, phase))
        .max().orElse(0);
  }

  /// How many of so many concurrent requests have a replica on one node, on average.
  public static long requestsPerNode(Configuration settings, long requests) {
    return (long) Math.ceil(requests / MemoryBudget.nodesPerCopy(settings));
  }

  /// The reads that a node of our own runs concurrently. One storage thread writes, unless it is the only one.
  public static long readLanes(Configuration settings) {
    return Math.max(1, StoreKeys.STORAGE_THREADS.in(settings) - 1);
  }

  /// Says what became of the workload's `threadcount`; empty without one.
  static String notice(PlannedPoint point) {
    Configuration settings = point.configuration();
    if (!settings.texts().containsKey(Settings.YCSB_PREFIX + THREAD_COUNT) || TraceSettings.isOn(settings)) {
      return "";
    }
    Optional<String> overriding = point.assignments().reversed().stream().map(Assignment::key)
        .filter(key -> key.equals(THREADS.name()) || isRival(key, settings, point.phases())).findFirst();
    if (overriding.isPresent()) {
      return THREAD_COUNT + " has no effect: " + overriding.get() + " overrides it";
    }
    if (!canRunThreads(settings)) {
      return THREAD_COUNT + " has no effect: client threads need "
          + ClientThreadSettings.unmetNeed(settings).orElseThrow();
    }
    return THREADS.isOn(settings) && hasEffect(settings, point.phases())
        ? THREAD_COUNT + "=" + THREADS.in(settings) + " sets the concurrency; --threads overrides it"
        : THREAD_COUNT + " has no effect: " + (THREADS.isOn(settings) ? "no phase is a closed loop" : "it is 0");
  }

  /// A cluster's open loops have as many requests in flight as arrive.
  static boolean hasEffect(Configuration settings, List<PhasePlan> phases) {
    return settings.target().isBare() || phases.stream().anyMatch(phase -> phase.isClosed(settings));
  }
}
