package org.rumbench.harness.plan.check;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentPoint;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.result.Goal;

/// Checks that baselines and goals refer to designs, points and phases of the experiment.
public final class Comparisons {
  private Comparisons() {}

  public static void check(ExperimentFile experiment, List<String> designs, List<PlannedPoint> swept) {
    List<String> known = Stream.concat(experiment.designs().stream(), designs.stream()).distinct().toList();
    List<String> points = experiment.sweep().size() == 1
        ? swept.stream().flatMap(point -> point.label().values().stream()).toList()
        : experiment.points().stream().map(ExperimentPoint::name).toList();
    experiment.against().forEach((design, baseline) -> {
      require(experiment.where("against." + design), "design", design, known);
      require(experiment.where("against." + design), "design", baseline, known);
    });
    for (int i = 0; i < experiment.goals().size(); i++) {
      Goal goal = experiment.goals().get(i);
      checkGoal(experiment, goal, known, points, experiment.where("goals[" + i + "]") + ": goal " + goal.name());
    }
  }

  private static void checkGoal(
      ExperimentFile experiment, Goal goal, List<String> known, List<String> points, String where) {
    require(where, "point", goal.point(), points);
    require(where, "point", goal.againstPoint(), points);
    require(where, "phase", goal.phase(), experiment.phases().stream().map(PhasePlan::name).toList());
    String other = goal.againstDesign();
    require(where, "design", other, known);
    boolean needsBaseline = goal.isRatio() && goal.againstPoint() == null;
    String advice = "; add againstDesign, or 'of: value'";
    if (goal.designs() == null && needsBaseline && designsOf(experiment, goal.point(), known).stream()
        .allMatch(design -> other == null ? !experiment.against().containsKey(design) : other.equals(design))) {
      throw new UserException(where + " bounds a ratio, but no design has a baseline" + advice);
    }
    for (String design : goal.designs() == null ? List.<String>of() : goal.designs()) {
      require(where, "design", design, known);
      if (needsBaseline && other == null && !experiment.against().containsKey(design)) {
        throw new UserException(where + " bounds a ratio, but " + design + " has no baseline" + advice);
      }
    }
  }

  public static void require(String where, String noun, @Nullable String name, List<String> known) {
    if (name != null && !known.contains(name)) {
      throw new UserException(
          where + ": no " + noun + " " + name + "; known: " + (known.isEmpty() ? "none" : String.join(", ", known)));
    }
  }

  private static List<String> designsOf(ExperimentFile experiment, @Nullable String point, List<String> known) {
    return experiment.points().stream()
        .filter(each -> each.name().equals(point) && !each.designs().isEmpty())
        .findFirst().map(ExperimentPoint::designs).orElse(known);
  }
}
