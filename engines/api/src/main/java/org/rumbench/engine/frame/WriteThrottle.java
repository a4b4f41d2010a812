package org.rumbench.engine.frame;

import org.rumbench.engine.EngineContext;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

/// Slows writers down by short delays, the more the nearer a backlog is to the limit at which writes stop. Any thread.
///
/// At pressure p, each written byte costs the time in which the store moves `2p / (1 - p)²` bytes. A writer below
/// that rate never waits. A faster one raises the pressure until background work keeps up.
///
/// Source: RocksDB's `WriteController`. Differs from it: the rate follows the measured I/O rate instead of an option,
/// so that one slope suits disks of any speed.
public final class WriteThrottle {
  /// The length of a delay, and how far writers may be ahead of their rate without one.
  private static final long DELAY_NANOS = 4_000_000;
  private static final long MAX_COST_NANOS = 100_000_000;

  private static final long RECENT_NANOS = 1_000_000_000;
  private static final long SAMPLE_NANOS = 20_000_000;
  /// In a longer gap between two writes under pressure, the store may have been idle.
  private static final long MAX_SAMPLE_NANOS = 200_000_000;
  private static final double DECAY_NANOS = 1e9;
  /// Keeps the first samples, which may fall between two slices of a job, from giving a rate near 0.
  private static final double INITIAL_BYTES = 4 << 20;

  private final EngineContext context;
  private final StallAccount stalls;
  private volatile long delayedNanos;
  private long dueNanos;
  /// The last write that was charged.
  private long chargedBytes;
  private long chargedNanos;
  private double chargedPressure;
  private long sampledNanos;
  private long sampledBytes;
  private double recentNanos;
  private double recentBytes = INITIAL_BYTES;

  /// Delays count as stalls in `stalls`, whose [StallAccount#end] cuts one short.
  public WriteThrottle(EngineContext context, StallAccount stalls) {
    this.context = context;
    this.stalls = stalls;
    this.dueNanos = context.environment().clock().nanos();
    this.delayedNanos = dueNanos - RECENT_NANOS;
    this.sampledNanos = dueNanos - MAX_SAMPLE_NANOS;
  }

  /// Where `backlog` lies between `start` (0) and `stop` (1).
  public static double pressure(long backlog, long start, long stop) {
    return backlog <= start ? 0 : Math.min(1, (double) (backlog - start) / (stop - start));
  }

  /// Whether a write may proceed; if not, a delay has begun. `pressure` must be 0 unless work is running that lowers
  /// it. At 0, the call takes no lock and allocates nothing; above, it takes a ledger snapshot every 20 ms.
  public boolean admits(long lengthBytes, double pressure, int causeIndex, String reason) {
    if (pressure <= 0 || tryCharge(lengthBytes, pressure)) {
      return true;
    }
    delayedNanos = context.environment().clock().nanos();
    stalls.delay(causeIndex, reason, DELAY_NANOS);
    return false;
  }

  /// Whether it has delayed a writer within the last second.
  public boolean hasDelayedRecently() {
    return context.environment().clock().nanos() - delayedNanos < RECENT_NANOS;
  }

  private synchronized boolean tryCharge(long lengthBytes, double pressure) {
    long nowNanos = context.environment().clock().nanos();
    if (nowNanos - sampledNanos >= SAMPLE_NANOS) {
      sample(nowNanos);
    }
    if (pressure < chargedPressure) {
      // A charge must not outlive its backlog, so the last write pays the lower price.
      long refundNanos = Math.max(0, chargedNanos - costNanos(chargedBytes, pressure));
      dueNanos -= refundNanos;
      chargedNanos -= refundNanos;
      chargedPressure = pressure;
    }
    long aheadNanos = Math.max(0, dueNanos - nowNanos);
    if (aheadNanos > DELAY_NANOS) {
      return false;
    }
    chargedBytes = lengthBytes;
    chargedNanos = costNanos(lengthBytes, pressure);
    chargedPressure = pressure;
    dueNanos = nowNanos + aheadNanos + chargedNanos;
    return true;
  }

  private long costNanos(long lengthBytes, double pressure) {
    double owedBytes = 2.0 * lengthBytes * pressure / Math.max((1 - pressure) * (1 - pressure), 1e-6);
    return Math.min(MAX_COST_NANOS, (long) (owedBytes * recentNanos / recentBytes));
  }

  private void sample(long nowNanos) {
    long movedBytes = 0;
    for (LedgerSnapshot.Row row : context.storage().ledger().snapshot().rows()) {
      if (row.purpose().kind() == IoPurpose.Kind.COMMIT || row.purpose().kind() == IoPurpose.Kind.REORGANISE) {
        movedBytes += row.appendedBytes() + row.requestedBytes();
      }
    }
    long elapsedNanos = nowNanos - sampledNanos;
    if (elapsedNanos < MAX_SAMPLE_NANOS) {
      double weight = 1 - elapsedNanos / DECAY_NANOS;
      recentNanos = weight * recentNanos + (double) elapsedNanos;
      recentBytes = weight * recentBytes + (double) (movedBytes - sampledBytes);
    }
    sampledNanos = nowNanos;
    sampledBytes = movedBytes;
  }
}
