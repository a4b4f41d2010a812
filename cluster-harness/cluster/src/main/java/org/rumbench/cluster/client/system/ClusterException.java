package org.rumbench.cluster.client.system;

/// A cluster could not be reached, or did not complete a request. The message is one line.
public final class ClusterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isIndeterminate;

  ClusterException(String message, boolean isIndeterminate) {
    super(message + (isIndeterminate ? "; the request may still take effect" : ""));
    this.isIndeterminate = isIndeterminate;
  }

  /// Whether a write or a membership change may have taken effect, or may do so later.
  public boolean isIndeterminate() {
    return isIndeterminate;
  }
}
