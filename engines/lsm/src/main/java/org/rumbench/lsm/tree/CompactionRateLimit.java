package org.rumbench.lsm.tree;

import java.util.concurrent.atomic.AtomicInteger;
import org.rumbench.engine.frame.MergePace;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Step;

/// The rate limit that all compactions of one store share, and its value-log GC. Flushes never ask. Any thread.
///
/// The limit is lifted while the owner waits for a job, such as settling. A job lifts it for itself while writers
/// depend on it, because a writer cannot help a job that waits.
public final class CompactionRateLimit {
  /// A waiting job asks again after this long, in case the limit was lifted.
  private static final long MAX_WAIT_NANOS = 20_000_000;

  private final long bytesPerSecond;
  private final Clock clock;
  private final AtomicInteger waitingOwners = new AtomicInteger();
  private MergePace pace;
  private long dueNanos;

  CompactionRateLimit(long bytesPerSecond, Clock clock) {
    this.bytesPerSecond = bytesPerSecond;
    this.clock = clock;
    this.dueNanos = clock.nanos();
    this.pace = new MergePace(bytesPerSecond, dueNanos);
  }

  /// Lifts the limit until `job` has ended, and returns the job.
  public JobHandle liftedDuring(JobHandle job) {
    waitingOwners.incrementAndGet();
    job.completion().onDone(_ -> waitingOwners.decrementAndGet());
    return job;
  }

  /// The bytes that a job may read in its next slice, which it then reports to [#charge]; 0 if it must [#pause].
  public long sliceBytes(long budgetBytes, boolean isUrgent) {
    if (bytesPerSecond == 0) {
      return budgetBytes;
    }
    synchronized (this) {
      long nowNanos = clock.nanos();
      if (isUrgent || waitingOwners.get() > 0) {
        // What is read while the limit is lifted is not made up for afterwards.
        pace = new MergePace(bytesPerSecond, nowNanos);
        return budgetBytes;
      }
      return dueNanos > nowNanos ? 0 : pace.sliceBytes(budgetBytes);
    }
  }

  /// A slice has read that many bytes.
  public synchronized void charge(long bytes) {
    dueNanos = pace.after(bytes, clock.nanos());
  }

  /// The step of a job that may not read now.
  public synchronized Step pause() {
    return Step.notBefore(Math.min(dueNanos, clock.nanos() + MAX_WAIT_NANOS));
  }
}
