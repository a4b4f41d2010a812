package org.rumbench.tiers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// With `-DtestTimes.record=true`, writes the time of each class that ran whole to a file in [#DIRECTORY].
public final class TimeRecorder implements TestExecutionListener {
  static final Path DIRECTORY = Path.of("target", "test-times");

  private final TierFilter filter;
  private final Map<TestIdentifier, Long> startNanos = new HashMap<>();
  /// Of the current class; a JVM runs one at a time.
  private final Map<TestKind, Double> secondsByKind = new EnumMap<>(TestKind.class);

  public TimeRecorder() throws IOException {
    filter = new TierFilter();
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    double seconds = (System.nanoTime() - Objects.requireNonNull(startNanos.remove(test))) / 1e9;
    TestSource source = test.getSource().orElse(null);
    if (source instanceof MethodSource && test.isTest()) {
      secondsByKind.merge(TestKind.of(source, test.getTags()), seconds, Double::sum);
    } else if (source instanceof ClassSource type) {
      double setUpSeconds = seconds - secondsByKind.values().stream().mapToDouble(Double::doubleValue).sum();
      secondsByKind.merge(TestKind.of(source, test.getTags()), setUpSeconds, Double::sum);
      if (Boolean.getBoolean("testTimes.record") && filter.includesWhole(type.getClassName())) {
        write(new ClassTime(type.getClassName(), seconds,
            secondsByKind.getOrDefault(TestKind.UNTAGGED, 0.0), secondsByKind.getOrDefault(TestKind.DEEP, 0.0)));
      }
      secondsByKind.clear();
    }
  }

  private static void write(ClassTime time) {
    try {
      Files.writeString(Files.createDirectories(DIRECTORY).resolve(time.name()), time.line() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
