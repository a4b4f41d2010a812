package org.rumbench.workload;

/// Sees every operation of a [Driver], on its loop. Must not allocate, or keep the operation.
public interface OperationObserver {
  /// The operation is about to be submitted for the first time.
  void onStarted(Operation operation);

  /// The operation has its final outcome. Not called for one that the driver abandons at the end of a phase.
  void onEnded(Operation operation, OperationOutcome outcome);
}
