package org.rumbench.tiers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rumbench.runtime.Rotation;

/// The tier and the quarter of each test class, as its time decides them.
final class Tiers {
  private static final String HEADER = """
      # Seconds of each test class in .ci/run. TiersTest generates this file; see docs/internals/testing.md.
      # class\tall\tuntagged\tdeep\ttier of the untagged tests\tquarter of the deep tests
      """;

  private final SortedMap<String, ClassTime> times = new TreeMap<>();
  private final Map<String, Integer> quarters = new HashMap<>();
  private final Set<String> longClasses;

  /// What a build asks for.
  ///
  /// @param isDeep         whether it runs the deep tier
  /// @param quarter        the quarter of the rotating tests; empty for all
  /// @param isRotatingOnly whether it leaves out the tests that do not rotate
  /// @param changed        the long classes that run beside a quarter; if absent, they rotate like the others
  record Selection(boolean isDeep, OptionalInt quarter, boolean isRotatingOnly, Optional<Set<String>> changed) {
    Selection(boolean isDeep, OptionalInt quarter, boolean isRotatingOnly) {
      this(isDeep, quarter, isRotatingOnly, Optional.empty());
    }
  }

  /// Of two times of one class, the later counts. The quarters are equally long with and without the long classes.
  Tiers(List<ClassTime> measured, Set<String> longClasses) {
    this.longClasses = longClasses;
    measured.forEach(time -> times.put(time.name(), time));
    double[] seconds = new double[Rotation.QUARTERS];
    deal(name -> !longClasses.contains(name), seconds);
    deal(longClasses::contains, seconds);
  }

  /// The longest class goes first, each to the shortest quarter.
  private void deal(Predicate<String> isDealt, double[] seconds) {
    List<ClassTime> rotating = times.values().stream()
        .filter(time -> time.rotatingSeconds() > 0 && isDealt.test(time.name()))
        .sorted(Comparator.comparingDouble(ClassTime::rotatingSeconds).reversed())
        .toList();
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

  /// The classes in the list of long tests, which lies beside the list of times.
  static Set<String> readLongClasses(Path times) throws IOException {
    return Files.readAllLines(times.resolveSibling("long-tests.tsv")).stream()
        .filter(line -> !line.startsWith("#")).map(line -> line.split("\t", -1)[0]).collect(Collectors.toSet());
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
    boolean isLong = kind == TestKind.DEEP && longClasses.contains(className);
    if (isLong && selection.quarter().isPresent() && selection.changed().isPresent()) {
      return selection.changed().get().contains(className);
    }
    Integer quarter = kind == TestKind.DEEP ? quarters.get(className) : null;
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
