package org.rumbench.harness.plan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.result.Goal;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// An experiment with everything decided: its effective settings, and its cells in the order in which they run.
///
/// @param experiment the file
/// @param base       settings outside the sweep
/// @param designs    designs compared
/// @param phases     measured phases
/// @param cells      cells in running order: repeat by repeat, within one all sweep points, the designs rotated by one
///                   from block to block so that none is always first
public record ExperimentPlan(
    ExperimentFile experiment,
    Configuration base,
    List<String> designs,
    List<PhasePlan> phases,
    List<PlannedCell> cells) {

  /// Records that the properties of the workload file are among the settings, and how it was read.
  public static final String READ = "workload.read";

  private static final String SPEC = "workload.spec";
  private static final String RECORDS = "workload.records";

  private static final String MEMORY = "memory";

  private static final String SEED = "workload.seed";

  /// Makes the plan, or refuses with one line. `given` is what `--set` said.
  public static ExperimentPlan of(
      ExperimentFile experiment, Map<String, String> asked, List<EngineFactory> factories) {
    Map<String, String> given = new TreeMap<>();
    asked.forEach((key, text) -> given.put(Settings.keyOf(key), text));
    Settings settings = Settings.of(factories, experiment.phases());
    String file = experiment.path().toString();
    check(settings, experiment.expanded(experiment.settings()), file);
    checkPoints(experiment, settings);
    checkSweep(experiment, settings);
    experiment.expanded(given).forEach((key, text) -> check(settings, Map.of(key, text), "--set " + key));
    Map<String, String> shares = shares(experiment.expanded(given));
    checkShares(experiment, shares);
    Configuration base = effective(settings, experiment, experiment.settings(), Set.of(), given, shares)
        .with(experiment.aliasTexts()).with(experiment.pointTexts(experiment.expanded(given).keySet()));
    List<String> designs = designs(experiment, base, factories);
    Comparisons.check(experiment, designs);
    List<PlannedCell> cells = cells(experiment, base, designs, settings, given, shares, factories);
    return new ExperimentPlan(experiment, base, designs, experiment.phases(), List.copyOf(cells));
  }

  private static List<PlannedCell> cells(
      ExperimentFile experiment, Configuration base, List<String> designs, Settings settings,
      Map<String, String> given, Map<String, String> shares, List<EngineFactory> factories) {
    List<PlannedCell> cells = new ArrayList<>();
    int rotation = 0;
    for (int repeat = 1; repeat <= base.intOf("run.repeats"); repeat++) {
      for (SortedMap<String, String> swept : sweptPoints(experiment, given, settings)) {
        SortedMap<String, String> together = new TreeMap<>(given);
        together.putAll(swept);
        Configuration configuration = effective(settings, experiment, experiment.settings(), Set.of(), together, shares);
        check(configuration);
        checkOptions(configuration, designs, factories);
        if (experiment.points().isEmpty()) {
          addBlock(cells, designs, rotation++, swept, repeat, configuration, experiment.phases(), experiment.against());
        }
      }
      for (ExperimentPoint point : experiment.points()) {
        SortedMap<String, String> written = new TreeMap<>(experiment.settings());
        written.putAll(point.settings());
        Set<String> varied = experiment.expanded(point.settings()).keySet();
        Configuration configuration = effective(settings, experiment, written, varied, given, shares);
        check(configuration);
        checkOptions(configuration, designs, factories);
        List<String> measured = designs.stream()
            .filter(design -> point.designs().isEmpty() || point.designs().contains(design)).toList();
        List<PhasePlan> phases = point.phases().isEmpty()
            ? experiment.phases()
            : point.phases().stream().map(name -> phase(experiment, name)).toList();
        addBlock(cells, measured, rotation++, new TreeMap<>(Map.of(Goal.POINT, point.name())), repeat, configuration,
            phases, experiment.against());
      }
    }
    return cells;
  }

  /// Adds the designs of one point, rotated; a design whose rate others need comes before all of those.
  private static void addBlock(
      List<PlannedCell> into, List<String> designs, int rotation, SortedMap<String, String> sweep, int repeat,
      Configuration configuration, List<PhasePlan> phases, Map<String, String> against) {
    PlannedFaults.of(configuration, phases);
    CommonRate.check(configuration, phases);
    PlanExtension.all().forEach(extension -> extension.check(configuration, phases));
    Configuration seeded = configuration.with(
        Map.of(SEED, Long.toString(RepeatSeed.of(configuration.longOf(SEED), repeat))));
    List<String> order = new ArrayList<>(designs);
    Collections.rotate(order, -rotation);
    if (phases.stream().anyMatch(phase -> phase.isAtRateOfReference(configuration))) {
      for (String design : designs) {
        String reference = against.get(design);
        if (reference != null && !designs.contains(reference)) {
          throw new UserException("the rate of " + design + " comes from " + reference
              + ", which is not measured in this run; add it to the designs");
        }
      }
      order.sort(Comparator.comparing(against::containsKey));
    }
    for (String design : order) {
      into.add(new PlannedCell(design, sweep, repeat, seeded, phases, PlannedCell.Role.MEASURE));
    }
  }

  static PhasePlan phase(ExperimentFile experiment, String name) {
    return experiment.phases().stream().filter(phase -> phase.name().equals(name)).findFirst()
        .orElseThrow(() -> new UserException(experiment.path() + ": no phase " + name + "; known: "
            + String.join(", ", experiment.phases().stream().map(PhasePlan::name).toList())));
  }

  private static void check(Settings settings, Map<String, String> texts, String origin) {
    texts.forEach((key, text) -> {
      String ignored = settings.checked(key, text, origin);
    });
  }

  private static void checkSweep(ExperimentFile experiment, Settings settings) {
    experiment.sweep().forEach((key, texts) -> {
      Set<Map<String, String>> seen = new HashSet<>();
      for (String text : texts) {
        Map<String, String> made = new TreeMap<>(experiment.expanded(Map.of(key, text)));
        made.replaceAll((each, value) -> settings.checked(each, value, experiment.path() + " sweep"));
        if (!seen.add(made)) {
          throw new UserException(experiment.path() + ": sweep " + key + " has the value " + text + " twice; keep one");
        }
      }
    });
  }

  private static void checkPoints(ExperimentFile experiment, Settings settings) {
    if (!experiment.points().isEmpty() && !experiment.sweep().isEmpty()) {
      throw new UserException(experiment.path() + ": an experiment has either points or a sweep");
    }
    for (ExperimentPoint point : experiment.points()) {
      String origin = experiment.path() + " point " + point.name();
      check(settings, experiment.expanded(point.settings()), origin);
      point.phases().forEach(name -> phase(experiment, name));
      for (String design : point.designs()) {
        if (!experiment.designs().contains(design)) {
          throw new UserException(origin + ": design " + design + " is none of the experiment's");
        }
      }
    }
  }

  /// Defaults, then the experiment, then what the workload file says about its records if the file was given
  /// explicitly, then what was given explicitly. What a sweep point has `varied` stays as the point has it, whatever
  /// the workload file says. `shares` are the shares of operations that the user gave.
  private static Configuration effective(
      Settings settings, ExperimentFile experiment, SortedMap<String, String> file, Set<String> varied,
      Map<String, String> asked, Map<String, String> shares) {
    Map<String, String> written = withRecords(experiment.expanded(file));
    Map<String, String> given = withRecords(experiment.expanded(asked));
    Configuration early = new Configuration(settings.effective(List.of(written, given)));
    // A file that the user asked for overrides what the experiment says about the workload; otherwise the experiment
    // overrides the file.
    boolean isAskedFor = given.containsKey(SPEC);
    SortedMap<String, String> content = contentOfFile(early, written, given);
    Optional<String> read = Optional.ofNullable(content.remove(READ));
    content.keySet().removeIf(key -> key.startsWith(Settings.YCSB_PREFIX) && varied.contains(key));
    Configuration effective = new Configuration(
        settings.effective(isAskedFor ? List.of(written, content, given) : List.of(content, written, given)));
    if (read.isPresent()) {
      effective = effective.with(Map.of(READ, read.get()));
    }
    effective = effective.with(CommonRate.overriddenBy(given, experiment.phases()));
    Set<String> differing = sweptKeys(experiment);
    differing.addAll(varied);
    effective = Levels.effective(
        effective.with(mixWith(effective, shares)), written.keySet(), given.keySet(), differing);
    Set<String> explicitKeys = new HashSet<>(written.keySet());
    explicitKeys.addAll(given.keySet());
    effective = MemoryBudget.effective(effective, explicitKeys, settings.designs());
    if (Settings.isExternal(effective)) {
      Map<String, String> explicit = new TreeMap<>(written);
      explicit.putAll(given);
      if (varied.contains(Settings.TARGET)) {
        explicit.keySet().removeIf(key -> key.startsWith("engine.")); // They are meant for the points with our own nodes.
      }
      for (PlanExtension extension : PlanExtension.all()) {
        effective = extension.effective(effective, explicit);
      }
      return effective;
    }
    if (!effective.text("target").equals("simulated")) {
      return PlannedFaults.isDeclared(effective) ? withOwnThreads(effective, given) : effective;
    }
    if (!given.getOrDefault("storage", MEMORY).equals(MEMORY)) {
      throw new UserException("storage is " + given.get("storage") + ", but a simulated cluster stores in memory only");
    }
    return effective.with(Map.of("storage", MEMORY));
  }

  /// What the workload file says, as settings, so that it is read only once: it may change or disappear while designs
  /// are measured.
  private static SortedMap<String, String> contentOfFile(
      Configuration early, Map<String, String> written, Map<String, String> given) {
    String spec = early.text(SPEC);
    SortedMap<String, String> content = new TreeMap<>();
    WorkloadFiles.Content file = read(spec);
    file.properties().forEach((name, text) -> content.put(Settings.YCSB_PREFIX + name, text));
    content.remove(Settings.YCSB_PREFIX + "recordcount");
    if (WorkloadFiles.isBuiltIn(spec)) {
      // The name says it all; only properties that override the experiment have to be listed.
      content.keySet().retainAll(given.containsKey(SPEC) ? written.keySet() : Set.of());
      return content;
    }
    boolean isResized = given.containsKey(RECORDS) || (!given.containsKey(SPEC) && written.containsKey(RECORDS));
    content.remove(Settings.YCSB_PREFIX + "insertstart");
    content.remove(Settings.YCSB_PREFIX + "insertcount");
    if (!isResized) {
      WorkloadSpec alone = loaded(spec, file, settingsOf(early, false));
      content.put(RECORDS, Long.toString(alone.records()));
      if (alone.insertCount() != alone.records()) {
        content.put(Settings.YCSB_PREFIX + "insertstart", Long.toString(alone.insertStart()));
        content.put(Settings.YCSB_PREFIX + "insertcount", Long.toString(alone.insertCount()));
      }
    }
    content.put(READ, file.notice().isEmpty() ? "whole" : file.notice());
    return content;
  }

  /// Accepts YCSB's name for the number of records as well as ours.
  private static Map<String, String> withRecords(SortedMap<String, String> texts) {
    String count = texts.get(Settings.YCSB_PREFIX + "recordcount");
    if (count != null) {
      texts.putIfAbsent(RECORDS, count);
    }
    return texts;
  }

  /// The shares of operations among settings that the user gave.
  private static Map<String, String> shares(Map<String, String> given) {
    Map<String, String> shares = new TreeMap<>(given);
    shares.keySet().removeIf(key -> typeOf(key).isEmpty());
    return shares;
  }

  /// Refuses shares from the user if the experiment varies shares: a fixed one could make points equal that differ in
  /// another.
  private static void checkShares(ExperimentFile experiment, Map<String, String> shares) {
    Set<String> varied = sweptKeys(experiment);
    experiment.points().forEach(point -> varied.addAll(experiment.expanded(point.settings()).keySet()));
    varied.removeIf(key -> typeOf(key).isEmpty());
    if (!shares.isEmpty() && !varied.isEmpty()) {
      throw new UserException("--set " + shares.keySet().iterator().next() + ": the experiment varies "
          + String.join(", ", varied) + "; take one of them out");
    }
  }

  private static Set<String> sweptKeys(ExperimentFile experiment) {
    Set<String> swept = new TreeSet<>();
    experiment.sweep().keySet().forEach(key -> swept.addAll(experiment.expanded(Map.of(key, "")).keySet()));
    return swept;
  }

  private static Optional<OperationType> typeOf(String key) {
    return Arrays.stream(OperationType.values())
        .filter(type -> key.equalsIgnoreCase(Settings.YCSB_PREFIX + type.shareProperty())).findFirst();
  }

  /// The shares of all operations, as settings, if the user gave some.
  private static Map<String, String> mixWith(Configuration effective, Map<String, String> shares) {
    Map<OperationType, Double> given = new EnumMap<>(OperationType.class);
    WorkloadSpec spec = workload(effective);
    shares.forEach((key, text) -> typeOf(key).ifPresent(type -> given.put(type, spec.mix().of(type))));
    Map<String, String> all = new TreeMap<>();
    if (!given.isEmpty()) {
      OperationMix mix = spec.mix().with(given);
      for (OperationType type : OperationType.values()) {
        String share = new BigDecimal(mix.of(type)).round(new MathContext(12)).stripTrailingZeros().toPlainString();
        all.put(Settings.YCSB_PREFIX + type.shareProperty(), share);
      }
    }
    return all;
  }

  /// A fault of one node must not hold up the others, so each node gets an event loop and background threads of its
  /// own.
  private static Configuration withOwnThreads(Configuration effective, Map<String, String> given) {
    Map<String, String> own = Map.of("cluster.eventLoops", "0", "cluster.ownBackgroundThreads", "true");
    own.forEach((key, text) -> {
      if (!given.getOrDefault(key, text).equals(text)) {
        throw new UserException("--set " + key + "=" + given.get(key) + ": with faults each node needs threads of its own; "
            + "leave it out");
      }
    });
    return effective.with(own);
  }

  /// The workload that a configuration names; refused with one line if something is wrong with it. A file is not read
  /// again.
  public static WorkloadSpec workload(Configuration configuration) {
    String spec = configuration.text(SPEC);
    WorkloadFiles.Content content =
        configuration.texts().containsKey(READ) ? new WorkloadFiles.Content(Map.of(), "") : read(spec);
    return loaded(spec, content, settingsOf(configuration, true));
  }

  private static Map<String, String> settingsOf(Configuration configuration, boolean hasRecords) {
    Map<String, String> settings = new TreeMap<>();
    configuration.under(Settings.YCSB_PREFIX).forEach((key, text) -> settings.put(Settings.YCSB_PREFIX + key, text));
    for (String key : List.of("workload.update", "workload.valueCompressibility", "workload.keyBytes",
        "workload.absentShare")) {
      settings.put(key, configuration.text(key));
    }
    if (hasRecords) {
      settings.put(RECORDS, configuration.text(RECORDS));
    }
    if (!configuration.text("workload.distribution").equals("file")) {
      settings.put("workload.distribution", configuration.text("workload.distribution"));
    }
    return settings;
  }

  private static WorkloadFiles.Content read(String spec) {
    try {
      return WorkloadFiles.read(spec);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  private static WorkloadSpec loaded(String spec, WorkloadFiles.Content content, Map<String, String> settings) {
    try {
      return WorkloadFiles.load(spec, content, settings);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  private static List<String> designs(
      ExperimentFile experiment, Configuration base, List<EngineFactory> factories) {
    List<String> known = factories.stream().map(EngineFactory::name).sorted().toList();
    String chosen = base.text("engines");
    List<String> designs = chosen.isBlank()
        ? experiment.designs()
        : Arrays.stream(chosen.split(",", -1)).map(String::strip).toList();
    if (designs.isEmpty()) {
      designs = factories.stream().filter(factory -> !factory.isTestEngine() && !factory.isOutside())
          .map(EngineFactory::name).sorted().toList();
    }
    for (String design : designs) {
      if (!known.contains(design)) {
        throw new UserException("unknown engine '" + design + "'; known: " + String.join(", ", known));
      }
    }
    if (designs.stream().distinct().count() < designs.size()) {
      throw new UserException("an engine is named twice: " + String.join(", ", designs));
    }
    return designs;
  }

  private static List<SortedMap<String, String>> sweptPoints(
      ExperimentFile experiment, Map<String, String> given, Settings settings) {
    List<SortedMap<String, String>> points = new ArrayList<>();
    points.add(new TreeMap<>());
    experiment.sweep().forEach((key, texts) -> {
      for (String swept : experiment.aliases().getOrDefault(key, new TreeMap<>(Map.of(key, ""))).keySet()) {
        if (given.containsKey(swept) || given.containsKey(key)) {
          throw new UserException("--set " + swept + ": the experiment sweeps this key; take it out of one of the two");
        }
      }
      List<SortedMap<String, String>> longer = new ArrayList<>();
      for (SortedMap<String, String> point : points) {
        for (String text : texts) {
          SortedMap<String, String> next = new TreeMap<>(point);
          next.put(key, experiment.aliases().containsKey(key) ? text : settings.checked(key, text, key));
          longer.add(next);
        }
      }
      points.clear();
      points.addAll(longer);
    });
    return points;
  }

  /// Refuses engine options that do not parse, before a process opens an engine with them.
  private static void checkOptions(Configuration configuration, List<String> designs, List<EngineFactory> factories) {
    for (EngineFactory factory : factories) {
      if (designs.contains(factory.name())) {
        try {
          EngineOptions.of(factory.options(), configuration.under(Settings.ENGINE_PREFIX + factory.name() + "."));
        } catch (IllegalArgumentException | ArithmeticException e) {
          throw new UserException(Settings.ENGINE_PREFIX + factory.name() + ": " + e.getMessage());
        }
      }
    }
  }

  private static void check(Configuration configuration) {
    long replicas = configuration.longOf("cluster.replicas");
    atMost(configuration, "cluster.readQuorum", replicas, "cluster.replicas (N)");
    atMost(configuration, "cluster.writeQuorum", replicas, "cluster.replicas (N)");
    if (!configuration.text("target").equals("engine")) {
      atMost(configuration, "cluster.replicas", configuration.longOf("cluster.nodes"), "cluster.nodes");
      if (configuration.text("cluster.quorum").equals("sloppy") && configuration.longOf("cluster.hintMiB") == 0) {
        throw new UserException("cluster.quorum is sloppy, but cluster.hintMiB is 0, so that stand-ins can keep nothing;"
            + " set it above 0, or cluster.quorum=strict");
      }
    }
    for (Map.Entry<String, String> each : configuration.texts().entrySet()) {
      if (each.getKey().endsWith(PhasePlan.REOPEN) && each.getValue().equals("true")
          && !configuration.text("target").equals("engine")) {
        throw new UserException(
            each.getKey() + " is true, but only a bare engine is opened again; set target=engine, or leave it out");
      }
    }
    double compressibility = configuration.doubleOf("workload.valueCompressibility");
    if (compressibility > 1) {
      throw new UserException("workload.valueCompressibility is " + compressibility + ", but must be 0 to 1");
    }
    checkRecords(configuration);
    Share.check(configuration);
    if (configuration.text("target").equals("simulated") && configuration.longOf("data.limitMiB") > 0) {
      throw new UserException("data.limitMiB is set, but simulated disks have no limit; leave it out, or set target=embedded");
    }
  }

  private static void checkRecords(Configuration configuration) {
    WorkloadSpec spec = workload(configuration);
    long most = configuration.longOf("cluster.maxRecordBytes");
    if (!configuration.text("target").equals("engine") && spec.greatestRecordBytes() > most) {
      throw new UserException(String.format(Locale.ROOT, "workload %s: a record of %,d bytes is over cluster.maxRecordBytes "
          + "%,d; set that to %d, or shorten the fields", spec.name(), spec.greatestRecordBytes(), most,
          spec.greatestRecordBytes()));
    }
  }

  private static void atMost(Configuration configuration, String key, long bound, String what) {
    if (configuration.longOf(key) > bound) {
      throw new UserException(
          key + " is " + configuration.text(key) + ", above " + what + " = " + bound + "; lower it or raise that");
    }
  }
}
