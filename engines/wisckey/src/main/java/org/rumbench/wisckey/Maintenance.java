package org.rumbench.wisckey;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.frame.JobTracker;
import org.rumbench.engine.frame.StallAccount;
import org.rumbench.engine.frame.WriteThrottle;
import org.rumbench.lsm.state.TreePin;
import org.rumbench.lsm.tree.LsmTree;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.StorageFullException;

/// Decides when garbage is collected, one collection at a time, and how writes feel it. Any thread; its lock is a leaf.
///
/// A segment may be collected once the manifest knows it as sealed and recovery no longer needs it
/// ([ValueLogCommit#isComplete]), or when compactions have put values into it and none does at present. One that a
/// compaction empties is left to it until that has ended.
final class Maintenance {
  private final EngineContext context;
  private final WisckeyOptions options;
  private final ValueLog log;
  private final ValueLogCommit commit;
  private final SegmentCatalog catalog;
  private final LsmTree tree;
  private final StallAccount stalls;
  private final WriteThrottle throttle;
  private final JobTracker jobs;

  private volatile @Nullable CollectionJob job;
  /// Of [#job]: completes once its end has been dealt with.
  private @Nullable Completion ended;
  /// Of [#job], once it is submitted.
  private @Nullable JobHandle handle;
  private volatile boolean isStopped;
  /// Why the last collection that was due did not fit. It is postponed until writers would have to wait for it.
  private @Nullable StorageFullException lackOfRoom;
  private int pauses;
  private @Nullable Double fullFraction;
  private volatile boolean hasFailed;
  private volatile long debtBytes;
  private long collections;

  Maintenance(
      EngineContext context,
      WisckeyOptions options,
      ValueLog log,
      ValueLogCommit commit,
      SegmentCatalog catalog,
      LsmTree tree) {
    this.context = context;
    this.options = options;
    this.log = log;
    this.commit = commit;
    this.catalog = catalog;
    this.tree = tree;
    this.stalls = new StallAccount(context, "collections");
    this.throttle = new WriteThrottle(context, stalls);
    this.jobs = new JobTracker(context.environment().scheduler());
    tree.rateLimit().liftWhile(() -> stalls.isStalled() || throttle.hasDelayedRecently());
  }

  private long nowNanos() {
    return context.environment().clock().nanos();
  }

  /// Starts the collection that is due, if none runs. Called whenever a merge was installed or a collection ended.
  void consider() {
    List<CollectionPolicy.Candidate> owed = candidates(segment -> true);
    List<CollectionPolicy.Candidate> idle = candidates(segment -> segment.isFree() && !segment.isEmptied());
    CollectionJob next = null;
    synchronized (this) {
      debtBytes = options.policy().debtBytes(owed);
      if (!isStopped && !hasFailed && pauses == 0 && job == null) {
        List<Integer> picked = policy().pick(idle);
        lackOfRoom = StorageFullException.unlessFitting("a value-log GC", idle.stream().filter(each -> picked.contains(each.id()))
            .mapToLong(each -> (each.payloadBytes() - each.deadBytes()) * 2).sum(), context.storage());
        next = lackOfRoom == null || debtBytes >= options.collectStallBytes() ? newJob(picked) : null;
        job = next;
        ended = next == null ? null : new Completion();
      }
    }
    reopen();
    if (next != null) {
      start(next);
    }
  }

  private CollectionPolicy policy() {
    Double full = fullFraction;
    return full == null ? options.policy() : options.policy().withDeadFraction(full);
  }

  private List<CollectionPolicy.Candidate> candidates(Predicate<ValueLogSegment> wanted) {
    List<CollectionPolicy.Candidate> found = new ArrayList<>();
    for (ValueLogSegment segment : log.current().segments()) {
      if ((commit.isComplete(segment) || segment.isFilling()) && !segment.isUnreadable() && wanted.test(segment)) {
        found.add(segment.candidate());
      }
    }
    return found;
  }

  /// A collection of those that nobody has taken hold of since; null when none is left.
  private @Nullable CollectionJob newJob(List<Integer> picked) {
    SegmentSet set = log.current();
    List<ValueLogSegment> victims = new ArrayList<>();
    for (int id : picked) {
      ValueLogSegment victim = set.find(id);
      if (victim != null && victim.holdForCollection()) {
        victims.add(victim);
      }
    }
    return victims.isEmpty() ? null : new CollectionJob(context, log, catalog, tree, victims,
        fullFraction == null ? policy().reason(victims.getFirst().candidate()) : "manual full compaction",
        options.verifyDeadSegments());
  }

  private void start(CollectionJob next) {
    long lowest = next.lowestVersion();
    TreePin guard = tree.guardPurge(lowest);
    context.listener().onEvent(new EngineEvent.CollectionBegan(nowNanos(), next.inputBytes()));
    JobHandle started = jobs.submit(next, Priority.BACKGROUND);
    synchronized (this) {
      handle = started;
    }
    started.completion().onDone(outcome -> {
      guard.close();
      onEnded(next, outcome);
    });
  }

  private void onEnded(CollectionJob done, @Nullable RuntimeException outcome) {
    if (outcome != null) {
      done.abandon();
    }
    Completion over;
    synchronized (this) {
      job = null;
      handle = null;
      over = Objects.requireNonNull(ended);
      ended = null;
      if (outcome == null) {
        collections++;
      } else if (!(outcome instanceof CancellationException)) {
        // Before another thread can start the next collection.
        hasFailed = true;
      }
    }
    if (outcome == null) {
      done.added().forEach(segment -> segmentIs(EngineEvent.ComponentState.FLUSHED, segment));
      done.removed().forEach(segment -> segmentIs(EngineEvent.ComponentState.OBSOLETE, segment));
      context.listener().onEvent(
          new EngineEvent.CollectionEnded(nowNanos(), done.inputBytes(), done.rewrittenBytes(), done.reason()));
      consider();
      over.complete();
    } else {
      if (!(outcome instanceof CancellationException)) {
        tree.frame().fail(outcome);
        stalls.stop();
      }
      over.fail(outcome);
    }
  }

  private void segmentIs(EngineEvent.ComponentState state, ValueLogSegment segment) {
    context.listener().onEvent(
        new EngineEvent.ComponentChanged(nowNanos(), EngineEvent.Component.SEGMENT, segment.id(), state));
  }

  /// The end of the collection that runs or has just been started because it is due; null when nothing is owed.
  @Nullable Completion owed() {
    consider();
    synchronized (this) {
      if (ended == null && pauses == 0 && lackOfRoom != null) {
        throw lackOfRoom;
      }
      return ended;
    }
  }

  /// Starts no collection until each call has had its [#resume];
  /// returns the end of the running one, null if there is none.
  synchronized @Nullable Completion pause() {
    pauses++;
    return ended;
  }

  synchronized void resume() {
    pauses--;
  }

  /// Collects down to the fraction of a full reorganisation until [#endFull].
  void beginFull() {
    synchronized (this) {
      fullFraction = options.compactDeadFraction();
    }
  }

  /// Back to the usual threshold.
  void endFull() {
    synchronized (this) {
      fullFraction = null;
    }
  }

  /// Whether a write must wait for collections; begins a stall if so.
  boolean stallsWrite(int lengthBytes) {
    long owedBytes = debtBytes;
    if (owedBytes < options.collectStallBytes()) {
      double pressure =
          job == null ? 0 : WriteThrottle.pressure(owedBytes, options.collectPayBytes(), options.collectStallBytes());
      return !throttle.admits(lengthBytes, pressure, 0, "writes are throttled until value-log GC catches up");
    }
    stalls.begin(debtBytes + " bytes of value-log segments wait for GC");
    reopen();
    return stalls.isStalled();
  }

  private void reopen() {
    if (debtBytes < options.collectStallBytes()) {
      stalls.end();
    }
  }

  /// Bytes of segments that the trigger asks to collect.
  long debtBytes() {
    return debtBytes;
  }

  /// Collections ended well.
  synchronized long collections() {
    return collections;
  }

  /// Collections running.
  synchronized int running() {
    return job == null ? 0 : 1;
  }

  /// The stalls for collections, which can overlap those of the tree.
  StallAccount stalls() {
    return stalls;
  }

  /// Submits a job for which the owner waits, and that [#stop] ends.
  JobHandle submit(Job work) {
    return tree.rateLimit().liftedDuring(jobs.submit(work, Priority.BACKGROUND));
  }

  /// No further collection starts, and the one that runs ends after its slice.
  void stop() {
    synchronized (this) {
      isStopped = true;
    }
    jobs.stop();
    CollectionJob last;
    synchronized (this) {
      last = handle != null && handle.isDone() ? job : null;
    }
    if (last != null) {
      // A job is done before its listeners have run, and the storage may be closed by then.
      last.abandon();
    }
    stalls.stop();
  }
}
