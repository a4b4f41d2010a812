package org.rumbench.harness.plan.sizing;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.KnownProperties;

/// Turns one number of concurrent requests into the client threads, operations in flight and storage threads that it
/// takes on each target.
public final class Concurrency {
  public static final String KEY = KeyNames.THREADS;
  private static final int MAX_THREADS = 65_536;
  /// That number.
  public static final Key<Long> THREADS = Key.count(KEY, 0,
      "requests at once in a closed loop: client threads on a single engine, operations in flight in a cluster; unless "
          + "set, the threadcount of a workload file; 0: clientThreads and inFlight decide")
      .atMost(MAX_THREADS).with(Key.Trait.SWITCH);
  private static final int MAX_READ_LANES = 64;
  /// The property of YCSB's client that stands for [#THREADS].
  public static final String THREAD_COUNT = "threadcount";

  /// Those of a node whose engine calls must not hold up its event loop.
  static final int STORAGE_THREADS = 4;

  private static final String IN_FLIGHT = PhasePlan.IN_FLIGHT;
  /// With 64, the modelled round trip would cap the load of a log before a cloud disk does.
  private static final long SIMULATED_LOAD_IN_FLIGHT = 512;
  private static final long SIMULATED_LOAD_BYTES = 4 << 20;
  /// The queue depth of gets on a modelled disk.
  private static final int DEVICE_READ_THREADS = 16;

  private Concurrency() {}

  /// Derives every number of threads and of operations in flight, for the final phases and the designs of the run.
  public static void derive(PointSettings point, List<PhasePlan> phases, List<EngineFactory> designs) {
    deriveThreads(point, phases);
    deriveCounted(point, phases);
    deriveLoad(point, phases);
    Configuration settings = point.current();
    for (PhasePlan phase : phases) {
      String key = phase.name() + IN_FLIGHT;
      if (phase.isClosed(settings) && TraceSettings.isOn(settings)) {
        point.deriveOpen(Rule.QUEUE_DEPTH, Map.of(key, Long.toString(PhasePlan.max().inFlight())));
      } else if (THREADS.isOn(settings) && settings.target().isBare() && point.isOpen(key)) {
        // The threads share the bound of an open loop, as they share its rate.
        point.derive(Rule.THREADS, key, Math.ceilDiv(inFlight(settings, phase), THREADS.in(settings)));
      } else if (!phase.isClosed(settings) && settings.target().hasOwnNodes()) {
        long bound = Math.max(RequestMemory.openLoopBound(settings, phases), mostInFlight(settings, phases));
        if (bound < inFlight(settings, phase)) {
          point.deriveOpen(Rule.LARGE_REQUESTS, Map.of(key, Long.toString(bound)));
        }
      }
    }
    if (!settings.target().isBare()) {
      long threads = storageThreads(point.current(), phases, designs);
      point.derive(Rule.QUEUE_DEPTH, StoreKeys.STORAGE_THREADS.name(), threads);
      deriveSeparateNodes(point);
    } else if (Emulation.isOn(settings) && !ClientThreadSettings.areOn(settings) && !THREADS.isOn(settings)) {
      point.derive(Rule.QUEUE_DEPTH, ClientThreadSettings.READ_THREADS.name(), DEVICE_READ_THREADS);
    }
  }

  /// Decides which of the settings that give a concurrency applies. The one of the highest layer wins, and any of them
  /// wins over the workload's `threadcount`.
  private static void deriveThreads(PointSettings point, List<PhasePlan> phases) {
    List<Assignment> assignments = point.assignments();
    Configuration settings = point.current();
    Optional<Assignment> own = highest(assignments.stream().filter(each -> each.key().equals(KEY)).toList());
    List<Assignment> rivals = assignments.stream().filter(each -> isRival(each.key(), point.stated(), phases)).toList();
    Optional<Layer> rivalLayer = highest(rivals).map(Assignment::layer);
    long threads;
    if (own.isEmpty()) {
      threads = rivals.isEmpty() && canRunThreads(settings) ? threadCount(settings) : 0;
    } else {
      boolean isOverridden = rivalLayer.filter(layer -> layer.compareTo(own.get().layer()) > 0).isPresent();
      threads = isOverridden ? 0 : THREADS.in(settings);
    }
    Map<String, String> derived = new TreeMap<>(Map.of(KEY, Long.toString(threads)));
    boolean isBare = settings.target().isBare();
    if (threads > 0 && isBare) {
      UserException.require(threads <= ClientThreadSettings.MAX_COUNT, "a single engine takes at most "
          + ClientThreadSettings.MAX_COUNT + " threads, not " + threads + "; give fewer with --threads");
      derived.put(ClientThreadSettings.COUNT.name(), Long.toString(threads));
      derived.put(ClientThreadSettings.READ_THREADS.name(), "0");
    }
    phases.stream().filter(phase -> threads > 0 && phase.isClosed(settings))
        .forEach(phase -> derived.put(phase.name() + IN_FLIGHT, isBare ? "1" : Long.toString(threads)));
    point.replace(Rule.THREADS, derived);
    for (Assignment rival : threads > 0 ? rivals : List.<Assignment>of()) {
      boolean agrees = Setting.isEqual(rival.text(), point.current().text(rival.key()));
      UserException.require(agrees || rival.layer() != own.orElseThrow().layer(),
          rival.origin() + ": " + rival.key() + " contradicts " + THREADS + "=" + threads + "; leave one out");
    }
  }

  /// Counts bytes at the concurrency of the first closed loop, where that was chosen and changes them.
  private static void deriveCounted(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    if (!changesBytes(settings) || point.isSet(MethodKeys.IN_FLIGHT.name(), Layer.COMMAND_LINE)
        || new MethodChoice(settings, phases).script().warmUp().isEmpty()) {
      return;
    }
    boolean isChosen = !point.isSet(MethodKeys.IN_FLIGHT.name())
        && point.assignments().stream().anyMatch(each -> isRival(each.key(), settings, phases));
    long requests = phases.stream().filter(phase -> isChosen && phase.isClosed(settings))
        .map(phase -> atOnce(settings, phase)).findFirst().orElse(THREADS.in(settings));
    point.derive(Rule.COUNTED_CONCURRENCY, MethodKeys.COUNTED_IN_FLIGHT.name(), Math.min(requests, MAX_THREADS));
  }

  /// A simulated point that only loads must saturate its disks.
  private static void deriveLoad(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    if (settings.target().hasVirtualTime() && DeviceSettings.isOn(settings) && !changesBytes(settings)
        && new MethodChoice(settings, phases).script().pausesLoad()) {
      point.derive(Rule.QUEUE_DEPTH, MethodKeys.IN_FLIGHT.name(), simulatedLoadInFlight(settings));
    }
  }

  /// The requests in flight with which a load saturates a simulated disk.
  public static long simulatedLoadInFlight(Configuration settings) {
    long fitting = SIMULATED_LOAD_BYTES / Math.max(1, WorkloadSettings.workload(settings).meanRecordBytes());
    return Math.max(MethodKeys.IN_FLIGHT.in(settings), Math.min(fitting, SIMULATED_LOAD_IN_FLIGHT));
  }

  /// A read that waits for the device or an external engine must not hold up the event loop, which would also run one
  /// get at a time.
  private static long storageThreads(Configuration settings, List<PhasePlan> phases, List<EngineFactory> designs) {
    boolean mayWait = AutoMemory.applies(settings) || (THREADS.isOn(settings) && hasEffect(settings, phases))
        || designs.stream().anyMatch(EngineFactory::isOutside);
    long least = DeviceSettings.isOn(settings) ? 1 + DEVICE_READ_THREADS
        : mayWait && settings.target().isRealCluster() ? STORAGE_THREADS
        : 0;
    long lanes = Math.min(MAX_READ_LANES, requestsPerNode(settings, mostInFlight(settings, phases)));
    return least > 0 && followsLoad(settings) ? Math.max(least, 1 + lanes) : least;
  }

  /// A fault on one node must not delay the others.
  private static void deriveSeparateNodes(PointSettings point) {
    Configuration settings = point.current();
    boolean areProcesses = settings.target().hasNodeProcesses();
    if (settings.target().isRealCluster()
        && (areProcesses || PlannedFaults.needsInjection(settings) || PlannedChanges.mayChange(settings))) {
      point.force(Rule.SEPARATE_NODES, Map.of("cluster.eventLoops", "0", "cluster.ownBackgroundThreads", "true"),
          (areProcesses ? "as a process" : "with membership changes or with faults")
              + " each node needs separate threads");
    }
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

  /// Whether `given` is a number of threads, which takes the place of the setting `key`.
  public static boolean replaces(Assignment given, String key) {
    return given.key().equals(THREADS.name()) && !Key.isOff(given.text())
        && (isThreadsOfBareEngine(key) || (key.endsWith(IN_FLIGHT) && !key.equals(MethodKeys.IN_FLIGHT.name())));
  }

  private static boolean canRunThreads(Configuration settings) {
    return !settings.target().isBare() || ClientThreadSettings.unmetNeed(settings).isEmpty();
  }

  /// The workload's `threadcount`; 0 without one.
  private static long threadCount(Configuration settings) {
    String key = KeyNames.YCSB_PREFIX + THREAD_COUNT;
    String text = settings.texts().get(key);
    if (text == null || TraceSettings.isOn(settings)) {
      return 0;
    }
    String count = KnownProperties.unquoted(text);
    UserException.require(count.matches("[0-9]{1,9}") && Long.parseLong(count) <= MAX_THREADS,
        "workload " + settings.text(WorkloadSettings.SPEC) + ": " + THREAD_COUNT + " is '" + count
            + "', but must be a whole number up to " + MAX_THREADS + "; change it, or give --threads");
    return Long.parseLong(count);
  }

  /// A modelled disk has the queue depth of its preset, unless the user asks for more threads.
  private static boolean followsLoad(Configuration settings) {
    return settings.target().hasOwnNodes() && (THREADS.isOn(settings) || !DeviceSettings.isOn(settings));
  }

  /// Whether the setting or the workload asks for a number of threads, which then decides every closed loop.
  public static boolean asksForThreads(Configuration settings) {
    return THREADS.isOn(settings) || threadCount(settings) > 0;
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

  /// The requests at once that [#THREADS] or else the workload's `threadcount` asks for; 0 if neither does, or if the
  /// command line replaces them by another setting.
  public static long asked(PlannedPoint point) {
    Configuration settings = point.configuration();
    String count = settings.texts().getOrDefault(KeyNames.YCSB_PREFIX + THREAD_COUNT, "").strip();
    boolean isReplaced = point.settings().isSet(KEY) || point.settings().setFrom(Layer.COMMAND_LINE).keySet().stream()
        .anyMatch(key -> isRival(key, settings, point.phases()));
    return isReplaced || TraceSettings.isOn(settings) || !count.matches("[0-9]{1,9}")
        ? THREADS.in(settings)
        : Long.parseLong(count);
  }

  /// The requests that a closed loop runs at once. An engine's calls block their thread, but for an fsync.
  public static long atOnce(Configuration settings, PhasePlan phase) {
    if (!settings.target().isBare()) {
      return inFlight(settings, phase);
    }
    boolean overlaps = StoreKeys.isSynced(settings) || ClientThreadSettings.READ_THREADS.isOn(settings);
    return ClientThreadSettings.COUNT.in(settings) * (overlaps ? inFlight(settings, phase) : 1);
  }

  /// Such as `16 requests at once`.
  public static String requests(long count) {
    return count == 1 ? "one request at a time" : String.format(Locale.ROOT, "%,d requests at once", count);
  }

  /// Whether concurrent writes share an fsync or a padded block, and so write fewer bytes.
  public static boolean changesBytes(Configuration settings) {
    return StoreKeys.isSynced(settings) || settings.text("storage").equals("direct");
  }

  /// A cluster's open loops have as many requests in flight as arrive.
  public static boolean hasEffect(Configuration settings, List<PhasePlan> phases) {
    return settings.target().isBare() || MethodKeys.COUNTED_IN_FLIGHT.isOn(settings)
        || phases.stream().anyMatch(phase -> phase.isClosed(settings));
  }
}
