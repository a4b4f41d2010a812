package org.rumbench.runtime.sim;

/// An owner's wall clock: by how much it is off, and how fast it goes. It outlives the owner's lives, as the clock of a
/// machine outlives its processes, and may be set at any time, in both directions.
final class SimWallClock {
  /// 2026-01-01T00:00:00Z, the wall time at which every simulation starts.
  private static final long START_MILLIS = 1_767_225_600_000L;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private long offsetMillis;
  private long driftPartsPerMillion;

  void set(long millis, long partsPerMillion) {
    offsetMillis = millis;
    driftPartsPerMillion = partsPerMillion;
  }

  /// What it shows at a virtual time.
  long micros(long nanos) {
    long drifted = nanos + nanos / NANOS_PER_MILLI * driftPartsPerMillion;
    return (START_MILLIS + offsetMillis) * 1_000 + drifted / 1_000;
  }
}
