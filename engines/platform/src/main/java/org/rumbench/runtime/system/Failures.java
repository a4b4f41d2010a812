package org.rumbench.runtime.system;

/// Where failures go that have no caller: to the thread's uncaught exception handler, without ending the thread.
public final class Failures {
  private Failures() {}

  /// Runs `task`, and reports what it throws.
  public static void reportFrom(Runnable task) {
    try {
      task.run();
    } catch (Throwable failure) {
      report(failure);
    }
  }

  /// Reports a failure of the calling thread.
  public static void report(Throwable failure) {
    Thread thread = Thread.currentThread();
    thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
  }
}
