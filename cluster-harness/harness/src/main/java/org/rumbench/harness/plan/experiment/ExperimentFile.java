package org.rumbench.harness.plan.experiment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.AnswerSpec;
import org.rumbench.result.Goal;
import org.rumbench.workload.Likely;
import org.rumbench.workload.system.WorkloadFiles;

/// An experiment as written in YAML: a question, designs, settings, phases, a sweep.
///
/// @param path        where it was read from
/// @param name        its name
/// @param question    what it answers, in one sentence
/// @param description how to read the answer; may be empty
/// @param designs     designs compared, in order of display
/// @param assignments the values that apply to all points: settings, fields of phases, repeats and faults
/// @param phases      measured phases, in order
/// @param sweep       key to the texts it takes; every combination is a point
/// @param aliases     key of this experiment only to the keys that it sets; `{}` in their texts is its own text
/// @param points      named points, in order; empty: those of the sweep
/// @param against     design to its baseline
/// @param goals       bounds on metrics
/// @param figures     metrics that the report draws first, by name; empty: the usual order
/// @param answer      what the report's first sentence and chart are about; null: the report chooses
/// @param lines       line numbers of the top-level fields, the goals and the baselines
/// @param document    the YAML that it was read from
public record ExperimentFile(
    Path path,
    String name,
    String question,
    String description,
    List<String> designs,
    List<Assignment> assignments,
    List<PhasePlan> phases,
    SortedMap<String, List<Assignment>> sweep,
    SortedMap<String, SortedMap<String, String>> aliases,
    List<ExperimentPoint> points,
    SortedMap<String, String> against,
    List<Goal> goals,
    List<String> figures,
    @Nullable AnswerSpec answer,
    Map<String, Integer> lines,
    YamlValue document) {

  /// Stands in an alias for the text it is given.
  public static final String PLACE = "{}";
  /// The field whose settings hold only in a simulation, where they replace those of `settings`.
  public static final String IF_SIMULATED = "ifSimulated";

  /// Finds an experiment: a path to a `.yaml` file, or a name in `directory`.
  public static ExperimentFile find(String nameOrPath, Path directory) {
    return find(nameOrPath, directory, _ -> {});
  }

  /// The same. `onSettings` sees the file's settings before its goals are read, so that it can load the plugins whose
  /// metrics they name.
  public static ExperimentFile find(String nameOrPath, Path directory, Consumer<Map<String, String>> onSettings) {
    Path path = Path.of(nameOrPath);
    if (!nameOrPath.toLowerCase(Locale.ROOT).matches(".*\\.ya?ml")) {
      path = directory.resolve(nameOrPath + ".yaml");
    }
    if (!Files.isRegularFile(path)) {
      throw new UserException("no experiment " + nameOrPath + "; " + WorkloadFiles.letterOf(nameOrPath)
          .map(letter -> "did you mean --workload " + letter + "?")
          .orElseGet(() -> "nearest: " + Likely.nearest(nameOrPath, known(directory)) + ", or the path of a .yaml file")
          + " (./rumbench experiments --all lists all)");
    }
    try {
      return ExperimentReader.read(path, onSettings);
    } catch (UserException e) {
      throw e.onOneLine();
    }
  }

  /// The names of the experiments in `directory`, sorted; empty if it cannot be read.
  public static List<String> known(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(".yaml"))
          .map(file -> file.substring(0, file.length() - ".yaml".length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /// The settings that apply to all points, key to value, without the fields of phases.
  public SortedMap<String, String> settings() {
    return Assignment.texts(assignments.stream().filter(each -> each.layer() != Assignment.Layer.PHASE).toList());
  }

  /// Its assignments, with those of [#IF_SIMULATED] if it and these `--set` arguments choose a simulation.
  public List<Assignment> assignmentsWith(Map<String, String> given) {
    String target = given.getOrDefault(KeyNames.TARGET, settings().getOrDefault(KeyNames.TARGET, ""));
    if (!TargetKind.of(target.strip().toLowerCase(Locale.ROOT)).hasVirtualTime()) {
      return assignments;
    }
    List<Assignment> simulated = ExperimentReader.ifSimulated(document);
    Set<String> replaced = Assignment.texts(simulated).keySet();
    return Stream.concat(assignments.stream().filter(each -> !replaced.contains(each.key())), simulated.stream())
        .toList();
  }

  /// Its heading in the list of experiments.
  public String group() {
    return document.get("group").textOr("Other");
  }

  /// Whether the list of experiments shows it without `--all`.
  public boolean isListed() {
    return !document.get("listed").text().equalsIgnoreCase("false");
  }

  /// Words for its points, by name, swept key or `key=value`.
  public SortedMap<String, String> labels() {
    SortedMap<String, String> labels = new TreeMap<>();
    document.get("labels").map().forEach((name, label) -> labels.put(name, label.text()));
    return labels;
  }

  /// Whether its summaries show throughput and latency. Without phases, they do so only on request.
  public boolean showsTimings() {
    return document.get("timings").booleanOr(!phases.isEmpty());
  }

  /// Whether its table of workloads has one row for each distinct quantity.
  public boolean hasDistinctRows() {
    return answer != null && Boolean.TRUE.equals(answer.distinct());
  }

  /// Whether its answer, its figures or a goal at a point ask for the writes or the throughput of the load.
  public boolean showsLoad(String point) {
    Stream<String> ofGoals = goals.stream()
        .filter(goal -> goal.point() == null || point.equals(goal.point()) || point.equals(goal.againstPoint()))
        .map(goal -> MetricCatalogue.ofGoal(goal).key());
    Stream<String> ofAnswer = answer == null ? Stream.empty() : answer.metrics().stream();
    return Stream.of(ofAnswer, figures.stream(), ofGoals).flatMap(keys -> keys)
        .anyMatch(List.of(Metric.ENGINE_WRITE_LOAD.key(), Metric.LOAD_THROUGHPUT.key())::contains);
  }

  /// What it leaves out and what to run next; may be empty.
  public String next() {
    return document.get("next").text();
  }

  public ExperimentFile withAgainst(SortedMap<String, String> baselines) {
    return new ExperimentFile(path, name, question, description, designs, assignments, phases, sweep, aliases, points,
        baselines, goals, figures, answer, lines, document);
  }

  public ExperimentFile withSweep(SortedMap<String, List<Assignment>> values) {
    return new ExperimentFile(path, name, question, description, designs, assignments, phases, values, aliases, points,
        against, goals, figures, answer, lines, document);
  }

  /// The experiment with other points, and the question that they answer. Its document stays as it was written.
  public ExperimentFile withPoints(List<ExperimentPoint> others, String otherQuestion) {
    return new ExperimentFile(path, name, otherQuestion, description, designs, assignments, phases, sweep, aliases,
        others, against, goals, figures, answer, lines, document);
  }

  /// The designs that are skipped if they are not installed.
  public List<String> optionalDesigns() {
    return document.get("optional").texts();
  }

  /// The values of its points and of its sweep, with aliases expanded.
  public Stream<Assignment> varied() {
    return Stream.concat(sweep.values().stream(), points.stream().map(ExperimentPoint::assignments))
        .flatMap(List::stream)
        .flatMap(each -> expanded(Map.of(each.key(), each.text())).entrySet().stream()
            .map(set -> each.with(set.getKey(), set.getValue())));
  }

  /// Whether its points or its sweep set a key, directly or through an alias.
  public boolean varies(String key) {
    return varied().anyMatch(each -> each.key().equals(key));
  }

  /// Whether they set the proportion of any operation.
  public boolean variesProportions() {
    return varied().anyMatch(each -> WorkloadSettings.operationOf(each.key()).isPresent());
  }

  public Optional<PhasePlan> phase(String phaseName) {
    return phases.stream().filter(phase -> phase.name().equals(phaseName)).findFirst();
  }

  /// File, line and field, for messages.
  public String where(String field) {
    return path + " line " + lines.getOrDefault(field, 1) + ": " + field;
  }

  /// The settings with every alias among them replaced by those it makes; the others win over these.
  public SortedMap<String, String> expanded(Map<String, String> given) {
    SortedMap<String, String> result = new TreeMap<>();
    given.forEach((key, text) -> aliases.getOrDefault(key, new TreeMap<>())
        .forEach((made, pattern) -> result.put(made, pattern.replace(PLACE, text))));
    given.forEach((key, text) -> {
      if (!aliases.containsKey(key)) {
        result.put(key, text);
      }
    });
    return result;
  }

  /// Whether the value of a setting may be a credential, or that of an alias goes only to such settings.
  public boolean isSecret(String key) {
    List<String> receivers = expanded(Map.of(key, PLACE)).entrySet().stream()
        .filter(each -> each.getValue().contains(PLACE)).map(Map.Entry::getKey).toList();
    return !receivers.isEmpty() && receivers.stream().allMatch(Redaction::isSecret);
  }

  /// The points as they are recorded with a run: `point.<name>` to what it sets, runs and compares. What was `given`
  /// otherwise for all is not the point's.
  public SortedMap<String, String> pointTexts(Set<String> given) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (ExperimentPoint point : points) {
      List<String> parts = new ArrayList<>();
      if (!point.designs().isEmpty()) {
        parts.add("designs=" + String.join(",", point.designs()));
      }
      if (!point.phases().isEmpty()) {
        parts.add("phases=" + String.join(",", point.phases()));
      }
      point.settings().forEach((key, text) -> {
        if (!given.contains(key)) {
          parts.add(key + "=" + (isSecret(key) ? Redaction.MASK : text));
        }
      });
      texts.put("point." + point.name(), String.join("; ", parts));
    }
    return texts;
  }

  /// The aliases as they are recorded with a run: `alias.<key>` to the settings it makes.
  public SortedMap<String, String> aliasTexts() {
    SortedMap<String, String> texts = new TreeMap<>();
    aliases.forEach((key, made) -> texts.put("alias." + key, made.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + Redaction.setting(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining("; "))));
    return texts;
  }
}
