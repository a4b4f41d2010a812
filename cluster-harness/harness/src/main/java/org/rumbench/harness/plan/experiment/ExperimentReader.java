package org.rumbench.harness.plan.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.coding.system.UserText;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.AnswerSpec;

/// Reads an [ExperimentFile] from YAML. Every error is one line with file, line and field.
public final class ExperimentReader {
  private static final List<String> FIELDS = List.of("name", "question", "description", "group", "listed", "next",
      "designs", "optional",
      "settings", ExperimentFile.IF_SIMULATED, "phases", "sweep", "points", "aliases", "repeats", "against", "goals",
      "figures", "answer", "labels", "timings", "faults", "membership", "variants");
  private static final List<String> PHASE_FIELDS =
      List.of("name", "arrival", "seconds", "inFlight", "rate", "rateShare", "commonShare", "mix", "overwrites");
  private static final List<String> POINT_FIELDS =
      List.of("designs", "phases", "settings", "maxRepeats", "optional", "slowest");
  private static final Pattern GROUP =
      Pattern.compile("(?!(target|engines|points|storage|durability|cache|floor)$)[a-z0-9-]+|engine\\.[^.]+|workload\\.ycsb");
  private static final int MAX_PHASES = 1_000;

  private ExperimentReader() {}

  static ExperimentFile read(Path path, Consumer<Map<String, String>> onSettings) {
    String text;
    try {
      text = UserText.read(path);
    } catch (IOException e) {
      throw new UserException(path + ": cannot be read: " + e.getMessage());
    }
    YamlValue root = YamlDocument.parse(path, text);
    requireDecoded(root);
    return read(root, onSettings);
  }

  private static void requireDecoded(YamlValue value) {
    if (UserText.isUndecoded(value.field() + value.scalar())) {
      throw value.error(UserText.UNDECODED);
    }
    if (value.isMap()) {
      value.map().values().forEach(ExperimentReader::requireDecoded);
    } else if (value.items() != null) {
      value.list().forEach(ExperimentReader::requireDecoded);
    }
  }

  public static ExperimentFile read(YamlValue root, Consumer<Map<String, String>> onSettings) {
    Path path = root.file();
    if (!root.isMap()) {
      throw root.error("an experiment is a map with the fields " + String.join(", ", FIELDS));
    }
    root.allowOnly(FIELDS);
    for (String field : List.of("listed", "timings")) {
      var _ = root.get(field).booleanOr(true);
    }
    checkLabels(root);
    var _ = variants(root);
    var _ = ifSimulated(root);
    List<Assignment> assignments = new ArrayList<>();
    List<PhasePlan> phases = phases(root.get("phases"), assignments);
    assignments.addAll(settings(root.get("settings"), Layer.SETTINGS));
    YamlValue repeats = root.get("repeats");
    if (!repeats.isAbsent()) {
      assignments.add(new Assignment("run.repeats", repeats.text(), Layer.FIELD, repeats.where()));
    }
    events(root, PlannedFaults.KEY, PlannedFault::of, assignments);
    events(root, PlannedChanges.KEY, PlannedChange::of, assignments);
    onSettings.accept(Assignment.texts(assignments));
    if (root.has(ExperimentFile.IF_SIMULATED) && variesTarget(root)) {
      throw root.get(ExperimentFile.IF_SIMULATED)
          .error("the points or the sweep choose the target; move these settings to the simulated points");
    }
    if (root.has("goals") && !root.get("points").map().isEmpty() && !root.get("sweep").map().isEmpty()) {
      throw root.get("sweep").error("an experiment with goals has either points or a sweep");
    }
    List<Metric> metrics = PlanExtension.catalogue(phases);
    List<String> designs = root.get("designs").texts();
    var _ = subset(root.get("optional"), "design", designs);
    SortedMap<String, String> against = new TreeMap<>();
    root.get("against").map().forEach((design, baseline) -> against.put(design, baseline.text()));
    String fileName = path.getFileName().toString();
    return new ExperimentFile(path, root.get("name").textOr(fileName.substring(0, fileName.lastIndexOf('.'))),
        root.get("question").text(), root.get("description").text(), designs, List.copyOf(assignments), phases,
        sweep(root.get("sweep")), aliases(root.get("aliases")), points(root.get("points"), designs, phases), against,
        GoalReader.read(root.get("goals"), metrics),
        root.get("figures").list().stream().map(each -> GoalReader.metric(each, metrics).key()).toList(),
        answer(root, metrics), lines(root), root);
  }

  private static boolean variesTarget(YamlValue root) {
    return Stream.concat(Stream.of(root.get("sweep")),
            root.get("points").map().values().stream().map(point -> point.get("settings")))
        .anyMatch(settings -> settings.has(KeyNames.TARGET));
  }

  private static void checkLabels(YamlValue root) {
    Set<String> known = new LinkedHashSet<>(root.get("points").map().keySet());
    sweep(root.get("sweep")).forEach((key, values) -> {
      known.add(key);
      values.forEach(value -> known.add(key + "=" + value.text()));
    });
    root.get("labels").map().forEach((name, label) -> {
      if (!known.contains(name)) {
        throw label.error("a label is for a point, a swept key or key=value; known: " + String.join(", ", known));
      }
      if (label.text().isBlank()) {
        throw label.error("write the words that stand for it");
      }
    });
  }

  private static @Nullable AnswerSpec answer(YamlValue root, List<Metric> metrics) {
    YamlValue node = root.get("answer");
    if (node.isAbsent()) {
      return null;
    }
    node.allowOnly(List.of("metrics", "compare", "distinct"));
    List<String> keys = node.get("metrics").list().stream().map(each -> GoalReader.metric(each, metrics).key()).toList();
    if (keys.isEmpty() || keys.size() > 8) {
      throw node.error("name one to eight metrics, as in {metrics: [engine-write]}");
    }
    String compare = node.get("compare").text().toLowerCase(Locale.ROOT);
    if (!compare.isEmpty() && !AnswerSpec.COMPARISONS.contains(compare)) {
      throw node.get("compare").error("'" + compare + "' is none of " + String.join(", ", AnswerSpec.COMPARISONS));
    }
    if (compare.equals("baseline") && !root.has("against")) {
      throw node.get("compare").error("no design has a baseline; add the field against");
    }
    if (compare.equals("sweep") && !root.has("sweep") && !root.has("points")) {
      throw node.get("compare").error("nothing is swept; add a sweep or points");
    }
    boolean isDistinct = node.get("distinct").booleanOr(false);
    return new AnswerSpec(keys, compare.isEmpty() ? null : compare, isDistinct ? true : null);
  }

  private static Map<String, Integer> lines(YamlValue root) {
    Map<String, Integer> lines = new TreeMap<>();
    Stream.of(root.map().values(), root.get("goals").list(), root.get("against").map().values())
        .flatMap(Collection::stream).forEach(each -> lines.put(each.field(), each.line()));
    return lines;
  }

  private static List<Assignment> settings(YamlValue node, Layer layer) {
    List<Assignment> settings = new ArrayList<>();
    leaves(node).forEach((key, value) -> settings.add(new Assignment(key, value.settingText(), layer, value.where())));
    return settings;
  }

  /// Keys may be nested or dotted: `cluster: {nodes: 3}` is `cluster.nodes: 3`.
  public static SortedMap<String, YamlValue> leaves(YamlValue node) {
    SortedMap<String, YamlValue> leaves = new TreeMap<>();
    addLeaves("", node, leaves);
    return leaves;
  }

  private static void addLeaves(String prefix, YamlValue node, Map<String, YamlValue> leaves) {
    node.map().forEach((name, value) -> {
      String key = KeyNames.keyOf(prefix + name);
      // An empty group such as `cluster: {}` sets nothing; an empty map under any other key is of the wrong shape.
      if (value.isMap() && !value.isMix() && (!value.map().isEmpty() || GROUP.matcher(key).matches())) {
        addLeaves(key + ".", value, leaves);
      } else if (leaves.put(key, value) != null) {
        throw new UserException(value.where() + ": " + key + " is set twice, in different spellings; keep one");
      }
    });
  }

  private static SortedMap<String, List<Assignment>> sweep(YamlValue node) {
    SortedMap<String, List<Assignment>> sweep = new TreeMap<>();
    node.map().values().stream().filter(each -> each.isMap() && leaves(each).isEmpty()).findFirst().ifPresent(empty -> {
      throw empty.error("needs a list of values");
    });
    leaves(node).forEach((key, values) -> {
      if (values.list().isEmpty()) {
        throw values.error("needs at least one value");
      }
      sweep.put(key,
          values.list().stream().map(each -> new Assignment(key, each.text(), Layer.SWEEP, each.where())).toList());
    });
    return sweep;
  }

  private static SortedMap<String, SortedMap<String, String>> aliases(YamlValue node) {
    SortedMap<String, SortedMap<String, String>> aliases = new TreeMap<>();
    node.map().forEach((name, alias) -> {
      SortedMap<String, String> patterns = Assignment.texts(settings(alias, Layer.SETTINGS));
      if (patterns.isEmpty() || patterns.values().stream().anyMatch(text -> !text.contains(ExperimentFile.PLACE))) {
        throw alias.error("an alias needs settings, each with a quoted \"{}\" for its value");
      }
      aliases.put(name, patterns);
    });
    return aliases;
  }

  private static List<ExperimentPoint> points(YamlValue node, List<String> designs, List<PhasePlan> phases) {
    List<ExperimentPoint> points = new ArrayList<>();
    List<String> phaseNames = phases.stream().map(PhasePlan::name).toList();
    node.map().forEach((name, point) -> {
      if (!name.matches("[a-z0-9][a-z0-9-]*")) {
        throw point.error("the name of a point has only lower-case letters, digits and '-'");
      }
      point.allowOnly(POINT_FIELDS);
      List<String> own = point.has("phases") ? subset(point.get("phases"), "phase", phaseNames) : phaseNames;
      if (Set.copyOf(own).size() < own.size()) {
        throw point.get("phases").error("a phase is listed twice; keep one");
      }
      String maxRepeats = point.get("maxRepeats").textOr("1000");
      if (!maxRepeats.matches("[0-9]{1,3}|1000")) {
        throw point.get("maxRepeats").error("'" + maxRepeats + "' is not a number of repeats; write one from 0 to 1000");
      }
      boolean isOptional = point.get("optional").booleanOr(false);
      String slowest = point.get("slowest").text();
      if (!slowest.isEmpty() && !designs.isEmpty() && !designs.contains(slowest)) {
        throw point.get("slowest").error("no design " + slowest + "; known: " + String.join(", ", designs));
      }
      points.add(new ExperimentPoint(name, subset(point.get("designs"), "design", designs), own,
          settings(point.get("settings"), Layer.POINT), Integer.parseInt(maxRepeats), isOptional, slowest));
    });
    return points;
  }

  /// The settings that hold only in a simulation.
  static List<Assignment> ifSimulated(YamlValue root) {
    List<Assignment> settings = settings(root.get(ExperimentFile.IF_SIMULATED), Layer.SETTINGS);
    if (Assignment.texts(settings).containsKey(KeyNames.TARGET)) {
      throw root.get(ExperimentFile.IF_SIMULATED).error("it cannot choose the target; move that to settings");
    }
    return settings;
  }

  /// The settings of the file's variants, by label.
  public static Map<String, List<Assignment>> variants(YamlValue root) {
    Map<String, List<Assignment>> variants = new LinkedHashMap<>();
    root.get("variants").map().forEach((label, variant) -> {
      List<Assignment> settings = settings(variant, Layer.POINT);
      if (settings.isEmpty()) {
        throw variant.error("a variant needs settings, such as {engine.leveled.blockBytes: 16k}");
      }
      variants.put(label, settings);
    });
    return variants;
  }

  private static List<String> subset(YamlValue node, String noun, List<String> known) {
    for (YamlValue each : node.list()) {
      if (!known.contains(each.text())) {
        throw each.error("the experiment has no " + noun + " " + each.text() + "; known: " + String.join(", ", known));
      }
    }
    return node.texts();
  }

  /// Turns a list of faults or membership events into the setting of the same name.
  private static void events(
      YamlValue root, String key, Function<Map<String, String>, Object> parser, List<Assignment> assignments) {
    YamlValue events = root.get(key);
    if (!events.list().isEmpty()) {
      String text = events.list().stream().map(each -> event(each, parser)).collect(Collectors.joining("; "));
      assignments.add(new Assignment(key, text, Layer.FIELD, events.where()));
    }
  }

  private static String event(YamlValue node, Function<Map<String, String>, Object> parser) {
    Map<String, String> fields = new TreeMap<>();
    try {
      if (node.isMap()) {
        node.map().forEach((name, value) -> fields.put(name, value.text()));
      } else {
        fields.putAll(PlannedFault.fields(node.text()));
      }
      return parser.apply(fields).toString();
    } catch (IllegalArgumentException e) {
      throw node.error(String.valueOf(e.getMessage()));
    }
  }

  /// Reads the phases, and adds their fields to `assignments`.
  private static List<PhasePlan> phases(YamlValue node, List<Assignment> assignments) {
    if (node.isAbsent()) {
      return List.of(PhasePlan.max(), PhasePlan.run());
    }
    if (node.list().size() > MAX_PHASES) {
      throw node.error("list up to " + MAX_PHASES + " phases, such as [max, run]");
    }
    Map<String, PhasePlan> phases = new LinkedHashMap<>();
    for (YamlValue each : node.list()) {
      PhasePlan phase = each.isMap() ? phase(each, assignments) : named(each);
      if (phases.put(phase.name(), phase) != null) {
        throw each.error("two phases are named " + phase.name() + "; rename one");
      }
    }
    return List.copyOf(phases.values());
  }

  private static PhasePlan named(YamlValue node) {
    String name = node.text();
    try {
      return PhasePlan.named(name);
    } catch (UserException e) {
      throw node.error(name.isEmpty() ? "a phase needs a name" : String.valueOf(e.getMessage()));
    }
  }

  private static PhasePlan phase(YamlValue node, List<Assignment> assignments) {
    node.allowOnly(PHASE_FIELDS);
    PhasePlan defaults = named(node.get("name"));
    SortedMap<String, String> texts = new TreeMap<>();
    for (Setting setting : defaults.settings()) {
      String field = setting.key().substring(defaults.name().length() + 1);
      YamlValue value = node.get(field);
      String text = setting.defaultValue();
      if (!value.settingText().isEmpty()) {
        text = setting.checked(value.settingText(), value.where());
        // The other fields become the defaults of the phase's settings.
        Layer layer = field.equals("mix") || field.equals("overwrites") ? Layer.SETTINGS : Layer.PHASE;
        assignments.add(new Assignment(setting.key(), text, layer, value.where()));
      }
      texts.put(field, text);
    }
    Configuration fields = new Configuration(texts);
    return new PhasePlan(defaults.name(), fields.text("arrival"), fields.longOf("seconds"), fields.longOf("inFlight"),
        fields.doubleOf("rate"), fields.doubleOf("rateShare"), fields.doubleOf("commonShare"));
  }
}
