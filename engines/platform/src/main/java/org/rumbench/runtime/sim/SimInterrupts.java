package org.rumbench.runtime.sim;

import java.util.PriorityQueue;

/// Events of the simulated hardware. They run outside every task and take no time, in order of time and then of age.
final class SimInterrupts extends SimActor {
  private record Interrupt(long nanos, long sequence, Runnable handler) implements Comparable<Interrupt> {
    @Override
    public int compareTo(Interrupt other) {
      return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(sequence, other.sequence);
    }
  }

  private final PriorityQueue<Interrupt> pending = new PriorityQueue<>();
  private long sequences;

  void add(long nanos, Runnable handler) {
    pending.add(new Interrupt(nanos, sequences++, handler));
  }

  @Override
  long nextNanos() {
    return pending.isEmpty() ? NEVER : pending.element().nanos;
  }

  @Override
  void runNext(long now) {
    pending.remove().handler.run();
  }
}
