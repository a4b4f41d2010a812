package org.rumbench.harness.targets;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.system.Failures;

/// The thread on which the faults of a real cluster begin and end. It keeps and reports the failure of a task.
public final class FaultTimer implements AutoCloseable {
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("faults").factory());
  private volatile @Nullable RuntimeException failure;

  /// Runs `task` after a delay; `what` names it if it fails.
  public void schedule(long delayNanos, String what, Runnable task) {
    ScheduledFuture<?> _ = thread.schedule(() -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        RuntimeException named = new IllegalStateException("fault '" + what + "' could not be injected: " + e, e);
        fail(named);
        // Closing interrupts the task.
        if (!thread.isShutdown()) {
          Failures.report(named);
        }
      }
    }, delayNanos, TimeUnit.NANOSECONDS);
  }

  void fail(RuntimeException cause) {
    failure = cause;
  }

  /// Throws the latest failure, if there was one.
  public void throwIfFailed() {
    RuntimeException cause = failure;
    if (cause != null) {
      throw cause;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
