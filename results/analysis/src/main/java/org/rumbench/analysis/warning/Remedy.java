package org.rumbench.analysis.warning;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What would lift a warning or decide a pair.
///
/// @param settings those to add to the run's command
/// @param advice   what no option does; may be empty
public record Remedy(SortedMap<String, String> settings, String advice) {
  /// Nothing helps, or the warning's own reason says what does.
  public static final Remedy NONE = advice("");
  public static final Remedy IDLE_MACHINE = advice("repeat the run on an idle machine");
  /// The same experiment on the real clock and the machine's own disk.
  public static final Remedy MEASURED = new Remedy(new TreeMap<>(Map.of("target", "embedded", "device", "none")), "");
  /// The measured experiment on tails, for one that cannot do without its model.
  public static final String MEASURED_TAILS = "latency-over-load";
  public static final Remedy OTHER_MEASURED = advice("measure your disk with ./rumbench run " + MEASURED_TAILS);
  static final String REPEATS = "run.repeats";
  /// The options of `run` for the settings that a remedy may have.
  static final Map<String, String> OPTION_NAMES =
      Map.of("run.seconds", "seconds", "run.rate", "rate", "memory.budgetMiB", "memory", "device", "device");

  /// Those of which the last value wins.
  private static final Map<String, String> OPTIONS = Map.of(REPEATS, "--repeats ", "run.seconds", "--seconds ");
  /// Orders whole numbers by their value.
  private static final Comparator<String> BY_SIZE =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  /// Copies the settings.
  public Remedy {
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  /// One setting.
  public static Remedy set(String key, Object value) {
    return new Remedy(new TreeMap<>(Map.of(key, value.toString())), "");
  }

  static Remedy advice(String words) {
    return new Remedy(new TreeMap<>(), words);
  }

  /// Several remedies as one. Of two values for a setting, it keeps the larger.
  public static Remedy merged(List<Remedy> remedies) {
    SortedMap<String, String> settings = new TreeMap<>();
    remedies.forEach(each -> each.settings.forEach(
        (key, value) -> settings.merge(key, value, (one, other) -> BY_SIZE.compare(one, other) < 0 ? other : one)));
    return new Remedy(settings, remedies.stream().map(Remedy::advice).filter(each -> !each.isEmpty()).distinct()
        .collect(Collectors.joining("; ")));
  }

  /// The settings as options of `run`, each after a space.
  String options() {
    return settings.entrySet().stream()
        .map(each -> " " + OPTIONS.getOrDefault(each.getKey(), "--set " + each.getKey() + "=") + each.getValue())
        .sorted().collect(Collectors.joining());
  }

  /// A command with these settings, and without a `--rate` or `--memory` that would contradict them.
  public String addedTo(String command) {
    String kept = command;
    for (String key : settings.keySet()) {
      if (OPTION_NAMES.containsKey(key) && !OPTIONS.containsKey(key)) {
        kept = kept.replaceFirst(" --" + OPTION_NAMES.get(key) + " ('[^']*'|\\S+)", "");
      }
    }
    return (equals(MEASURED) ? kept.replaceAll(" --set (target|device)=\\S+", "") : kept) + options();
  }

  /// In words, such as `add --seconds 40`; empty for [#NONE].
  public String text() {
    return Stream.of(advice, settings.isEmpty() ? "" : "add" + options()).filter(each -> !each.isEmpty())
        .collect(Collectors.joining("; "));
  }
}
