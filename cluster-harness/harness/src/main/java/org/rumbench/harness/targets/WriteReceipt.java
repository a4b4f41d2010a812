package org.rumbench.harness.targets;

/// What our cluster's port attaches to a driver's operation.
public interface WriteReceipt {
  /// The version of the write that has just ended.
  long version();
}
