package org.rumbench.tiers;

import java.util.Locale;

/// What a test class took in `.ci/run`.
///
/// @param name            the qualified name of the class
/// @param seconds         all that ran, including pinned and self-rotating tests
/// @param untaggedSeconds its [TestKind#UNTAGGED] tests
/// @param deepSeconds     its [TestKind#DEEP] tests
record ClassTime(String name, double seconds, double untaggedSeconds, double deepSeconds) {
  /// About 3 s in the default tier, which has fewer seeds and JVMs.
  private static final double MAX_DEFAULT_SECONDS = 5;
  private static final double MAX_UNROTATED_SECONDS = 15;

  /// Reads the first four columns of a line.
  static ClassTime parse(String line) {
    String[] columns = line.split("\t", -1);
    return new ClassTime(
        columns[0], Double.parseDouble(columns[1]), Double.parseDouble(columns[2]), Double.parseDouble(columns[3]));
  }

  String line() {
    return String.format(Locale.ROOT, "%s\t%.1f\t%.1f\t%.1f", name, seconds, untaggedSeconds, deepSeconds);
  }

  /// Whether its untagged tests belong to the deep tier too.
  boolean isSlow() {
    return untaggedSeconds > MAX_DEFAULT_SECONDS;
  }

  /// The time of its tests that rotate; 0 if none do.
  double rotatingSeconds() {
    return deepSeconds > MAX_UNROTATED_SECONDS ? deepSeconds : 0;
  }
}
