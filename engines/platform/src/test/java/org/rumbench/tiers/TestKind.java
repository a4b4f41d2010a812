package org.rumbench.tiers;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.rumbench.runtime.Rotation;

/// How the time of its class affects a test.
enum TestKind {
  /// In the default tier, unless these tests of its class are slow together. Never rotates.
  UNTAGGED,
  /// Rotates if the deep tests of its class are slow together.
  DEEP,
  /// Stays in the tier of its tags and never rotates, whatever it takes.
  PINNED,
  /// Chooses its cases for each quarter through [Rotation].
  SELF_ROTATING;

  /// Patterns for the names of classes, without `Test`.
  static final List<String> PINNED_NAMES = List.of(
      "LeveledContract", "SizeTieredContract", "BitcaskContract", "WisckeyContract",
      "Chaos", "Scenario", "FixedScenarios", "RegressionSchedule",
      "\\w*Golden\\w*", "KeptStore", "ViewFile", "HintFormat", "CorruptRanges", "NodeFile", "RunInputs", "Trace",
      "\\w+Lincheck", "\\w+Api", "PinnedPlans", "StoredDurations", "HouseRules", "Tiers",
      "QuickstartTurns", "ReportInBrowser", "PublishedResults", "PublishedRun");
  private static final Pattern PINNED_CLASSES = Pattern.compile(".*\\.(" + String.join("|", PINNED_NAMES) + ")Test");
  private static final String GOLDEN_CONTRACT = "everyStoreOfEarlierBuildsOpens";

  static TestKind of(TestSource source, Set<TestTag> tags) {
    if (tags.contains(TestTag.create(Rotation.TAG))) {
      return SELF_ROTATING;
    }
    if (tags.contains(TestTag.create("optimised"))
        || classOf(source).filter(PINNED_CLASSES.asMatchPredicate()).isPresent()
        || (source instanceof MethodSource method && method.getMethodName().equals(GOLDEN_CONTRACT))) {
      return PINNED;
    }
    return tags.contains(TestTag.create("deep")) || tags.contains(TestTag.create("server")) ? DEEP : UNTAGGED;
  }

  /// The class that runs a test, which need not declare it.
  static Optional<String> classOf(TestSource source) {
    return switch (source) {
      case MethodSource method -> Optional.of(method.getClassName());
      case ClassSource type -> Optional.of(type.getClassName());
      default -> Optional.empty();
    };
  }
}
