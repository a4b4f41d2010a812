package org.rumbench.workload;

/// Scales recorded TTLs so that a record expires at the same position of the trace, whatever the pace of the replay.
/// With unscaled TTLs a slow design would hold less data than a fast one. One owner.
final class TraceTtls {
  /// The TTL of a record that outlives the trace. It must not expire while the store settles, which takes each design
  /// another time.
  static final long OUTLIVING_MILLIS = 3_650 * 86_400_000L;

  private final TraceReplay replay;
  private boolean isRecorded;
  /// The mean time between operations.
  private double gapNanos = 1e9 / TraceReplay.ASSUMED_RATE;
  /// The operations after which a closed loop's own pace is known: the first ones all start at once.
  private long measuredAfter = Long.MAX_VALUE;
  private long issued;
  private long firstNanos;

  TraceTtls(TraceReplay replay) {
    this.replay = replay;
  }

  void beginPhase(DrivenPhase phase) {
    issued = 0;
    if (phase instanceof DrivenPhase.Run run) {
      isRecorded = run.arrivals() instanceof Arrivals.Recorded;
      gapNanos = 1e9 / run.arrivals().ratePerSecond();
      measuredAfter = Long.MAX_VALUE;
    } else {
      isRecorded = false;
      measuredAfter = 2L * phase.inFlight();
    }
  }

  void onIssued(long nowNanos) {
    if (issued == 0) {
      firstNanos = nowNanos;
    } else if (issued >= measuredAfter) {
      gapNanos = (double) (nowNanos - firstNanos) / issued;
    }
    issued++;
  }

  /// The TTL to store a put with; 0 for none.
  long scaledMillis(Operation put) {
    if (put.recordedTtlMillis == 0) {
      return 0;
    }
    long expiryMicros = put.recordedNanos / 1_000 + put.recordedTtlMillis * 1_000;
    if (expiryMicros >= replay.trace().summary().durationMicros()) {
      return OUTLIVING_MILLIS;
    }
    double millis = isRecorded
        ? put.recordedTtlMillis / replay.speed()
        : (replay.positionAt(expiryMicros) - put.index) * gapNanos / 1e6;
    return Math.clamp(Math.round(millis), 1, OUTLIVING_MILLIS);
  }
}
