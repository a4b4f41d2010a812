package org.rumbench.harness.plan.method;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.plan.workload.WriteMix;
import org.rumbench.result.AgedStore;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.WorkloadSpec;

/// The settings of the measurement method. A running cell reads none of them, but gets a [CellScript].
public final class MethodKeys {
  public static final Key<Double> AGEING = Key.decimal("workload.ageing", "0",
          "overwrites that end the load, as a multiple of the records: blind, Zipfian, and the same for every "
              + "workload; their I/O counts towards the load")
      .within(0, 1_000_000)
      .onlyIf(MethodChoice::canAge, "a trace and several drivers cannot age a store");
  public static final Key<Double> OVERWRITES = Key.decimal("workload.overwrites", "3",
      "counted writes of the amplification phase, as a multiple of the data set; equal for every design; "
          + "more narrow the intervals; 0: no such phase. Skipped if the first phase is limited by "
          + "operations. Unless set, at least 4 for a prepared store, and 0.5 for the inserts of YCSB D and E after "
          + "workload.ageing");
  public static final Key<Long> COUNTED_OPERATIONS = Key.count("workload.countedOperations", 0,
      "operations of the amplification phase, in place of those that follow from workload.overwrites, unless that is "
          + "0; 0: off").with(Key.Trait.SWITCH);
  public static final Key<Double> PRECONDITIONING = Key.decimal("workload.preconditioning", "3",
      "uncounted blind overwrites that begin the amplification phase "
          + "of a workload that mostly overwrites, with its keys, as a "
          + "multiple of the records; unless set, 2 for a prepared store, and 0 with workload.ageing or fewer than "
          + "three workload.overwrites")
      .within(0, 1_000_000);
  static final Key<Boolean> SHARP = Key.bool("workload.sharp", false,
      "count twelve overwrites for narrow intervals, unless workload.overwrites is set or the workload changes the "
          + "set of records; --what-if turns it on").with(Key.Trait.SWITCH);
  public static final Key<Long> AUTO_OVERWRITES = Key.count("workload.autoOverwrites", 0,
      "count this many overwrites where workload.sharp would count twelve, unless --set gives that; a large "
          + "cluster that ages itself counts only those that make 300,000 writes, but at least three; 0: off")
      .atMost(1_000).with(Key.Trait.SWITCH);
  /// Counts as an external cluster must, which cannot wait for compaction without a flush.
  static final Key<Boolean> FORCED_FLUSHES = Key.bool("workload.forcedFlushes", false,
      "count amplification with ten forced flushes, and without preconditioning or an interval; on in an experiment "
          + "with an external cluster").with(Key.Trait.SWITCH);
  public static final Key<String> PREPARED = Key.choice("workload.prepared", "off",
      List.of("off", "auto", "on", "large"),
      "age one node per design, count write and space amplification there, and start every replica from its "
          + "files; auto: with --data; large: with --data of at least 500 MB or 500,000 records")
      .with(Key.Trait.SWITCH);
  public static final Key<Boolean> FIT_WARM_UP = Key.bool("workload.fitWarmUp", false,
      "unless they are set, choose workload.ageing and workload.overwrites for a workload with under 10 % writes: "
          + "age its store, and let one that inserts add only half of the data; without timings, read directly only "
          + "for scans");
  public static final Key<Boolean> LOAD_ONLY = Key.bool("workload.loadOnly", false,
      "no ageing, amplification phase or prepared store follows the load, whatever else is set; for a point with "
          + "phases: []").with(Key.Trait.SWITCH);
  public static final Key<Long> JIT_SECONDS = Key.count("jvm.jitWarmUpSeconds", 0,
      "time limit of the phase jitWarmUp, which rehearses the measured phases until the JIT compiler is nearly "
          + "idle; 0: no such phase").atMost(86_400).with(Key.Trait.SWITCH);
  public static final Key<Double> PACED_SECONDS = Key.decimal("jvm.warmUpSeconds", "2",
      "most time for which the amplification phase is an open loop, so that the JIT compiler finishes before "
          + "latency is measured; ends when the compiler is idle, or after half of the phase; 0: never");
  public static final Key<Long> IN_FLIGHT =
      Key.positive("load.inFlight", 64, "operations in flight while loading and warming up").atMost(Integer.MAX_VALUE);
  public static final Key<Long> COUNTED_IN_FLIGHT = Key.count("load.countedInFlight", 0,
      "operations in flight in the amplification phase; unless set, the concurrency that you chose, with fsyncs or "
          + "storage=direct; 0: load.inFlight").atMost(Integer.MAX_VALUE).with(Key.Trait.SWITCH);
  /// The setting behind `--what-if`.
  public static final Key<Boolean> WHAT_IF = Key.bool("whatIf", false,
      "also measure the variants of each design, and say which dominate its default or reverse a ranking")
      .perRun("move it to settings").with(Key.Trait.SWITCH);

  /// Whether a point has a separate floor, for the driver's own time.
  public static final Key<Boolean> DRIVER_COST = Key.bool("driverCost", false,
      "measure the driver's own time per operation at this point too; the no-op engine does so at the first point")
      .onlyOn(TargetKind::isBare).onlyIf(settings -> settings.booleanOf("floor"), "floor is false")
      .with(Key.Trait.SWITCH);

  public static final List<Key<?>> SETTINGS =
      List.of(OVERWRITES, PRECONDITIONING, SHARP, AUTO_OVERWRITES, FORCED_FLUSHES, JIT_SECONDS, PREPARED, FIT_WARM_UP,
          PhaseLength.OVERWRITES, PhaseLength.SAMPLES, COUNTED_IN_FLIGHT, COUNTED_OPERATIONS,
          ReferenceBatch.SETTING, LOAD_ONLY);

  private static final long SHARP_OVERWRITES = 12;
  /// About half a minute for each design, on two cores.
  private static final long MAX_CLUSTER_WRITES = 300_000;

  private MethodKeys() {}

  /// The settings of the method that a point or a sweep sets. A limit on the first phase replaces the warm-up.
  static List<String> varied(List<Assignment> assignments) {
    List<String> keys =
        Stream.of(AGEING, PRECONDITIONING, FIT_WARM_UP, FORCED_FLUSHES, PREPARED, JIT_SECONDS, COUNTED_OPERATIONS)
            .map(Key::name).toList();
    return assignments.stream().filter(Assignment::isVaried).map(Assignment::key)
        .filter(key -> keys.contains(key) || key.endsWith(".operations") || key.endsWith(PhasePlan.OVERWRITES))
        .distinct().sorted().toList();
  }

  public static void derive(PointSettings point, boolean hasExternalTarget) {
    Configuration settings = point.current();
    Map<String, String> derived = new TreeMap<>();
    if (hasExternalTarget) {
      derived.put(FORCED_FLUSHES.name(), "true");
    }
    if (LOAD_ONLY.in(settings)) {
      point.derive(Rule.METHOD, derived);
      point.replace(Rule.LOAD_ONLY,
          Map.of(AGEING.name(), "0", PRECONDITIONING.name(), "0", OVERWRITES.name(), "0", PREPARED.name(), "off"));
      return;
    }
    if (point.isSet(AGEING.name()) || OVERWRITES.in(point.stated()) < AgedStore.SETTLED_OVERWRITES) {
      derived.put(PRECONDITIONING.name(), "0");
    }
    boolean isSharp = point.isSet(SHARP.name()) ? SHARP.in(settings) : WHAT_IF.in(settings);
    boolean isAuto = AUTO_OVERWRITES.isOn(settings) && !point.isSet(SHARP.name(), Layer.COMMAND_LINE);
    if ((isSharp || isAuto) && !hasExternalTarget && gainsFromLength(settings)) {
      derived.put(OVERWRITES.name(), Long.toString(isSharp ? SHARP_OVERWRITES : autoOverwrites(settings)));
    }
    if (AGEING.isOn(settings) && !TraceSettings.isOn(settings)
        && WriteMix.growsSlowly(WorkloadSettings.workload(settings))) {
      derived.put(OVERWRITES.name(), Double.toString(AgedStore.COUNTED_GROWTH));
      if (PREPARED.in(settings).equals("on") && point.isVaried(WorkloadSettings.SPEC)
          && !point.isVaried(OVERWRITES.name())) {
        // The run's value is for the ageing. As a number of inserts, it would raise the memory of every point.
        point.replace(Rule.METHOD, Map.of(OVERWRITES.name(), Double.toString(AgedStore.COUNTED_GROWTH)));
      }
    }
    if (FIT_WARM_UP.in(settings) && !TraceSettings.isOn(settings)) {
      derived.putAll(fitted(settings));
    }
    point.derive(Rule.METHOD, derived);
  }

  private static long autoOverwrites(Configuration settings) {
    long affordable =
        settings.target().isBare()
            ? Long.MAX_VALUE : MAX_CLUSTER_WRITES / WorkloadSettings.workload(settings).records();
    return Math.max(AgedStore.SETTLED_OVERWRITES, Math.min(AUTO_OVERWRITES.in(settings), affordable));
  }

  /// So few writes would leave the store fresh, and the usual number of inserts would multiply its data.
  private static Map<String, String> fitted(Configuration settings) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    OperationMix mix = spec.mix();
    if (!WriteMix.hasFewWrites(mix) || WriteMix.mostlyOverwrites(spec)) {
      return Map.of();
    }
    Map<String, String> fitted = new TreeMap<>(Map.of(AGEING.name(), "3", PRECONDITIONING.name(), "0"));
    if (WriteMix.writeShare(mix) == 0) {
      // Scans need the full length for their cycles, unless forced flushes rule those out.
      String ofScans = MethodChoice.forcesFlushes(settings) ? "0.1" : "3";
      fitted.put(OVERWRITES.name(), mix.scan() > 0 ? ofScans : "2");
    } else if (mix.netInserts(spec.queue().deleteBatch()) > 0) {
      fitted.put(OVERWRITES.name(), Double.toString(AgedStore.COUNTED_GROWTH));
    }
    return Map.copyOf(fitted);
  }

  private static boolean gainsFromLength(Configuration settings) {
    if (MethodChoice.forcesFlushes(settings) || TraceSettings.isOn(settings)) {
      return false;
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    return WriteMix.mostlyOverwrites(spec) && spec.mix().insert() + spec.mix().delete() == 0;
  }
}
