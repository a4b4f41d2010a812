package org.rumbench.cluster.client.system;

import org.rumbench.cluster.message.Outcome;

/// A cluster could not be reached, or did not complete a request. The message is one line.
public final class ClusterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Outcome outcome;
  private final boolean isIndeterminate;

  ClusterException(String message, boolean isIndeterminate) {
    this(message, Outcome.FAILED, isIndeterminate);
  }

  ClusterException(String message, Outcome outcome, boolean isIndeterminate) {
    super(message + (isIndeterminate ? "; the request may still take effect" : ""));
    this.outcome = outcome;
    this.isIndeterminate = isIndeterminate;
  }

  /// How a put, get, delete or scan ended; [Outcome#FAILED] for every other failure.
  public Outcome outcome() {
    return outcome;
  }

  /// Whether a write or a membership change may have taken effect, or may do so later.
  public boolean isIndeterminate() {
    return isIndeterminate;
  }
}
