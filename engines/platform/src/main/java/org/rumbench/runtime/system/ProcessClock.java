package org.rumbench.runtime.system;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

/// The monotonic time of this process: [System#nanoTime] without the time for which it was stopped to let other
/// processes have their turn. Every real clock and timer follows it, so a stop causes no timeout and no latency.
///
/// Any thread reads it, without allocation; one thread stops and resumes it.
public final class ProcessClock {
  /// The time is `(machine's time & runningMask) + offsetNanos`. A branch on "stopped" would be compiled out of every
  /// caller, and the first turn would deoptimise them all. The wall clock has an offset of its own.
  private record State(long runningMask, long offsetNanos, long wallOffsetNanos) {}

  private static final long RUNNING = -1;
  private static final long STOPPED = 0;
  /// Readers wait, so that none gets a later time than the one at which it stops.
  private static final State STOPPING = new State(STOPPED, 0, 0);

  private static volatile State state = new State(RUNNING, 0, 0);

  private ProcessClock() {}

  /// Nanoseconds since an arbitrary origin; they never decrease.
  public static long nanos() {
    return read(true);
  }

  /// How far it is behind the machine's clock.
  public static long skippedNanos() {
    return read(false);
  }

  @SuppressWarnings("ReferenceEquality")
  private static long read(boolean isTimeWanted) {
    while (true) {
      State seen = state;
      long machineNanos = System.nanoTime();
      // The process may have been stopped between the two reads.
      if (seen == state && seen != STOPPING) {
        long ownNanos = (machineNanos & seen.runningMask) + seen.offsetNanos;
        return isTimeWanted ? ownNanos : machineNanos - ownNanos;
      }
      Thread.onSpinWait();
    }
  }

  /// The time of a wall clock whose unit is `unitNanos`, without the stops.
  @SuppressWarnings("ReferenceEquality")
  static long wallTime(LongSupplier wallClock, long unitNanos) {
    while (true) {
      State seen = state;
      long machineTime = wallClock.getAsLong();
      if (seen == state && seen != STOPPING) {
        return (machineTime & seen.runningMask) + seen.wallOffsetNanos / unitNanos;
      }
      Thread.onSpinWait();
    }
  }

  /// Stops it. It must be running.
  public static void stop() {
    long offsetNanos = state.offsetNanos;
    state = STOPPING;
    long wallNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    state = new State(STOPPED, System.nanoTime() + offsetNanos, wallNanos + offsetNanos);
  }

  /// Lets it go on from where it stopped.
  public static void resume() {
    long offsetNanos = state.offsetNanos - System.nanoTime();
    state = new State(RUNNING, offsetNanos, offsetNanos);
  }
}
