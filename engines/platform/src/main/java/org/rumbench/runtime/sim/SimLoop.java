package org.rumbench.runtime.sim;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// An event loop: tasks in order of due time, first come first served within one, each after the end of the one before.
/// The world's tasks take no time of their own.
final class SimLoop extends SimActor {
  private final SimRuntime runtime;
  private final @Nullable SimProcess process;
  private final PriorityQueue<SimEvent> pending = new PriorityQueue<>();
  private long busyUntilNanos;
  private long cpuNanos;

  /// The loop of `process`, or of the world when null.
  SimLoop(SimRuntime runtime, @Nullable SimProcess process) {
    this.runtime = runtime;
    this.process = process;
  }

  void add(SimEvent event) {
    pending.add(event);
  }

  /// The CPU time of its tasks so far, without their waits.
  long cpuNanos() {
    return cpuNanos;
  }

  @Override
  long nextNanos() {
    if (process != null && !process.isAlive()) {
      pending.clear();
      return NEVER;
    }
    SimEvent head = pending.peek();
    while (head != null && head.isVoid()) {
      pending.poll();
      head = pending.peek();
    }
    if (head == null) {
      return NEVER;
    }
    long freeNanos = process == null ? busyUntilNanos : Math.max(busyUntilNanos, process.pausedUntilNanos());
    return Math.max(head.dueNanos(), freeNanos);
  }

  @Override
  void runNext(long now) {
    SimEvent event = pending.remove();
    runtime.enter(process, event.label);
    try {
      event.task.run();
    } finally {
      cpuNanos += runtime.taskCpuNanos();
      if (runtime.hasSteps()) {
        busyUntilNanos = NEVER;
        runtime.play(endNanos -> {
          busyUntilNanos = endNanos + runtime.options().taskNanos();
          runtime.arm(this);
        });
      } else {
        busyUntilNanos = runtime.leave() + (process == null ? 0 : runtime.options().taskNanos());
      }
    }
  }
}
