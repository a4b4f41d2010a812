package org.rumbench.cluster.replica;

import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Step;
import org.rumbench.storage.ByteLedger;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

/// The rate limit that all [RecordPass]es of a node share. Any thread.
///
/// Work costs the bytes that the ledger saw it read, or the bytes that it handled if those are more. So a design that
/// keeps its keys in memory is throttled too, but is not charged for values that it never read.
public final class PassThrottle {
  /// Unused time that may be made up for, so that the time spent working counts towards the rate.
  private static final long CREDIT_NANOS = 10_000_000;

  private final Clock clock;
  private final ByteLedger ledger;
  private final long bytesPerSecond;
  private long chargedReadBytes;
  private long dueNanos;

  /// A throttle for the passes whose reads `ledger` counts.
  public PassThrottle(Clock clock, ByteLedger ledger, long bytesPerSecond) {
    this.clock = clock;
    this.ledger = ledger;
    this.bytesPerSecond = bytesPerSecond;
    this.dueNanos = clock.nanos();
    this.chargedReadBytes = readBytes();
  }

  /// Charges the work since the last call, and returns when the next slice may run.
  Step charge(long handledBytes) {
    long readBytes = readBytes();
    long now = clock.nanos();
    synchronized (this) {
      long costBytes = Math.max(handledBytes, readBytes - chargedReadBytes);
      chargedReadBytes = Math.max(chargedReadBytes, readBytes);
      dueNanos = Math.max(dueNanos, now - CREDIT_NANOS) + (long) (costBytes * 1e9 / bytesPerSecond);
      return dueNanos > now ? Step.notBefore(dueNanos) : Step.MORE;
    }
  }

  private long readBytes() {
    LedgerSnapshot snapshot = ledger.snapshot();
    return snapshot.row(IoPurpose.REPAIR).requestedBytes() + snapshot.row(IoPurpose.TRANSFER).requestedBytes();
  }
}
