package org.rumbench.harness.plan;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// One value that an experiment file or `--set` gives to a key.
///
/// @param key    a setting, or an alias of the experiment
/// @param text   its value
/// @param layer  its precedence
/// @param origin file and line, or the `--set` argument, for messages
public record Assignment(String key, String text, Layer layer, String origin) {
  /// Starts the origin of a value that the command line sweeps.
  public static final String SWEEP_OPTION = "--sweep ";

  /// Where a value comes from, from the lowest precedence to the highest.
  public enum Layer {
    /// A field of a phase.
    PHASE,
    /// The experiment's `settings`.
    SETTINGS,
    /// The experiment's fields `repeats` and `faults`.
    FIELD,
    /// The `settings` of a named point.
    POINT,
    /// One value of a sweep.
    SWEEP,
    /// `--set`.
    COMMAND_LINE
  }

  /// Whether it distinguishes one point from the others.
  public boolean isVaried() {
    return layer == Layer.POINT || layer == Layer.SWEEP;
  }

  public Assignment with(String newKey, String newText) {
    return new Assignment(newKey, newText, layer, origin);
  }

  /// Key to value; the last assignment of a key wins.
  public static SortedMap<String, String> texts(List<Assignment> assignments) {
    SortedMap<String, String> texts = new TreeMap<>();
    assignments.forEach(each -> texts.put(each.key, each.text));
    return texts;
  }
}
