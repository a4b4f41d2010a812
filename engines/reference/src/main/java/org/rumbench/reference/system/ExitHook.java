package org.rumbench.reference.system;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.system.OrderlyExit;

/// Stops an engine that is still open when the JVM ends: its native threads would otherwise run on while the libraries
/// they use are unloaded, and the process would die of a signal. A program with an [OrderlyExit] is first given time to
/// close it in its own order. Any thread.
public final class ExitHook {
  /// More than a process needs to save its data when it is asked to end.
  private static final long PATIENCE_MILLIS = 19_000;
  /// Lets a shutdown hook of any other program begin to close the engine.
  private static final long HEAD_START_MILLIS = 200;

  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable Thread thread;

  private ExitHook() {}

  /// Runs `stop` at the end of the JVM, unless [#closed] is called before or soon after the end begins.
  public static ExitHook register(Runnable stop) {
    ExitHook hook = new ExitHook();
    Thread thread = Thread.ofPlatform().name("close-outside-engine").unstarted(() -> hook.run(stop));
    try {
      Runtime.getRuntime().addShutdownHook(thread);
      hook.thread = thread;
    } catch (IllegalStateException ending) {
      // The JVM is ending already, so no hook can be registered.
    }
    return hook;
  }

  private void run(Runnable stop) {
    try {
      if (!closed.await(OrderlyExit.isPromised() ? PATIENCE_MILLIS : HEAD_START_MILLIS, TimeUnit.MILLISECONDS)) {
        stop.run();
      }
    } catch (InterruptedException e) {
      stop.run();
      Thread.currentThread().interrupt();
    }
  }

  /// Called when the engine is closed: nothing is left to do at the end, and the JVM need not wait.
  public void closed() {
    closed.countDown();
    Thread registered = thread;
    if (registered != null) {
      try {
        boolean ignored = Runtime.getRuntime().removeShutdownHook(registered);
      } catch (IllegalStateException ending) {
        // The hook is running already, and finds nothing to do.
      }
    }
  }
}
