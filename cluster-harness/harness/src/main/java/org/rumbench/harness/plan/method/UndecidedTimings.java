package org.rumbench.harness.plan.method;

import java.util.List;
import java.util.Map;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.workload.TraceSettings;

/// Saves a what-if the time of phases whose timings it could not decide.
public final class UndecidedTimings {
  public static final Key<Boolean> SKIP = Key.bool("skipUndecidedTimings", false,
      "with --what-if and fewer than five repeats, cut each phase to a second and show no timings, unless the command "
          + "line sets a phase, turns, storage or device").perRun("move it to settings").with(Key.Trait.SWITCH);

  private static final int DECIDING_REPEATS = 5;
  private static final String TOKEN_RATE = "200";

  private UndecidedTimings() {}

  public static boolean areSkipped(Configuration base) {
    return SKIP.in(base) && MethodKeys.WHAT_IF.in(base) && base.intOf("run.repeats") < DECIDING_REPEATS;
  }

  /// Shortens the phases, unless the command line asks for timings. A trace is replayed whole.
  public static void derive(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    if (!areSkipped(settings)) {
      return;
    }
    if (point.setFrom(Layer.COMMAND_LINE).keySet().stream().anyMatch(key -> asksForTimings(phases, key))) {
      point.replace(Rule.UNTIMED, Map.of(SKIP.name(), "false"));
      return;
    }
    for (PhasePlan phase : TraceSettings.isOn(settings) ? List.<PhasePlan>of() : phases) {
      point.replace(Rule.UNTIMED, Map.of(phase.name() + ".seconds", "1"));
      if (!phase.isClosed(settings)) {
        point.replace(Rule.UNTIMED, Map.of(phase.name() + ".rate", TOKEN_RATE, phase.name() + CommonRate.SHARE, "0"));
      }
    }
  }

  private static boolean asksForTimings(List<PhasePlan> phases, String key) {
    return key.matches("turns|storage|device")
        || (!key.equals("run.repeats") && phases.stream().anyMatch(phase -> key.startsWith(phase.name() + ".")));
  }
}
