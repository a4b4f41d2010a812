package org.rumbench.harness.plan.engines;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.Setting;

/// Moves every design along its [EngineFactory#spaceLadder]. Step 0 is a design's options as they are.
public final class SpaceLadders {
  /// The setting.
  public static final String KEY = "space.step";

  public static final Key<?> SETTING = Key.of(new Setting(KEY, Setting.Kind.LONG, "0", List.of(),
      "preset of each design's options: below 0 less disk and more writes, above 0 the reverse; a sweep "
          + "skips the presets that a design lacks"));
  public static final Key<Boolean> SWEEP_EXTERNAL = Key.bool("space.sweepExternal", true,
      "whether a sweep of " + KEY + " includes external engines; otherwise they run only at step 0");

  private SpaceLadders() {}

  /// A design's options by step.
  public static NavigableMap<Long, Map<String, String>> of(EngineFactory design) {
    List<Map<String, String>> ladder = design.spaceLadder();
    int origin = ladder.indexOf(Map.of());
    UserException.require(origin >= 0, design.name() + ": its spaceLadder() must contain the empty map, for its defaults");
    NavigableMap<Long, Map<String, String>> steps = new TreeMap<>();
    for (int i = 0; i < ladder.size(); i++) {
      steps.put((long) i - origin, ladder.get(i));
    }
    return steps;
  }

  /// A step's options as arguments of `run`.
  public static String arguments(String design, Map<String, String> options) {
    return new TreeMap<>(options).entrySet().stream()
        .map(each -> "--set " + KeyNames.ENGINE_PREFIX + design + "." + each).collect(Collectors.joining(" "));
  }

  /// The key under which a run records the [#arguments] of a step.
  public static String recordedKey(String design, String step) {
    return KEY + "." + design + "." + step;
  }

  public static Map<String, String> recorded(List<EngineFactory> designs) {
    Map<String, String> texts = new TreeMap<>();
    designs.forEach(design -> of(design).forEach((step, options) ->
        texts.put(recordedKey(design.name(), step.toString()), arguments(design.name(), options))));
    return texts;
  }

  /// Derives the options of the step, which replace any other value.
  public static void derive(PointSettings point, List<EngineFactory> designs) {
    Configuration settings = point.current();
    Map<String, String> texts = new TreeMap<>();
    for (EngineFactory design : settings.longOf(KEY) == 0 ? List.<EngineFactory>of() : designs) {
      Map<String, String> options = of(design).getOrDefault(settings.longOf(KEY), Map.of());
      options.forEach((name, text) -> texts.put(KeyNames.ENGINE_PREFIX + design.name() + "." + name, text));
    }
    point.replace(Rule.SPACE_STEP, texts);
  }

  /// Whether a design has the step of these settings. If not, and the step is not swept, it is refused.
  public static boolean hasStep(EngineFactory design, Configuration settings, boolean isSwept) {
    long step = settings.longOf(KEY);
    if (isSwept && design.isOutside() && !SWEEP_EXTERNAL.in(settings)) {
      return step == 0;
    }
    if (step == 0 || of(design).containsKey(step)) {
      return true;
    }
    UserException.require(isSwept, KEY + " is " + step + ", but the presets of " + design.name() + " are "
        + of(design).firstKey() + " to " + of(design).lastKey());
    return false;
  }
}
