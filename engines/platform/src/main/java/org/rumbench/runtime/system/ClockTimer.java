package org.rumbench.runtime.system;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Timer;

/// A timer by the [ProcessClock]. An executor's timers follow the machine's clock and so fire early after a stop; this
/// one then waits for the rest. Any thread.
final class ClockTimer implements Timer, Runnable {
  /// So that a timer that is nearly due does not spin while the clock is stopped.
  private static final long MIN_RETRY_NANOS = 100_000;

  private final ScheduledExecutorService executor;
  private final long dueNanos;
  private final Runnable task;
  private volatile boolean isCancelled;
  private volatile @Nullable Future<?> future;

  private ClockTimer(ScheduledExecutorService executor, long dueNanos, Runnable task) {
    this.executor = executor;
    this.dueNanos = dueNanos;
    this.task = task;
  }

  /// Runs `task` on `executor` after a delay, and reports what it throws.
  static Timer start(ScheduledExecutorService executor, long delayNanos, Runnable task) {
    ClockTimer timer = new ClockTimer(executor, ProcessClock.nanos() + delayNanos, task);
    timer.arm(delayNanos);
    return timer;
  }

  private void arm(long delayNanos) {
    future = executor.schedule(this, ProcessClock.toMachineNanos(delayNanos), TimeUnit.NANOSECONDS);
  }

  @Override
  public void run() {
    if (isCancelled) {
      return;
    }
    long leftNanos = dueNanos - ProcessClock.nanos();
    if (leftNanos > 0) {
      arm(Math.max(leftNanos, MIN_RETRY_NANOS));
    } else {
      Failures.reportFrom(task);
    }
  }

  @Override
  public void cancel() {
    isCancelled = true;
    Future<?> armed = future;
    if (armed != null) {
      armed.cancel(false);
    }
  }
}
