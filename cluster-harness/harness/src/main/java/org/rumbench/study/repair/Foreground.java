package org.rumbench.study.repair;

import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.rumbench.workload.Driver;
import org.rumbench.workload.LatencyHistogram;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;

/// The clients' side of the trials: reads all the time, a counted burst of writes on request, and the read latency of
/// a time window. Observes on the driver's loop; the other methods are for any thread.
final class Foreground implements OperationObserver {
  /// A p99 needs ten samples beyond it.
  private static final int MIN_SAMPLES = 1_000;

  private final Driver driver;
  private final Histogram latencies = new Histogram(LatencyHistogram.HIGHEST_NANOS, 3);
  private boolean isReadOnly = true;
  private long writesToStart;
  private long writesToEnd;
  private long fromNanos = Long.MAX_VALUE;
  private long toNanos = Long.MAX_VALUE;
  private long latestNanos = Long.MIN_VALUE;
  private int inWindow;

  Foreground(Driver driver) {
    this.driver = driver;
  }

  synchronized void write(long count) {
    writesToStart = count;
    writesToEnd = count;
  }

  synchronized boolean hasWritten() {
    return writesToEnd == 0;
  }

  /// Opens a window at the clock's present time, and returns that time.
  synchronized long openWindow(LongSupplier clock) {
    latencies.reset();
    fromNanos = clock.getAsLong() + 1;
    toNanos = Long.MAX_VALUE;
    return fromNanos - 1;
  }

  synchronized void closeWindow(LongSupplier clock) {
    toNanos = clock.getAsLong();
  }

  /// Whether every read that was due in the closed window has ended.
  synchronized boolean isWindowDrained() {
    return latestNanos > toNanos && inWindow == 0;
  }

  /// Of the reads that were due in the window, failed ones included; NaN if there were too few.
  synchronized double p99Millis() {
    return latencies.getTotalCount() < MIN_SAMPLES ? Double.NaN : latencies.getValueAtPercentile(99) / 1e6;
  }

  private boolean isInWindow(Operation operation) {
    return operation.intendedNanos() >= fromNanos && operation.intendedNanos() <= toNanos;
  }

  @Override
  public synchronized void onStarted(Operation operation) {
    latestNanos = operation.intendedNanos();
    inWindow += isInWindow(operation) ? 1 : 0;
    writesToStart -= operation.type() == OperationType.READ ? 0 : 1;
    if (isReadOnly != (writesToStart == 0)) {
      isReadOnly = !isReadOnly;
      driver.setReadOnly(isReadOnly);
    }
  }

  @Override
  public synchronized void onEnded(Operation operation, OperationOutcome outcome) {
    writesToEnd -= operation.type() == OperationType.READ ? 0 : 1;
    if (isInWindow(operation)) {
      inWindow--;
      latencies.recordValue(operation.endedNanos() - operation.intendedNanos());
    }
  }
}
