package org.rumbench.harness.machine;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Tells pauses of the whole machine or container from other reasons why an idle thread woke up late.
///
/// The kernel counts how long a thread waited for a CPU (`schedstat`), and the JVM how long GC stopped it. Lateness
/// beyond both means that the thread's timer did not fire: a paused or migrating VM, a frozen container, a suspended
/// laptop; rarely, a JVM that took as long to reach a safepoint. Called on the idle thread, except for [#takeSeconds].
final class HostPauses {
  /// Safepoints other than GC's, and an ordinary hypervisor's scheduling, are shorter.
  static final long MIN_NANOS = 50_000_000;
  /// Waits for a CPU since the previous reading are deducted as a whole, so it must be recent.
  private static final long READING_NANOS = 100_000_000;

  private final LongSupplier explainedNanos;
  private final AtomicLong pausedNanos = new AtomicLong();
  private volatile boolean isKnown;
  private long explainedSoFarNanos = -1;
  private long readNanos;

  /// `explainedNanos` is the calling thread's total wait for a CPU and for GC; negative if unknown.
  HostPauses(LongSupplier explainedNanos) {
    this.explainedNanos = explainedNanos;
  }

  /// By the kernel's counter and the JVM's total GC pause time.
  static HostPauses ofThisMachine(LongSupplier gcMillis) {
    return new HostPauses(() -> {
      long waitNanos = ProcessMeter.runQueueNanos();
      return waitNanos < 0 ? -1 : waitNanos + gcMillis.getAsLong() * 1_000_000;
    });
  }

  void onWoken(long nowNanos, long lateNanos) {
    if (readNanos != 0 && lateNanos < MIN_NANOS && nowNanos - readNanos < READING_NANOS) {
      return;
    }
    long explained = explainedNanos.getAsLong();
    long unexplainedNanos = lateNanos - (explained - explainedSoFarNanos);
    if (isKnown && unexplainedNanos >= MIN_NANOS) {
      pausedNanos.addAndGet(unexplainedNanos);
    }
    isKnown = explained >= 0;
    explainedSoFarNanos = explained;
    readNanos = nowNanos;
  }

  /// The sum of the pauses since the last call; null if they cannot be detected. Any thread.
  @Nullable Double takeSeconds() {
    return isKnown ? Double.valueOf(pausedNanos.getAndSet(0) / 1e9) : null;
  }
}
