package org.rumbench.harness.cell;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.rumbench.harness.machine.UncaughtException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.storage.fault.KilledDiskException;

/// Aborts a cell in which a thread has an uncaught exception, or which hangs: it completes no operation and no
/// background work for [Settings#HANG_SECONDS], or does not end after an engine has stopped. Any thread.
///
/// Without it, a dead sampler would leave wrong numbers behind, and a dead reader would be waited for without end. Only
/// the first cause counts, because the later ones usually follow from it.
final class CellWatchdog implements Thread.UncaughtExceptionHandler, AutoCloseable {
  /// How long an aborted cell may take to store what it has measured, and to stop its nodes.
  private static final long GRACE_SECONDS = 3;
  /// A JVM that loads its classes on a busy machine shows no progress for several seconds.
  static final long MIN_START_SECONDS = 15;
  private static final long POLL_MILLIS = 500;
  private static final int SHOWN_FRAMES = 12;

  private final CellRun run;
  private final Thread driver;
  private final long limitSeconds;
  private final BiConsumer<String, List<String>> onAbort;
  private final Runnable kill;
  private final AtomicBoolean isAborted = new AtomicBoolean();
  /// Opens when the cell is aborted or this is closed.
  private final CountDownLatch woken = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);

  /// Watches `run`, which the thread `driver` executes. `onAbort` gets the reason in one line and a stack trace; `kill`
  /// runs if this is not closed soon after.
  CellWatchdog(
      CellRun run, Configuration settings, Thread driver, BiConsumer<String, List<String>> onAbort, Runnable kill) {
    this.run = run;
    this.driver = driver;
    this.limitSeconds = Settings.HANG_SECONDS.whyUnused(settings) == null ? Settings.HANG_SECONDS.in(settings) : 0;
    this.onAbort = onAbort;
    this.kill = kill;
  }

  /// Starts its threads. The one that polls may block in the engine, so another one keeps the time.
  void start() {
    Thread.ofPlatform().daemon().name("watchdog").start(this::watch);
    if (limitSeconds > 0) {
      Thread.ofPlatform().daemon().name("watchdog-poll").start(this::poll);
    }
  }

  /// Counts its own wake-ups, so that a stopped process or a suspended machine is not taken for a hang.
  private void watch() {
    long idleSeconds = 0;
    long failedSeconds = 0;
    long allowedSeconds = Math.max(limitSeconds, MIN_START_SECONDS);
    while (!await(woken, TimeUnit.SECONDS.toMillis(1))) {
      idleSeconds++;
      if (run.activity().take()) {
        idleSeconds = 0;
        allowedSeconds = limitSeconds;
      }
      Optional<String> engineFailure = run.activity().engineFailure();
      if (engineFailure.isPresent()) {
        if (++failedSeconds > GRACE_SECONDS) {
          abort(engineFailure.get(), List.of());
        }
      } else if (limitSeconds > 0 && idleSeconds >= allowedSeconds) {
        abortHang(idleSeconds);
      }
    }
    if (!await(closed, TimeUnit.SECONDS.toMillis(GRACE_SECONDS))) {
      kill.run();
    }
  }

  private void poll() {
    while (!await(woken, POLL_MILLIS)) {
      run.activity().poll();
    }
  }

  private void abortHang(long idleSeconds) {
    String reason = "no operation and no background work completed for " + idleSeconds + " s in phase "
        + run.present().phase() + "; if the engine is that slow, raise " + Settings.HANG_SECONDS;
    abort(reason, Arrays.stream(driver.getStackTrace()).limit(SHOWN_FRAMES).map(frame -> "\tat " + frame).toList());
  }

  @Override
  public void uncaughtException(Thread thread, Throwable exception) {
    // The callbacks of an embedded node still run for a moment after a planned kill.
    if (UncaughtException.rootCause(exception) instanceof KilledDiskException) {
      return;
    }
    try {
      abort(UncaughtException.line(thread, exception), UncaughtException.trace(exception));
    } finally {
      // Without heap to describe it, the cell must still end.
      woken.countDown();
    }
  }

  private void abort(String reason, List<String> trace) {
    if (isAborted.compareAndSet(false, true)) {
      // A cell that has failed by itself has the better reason.
      if (!run.hasFailed()) {
        onAbort.accept(reason, trace);
      }
      woken.countDown();
      run.stop();
    }
  }

  private static boolean await(CountDownLatch latch, long millis) {
    try {
      return latch.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the watchdog was interrupted", e);
    }
  }

  @Override
  public void close() {
    closed.countDown();
    woken.countDown();
  }
}
