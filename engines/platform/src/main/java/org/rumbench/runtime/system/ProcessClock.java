package org.rumbench.runtime.system;

/// The monotonic time of this process: [System#nanoTime] without the time for which it was stopped to let other
/// processes have their turn. Every real clock and timer follows it, so a stop causes no timeout and no latency.
///
/// Any thread reads it, without allocation; one thread stops and resumes it.
public final class ProcessClock {
  private enum Mode {
    RUNNING,
    /// Readers wait, so that none gets a later time than the one at which it stops.
    STOPPING,
    STOPPED
  }

  /// @param stoppedAtNanos its time while it is stopped
  /// @param skippedNanos   the sum of the stops that have ended
  private record State(Mode mode, long stoppedAtNanos, long skippedNanos) {}

  private static volatile State state = new State(Mode.RUNNING, 0, 0);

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
      if (seen.mode == Mode.RUNNING && !isTimeWanted) {
        return seen.skippedNanos;
      }
      long machineNanos = System.nanoTime();
      // The process may have been stopped between the two reads.
      if (seen == state && seen.mode != Mode.STOPPING) {
        long ownNanos = seen.mode == Mode.STOPPED ? seen.stoppedAtNanos : machineNanos - seen.skippedNanos;
        return isTimeWanted ? ownNanos : machineNanos - ownNanos;
      }
      Thread.onSpinWait();
    }
  }

  /// Stops it. It must be running.
  public static void stop() {
    long skippedNanos = state.skippedNanos;
    state = new State(Mode.STOPPING, 0, skippedNanos);
    state = new State(Mode.STOPPED, System.nanoTime() - skippedNanos, skippedNanos);
  }

  /// Lets it go on from where it stopped.
  public static void resume() {
    state = new State(Mode.RUNNING, 0, System.nanoTime() - state.stoppedAtNanos);
  }
}
