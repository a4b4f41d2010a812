package org.rumbench.runtime.sim;

import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Timer;

/// A task on its way to a loop: it leaves its sender at the end of the sender's task and is due some time later.
final class SimEvent implements Timer, Comparable<SimEvent>, SimEmission {
  final String label;
  Runnable task;
  final SimLoop loop;
  private final @Nullable SimProcess sender;
  private final long delayNanos;
  private final boolean isFromEnd;
  private long leavesNanos;
  private long dueNanos;
  private long sequence;
  private boolean isCancelled;

  /// A task due at `dueNanos`, or `delayNanos` after the end of the sender's task.
  SimEvent(
      SimLoop loop, String label, Runnable task, @Nullable SimProcess sender, long dueNanos, long delayNanos,
      boolean isFromEnd) {
    this.loop = loop;
    this.label = label;
    this.task = task;
    this.sender = sender;
    this.dueNanos = dueNanos;
    this.delayNanos = delayNanos;
    this.isFromEnd = isFromEnd;
  }

  /// It leaves its sender at the end of the sender's task.
  void leave(long endNanos, long number) {
    leavesNanos = endNanos;
    dueNanos = isFromEnd ? SimRuntime.saturatedSum(endNanos, delayNanos) : Math.max(dueNanos, endNanos);
    sequence = number;
  }

  long dueNanos() {
    return dueNanos;
  }

  /// Whether it will not happen: cancelled, or its sender's power went before it left.
  boolean isVoid() {
    return isCancelled || (sender != null && sender.endedNanos() < leavesNanos);
  }

  @Override
  public void cancel() {
    isCancelled = true;
    task = () -> {}; // The event may stay queued until it is due.
  }

  @Override
  public int compareTo(SimEvent other) {
    return dueNanos != other.dueNanos
        ? Long.compare(dueNanos, other.dueNanos)
        : Long.compare(sequence, other.sequence);
  }
}
