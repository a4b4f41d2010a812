package org.rumbench.lsm.twocomponent;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.lsm.ObsoleteFiles;
import org.rumbench.lsm.SideJobs;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Scheduler;

/// Decides which merge runs, and what comes next. Any thread; its lock is a leaf.
///
/// B1: one merge at a time, of the oldest sealed memory tree unless a rewrite was requested; only the merge changes the
/// disk tree and writes the manifest.
final class Maintenance {
  /// When writes help with background work, they do it in slices of this many bytes.
  private static final double OWED_SLICE_BYTES = 256 * 1024;

  private final TwoComponentEngine tree;
  private final Scheduler scheduler;
  private final ObsoleteFiles obsolete;
  private final SideJobs others;
  private @Nullable RollingMerge running;
  private long sweepsAsked;
  private long sweepsBegun;
  /// What the next sweep discards.
  private KeyPredicate unwanted = KeyPredicate.NONE;
  private boolean isStopped;
  private long flushCount;
  private long sweepsEnded;
  private double owedBytes;

  Maintenance(TwoComponentEngine tree, Environment environment) {
    this.tree = tree;
    this.scheduler = environment.scheduler();
    this.others = new SideJobs(scheduler);
    this.obsolete = new ObsoleteFiles(
        tree.storage(), environment.clock(), 0, () -> Long.MAX_VALUE, job -> track(scheduler.submit(job, Priority.BACKGROUND)),
        tree::fail);
  }

  /// Starts the merge that is due, if none runs.
  void schedule() {
    RollingMerge job;
    synchronized (this) {
      if (isStopped || running != null || tree.failure() != null) {
        return;
      }
      boolean isSweep = sweepsAsked > sweepsBegun;
      MemoryTree oldest = isSweep ? null : tree.states().peek().oldest();
      if (oldest == null && !isSweep) {
        return;
      }
      sweepsBegun = isSweep ? sweepsAsked : sweepsBegun;
      job = new RollingMerge(tree, oldest, isSweep ? unwanted : KeyPredicate.NONE);
      unwanted = isSweep ? KeyPredicate.NONE : unwanted;
      running = job;
    }
    job.setHandle(scheduler.submit(job, job.isSweep() ? Priority.BACKGROUND : Priority.FLUSH));
  }

  /// Requests that every subtree is rewritten by a merge that has not begun yet; done when [#sweepsEnded] reaches the
  /// returned number.
  long askForSweep(KeyPredicate discarded) {
    long asked;
    synchronized (this) {
      asked = sweepsBegun + 1;
      sweepsAsked = asked;
      unwanted = discarded.equals(KeyPredicate.NONE) ? unwanted : discarded;
    }
    schedule();
    return asked;
  }

  /// A merge has ended or has failed; starts what became due.
  void onEnded(RollingMerge job, boolean isWell) {
    synchronized (this) {
      running = null;
      if (isWell && job.isSweep()) {
        sweepsEnded = sweepsBegun;
      } else if (isWell) {
        flushCount++;
      }
    }
    tree.gate().reconsider(tree.states().peek());
    schedule();
  }

  /// A completion to await until the running job has ended; null when none runs.
  synchronized @Nullable Completion anyRunning() {
    RollingMerge job = running;
    return job != null ? job.ended() : obsolete.running();
  }

  /// A completion to await until the running merge has ended; null when none runs.
  synchronized @Nullable Completion mergeRunning() {
    RollingMerge job = running;
    return job == null ? null : job.ended();
  }

  /// A write of `bytes` does its part of the background work: at most one slice of the merge. Never called with the
  /// writer's claim or a lock.
  void pay(long bytes, double pressure) {
    JobHandle owed = null;
    synchronized (this) {
      owedBytes += bytes * (1 + 7 * pressure);
      if (owedBytes < OWED_SLICE_BYTES) {
        return;
      }
      owedBytes = 0;
      RollingMerge job = running;
      if (job != null && job.isRunnable()) {
        owed = job.handle();
      }
    }
    if (owed != null) {
      scheduler.assist(owed);
    }
  }

  /// Called when a subtree is no longer referenced. A job removes its file, except when the store is closing or has
  /// failed, when the file is only released: an edit that names it may have reached the manifest although the merge
  /// that wrote it gave up.
  void onUnreferenced(Subtree subtree) {
    if (tree.failure() == null) {
      obsolete.add(subtree.file());
    } else {
      subtree.file().release();
    }
  }

  /// Remembers a job so that [#stop] can end it; ends it immediately if that has been called already.
  JobHandle track(JobHandle handle) {
    return others.track(handle);
  }

  /// No further job starts; running jobs end after their current slice.
  void stop() {
    obsolete.stop();
    JobHandle handle;
    synchronized (this) {
      isStopped = true;
      handle = running == null ? null : running.handle();
    }
    others.stop(handle == null ? List.of() : List.of(handle));
    obsolete.releaseAll();
  }

  /// Number of memory trees merged.
  synchronized long flushCount() {
    return flushCount;
  }

  /// Number of times the whole disk tree was rewritten.
  synchronized long sweepsEnded() {
    return sweepsEnded;
  }

  synchronized int runningCount() {
    return running == null ? 0 : 1;
  }
}
