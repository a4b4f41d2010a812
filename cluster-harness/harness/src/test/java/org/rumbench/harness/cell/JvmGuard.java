package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Keeps JVMs for cells and nodes out of the default tier. Before each test, it tells the [TestCellLauncher]
/// whether the test may start them. JUnit finds it as a service.
public final class JvmGuard implements BeforeAllCallback, BeforeEachCallback {
  /// The tag of a test whose cells need separate JVMs: for signals, the profiler, kernel counters or native code.
  public static final String FORKS = "forks";

  /// Their tests are not in the default tier.
  private static final Set<String> SLOW_TAGS = Set.of("deep", "nightly", "server");

  @Override
  public void beforeAll(ExtensionContext context) {
    configure(context, context.getRequiredTestClass().getSimpleName());
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    configure(context,
        context.getRequiredTestClass().getSimpleName() + "." + context.getRequiredTestMethod().getName());
  }

  private static void configure(ExtensionContext context, String test) {
    boolean isAllowed = context.getTags().stream().anyMatch(SLOW_TAGS::contains);
    boolean isForking = context.getTags().contains(FORKS);
    assertThat(isForking && !isAllowed).as("%s starts JVMs; tag it deep, or run its cells in this JVM", test).isFalse();
    TestCellLauncher.configure(isForking, isAllowed);
  }
}
