package org.rumbench.runtime.sim;

/// Something that does one thing at a time in virtual time: an owner's loop, its workers, or the world outside every
/// owner (faults, checks, clients).
abstract sealed class SimActor permits SimInterrupts, SimLoop, SimWorkers {
  /// The time of an actor that has nothing to do.
  static final long NEVER = Long.MAX_VALUE;

  /// Its index in the [SimAgenda], below 0 while it is not in there.
  int agendaIndex = -1;
  private long wakeNanos;
  private long wakeTie;
  private long wakeSequence;

  /// When it next has something to do and is free to do it, or [#NEVER].
  abstract long nextNanos();

  /// Does one thing at `now`, which is [#nextNanos] or later.
  abstract void runNext(long now);

  /// Sets its position in the order of wake-ups; the caller must then update the agenda.
  void wakeAt(long nanos, long tie, long sequence) {
    wakeNanos = nanos;
    wakeTie = tie;
    wakeSequence = sequence;
  }

  long wakeNanos() {
    return wakeNanos;
  }

  boolean wakesBefore(SimActor other) {
    if (wakeNanos != other.wakeNanos) {
      return wakeNanos < other.wakeNanos;
    }
    return wakeTie != other.wakeTie ? wakeTie < other.wakeTie : wakeSequence < other.wakeSequence;
  }
}
