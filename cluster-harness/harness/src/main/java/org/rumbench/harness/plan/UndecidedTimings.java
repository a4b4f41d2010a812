package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Saves a what-if the time of phases whose timings it could not decide.
final class UndecidedTimings {
  static final Key<Boolean> SKIP = Key.bool("skipUndecidedTimings", false,
      "with --what-if and fewer than five repeats, cut each phase to a second and show no timings, unless the command "
          + "line sets a phase, turns, storage or device").perRun("move it to settings").with(Key.Trait.SWITCH);

  private static final int DECIDING_REPEATS = 5;
  private static final String TOKEN_RATE = "200";

  private UndecidedTimings() {}

  static boolean areSkipped(Configuration base) {
    return SKIP.in(base) && Variants.SETTING.in(base) && base.intOf("run.repeats") < DECIDING_REPEATS;
  }

  /// The arguments of `--set`, with those that shorten the phases.
  static Map<String, String> arguments(ExperimentPlan plan, Map<String, String> given) {
    Map<String, String> arguments = new TreeMap<>(given);
    if (!areSkipped(plan.base())) {
      return arguments;
    }
    if (given.keySet().stream().anyMatch(key -> asksForTimings(plan, key))) {
      arguments.put(SKIP.name(), "false");
      return arguments;
    }
    for (PhasePlan phase : TraceSettings.isOn(plan.base()) ? List.<PhasePlan>of() : plan.phases()) {
      arguments.put(phase.name() + ".seconds", "1");
      if (!phase.isClosed(plan.base())) {
        arguments.put(phase.name() + ".rate", TOKEN_RATE);
        arguments.put(phase.name() + CommonRate.SHARE, "0");
      }
    }
    return arguments;
  }

  private static boolean asksForTimings(ExperimentPlan plan, String key) {
    return key.matches("turns|storage|device")
        || (!key.equals("run.repeats") && plan.phases().stream().anyMatch(phase -> key.startsWith(phase.name() + ".")));
  }
}
