package org.rumbench.harness.plan.planner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.coding.system.UserText;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.LocalSettings;
import org.rumbench.harness.plan.catalogue.RetiredSettings;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentReader;
import org.rumbench.harness.plan.experiment.YamlDocument;
import org.rumbench.harness.plan.experiment.YamlValue;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/// The file `inputs.yaml` of a run directory: what is needed to plan the run again. It holds no paths, hosts or secrets
/// ([LocalSettings]). `docs/internals/runs.md` describes the format. Immutable.
public final class RunInputs {
  /// Its name in a run directory.
  public static final String FILE = "inputs.yaml";
  private static final String VERSION = "1";
  private static final List<String> FIELDS =
      List.of("version", "build", "experiment", "set", "workloads", "traces", "rates");
  /// What a bare number meant in the stored bounds of older releases, by metric.
  private static final Map<String, String> BARE_UNITS =
      Map.of("memory-peak", "B", "read-p999", "ns", "write-p999", "ns", "response-p999", "ns", "open-time", "ns");
  /// The argument that lists several workloads. Their files are stored, so a path only names one.
  private static final String WORKLOADS = CommandSweep.keyOf(RunOption.WORKLOAD.word());
  private static final long MAX_BYTES = 16 << 20;

  private final YamlValue root;

  private RunInputs(YamlValue root) {
    this.root = root;
  }

  /// The content of the file for a run. `rates` are the offered rates that it takes from an earlier run.
  public static String text(PlannedRun run, String build, Map<String, String> rates) {
    LocalSettings local = new LocalSettings(run.plan().experiment());
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", VERSION);
    fields.put("build", build);
    fields.put("experiment", experiment(run, local));
    Map<String, String> set = normalized(run.given());
    // The configuration of a suite has no single workload from which the name could be restored.
    Set<String> named =
        run.plan().experiment().hasDistinctRows() ? Set.of(WORKLOADS, WorkloadSettings.SPEC) : Set.of(WORKLOADS);
    set.replaceAll((key, text) -> named.contains(key) ? namesOf(text) : local.stored(key, text));
    fields.put("set", set);
    fields.put("workloads", workloads(run, local));
    fields.put("traces", run.plan().cells().stream()
        .flatMap(cell -> Stream.ofNullable(cell.configuration().texts().get(TraceSettings.DIGEST))).distinct().toList());
    fields.put("rates", new TreeMap<>(rates));
    return dump(fields);
  }

  private static Object experiment(PlannedRun run, LocalSettings local) {
    YamlValue stored = local.storedExperiment();
    SequencedMap<String, YamlValue> fields = new LinkedHashMap<>(stored.map());
    fields.putFirst("name", stored.withText(run.plan().experiment().name()));
    return Objects.requireNonNull(stored.withEntries(fields).plain());
  }

  private static Object workloads(PlannedRun run, LocalSettings local) {
    Map<String, Object> workloads = new TreeMap<>();
    run.workloads().forEach((spec, content) -> {
      Map<String, String> properties = new TreeMap<>(content);
      properties.replaceAll((name, text) -> local.stored(KeyNames.YCSB_PREFIX + name, text));
      workloads.put(nameOf(spec), Map.of("properties", properties));
    });
    return workloads;
  }

  /// A workload file without its absolute directory.
  static String nameOf(String spec) {
    return spec.replaceFirst("^/(.*/)?", ".../");
  }

  private static String namesOf(String specs) {
    return KeyNames.listed(specs).stream().map(RunInputs::nameOf).collect(Collectors.joining(","));
  }

  private static String dump(Object tree) {
    return new Dump(DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).setSplitLines(false).build())
        .dumpToString(tree);
  }

  /// Reads the file of a run directory, or throws a [UserException].
  public static RunInputs read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      throw new UserException(directory + " has no " + FILE + ": it was merged, or written by an earlier release; "
          + "use the command in its report");
    }
    YamlValue root;
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new IOException("over " + MAX_BYTES + " bytes");
      }
      root = YamlDocument.parse(file, UserText.of(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw new UserException(file + ": cannot be read: " + e.getMessage());
    }
    if (root.has("version") && !root.get("version").text().equals(VERSION)) {
      throw root.get("version").error("this release reads only version " + VERSION + "; use a newer one");
    }
    root.allowOnly(FIELDS);
    for (String field : FIELDS) {
      if (!root.has(field)) {
        throw root.get(field).error("is missing; copy the run again");
      }
    }
    return new RunInputs(RetiredSettings.droppedFrom(root).mapEntries((field, node) ->
        field.equals("experiment") && node.isMap() ? node.mapEntries(RunInputs::withUnitsOfGoals) : node));
  }

  private static YamlValue withUnitsOfGoals(String field, YamlValue node) {
    return field.equals("goals") ? node.withItems(node.list().stream().map(RunInputs::withUnits).toList()) : node;
  }

  private static YamlValue withUnits(YamlValue goal) {
    String unit = BARE_UNITS.get(goal.get(goal.has("figure") ? "figure" : "metric").text());
    return unit == null || !goal.get("of").text().equals("value") ? goal : goal.mapEntries((field, node) ->
        field.matches("atLeast|atMost") && node.text().matches(".*[0-9.]") ? node.withText(node.text() + unit) : node);
  }

  /// The digest of the build that wrote it.
  public String build() {
    return root.get("build").text();
  }

  /// The offered rates that the run took from an earlier one.
  public Map<String, String> rates() {
    Setting rate = new Setting("rate", Setting.Kind.DECIMAL, "0", List.of(), "");
    return texts(root.get("rates"), (key, text) -> rate.checked(text, root.get("rates").get(key).where()));
  }

  /// Plans the run again, with the rules of this build. `recorded` is its configuration in `run.json`,
  /// `arguments` are the user's `--set`, and `own` is the user's experiment file in place of the stored one.
  public PlannedRun plan(Map<String, String> recorded, Map<String, String> arguments, @Nullable ExperimentFile own) {
    Map<String, String> given = normalized(arguments);
    PlannedRun.loadPlugins(given);
    ExperimentFile source = own != null ? own : ExperimentReader.read(root.get("experiment"), _ -> {});
    LocalSettings local = new LocalSettings(source);
    ExperimentFile file =
        own != null ? own : ExperimentReader.read(local.restoredExperiment(given, recorded), _ -> {});
    Map<String, String> set = texts(root.get("set"),
        (key, text) -> key.equals(WORKLOADS) ? text : local.restored(key, text, given, recorded));
    if (given.containsKey(WORKLOADS) || given.containsKey(WorkloadSettings.SPEC)) {
      set.keySet().removeAll(Set.of(WORKLOADS, WorkloadSettings.SPEC));
    }
    set.putAll(given);
    Function<String, Map<String, String>> reader = spec -> {
      boolean isGiven = spec.equals(given.get(WorkloadSettings.SPEC))
          || KeyNames.listed(given.getOrDefault(WORKLOADS, "")).contains(spec);
      if (isGiven || (own != null && !set.containsKey(WorkloadSettings.SPEC) && !set.containsKey(WORKLOADS))) {
        return WorkloadSettings.read(file.path(), spec);
      }
      YamlValue workload = root.get("workloads").get(nameOf(spec));
      if (workload.isAbsent()) {
        throw workload.error("is missing; give the file with --set " + WorkloadSettings.SPEC + "=FILE");
      }
      return texts(workload.get("properties"),
          (name, text) -> local.restored(KeyNames.YCSB_PREFIX + name, text, given, recorded));
    };
    return PlannedRun.of(file, set, reader);
  }

  /// Whether a run has the stored experiment, workloads and traces, apart from paths, hosts and secrets.
  public boolean hasFilesOf(PlannedRun run) {
    YamlValue other = YamlDocument.parse(root.file(), text(run, "", Map.of()));
    return filesIn(root).equals(filesIn(other));
  }

  /// Only the properties of a workload count, since some stored ones also have a `notice`.
  private static List<?> filesIn(YamlValue inputs) {
    YamlValue workloads = inputs.get("workloads").mapEntries((_, workload) -> workload.get("properties"));
    return Stream.of(inputs.get("experiment"), workloads, inputs.get("traces")).map(YamlValue::plain).toList();
  }

  /// Whether a `--set` argument only repeats a stored one, or gives a value of the kind that is not stored.
  public boolean allows(PlannedRun run, String key, String text) {
    String name = KeyNames.keyOf(key);
    return !new LocalSettings(run.plan().experiment()).stored(name, text).equals(text)
        || root.get("set").get(name).text().equals(text);
  }

  /// The content of the file with one more `--set` argument.
  public String textWith(String key, String text) {
    Map<String, YamlValue> set = new TreeMap<>(root.get("set").map());
    set.put(key, root.withText(text));
    return dump(Objects.requireNonNull(
        root.mapEntries((field, node) -> field.equals("set") ? node.withEntries(set) : node).plain()));
  }

  private static Map<String, String> texts(YamlValue node, BinaryOperator<String> change) {
    Map<String, String> texts = new TreeMap<>();
    node.map().forEach((key, value) -> texts.put(key, change.apply(key, value.text())));
    return texts;
  }

  private static Map<String, String> normalized(Map<String, String> arguments) {
    Map<String, String> texts = new TreeMap<>();
    new TreeMap<>(arguments).forEach((key, text) -> texts.put(KeyNames.keyOf(key), text));
    return texts;
  }
}
