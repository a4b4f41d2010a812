package org.rumbench.storage.system;

/// Thrown by the storage of a process that a [FaultyDisk] has killed. It is no failure: a real process would be gone.
public final class KilledDiskException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /// With the message "killed".
  public KilledDiskException() {
    super("killed");
  }
}
