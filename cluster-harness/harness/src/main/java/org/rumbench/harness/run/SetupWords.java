package org.rumbench.harness.run;

import static org.rumbench.harness.plan.check.WorkloadWords.mix;
import static org.rumbench.harness.plan.check.WorkloadWords.percent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.catalogue.LocalSettings;
import org.rumbench.harness.plan.check.WorkloadWords;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.CommandSweep;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Goal;
import org.rumbench.result.PlannedSetup;
import org.rumbench.workload.RecordShape;
import org.rumbench.workload.WorkloadSpec;

/// Words the conditions of a cell once, for the lines of its plan and for the captions of its results.
final class SetupWords {
  /// The settings that other words state, and those that only say where or how often a run takes place.
  private static final Set<String> STATED = Set.of("engines", KeyNames.POINTS, KeyNames.TARGET, "durability",
      DeviceSettings.KEY, WorkloadSettings.SPEC, TraceSettings.KEY, WorkloadSettings.RECORDS,
      WorkloadSettings.RECORD_COUNT, WorkloadSettings.DATA_BYTES.name(), KeyNames.YCSB_PREFIX + "fieldcount",
      KeyNames.YCSB_PREFIX + "fieldlength", StoreKeys.NODES.name(), ClusterSize.REPLICAS, Levels.READ, Levels.WRITE,
      Levels.KEY, StoreKeys.READ_POLICY.name(), "cluster.quorum", "cluster.session", TopologySettings.DATA_CENTRES,
      ClientThreadSettings.COUNT.name(), MemoryBudget.KEY, "run.rate", "run.repeats", "data.dir", Plugins.PATH);
  /// The words for one workload state these, but those for several do not.
  private static final Set<String> OF_KEYS =
      Set.of(WorkloadSettings.ZIPF.name(), WorkloadSettings.DISTRIBUTION, WorkloadSettings.REQUEST_DISTRIBUTION);
  /// The prefixes of the settings that describe the system and its data, as opposed to the method.
  private static final List<String> OF_SYSTEM =
      List.of("device.", "cpu.", "cluster.", KeyNames.ENGINE_PREFIX, KeyNames.YCSB_PREFIX);
  /// These are the defaults, and so no condition worth a caption.
  private static final Set<String> USUAL_STORAGE = Set.of("channel", "direct-reads");

  private SetupWords() {}

  /// The setup of each point.
  static List<PlannedSetup> of(PlannedRun run) {
    ExperimentPlan plan = run.plan().defaults().withoutAgeing();
    boolean isOfOneWorkload =
        plan.cells().stream().map(cell -> cell.configuration().text(WorkloadSettings.SPEC)).distinct().count() == 1;
    Map<SortedMap<String, String>, PlannedSetup> setups = new LinkedHashMap<>();
    for (PlannedCell cell : plan.cells()) {
      setups.computeIfAbsent(cell.sweep(), sweep -> new PlannedSetup(sweep, workload(cell), records(cell),
          target(cell), settings(plan, run.given(), cell, isOfOneWorkload)));
    }
    return List.copyOf(setups.values());
  }

  /// What the file changes of a disk's model, compresses or names, what the point changes, and what the user has given.
  private static List<String> settings(
      ExperimentPlan plan, Map<String, String> given, PlannedCell cell, boolean isOfOneWorkload) {
    ExperimentFile file = plan.experiment();
    SortedMap<String, String> changed = new TreeMap<>(file.expanded(file.settings()));
    changed.keySet().removeIf(key -> !key.startsWith("device.") && !key.endsWith(".compression"));
    changed.putAll(ofNamedDesigns(plan, given, cell.configuration()));
    file.points().stream().filter(point -> point.name().equals(cell.sweep().get(Goal.POINT)))
        .forEach(point -> changed.putAll(file.expanded(point.settings())));
    changed.keySet().removeIf(key -> OF_SYSTEM.stream().noneMatch(key::startsWith));
    file.expanded(given).forEach((key, text) -> changed.put(KeyNames.keyOf(key), text));
    changed.keySet().removeIf(key -> STATED.contains(key) || key.startsWith(CommandSweep.PREFIX)
        || cell.sweep().containsKey(key) || Redaction.isSecret(key)
        || (key.equals("storage") && usualStorage(cell).isEmpty())
        || (isOfOneWorkload && (OF_KEYS.contains(key) || WorkloadSettings.operationOf(key).isPresent())));
    LocalSettings local = new LocalSettings(file);
    return changed.entrySet().stream()
        .map(each -> each.getKey() + "=" + local.stored(each.getKey(), each.getValue())).toList();
  }

  /// The file's bases and options of the named designs that run.
  private static Map<String, String> ofNamedDesigns(
      ExperimentPlan plan, Map<String, String> given, Configuration settings) {
    List<String> prefixes = plan.designs().stream().filter(design -> !settings.baseOf(design).equals(design))
        .map(design -> KeyNames.ENGINE_PREFIX + design + ".").toList();
    ExperimentFile file = plan.experiment();
    Map<String, String> texts = file.expanded(Assignment.texts(file.assignmentsWith(given)));
    texts.keySet().removeIf(key -> prefixes.stream().noneMatch(key::startsWith));
    return texts;
  }

  static List<String> workload(PlannedCell cell) {
    Configuration settings = cell.configuration();
    if (MethodKeys.LOAD_ONLY.in(settings)) {
      return List.of("100 % inserts into an empty store");
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    String absent = spec.absentShare() == 0 || spec.replay() != null
        ? ""
        : ", " + percent(spec.absentShare()) + " of the reads for absent keys";
    String operations = StudyPlan.ownPhase(settings).map(own -> own.operations() + absent)
        .orElse(WorkloadWords.named(settings, mix(spec.mix()) + absent));
    if (spec.replay() != null) {
      return List.of(operations);
    }
    return clauses(operations, WorkloadWords.keys(spec.requests()),
        spec.mix().update() == 0 || spec.isUpdateReading() ? "" : PlannedSetup.BLIND_UPDATES,
        spec.ttlMillis() == 0 ? "" : "TTL " + spec.ttlMillis() / 1_000 + " s");
  }

  static String records(PlannedCell cell) {
    Configuration settings = cell.configuration();
    if (TraceSettings.isOn(settings)) {
      return TraceText.records(cell);
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double nodesPerCopy = MemoryBudget.nodesPerCopy(settings);
    return String.format(Locale.ROOT, "%,d%s records of %,d B%s; %s with keys%s", spec.insertCount(),
        spec.insertCount() == spec.records() ? "" : String.format(Locale.ROOT, " of %,d", spec.records()),
        spec.shape().meanValueBytes(), spec.shape().isConstant() ? "" : " on average",
        Units.dataSize((double) spec.loadedBytes()),
        nodesPerCopy == 1 ? "" : ", " + Units.dataSize(spec.loadedBytes() / nodesPerCopy) + " per node");
  }

  /// Empty for a trace.
  static String fields(PlannedCell cell) {
    if (TraceSettings.isOn(cell.configuration())) {
      return "";
    }
    RecordShape shape = WorkloadSettings.workload(cell.configuration()).shape();
    return String.format(Locale.ROOT, "%s of %s%,d bytes", PlanText.counted(shape.fieldCount(), "field"),
        shape.isConstant() ? "" : "up to ", shape.fieldBytes());
  }

  static List<String> target(PlannedCell cell) {
    Configuration settings = cell.configuration();
    TargetKind kind = settings.target();
    List<String> clauses = new ArrayList<>();
    clauses.add(kind.isExternal() ? settings.text(KeyNames.TARGET) : kind.title);
    if (!kind.isBare()) {
      clauses.addAll(cluster(settings));
    } else if (ClientThreadSettings.areOn(settings)) {
      clauses.add(ClientThreadSettings.COUNT.in(settings) + " client threads");
    }
    String durability = settings.text("durability");
    clauses.add(durability.equals("buffered") ? "no fsync per write" : durability + " writes");
    if (!kind.isExternal() && DeviceSettings.isOn(settings)) {
      clauses.add((Emulation.isOn(settings) ? "emulated" : "modelled") + " device " + DeviceSettings.name(settings));
    } else if (!kind.isExternal() && !USUAL_STORAGE.contains(settings.text("storage"))) {
      clauses.add("storage " + settings.text("storage"));
    }
    return clauses;
  }

  /// Empty unless it is one of the usual kinds, which [#target] leaves out.
  static String usualStorage(PlannedCell cell) {
    Configuration settings = cell.configuration();
    boolean hasFiles = !settings.target().isExternal() && !DeviceSettings.isOn(settings);
    return hasFiles && USUAL_STORAGE.contains(settings.text("storage")) ? settings.text("storage") : "";
  }

  private static List<String> cluster(Configuration settings) {
    String readPolicy = StoreKeys.READ_POLICY.in(settings);
    return clauses(
        PlanText.counted(StoreKeys.NODES.in(settings), "node"),
        "replication factor " + settings.text(ClusterSize.REPLICAS),
        "read quorum " + settings.text(Levels.READ),
        "write quorum " + settings.text(Levels.WRITE),
        settings.text("cluster.quorum").equals("sloppy") ? "sloppy quorums" : "",
        TopologySettings.hasDataCentres(settings)
            ? PlanText.counted(settings.longOf(TopologySettings.DATA_CENTRES), "data centre")
            : "",
        Levels.isPerDataCentre(settings) ? settings.text(Levels.KEY) : "",
        Levels.isStrong(settings) ? "linearizable" : "",
        readPolicy.equals(StoreKeys.READ_POLICY.defaultText()) ? "" : "read policy " + readPolicy,
        settings.booleanOf("cluster.session") ? "in a session" : "");
  }

  private static List<String> clauses(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).toList();
  }
}
