package org.rumbench.tiers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.rumbench.runtime.Rotation;

/// The tier and the quarter of each test class, as its time decides them.
final class Tiers {
  private static final String HEADER = """
      # Seconds of each test class in .ci/run. TiersTest generates this file; see docs/internals/testing.md.
      # class\tall\tuntagged\tdeep\ttier of the untagged tests\tquarter of the deep tier's tests
      """;

  private final SortedMap<String, ClassTime> times = new TreeMap<>();
  private final Map<String, Integer> quarters = new HashMap<>();

  /// What a build asks for.
  ///
  /// @param isDeep         whether it runs the deep tier
  /// @param quarter        the quarter of the rotating tests; empty for all
  /// @param isRotatingOnly whether it leaves out the tests that do not rotate
  record Selection(boolean isDeep, OptionalInt quarter, boolean isRotatingOnly) {}

  /// Of two times of one class, the later counts. The longest class goes first, each to the shortest quarter.
  Tiers(List<ClassTime> measured) {
    measured.forEach(time -> times.put(time.name(), time));
    List<ClassTime> rotating = times.values().stream()
        .filter(time -> time.rotatingSeconds() > 0)
        .sorted(Comparator.comparingDouble(ClassTime::rotatingSeconds).reversed())
        .toList();
    double[] seconds = new double[Rotation.QUARTERS];
    for (ClassTime time : rotating) {
      int shortest = IntStream.range(0, seconds.length).boxed()
          .min(Comparator.comparingDouble(quarter -> seconds[quarter])).orElseThrow();
      seconds[shortest] += time.rotatingSeconds();
      quarters.put(time.name(), shortest);
    }
  }

  static List<ClassTime> read(Path file) throws IOException {
    return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).map(ClassTime::parse).toList();
  }

  /// Whether a test runs, provided that the build does not exclude its tags.
  boolean includes(Selection selection, String className, TestKind kind) {
    // Surefire first scans the classes in Maven's own JVM, which has the selection but no list.
    if (times.isEmpty() || kind == TestKind.SELF_ROTATING) {
      return true;
    }
    ClassTime time = times.get(className);
    boolean isSlow = kind == TestKind.UNTAGGED && time != null && time.isSlow();
    if (isSlow && !selection.isDeep()) {
      return false;
    }
    Integer quarter = isSlow || kind == TestKind.DEEP ? quarters.get(className) : null;
    return quarter == null ? !selection.isRotatingOnly() : selection.quarter().orElse(quarter) == quarter;
  }

  /// The list as it is committed.
  String text() {
    StringBuilder text = new StringBuilder(HEADER);
    times.forEach((name, time) -> text.append(time.line())
        .append(time.isSlow() ? "\tdeep\t" : "\tdefault\t")
        .append(quarters.containsKey(name) ? quarters.get(name) : "all")
        .append('\n'));
    return text.toString();
  }
}
