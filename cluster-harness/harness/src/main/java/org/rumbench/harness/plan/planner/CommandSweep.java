package org.rumbench.harness.plan.planner;

import static org.rumbench.harness.plan.Assignment.SWEEP_OPTION;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.LocalSettings;
import org.rumbench.harness.plan.catalogue.RetiredSettings;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.check.EqualTerms;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Provenance;

/// The sweeps of the command line. Each combination is planned as the single run with those options, under the rules
/// that hold [AcrossPoints], and the plans become the points of one. Its experiment has the sweeps beside those of its
/// file.
public final class CommandSweep {
  /// A sweep travels among the `--set` arguments, so that a run stores it with them: this prefix and its name, to its
  /// values.
  public static final String PREFIX = "sweep.";

  private static final int MAX_POINTS = 100;

  /// Makes the planner of one combination, from its `--set` arguments and the origins of those that are swept.
  interface Planners {
    Planner of(Map<String, String> arguments, Map<String, String> swept, AcrossPoints across);
  }

  private final ExperimentFile experiment;
  private final List<EngineFactory> installed;
  private final Map<String, String> fixed = new TreeMap<>();
  private final SortedMap<String, List<Assignment>> sweeps = new TreeMap<>();

  /// `experiment` may be that of an earlier plan with these sweeps.
  CommandSweep(ExperimentFile experiment, Map<String, String> given, List<EngineFactory> installed) {
    SortedMap<String, List<Assignment>> own = new TreeMap<>(experiment.sweep());
    own.values().removeIf(CommandSweep::isOfCommand);
    this.experiment = experiment.withSweep(own);
    this.installed = installed;
    given.forEach((key, text) -> {
      if (key.startsWith(PREFIX)) {
        RetiredSettings.refuse(key, "--set");
        String name = key.substring(PREFIX.length());
        sweeps.put(name, values(name, text));
      } else {
        fixed.put(KeyNames.keyOf(key), text);
      }
    });
  }

  /// The key among the `--set` arguments for the sweep of an option or a setting.
  public static String keyOf(String name) {
    String bare = name.replaceFirst("^--", "");
    return PREFIX + RunOption.named(bare).map(RunOption::word).orElse(KeyNames.keyOf(bare));
  }

  private static boolean isOfCommand(List<Assignment> values) {
    return values.getFirst().origin().startsWith(SWEEP_OPTION);
  }

  /// The settings that differ between the points of a plan with such a sweep, each with all its values. Its base has
  /// those of the first point, which a record must not give as the run's. The JVM's are the largest already.
  public static Map<String, String> variedSettings(ExperimentPlan plan) {
    if (plan.experiment().sweep().values().stream().noneMatch(CommandSweep::isOfCommand)) {
      return Map.of();
    }
    List<Configuration> points = plan.withoutAgeing().cells().stream()
        .filter(cell -> cell.repeat() == 1).map(PlannedCell::configuration).distinct().toList();
    Map<String, String> varied = new TreeMap<>();
    points.stream().flatMap(point -> point.texts().keySet().stream()).distinct()
        .filter(key -> !key.equals(JvmMemory.HEAP) && !key.equals(JvmMemory.DIRECT))
        .forEach(key -> {
          List<String> texts = points.stream().map(point -> point.texts().getOrDefault(key, "-")).distinct().toList();
          if (texts.size() > 1) {
            varied.put(key, String.join(Provenance.BETWEEN_VALUES, texts));
          }
        });
    return Collections.unmodifiableMap(varied);
  }

  private List<Assignment> values(String name, String text) {
    List<String> texts = KeyNames.listed(text);
    UserException.require(texts.size() > 1 && !texts.contains(""),
        SWEEP_OPTION + name + ": write two or more values, separated by commas, as in " + SWEEP_OPTION
            + "threads=1,4,16");
    boolean hasSplitNumber = texts.stream().skip(1).anyMatch(value -> value.matches("0[0-9]+ ?[a-zA-Z%/]*"));
    UserException.require(!hasSplitNumber,
        SWEEP_OPTION + name + "=" + text + ": commas separate the values, so write each number without commas");
    UserException.require(!name.matches("rate|memory|threads|data") || texts.stream().noneMatch(Key::isOff),
        SWEEP_OPTION + name + ": 0 leaves the choice to the run, so it is no point of a curve; leave it out");
    UserException.require(!experiment.sweep().containsKey(name),
        SWEEP_OPTION + name + ": the experiment sweeps it already");
    UserException.require(experiment.goals().isEmpty() || experiment.points().isEmpty(),
        SWEEP_OPTION + name + ": an experiment with goals has either points or a sweep; sweep another, such as tour");
    return texts.stream().map(value -> new Assignment(name, value, Layer.SWEEP, SWEEP_OPTION + name)).toList();
  }

  boolean isEmpty() {
    return sweeps.isEmpty();
  }

  /// The experiment without these sweeps.
  ExperimentFile experiment() {
    return experiment;
  }

  ExperimentPlan plan(Planners planners) {
    double count = sweeps.values().stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
    UserException.require(count <= MAX_POINTS,
        SWEEP_OPTION + "has more than " + MAX_POINTS + " points; shorten it, or write it in an experiment file");
    AcrossPoints shared = new AcrossPoints(withSweeps(experiment));
    return shared.settle(() -> expand(planners, shared), installed);
  }

  private ExperimentPlan expand(Planners planners, AcrossPoints shared) {
    Map<SortedMap<String, String>, ExperimentPlan> plans = new LinkedHashMap<>();
    Map<List<Configuration>, SortedMap<String, String>> bySettings = new HashMap<>();
    List<List<Assignment>> points = Planner.combinations(sweeps.values());
    for (List<Assignment> point : points) {
      SortedMap<String, String> label = Assignment.texts(point);
      int place = plans.size();
      ExperimentPlan plan = planPoint(point,
          (given, origins) -> planners.of(given, origins, shared).expand(own -> own * points.size() + place));
      SortedMap<String, String> equal =
          bySettings.put(plan.cells().stream().map(PlannedCell::configuration).toList(), label);
      if (equal != null) {
        throw new UserException(SWEEP_OPTION + words(equal) + " and " + words(label) + " would run the same; keep one");
      }
      plans.put(label, plan);
    }
    return merged(plans);
  }

  private ExperimentPlan planPoint(
      List<Assignment> point, BiFunction<Map<String, String>, Map<String, String>, ExperimentPlan> single) {
    Map<String, String> given = new TreeMap<>(fixed);
    Map<String, String> origins = new HashMap<>();
    LocalSettings local = new LocalSettings(experiment);
    for (Assignment value : point) {
      RunOption.named(value.key()).map(option -> option.settings(value.text()))
          .orElse(Map.of(value.key(), value.text())).forEach((key, text) -> {
            // A rerun must not take them from a record, and a label would show them.
            UserException.require(local.stored(key, text).equals(text),
                value.origin() + ": paths, hosts and secrets can be swept only in an experiment file");
            String other = given.put(key, text);
            UserException.require(other == null || Setting.isEqual(other, text),
                value.origin() + ": another option sets " + key + "; leave one out");
            origins.put(key, value.origin());
          });
    }
    try {
      return single.apply(given, origins);
    } catch (UserException e) {
      String message = String.valueOf(e.getMessage());
      throw message.startsWith("--") ? e
          : new UserException(SWEEP_OPTION + words(Assignment.texts(point)) + ": " + message, e.exitStatus());
    }
  }

  private ExperimentPlan merged(Map<SortedMap<String, String>, ExperimentPlan> plans) {
    List<PlannedCell> cells = new ArrayList<>();
    Map<SortedMap<String, String>, SortedMap<String, String>> reasons = new HashMap<>();
    Map<String, List<String>> pointsByNotice = new LinkedHashMap<>();
    plans.forEach((label, plan) -> {
      plan.cells().forEach(cell -> cells.add(cell.relabelled(own -> joined(own, label))));
      plan.reasons().forEach((point, why) -> reasons.put(joined(point, label), why));
      plan.notices().forEach(each -> pointsByNotice.computeIfAbsent(each, _ -> new ArrayList<>()).add(words(label)));
    });
    UserException.require(cells.size() <= Planner.MAX_CELLS,
        SWEEP_OPTION + "makes more than " + Planner.MAX_CELLS + " cells; shorten it, or lower the repeats");
    UserException.require(cells.stream().noneMatch(PlannedCell::isVariant),
        SWEEP_OPTION + "and --what-if each vary the designs; leave one out");
    List<SortedMap<String, String>> ownPoints = cells.stream().map(this::ownPoint).distinct().toList();
    cells.sort(Comparator.comparingInt(PlannedCell::repeat)
        .thenComparingInt(cell -> ownPoints.indexOf(ownPoint(cell))));
    ExperimentPlan first = plans.values().iterator().next();
    List<String> designs = plans.values().stream().flatMap(plan -> plan.designs().stream()).distinct().toList();
    Stream<String> notices = pointsByNotice.entrySet().stream().map(each ->
        (each.getValue().size() >= plans.size() ? "" : "at " + String.join(", ", each.getValue()) + ", ")
            + each.getKey());
    Optional<String> sizeNotice = DataSize.sweepNotice(
        plans.values().stream().map(plan -> WorkloadSettings.workload(plan.base())).toList(), sweeps.keySet());
    Map<String, String> recorded = new TreeMap<>(Map.of(SweptKeys.OF_COMMAND, String.join(",", sweeps.keySet())));
    for (String key : List.of(JvmMemory.HEAP, JvmMemory.DIRECT)) {
      long largestMib = plans.values().stream().mapToLong(plan -> plan.base().longOf(key)).max().orElseThrow();
      recorded.put(key, Long.toString(largestMib));
    }
    ExperimentFile whole = withSweeps(first.experiment());
    return new ExperimentPlan(whole, first.base().with(recorded), designs, first.phases(), List.copyOf(cells),
        Stream.of(notices, idleNotices(whole, cells), sizeNotice.stream()).flatMap(each -> each).distinct().toList(),
        reasons);
  }

  private ExperimentFile withSweeps(ExperimentFile file) {
    SortedMap<String, List<Assignment>> all = new TreeMap<>(file.sweep());
    all.putAll(sweeps);
    return file.withSweep(all);
  }

  /// The label of a cell without these sweeps.
  private SortedMap<String, String> ownPoint(PlannedCell cell) {
    SortedMap<String, String> label = new TreeMap<>(cell.sweep());
    label.keySet().removeAll(sweeps.keySet());
    return label;
  }

  private Stream<String> idleNotices(ExperimentFile whole, List<PlannedCell> cells) {
    return Engines.withNamed(installed, cells.getFirst().configuration().texts()).stream()
        .flatMap(design -> EqualTerms.idleNotices(whole, design, cells.stream()
            .filter(cell -> cell.repeat() == 1 && cell.design().equals(design.name()) && !cell.script().agesForOthers())
            .collect(Collectors.toMap(PlannedCell::sweep, PlannedCell::configuration))));
  }

  private static SortedMap<String, String> joined(SortedMap<String, String> own, SortedMap<String, String> swept) {
    SortedMap<String, String> label = new TreeMap<>(own);
    label.putAll(swept);
    return label;
  }

  private static String words(SortedMap<String, String> label) {
    return label.entrySet().stream().map(Objects::toString).collect(Collectors.joining(" "));
  }
}
