package org.rumbench.harness.cell;

import java.util.concurrent.atomic.AtomicLong;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.catalogue.Settings;

/// Detects a frozen JVM from its parent. A JVM that runs a cell prints [LiveFigures] every second; if it is stopped or
/// stuck at a safepoint, so is its [CellWatchdog]. Any thread.
///
/// It counts the parent's own waits, so that a suspended job or machine is not taken for a frozen JVM.
final class Heartbeat {
  /// A JVM prints nothing while it starts, which takes seconds on a busy machine.
  private static final long MIN_TIMEOUT_SECONDS = CellWatchdog.MIN_START_SECONDS;

  private final long timeoutSeconds;
  private final AtomicLong silentSeconds = new AtomicLong();

  Heartbeat(Configuration settings) {
    long hangSeconds = Settings.HANG_SECONDS.in(settings);
    this.timeoutSeconds = hangSeconds == 0 ? Long.MAX_VALUE : Math.max(hangSeconds, MIN_TIMEOUT_SECONDS);
  }

  void onOutput() {
    silentSeconds.set(0);
  }

  /// Counts a second that the parent has waited, and returns whether the JVM has timed out.
  boolean countSilentSecond() {
    return silentSeconds.incrementAndGet() >= timeoutSeconds;
  }

  /// Why a JVM that has timed out is killed.
  String reason() {
    return "the measured process did not respond for " + timeoutSeconds + " s (" + Settings.HANG_SECONDS
        + "), and was killed; it was frozen, or stopped by a signal or a debugger";
  }
}
