package org.rumbench.harness.plan.catalogue;

import static java.lang.Integer.MAX_VALUE;
import static org.rumbench.harness.plan.Key.Trait.NODE;
import static org.rumbench.harness.plan.Key.Trait.SWITCH;
import static org.rumbench.harness.plan.Key.Trait.YCSB;
import static org.rumbench.harness.plan.Key.bool;
import static org.rumbench.harness.plan.Key.choice;
import static org.rumbench.harness.plan.Key.count;
import static org.rumbench.harness.plan.Key.decimal;
import static org.rumbench.harness.plan.Key.positive;
import static org.rumbench.harness.plan.Key.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.Setting.Kind;
import org.rumbench.harness.plan.SettingUnits;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.UndecidedTimings;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.sizing.ZeroValues;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.Likely;

/// The catalogue of all keys: the fixed ones, one group for each phase, `engine.<design>.<option>` for every design
/// found, those of the targets found, and `workload.ycsb.<property>`, which is passed to the workload unchanged.
public final class Settings {
  /// The kinds of options by how many texts they accept.
  private static final List<OptionSpec.Kind> LENIENCE =
      List.of(OptionSpec.Kind.BOOLEAN, OptionSpec.Kind.LONG, OptionSpec.Kind.DOUBLE, OptionSpec.Kind.TEXT);

  /// An external store has timeouts of its own, and may work without counting it.
  public static final Key<Long> HANG_SECONDS = count("run.hangSeconds", 300,
      "a cell that completes no operation and no background work for this long fails; 0: never")
      .onlyOn(kind -> !kind.isExternal()).with(SWITCH);

  /// The time budget for replacing disturbed repeats.
  public static final Key<Long> REPLACE_SECONDS = count("run.replaceSeconds", 0,
      "time at the end of a run for measuring again, for all designs, the repeats that were disturbed from outside "
          + "and took no turns; 0: none is replaced").atMost(MAX_VALUE).perRun(Settings.MOVE)
      .onlyOn(kind -> !kind.isExternal() && !kind.hasVirtualTime())
      .onlyIf(settings -> !Share.of(settings).isPart(), "several drivers share the load")
      .onlyIf(settings -> !settings.booleanOf("data.keep"), "data.keep is true").with(SWITCH);

  /// The most events that the record of a cell lists.
  public static final Key<Long> MAX_EVENTS = count("run.maxEvents", 40_000,
      "a cell with more events has only their sums in run.json and the report; events.csv has them all")
      .atMost(100_000).with(SWITCH);

  /// Whether cells that measure no time run side by side.
  public static final Key<Boolean> SHARED_JVM = bool("jvm.shared", true,
      "run simulated cells and those that only count side by side, most of them in one JVM; false: one after "
          + "another, each in its own JVM").with(SWITCH);

  /// The choice of [#COLLECTOR] that simulations take.
  public static final String SERIAL = "serial";
  /// The garbage collector of a cell's JVM.
  public static final Key<String> COLLECTOR = choice("jvm.gc", "g1", List.of("g1", SERIAL, "parallel", "z"),
      "garbage collector of each measured JVM; in a simulation serial unless set");
  public static final Key<Boolean> PRE_TOUCH = bool("jvm.preTouch", true,
      "each measured JVM touches its whole heap at the start, so that no request waits for a page fault; without it, "
          + "a short cell starts sooner");
  public static final Key<Long> PAUSE_MILLIS = positive("jvm.pauseMillis", 200,
      "G1's pause-time goal (MaxGCPauseMillis); a shorter one trades CPU time for tail latency")
      .onlyIf(settings -> COLLECTOR.in(settings).equals("g1"), "jvm.gc is not g1");

  /// Guesses whose spelling is not near that of their key.
  private static final Map<String, String> SHORT_NAMES = Map.of("n", ClusterSize.REPLICAS, "r", Levels.READ,
      "w", Levels.WRITE, "workload", WorkloadSettings.SPEC, "skew", WorkloadSettings.ZIPF.name());

  private static final String MOVE = "move it to settings";
  private static final List<Key<?>> FIXED = List.of(
      text("engines", "", "designs to run, separated by commas; empty: those of the experiment")
          .perRun("list the engines under designs"),
      text(KeyNames.POINTS, "",
          "named points to run, separated by commas, with all repeats; empty: each up to its maxRepeats").perRun(MOVE),
      text("workload.spec", "a", "a letter or name of workloads/specs, or the path of a YCSB workload file"),
      positive("workload.records", 100000, "records loaded before measuring"),
      Key.of(new Setting("workload.seed", Kind.LONG, "1", List.of(),
          "seed of every random choice; the seeds of later repeats are derived from it")),
      decimal("workload.valueCompressibility", "0",
          "fraction of value bytes that a compressor could remove, 0 to 1"),
      count("workload.keyBytes", 0,
          "length of every key, 8 to 204 bytes; 0: as YCSB names them"),
      decimal("workload.absentShare", "0", "fraction of reads, 0 to 1, for keys that do not exist"),
      choice("workload.update", "read-modify-write", List.of("read-modify-write", "whole-record"),
          "read-modify-write: an update reads the record first; whole-record: a blind write"),
      text("workload.distribution", "file",
          "key distribution of requests; 'file': that of the workload file, including YCSB's scrambled Zipfian"),
      text(PlannedFaults.KEY, PlannedFaults.NONE,
          "faults to inject, separated by ';', such as 'kill node=1 at=20 for=20', in seconds of the last phase or of "
              + "phase=NAME; kinds: kill, power, pause, slow-disk (times=), cut (to=NODE|nodes, way=both|out|in), "
              + "clock (millis=)"),
      text("plugins.path", "-", "jars, or folders of jars, with further engines, separated by ':', from the working directory; '-': none")
          .perRun(MOVE),
      text("data.dir", "-", "directory for the data files; '-': a temporary one, removed afterwards")
          .perRun("vary " + NodeDirectories.KEY + " instead")
          .onlyIf(StoreKeys::hasFiles, "storage is memory").with(SWITCH, YCSB),
      bool("data.keep", false, "keep the data files of a data.dir after the run").perRun(MOVE)
          .onlyIf(settings -> !settings.text("data.dir").equals("-") || NodeDirectories.SETTING.isOn(settings),
              "data.dir is not set").with(SWITCH),
      choice("cache", "warm", List.of("warm", "cold"),
          "page cache at the start of the first measured phase: as loading left it, or dropped")
          .onlyIf(settings -> settings.text("cache").equals("warm") || StoreKeys.hasFiles(settings)
              || DeviceSettings.isOn(settings), "storage is memory"),
      positive("jvm.heapMiB", 1024, "heap of each measured JVM; unless set, it grows with the records")
          .atMost(MAX_VALUE),
      positive("jvm.directMiB", 1024, "limit of its direct buffers, which hold Bitcask's key directory; grows likewise")
          .atMost(MAX_VALUE),
      COLLECTOR,
      PAUSE_MILLIS,
      choice("jvm.compiler", "tiered", List.of("tiered", "c1"),
          "JIT compiler of each measured JVM; c1 warms up sooner, which shortens small simulated cells"),
      PRE_TOUCH,
      MethodKeys.PACED_SECONDS,
      bool("jvm.recording", false,
          "profile each measured JVM and draw a flame graph of its CPU time"),
      text(Share.KEY, Share.ALL,
          "this driver's shard of the load, 2/4 for the second of four; ./rumbench drive sets it"),
      positive(Share.WAIT, 3600,
          "timeout of the barrier at which drivers wait for each other, before and after each phase")
          .onlyIf(settings -> Share.of(settings).isPart(), "there is only one driver"),
      decimal(CommonRate.BASE, "0",
          "rate in op/s that commonShare refers to; 0: the closed-loop throughput of the first design, or in turns "
              + "of the slowest, rounded; with saturation, the saturation throughput of the slowest"),
      positive("run.repeats", 1, "times each design is measured, in rotated order")
          .atMost(1_000).perRun("use repeats"),
      CommonRate.FORECAST,
      CommonRate.ACROSS_POINTS,
      CommonRate.SATURATION,
      REPLACE_SECONDS,
      MethodKeys.DRIVER_COST,
      HANG_SECONDS,
      MAX_EVENTS,
      SHARED_JVM,
      ZeroValues.SETTING,
      bool("floor", true,
          "also measure a no-op engine, which stores nothing, and for a cluster the network exchange alone")
          .perRun(MOVE).onlyOn(kind -> kind.isRealCluster() || kind.isBare()).with(SWITCH),
      ClientThreadSettings.READ_THREADS,
      Concurrency.THREADS,
      MethodKeys.IN_FLIGHT,
      MethodKeys.AGEING,
      text(PlannedChanges.KEY, PlannedFaults.NONE,
          "membership events, separated by ';', such as 'join at=5; leave node=1 at=20', in seconds of the last phase "
              + "or of phase=NAME; kinds: join (like=NODE), leave, replace, lose-disk"));

  private final NavigableMap<String, Key<?>> byKey = new TreeMap<>();
  private final Map<String, OptionSpec> engineOptions = new TreeMap<>();

  private final Set<String> sharedOptions = new TreeSet<>();
  private final List<EngineFactory> designs;

  private Settings(List<EngineFactory> designs) {
    this.designs = designs;
  }

  /// The designs whose options it has.
  public List<EngineFactory> designs() {
    return designs;
  }

  /// The catalogue for the designs found and the phases of an experiment.
  public static Settings of(List<EngineFactory> designs, List<PhasePlan> phases) {
    Settings settings = new Settings(designs);
    Consumer<Key<?>> add = key -> settings.byKey.put(key.name(), key);
    Stream.of(FIXED, StoreKeys.ALL, TraceSettings.SETTINGS, MemoryBudget.SETTINGS, DeviceSettings.SETTINGS,
        TopologySettings.SETTINGS, NodeHosts.SETTINGS, DataSize.SETTINGS, MethodKeys.SETTINGS)
        .forEach(keys -> keys.forEach(add));
    List.of(AutoMemory.SETTING, AutoMemory.DEEP_TREE, NodeDirectories.SETTING, SpaceLadders.SETTING, Turns.SETTING,
        ClientThreadSettings.COUNT, MethodKeys.WHAT_IF, JvmMemory.MIN_HEAP, WorkloadSettings.ZIPF,
        UndecidedTimings.SKIP, SpaceLadders.SWEEP_EXTERNAL).forEach(add);
    PlanExtension.ALL.forEach(extension -> extension.keys().forEach(add));
    phases.forEach(phase -> phase.keys().forEach(add));
    for (EngineFactory design : designs) {
      for (OptionSpec option : design.options()) {
        String name = KeyNames.ENGINE_PREFIX + design.name() + "." + option.name();
        settings.engineOptions.put(name, option);
        settings.sharedOptions.add(KeyNames.SHARED_PREFIX + option.name());
        add.accept(text(name, option.defaultValue(), option.description()).with(NODE, YCSB));
      }
    }
    return settings;
  }

  /// All settings, sorted by key.
  public List<Setting> all() {
    return byKey.values().stream().map(key -> key.setting).toList();
  }

  /// The keys with a trait, by name.
  public SortedMap<String, Key<?>> having(Key.Trait trait) {
    SortedMap<String, Key<?>> keys = new TreeMap<>(byKey);
    keys.values().removeIf(key -> !key.has(trait));
    return keys;
  }

  /// Empty for a property of the workload.
  public Optional<Key<?>> key(String name) {
    return Optional.ofNullable(byKey.get(name));
  }

  /// Refuses effective values outside their key's range.
  public void checkRanges(Configuration settings) {
    byKey.values().forEach(key -> key.rangeCheck.accept(settings));
  }

  /// The text in the form in which runs record it. Refuses an unknown key or an invalid text with a message that names
  /// `origin`, and for an unknown key also the nearest known one.
  public String checked(String key, String text, String origin) {
    if (key.equals(WorkloadSettings.RECORD_COUNT)) {
      return positive(key, 1, "").checked(text, origin);
    }
    if (key.startsWith(KeyNames.YCSB_PREFIX) && key.length() > KeyNames.YCSB_PREFIX.length()) {
      return SettingUnits.convert(key, text);
    }
    if (sharedOptions.contains(key)) {
      OptionSpec option = engineOptions.entrySet().stream()
          .filter(own -> KeyNames.sharedKeyOf(own.getKey()).equals(key))
          .map(Map.Entry::getValue).max(Comparator.comparingInt(own -> LENIENCE.indexOf(own.kind()))).orElseThrow();
      return checkedOption(option, text(key, "", "").setting, text.strip(), origin);
    }
    Key<?> setting = byKey.get(key);
    if (setting == null) {
      RetiredSettings.refuse(key, origin);
      PlanExtension.ALL.stream().flatMap(each -> each.missingModule(key).stream()).findFirst().ifPresent(module -> {
        throw new UserException(origin + ": " + key + " needs " + module);
      });
      String module = ExternalModule.missingModule(key, designs().stream().map(EngineFactory::name).toList());
      UserException.require(module.isEmpty(), origin + ": unknown key " + key + module);
      Set<String> keys = key.startsWith(KeyNames.SHARED_PREFIX) ? sharedOptions : byKey.keySet();
      String hint = Stream.concat(sharedOptions.stream().sorted(), byKey.keySet().stream())
          .filter(known -> known.endsWith("." + key)).findFirst()
          .or(() -> Likely.of(key, Stream.of(RunOption.values()).map(RunOption::word).toList(), 2)
              .filter(_ -> origin.startsWith(Assignment.SWEEP_OPTION)))
          .or(() -> Optional.ofNullable(SHORT_NAMES.get(key.toLowerCase(Locale.ROOT))))
          .or(() -> Likely.of(key, keys, Math.max(3, key.length() / 3)))
          .map(known -> "; did you mean " + known + "?").orElse("");
      throw new UserException(origin + ": unknown key " + key + hint + " (./rumbench settings --all lists all)");
    }
    OptionSpec option = engineOptions.get(key);
    return option == null ? setting.checked(text, origin) : checkedOption(option, setting.setting, text.strip(), origin);
  }

  private static String checkedOption(OptionSpec option, Setting setting, String text, String origin) {
    String key = setting.key();
    return switch (option.kind()) {
      case TEXT -> setting.checked(text, origin);
      case BOOLEAN -> bool(key, false, "").checked(text, origin);
      case DOUBLE, LONG -> {
        // Runs record `64m`, which an engine reads itself, as it is.
        boolean isNative = option.kind() == OptionSpec.Kind.LONG && text.matches("(?i)[0-9_]+[kmg]")
            && Units.ofSetting(key).orElse("B").equals("B");
        String number = isNative ? text : SettingUnits.convert(key, text);
        // An engine would read the duration `5m` as 5 × 2^20.
        boolean isAmbiguous = number.matches(".*[mM]") && !Units.ofSetting(key).orElse("B").endsWith("B");
        if (isAmbiguous || !parses(option, number)) {
          throw setting.refusal(text, origin,
              (option.kind() == OptionSpec.Kind.LONG ? "a whole number" : "a number") + SettingUnits.hint(key));
        }
        yield number;
      }
    };
  }

  private static boolean parses(OptionSpec option, String text) {
    try {
      EngineOptions.of(List.of(option), Map.of(option.name(), text));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /// Replaces each shared option by that option of those `designs` that have it, unless `texts` set it for the design.
  public Map<String, String> withoutShared(Map<String, String> texts, List<String> designNames) {
    Map<String, String> result = new TreeMap<>(texts);
    texts.forEach((key, text) -> {
      if (key.startsWith(KeyNames.SHARED_PREFIX)) {
        result.remove(key);
        List<String> owns =
            designNames.stream().map(design -> key.replace("*", design)).filter(engineOptions::containsKey).toList();
        UserException.require(owns.stream().map(engineOptions::get).map(OptionSpec::kind).distinct().count() <= 1,
            key + " would set options of different kinds that only share a name; set each of " + String.join(", ", owns));
        owns.forEach(own -> result.putIfAbsent(own, text));
      }
    });
    return result;
  }

  /// The names of the targets, which also prefix their own settings.
  public List<String> targets() {
    return Objects.requireNonNull(byKey.get(KeyNames.TARGET)).setting.choices();
  }

  /// Every key with its default, overridden by each map in turn. Texts from users must have been [#checked]; they are
  /// recorded in the form that it returns.
  public SortedMap<String, String> effective(List<Map<String, String>> layers) {
    NavigableMap<String, String> result = new TreeMap<>();
    byKey.forEach((name, key) -> result.put(name, key.setting.defaultValue()));
    layers.forEach(layer -> layer.forEach((key, text) -> result.put(key, checked(key, text, key))));
    return result;
  }
}
