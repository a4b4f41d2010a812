package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Keeps the default tier fast by a count instead of a time: one of its tests fails if it starts a JVM, unless it is in
/// [#ALLOWED]. It also tells the [TestCellLauncher] whether the present test wants real processes.
///
/// JUnit finds it as a service. It lists the child processes, so it sees a JVM however that was started.
public final class JvmGuard implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  /// The tag of a test whose cells need JVMs of their own: for signals, the profiler, kernel counters or native code.
  public static final String FORKS = "forks";

  /// The tests of the default tier that may start a JVM. Keep it to three.
  static final Set<String> ALLOWED = Set.of(
      "CellAbortTest.anErrorOnAReaderThreadFailsACellProcess",
      "TypedInputTest.anArgumentThatTheJvmHasNotDecodedIsRefused");

  /// Their tests are not in the default tier.
  private static final Set<String> SLOW_TAGS = Set.of("deep", "server");

  /// Much shorter than the life of a JVM that runs a cell.
  private static final long PERIOD_MILLIS = 200;

  private final Set<ProcessHandle> started = ConcurrentHashMap.newKeySet();
  private final Set<ProcessHandle> known = ConcurrentHashMap.newKeySet();
  private Set<ProcessHandle> latest = Set.of();

  /// Starts to list the children, until the JVM ends.
  public JvmGuard() {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("jvm-guard").factory());
    var _ = thread.scheduleWithFixedDelay(this::look, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  /// A JVM counts when it is seen twice, because any child is a copy of this JVM until it has executed its program.
  private synchronized void look() {
    Set<ProcessHandle> now = jvms();
    now.stream().filter(latest::contains).filter(known::add).forEach(started::add);
    latest = now;
  }

  private static Set<ProcessHandle> jvms() {
    return ProcessHandle.current().descendants()
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .collect(Collectors.toSet());
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    TestCellLauncher.setForking(context.getTags().contains(FORKS));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    TestCellLauncher.setForking(context.getTags().contains(FORKS));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    check(context, context.getRequiredTestClass().getSimpleName() + "." + context.getRequiredTestMethod().getName());
  }

  @Override
  public void afterAll(ExtensionContext context) {
    check(context, context.getRequiredTestClass().getSimpleName());
  }

  private synchronized void check(ExtensionContext context, String test) {
    boolean isAllowed = context.getTags().stream().anyMatch(SLOW_TAGS::contains) || ALLOWED.contains(test);
    if (isAllowed) {
      // So that the next test is not blamed for a JVM that outlives this one.
      known.addAll(jvms());
    }
    Set<Long> pids = started.stream().map(ProcessHandle::pid).collect(Collectors.toSet());
    started.clear();
    if (!isAllowed) {
      assertThat(pids).as("JVMs that %s started; tag it deep, or run its cells in this JVM", test).isEmpty();
    }
  }
}
