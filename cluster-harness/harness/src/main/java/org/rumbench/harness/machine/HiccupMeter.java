package org.rumbench.harness.machine;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.system.ProcessClock;

/// An idle thread that wants to wake up every millisecond and records how many nanoseconds late it was: the delays that
/// the machine and the JVM cause for every thread (Tene's jHiccup). A pause counts for every wake-up that it prevented,
/// so percentiles are over time. These figures are shown next to every latency.
public final class HiccupMeter implements AutoCloseable {
  private static final long PERIOD_NANOS = 1_000_000;

  private final SingleWriterRecorder recorder = new SingleWriterRecorder(3);
  private final HostPauses pauses;
  private final Thread thread;
  private volatile boolean isClosed;

  /// Starts the thread; `gcMillis` is the JVM's total GC pause time.
  public HiccupMeter(LongSupplier gcMillis) {
    pauses = HostPauses.ofThisMachine(gcMillis);
    thread = Thread.ofPlatform().daemon().name("hiccup-meter").start(this::run);
  }

  private void run() {
    long wanted = ProcessClock.nanos() + PERIOD_NANOS;
    while (!isClosed) {
      long wait = wanted - ProcessClock.nanos();
      if (wait > 0) {
        LockSupport.parkNanos(ProcessClock.toMachineNanos(wait));
        continue;
      }
      record(recorder, -wait);
      pauses.onWoken(wanted - wait, -wait);
      wanted = ProcessClock.nanos() + PERIOD_NANOS;
    }
  }

  static void record(SingleWriterRecorder recorder, long lateNanos) {
    recorder.recordValueWithExpectedInterval(lateNanos, PERIOD_NANOS);
  }

  /// What was recorded since the last call, with its time stamps.
  public Histogram take() {
    return recorder.getIntervalHistogram();
  }

  /// For how long the whole machine or container paused since the last call; null if that cannot be detected.
  public @Nullable Double takePausedSeconds() {
    return pauses.takeSeconds();
  }

  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }
}
