package org.rumbench.harness.plan.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Goal;
import org.rumbench.workload.WorkloadSpec;

/// Refuses a plan in which the command line makes the label of a named point false.
///
/// A label is free text. It is false if it names a value that does not run, or if another point runs the same. Any
/// other value of a point may be replaced, with a notice ([KeyEffects]).
public final class LabelChecks {
  private static final String SIZE_UNIT = " ?([kmgt]i?)?b\\b";
  private static final Pattern SIZE = Pattern.compile("(?i)(?<![\\w.])\\d{1,9}(\\.\\d+)?" + SIZE_UNIT);
  private static final List<String> DIGITS =
      List.of("zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine");
  /// Labels round sizes, and may count a key with its value.
  private static final double SIZE_TOLERANCE = 0.05;

  /// A value of the experiment, and the argument that replaces it.
  private record Replacement(Assignment value, Assignment given) {
    UserException refusal(String reason) {
      return new UserException(given.origin() + ": it would replace " + value.key() + ", but " + reason
          + "; leave it out, or change the points in a copy of the experiment");
    }
  }

  private LabelChecks() {}

  public static void check(ExperimentFile experiment, List<PlannedPoint> points) {
    Map<String, String> labels = experiment.labels();
    Map<List<Object>, List<PlannedPoint>> byEffect = new HashMap<>();
    for (PlannedPoint point : points) {
      String name = point.label().get(Goal.POINT);
      if (name != null && !point.designs().isEmpty()) {
        checkWords(experiment, name, labels.getOrDefault(name, name), point);
        List<PlannedPoint> equal =
            byEffect.computeIfAbsent(List.of(point.configuration().texts(), point.phases()), _ -> new ArrayList<>());
        equal.forEach(other -> checkEqual(other, point));
        equal.add(point);
      }
    }
  }

  private static void checkWords(ExperimentFile experiment, String name, String label, PlannedPoint point) {
    for (Replacement replacement : replacements(point)) {
      Assignment value = replacement.value();
      boolean isOwn = value.layer() == Layer.POINT;
      boolean isNamed = value.key().equals(WorkloadSettings.SPEC)
          ? (isOwn && !KeyEffects.isMix(replacement.given())) || hasWord(label, "YCSB " + value.text())
          : hasSize(label, value, point) || (isOwn && (hasWord(label, value.text()) || hasWord(name, value.text())));
      if (isNamed) {
        Assignment given = replacement.given();
        String hint = experiment.points().stream()
            .filter(each -> given.text().equalsIgnoreCase(each.settings().get(given.key())))
            .min(Comparator.comparing(each -> each.phases().isEmpty()))
            .map(each -> " (--set points=" + each.name() + " selects yours)").orElse("");
        boolean isOtherWorkload = isOwn && value.key().equals(WorkloadSettings.SPEC) && !KeyEffects.isMix(given);
        if (isOtherWorkload && point.configuration().target().hasVirtualTime()) {
          throw new UserException(given.origin() + ": the points of this experiment are its own workloads" + hint
              + "; to simulate others, give that option to ./rumbench run " + simulation(point));
        }
        throw replacement.refusal("the point '" + label + "' stands for that value" + hint);
      }
    }
  }

  /// The options that give another experiment the simulated hardware of a point.
  private static String simulation(PlannedPoint point) {
    return fileTexts(point).entrySet().stream().filter(each -> each.getKey().matches("(device|cpu|link)(\\..*)?"))
        .map(each -> " --set " + ShellWords.quoted(each.getKey() + "=" + each.getValue()))
        .collect(Collectors.joining("", "--set target=simulated", ""));
  }

  /// Points that the file itself makes equal are meant to be, as a control.
  private static void checkEqual(PlannedPoint first, PlannedPoint second) {
    if (Collections.disjoint(first.designs(), second.designs())) {
      return;
    }
    for (PlannedPoint point : List.of(first, second)) {
      PlannedPoint other = point.equals(first) ? second : first;
      for (Replacement replacement : replacements(point)) {
        Assignment value = replacement.value();
        if (value.layer() == Layer.POINT && !value.text().equals(fileTexts(other).get(value.key()))) {
          throw replacement.refusal("the points " + first.label().get(Goal.POINT) + " and "
              + second.label().get(Goal.POINT) + " would then run the same");
        }
      }
    }
  }

  private static Map<String, String> fileTexts(PlannedPoint point) {
    return Assignment.texts(point.assignments().stream().filter(each -> each.layer() != Layer.COMMAND_LINE).toList());
  }

  private static List<Replacement> replacements(PlannedPoint point) {
    return point.assignments().stream().filter(given -> given.layer() == Layer.COMMAND_LINE)
        .flatMap(given -> point.assignments().stream()
            .filter(value -> value.layer() != Layer.COMMAND_LINE && KeyEffects.replaces(given, value))
            .map(value -> new Replacement(value, given)))
        .toList();
  }

  /// A number may be spelled out or have letters after it, as in `3dc`, but no unit of size.
  private static boolean hasWord(String text, String word) {
    String spelled = word.matches("\\d") ? "|" + DIGITS.get(Integer.parseInt(word)) + "\\b" : "";
    String end = word.matches("[\\d.]+") ? "(?![\\d.]|" + SIZE_UNIT + ")" : "(?![\\w.])";
    String regex = "(?i)(?<![\\w.])(" + Pattern.quote(word) + end + spelled + ")";
    return Pattern.compile(regex).matcher(text).find();
  }

  private static boolean hasSize(String text, Assignment value, PlannedPoint point) {
    double bytes = bytesOf(value, point.workload());
    return SIZE.matcher(text).results()
        .anyMatch(size -> Math.abs(bytes / Units.parse(size.group(), "B") - 1) < SIZE_TOLERANCE);
  }

  /// NaN if the value is no size.
  private static double bytesOf(Assignment value, WorkloadSpec workload) {
    if (value.key().equals(WorkloadSettings.RECORDS)) {
      return Double.parseDouble(value.text()) * (double) workload.meanRecordBytes();
    }
    return Units.ofSetting(value.key()).filter(Set.of("B", "KiB", "MiB")::contains)
        .filter(_ -> value.text().matches("(?i)\\d+[kmg]?"))
        .map(unit -> Units.parse(value.text().matches("\\d+") ? value.text() + unit : value.text(), "B"))
        .orElse(Double.NaN);
  }
}
