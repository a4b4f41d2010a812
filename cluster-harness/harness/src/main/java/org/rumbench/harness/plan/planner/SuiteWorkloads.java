package org.rumbench.harness.plan.planner;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentPoint;
import org.rumbench.harness.plan.experiment.ExperimentReader;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.AgedStore;

/// Gives a suite the workloads of the command line in place of its own. A suite has a point for each workload, and an
/// answer with distinct rows. A point that only loads stays, and gets the records of the first workload.
///
/// @param experiment the experiment with those points; any other experiment as it is
/// @param given      the `--set` arguments that remain
/// @param paths      the path of each workload, by the name under which the run records it
record SuiteWorkloads(ExperimentFile experiment, Map<String, String> given, Map<String, String> paths) {
  private static final String OPTION = "--" + RunOption.WORKLOAD.word();
  private static final String SWEEP = CommandSweep.keyOf(RunOption.WORKLOAD.word());
  /// The point of a mix that the options give whole.
  private static final String MIX = "mix";

  /// `files` gives the properties of the workload at a path.
  static SuiteWorkloads of(
      ExperimentFile experiment, Map<String, String> given, Function<String, Map<String, String>> files) {
    Map<String, String> rest = new TreeMap<>(given);
    Optional<String> listed = Optional.ofNullable(rest.remove(SWEEP));
    Optional<String> single = Optional.ofNullable(rest.remove(WorkloadSettings.SPEC));
    List<String> specs = listed.map(KeyNames::listed).or(() -> single.map(List::of)).orElse(List.of());
    boolean hasMix = givesWholeMix(given);
    if (!isSuite(experiment) || (specs.isEmpty() && !hasMix)) {
      return new SuiteWorkloads(experiment, given, Map.of());
    }
    UserException.require(listed.isEmpty() || single.isEmpty(),
        OPTION + " and --sweep workload both name the workloads; leave one out");
    UserException.require(!hasMix || specs.size() < 2,
        "--reads gives all workloads the same operations; name one with " + OPTION + ", or leave --reads out");
    List<ExperimentPoint> own = ExperimentReader.read(experiment.document(), _ -> {}).points();
    Map<String, String> paths = new HashMap<>();
    specs.stream().map(SuiteWorkloads::checked).forEach(path -> paths.put(RunInputs.nameOf(path), path));
    // The point of a mix does not stand for its workload, so the command line may change that.
    String ofMix = paths.keySet().stream().findFirst().orElse(specOf(own.getFirst()));
    Stream<ExperimentPoint> points = hasMix
        ? Stream.of(point(MIX, assignment(ofMix, Layer.SETTINGS), experiment))
        : specs.stream().map(spec -> pointOf(RunInputs.nameOf(checked(spec)), own, experiment));
    List<ExperimentPoint> chosen =
        points.map(point -> asChosen(point, files.apply(paths.getOrDefault(specOf(point), specOf(point))))).toList();
    List<String> names = chosen.stream().map(ExperimentPoint::name).toList();
    names.forEach(name -> UserException.require(Collections.frequency(names, name) == 1,
        OPTION + ": two workloads are named " + name + "; leave one out, or rename its file"));
    for (String name : KeyNames.listed(given.getOrDefault(KeyNames.POINTS, ""))) {
      UserException.require(
          own.stream().noneMatch(point -> point.name().equalsIgnoreCase(name) && isReplaced(point, chosen)),
          "--set " + KeyNames.POINTS + ": " + name + " is not among the workloads of " + OPTION + "; leave one out");
    }
    String subject = hasMix ? "this mix of operations" : Names.list(titles(chosen, experiment));
    String question = "What does each design cost under " + subject + "?";
    return new SuiteWorkloads(experiment.withPoints(replaced(own, chosen), question), rest, paths);
  }

  /// Whether the command line has named the workload of a point.
  static boolean isChosen(PlannedPoint point) {
    return point.assignments().stream().anyMatch(each -> each.origin().equals(OPTION));
  }

  /// A point with the origin that [#isChosen] finds, and with the kind of update that its `file` asks for.
  private static ExperimentPoint asChosen(ExperimentPoint point, Map<String, String> file) {
    Stream<Assignment> own = point.assignments().stream()
        .map(each -> each.key().equals(WorkloadSettings.SPEC) ? assignment(each.text(), each.layer()) : each);
    Optional<Assignment> update = WorkloadSettings.updateModeOfFile(file)
        .map(mode -> new Assignment(WorkloadSettings.UPDATE, mode, Layer.POINT, OPTION));
    return point.with(Stream.concat(own, update.stream()).toList(), point.maxRepeats());
  }

  private static boolean isSuite(ExperimentFile experiment) {
    return experiment.hasDistinctRows() && !experiment.points().isEmpty()
        && experiment.points().stream().allMatch(point -> point.settings().containsKey(WorkloadSettings.SPEC));
  }

  /// Whether the arguments leave nothing of a workload's own mix, and choose no other points in its place.
  private static boolean givesWholeMix(Map<String, String> given) {
    double shares = given.entrySet().stream()
        .filter(each -> WorkloadSettings.operationOf(KeyNames.keyOf(each.getKey())).isPresent())
        .map(Map.Entry::getValue).filter(text -> text.matches("[0-9]*\\.?[0-9]+"))
        .mapToDouble(Double::parseDouble).sum();
    boolean isSwept = given.containsKey(CommandSweep.keyOf(RunOption.READS.word()));
    boolean allowsMix = KeyNames.listed(given.getOrDefault(KeyNames.POINTS, MIX)).contains(MIX);
    return (isSwept || Math.abs(shares - 1) < 1e-9) && allowsMix;
  }

  private static String checked(String workload) {
    UserException.require(!workload.isEmpty(), OPTION + ": a name is missing between the commas");
    String spec = RunOption.WORKLOAD.settings(workload).get(WorkloadSettings.SPEC);
    if (spec == null) {
      throw new UserException(OPTION + ": " + workload + " is a trace, which has its own records; replay it with "
          + "./rumbench run " + OPTION + " " + ShellWords.quoted(workload));
    }
    return spec;
  }

  /// The suite's own point for a workload, or else a new one with the name of its file.
  private static ExperimentPoint pointOf(String spec, List<ExperimentPoint> own, ExperimentFile experiment) {
    return own.stream().filter(point -> !onlyLoads(point) && point.runs(List.of()) && specOf(point).equals(spec))
        .findFirst().orElseGet(() -> point(nameOf(spec, own), assignment(spec, Layer.POINT), experiment));
  }

  private static String nameOf(String spec, List<ExperimentPoint> own) {
    String name = spec.replaceFirst(".*/", "").replaceFirst("(?<=.)\\.[^.]*$", "").toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    boolean isTaken =
        name.startsWith(AgedStore.AGEING_POINT) || own.stream().anyMatch(each -> each.name().equals(name));
    return name.isEmpty() ? "file" : isTaken ? "file-" + name : name;
  }

  private static ExperimentPoint point(String name, Assignment spec, ExperimentFile experiment) {
    List<String> phases = experiment.phases().stream().map(PhasePlan::name).toList();
    return new ExperimentPoint(name, List.of(), phases, List.of(spec), Integer.MAX_VALUE, false, "");
  }

  private static Assignment assignment(String spec, Layer layer) {
    return new Assignment(WorkloadSettings.SPEC, spec, layer, OPTION);
  }

  /// The suite's other workloads stay as points that do not run, so that goals may still name them.
  private static List<ExperimentPoint> replaced(List<ExperimentPoint> own, List<ExperimentPoint> chosen) {
    Predicate<Assignment> isSpec = each -> each.key().equals(WorkloadSettings.SPEC);
    List<Assignment> first = chosen.getFirst().assignments().stream().filter(isSpec).toList();
    Stream<ExperimentPoint> loads = own.stream().filter(SuiteWorkloads::onlyLoads).map(load -> {
      Stream<Assignment> rest = load.assignments().stream().filter(isSpec.negate());
      return load.with(Stream.concat(rest, first.stream()).toList(), load.maxRepeats());
    });
    Stream<ExperimentPoint> others =
        own.stream().filter(point -> isReplaced(point, chosen)).map(point -> point.with(point.assignments(), 0));
    return Stream.of(loads, chosen.stream(), others).flatMap(each -> each).toList();
  }

  private static boolean isReplaced(ExperimentPoint point, List<ExperimentPoint> chosen) {
    return !onlyLoads(point) && chosen.stream().noneMatch(each -> each.name().equals(point.name()));
  }

  private static List<String> titles(List<ExperimentPoint> points, ExperimentFile experiment) {
    return points.stream().map(point -> experiment.labels().getOrDefault(point.name(), point.name())).toList();
  }

  private static boolean onlyLoads(ExperimentPoint point) {
    return point.phases().isEmpty();
  }

  private static String specOf(ExperimentPoint point) {
    return point.settings().getOrDefault(WorkloadSettings.SPEC, "");
  }
}
