package org.rumbench.harness.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The names and prefixes of keys that every layer knows.
public final class KeyNames {
  /// Prefix of properties passed to the YCSB workload.
  public static final String YCSB_PREFIX = "workload.ycsb.";
  /// Prefix of engine options.
  public static final String ENGINE_PREFIX = "engine.";
  /// Prefix of an option of every design that has it.
  public static final String SHARED_PREFIX = ENGINE_PREFIX + "*.";
  /// The setting that chooses the target.
  public static final String TARGET = "target";
  /// The setting of the requests at once in every closed loop.
  public static final String THREADS = "threads";
  /// The setting that selects some of an experiment's named points.
  public static final String POINTS = "points";

  private KeyNames() {}

  /// The key as runs record it: properties of a workload have names in lower case.
  public static String keyOf(String key) {
    return key.startsWith(YCSB_PREFIX) ? key.toLowerCase(Locale.ROOT) : key;
  }

  /// Whether a key is no option of another design.
  public static boolean concerns(String key, String design) {
    return !key.startsWith(ENGINE_PREFIX) || key.startsWith(ENGINE_PREFIX + design + ".");
  }

  /// The key that sets an engine option for every design; any other key itself.
  public static String sharedKeyOf(String key) {
    return key.startsWith(ENGINE_PREFIX)
        ? SHARED_PREFIX + key.substring(key.indexOf('.', ENGINE_PREFIX.length()) + 1)
        : key;
  }

  /// The names in the value of `engines` or [#POINTS].
  public static List<String> listed(String text) {
    return text.isBlank() ? List.of() : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
  }
}
