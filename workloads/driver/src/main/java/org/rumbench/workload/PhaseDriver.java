package org.rumbench.workload;

import org.rumbench.runtime.Completion;

/// Runs phases against a target: one [Driver], or several on threads of their own.
public interface PhaseDriver {
  /// Starts a phase, from any thread; `listener` hears its end on the loop, after which the next may start. The
  /// completion fails when a driver itself breaks, never for what a target answers.
  Completion start(DrivenPhase phase, PhaseListener listener);

  /// Has the current phase start no more operations; it ends once those in flight have. Any thread.
  void stop();

  /// Makes the coming phases draw their operations from `mix`, with inserts and deletes only if the workload has them.
  /// Call it between two phases.
  void setMix(OperationMix mix);
}
