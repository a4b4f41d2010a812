package org.rumbench.cluster.trace;

import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.Timer;

/// Charges the background work that an engine call runs or waits for to [LatencyCause#WRITE_STALL].
record TimedScheduler(Scheduler scheduler, Tracer tracer) implements Scheduler {
  @Override
  public void execute(Runnable task) {
    scheduler.execute(task);
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    return scheduler.schedule(delayNanos, task);
  }

  @Override
  public JobHandle submit(Job job, Priority priority) {
    return scheduler.submit(job, priority);
  }

  @Override
  public boolean runOrJoin(JobHandle job) {
    ThreadTimeline caller = tracer.suspend(LatencyCause.WRITE_STALL);
    try {
      return scheduler.runOrJoin(job);
    } finally {
      Tracer.resume(caller);
    }
  }

  @Override
  public boolean assist(JobHandle job) {
    ThreadTimeline caller = tracer.suspend(LatencyCause.WRITE_STALL);
    try {
      return scheduler.assist(job);
    } finally {
      Tracer.resume(caller);
    }
  }

  @Override
  public void runAll(Iterable<? extends Runnable> tasks) {
    scheduler.runAll(tasks);
  }
}
