package org.rumbench.engine.frame;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Scheduler;

/// Submits jobs and remembers them, so that closing can cancel them. Any thread; its lock is a leaf.
public final class JobTracker {
  private final Scheduler scheduler;
  private final List<JobHandle> jobs = new ArrayList<>();
  private boolean isStopped;

  /// `scheduler` runs the jobs.
  public JobTracker(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /// Submits `job`; after [#stop] it is cancelled immediately.
  public JobHandle submit(Job job, Priority priority) {
    JobHandle handle = scheduler.submit(job, priority);
    synchronized (this) {
      jobs.removeIf(JobHandle::isDone);
      jobs.add(handle);
      if (!isStopped) {
        return handle;
      }
    }
    handle.cancel();
    return handle;
  }

  /// Cancels all jobs and waits for their running slices. Must not be called while holding a lock.
  public void stop() {
    // A last slice may submit another job.
    for (List<JobHandle> left = stopAndList(); !left.isEmpty(); left = stopAndList()) {
      left.forEach(JobHandle::cancel);
      for (JobHandle job : left) {
        while (!job.isDone() && !scheduler.runOrJoin(job)) {
          // The current slice ends, then the job is cancelled.
        }
      }
    }
  }

  private synchronized List<JobHandle> stopAndList() {
    isStopped = true;
    jobs.removeIf(JobHandle::isDone);
    return List.copyOf(jobs);
  }
}
