package org.rumbench.storage.fault;

/// Thrown by the storage of a process that was killed on purpose. It is no failure: a real process would be gone.
public final class KilledDiskException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /// With the message "killed".
  public KilledDiskException() {
    super("killed");
  }
}
