package org.rumbench.bitcask;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFullException;

/// The store's background work: first, after opening, hint files that must be written again; then one merge at a time.
/// Segments are sealed before a merge and during it, until it reaches its manifest. The work is submitted as a job when
/// there is something to do, and the job ends when there is nothing, so two tasks never write a manifest at the same
/// time.
///
/// State is guarded by the store's lock, except for the running tasks, which belong to the current slice.
final class Maintenance {
  private final BitcaskStore store;
  private final ArrayDeque<Segment> toSeal = new ArrayDeque<>();
  private final ArrayDeque<Segment> toHint = new ArrayDeque<>();
  private volatile boolean isRunning;
  private Completion idle = Completion.done();
  private @Nullable Completion fullMerge;
  /// What the requested full merge discards.
  private KeyPredicate unwanted = KeyPredicate.NONE;

  private @Nullable SealTask sealing;
  private @Nullable HintTask hinting;
  private @Nullable MergeTask merging;
  private @Nullable Completion fullMergeRunning;

  Maintenance(BitcaskStore store) {
    this.store = store;
  }

  /// Called when a segment was rolled.
  void addSeal(Segment segment) {
    synchronized (store.lock) {
      toSeal.add(segment);
    }
    ensureRunning();
  }

  /// Called when the store was opened with these segments; starts the work that is due.
  void addHints(List<Segment> loaded) {
    synchronized (store.lock) {
      loaded.stream().filter(segment -> segment.needsHint).forEach(toHint::add);
    }
    ensureRunning();
  }

  /// Requests a merge of all sealed segments, after those waiting have been sealed; done when it has ended.
  Completion requestFullMerge(KeyPredicate discarded) {
    Completion requested = new Completion();
    synchronized (store.lock) {
      unwanted = discarded.equals(KeyPredicate.NONE) ? unwanted : discarded;
      Completion waiting = fullMerge;
      if (waiting == null) {
        fullMerge = requested;
      } else {
        requested = waiting;
      }
    }
    ensureRunning();
    return requested;
  }

  /// Done when the most recently rolled segment is sealed.
  Completion lastSeal() {
    synchronized (store.lock) {
      Segment last = null;
      for (Segment segment : store.segments()) {
        if (!segment.isSealed && segment.closedLengthBytes > 0) {
          last = segment;
        }
      }
      return last == null ? Completion.done() : last.sealed;
    }
  }

  /// Starts the work that is due; the returned completion is done when there is none left.
  Completion ensureRunning() {
    synchronized (store.lock) {
      if (!store.frame.isWritable()) {
        return Completion.done();
      }
      if (isRunning) {
        return idle;
      }
      if (!hasWork()) {
        return Completion.done();
      }
      isRunning = true;
      idle = new Completion();
    }
    store.frame.jobs().submit(new Slices(), Priority.BACKGROUND);
    return idle;
  }

  /// Done when the work that has started has ended.
  Completion idle() {
    synchronized (store.lock) {
      return idle;
    }
  }

  private boolean hasWork() {
    return !toSeal.isEmpty() || !toHint.isEmpty() || fullMerge != null || !dueInputs().isEmpty();
  }

  /// Under the lock. What a merge has no room for is postponed, until writers would have to wait for it.
  private List<Segment> dueInputs() {
    List<Segment> inputs = plannedInputs();
    if (MergeRoom.lackFor(store, inputs) == null) {
      return inputs;
    }
    List<Segment> fitting = MergeRoom.fittingPart(store, inputs);
    boolean isAwaited = store.planOfAllClosed().lateBytes() > store.options.maximumDeadBytes()
        || store.stalls.isStalledByTombstones();
    return fitting.isEmpty() && isAwaited ? inputs : fitting;
  }

  private List<Segment> plannedInputs() {
    List<Integer> ids = store.planMerge().inputs();
    return ids.isEmpty() ? List.of() : sealedSegments().stream().filter(segment -> ids.contains(segment.id)).toList();
  }

  /// Why a merge is postponed; null if none is.
  @Nullable StorageFullException lackOfRoom() {
    synchronized (store.lock) {
      return isRunning ? null : MergeRoom.lackFor(store, plannedInputs());
    }
  }

  private final class Slices implements Job {
    @Override
    public String name() {
      return "bitcask maintenance";
    }

    @Override
    public Step step(long budgetBytes) {
      try {
        return run(budgetBytes);
      } catch (RuntimeException failure) {
        fail(failure);
        throw failure;
      } catch (Error failure) {
        fail(new IllegalStateException("background work failed", failure));
        throw failure;
      }
    }
  }

  private Step run(long budgetBytes) {
    // After a failed fsync another may succeed although bytes are lost: nothing more may be listed as durable.
    store.frame.checkHealthy();
    MergeTask merge = merging;
    SealTask seal = sealing;
    if (seal == null && (merge == null || merge.isBeforeManifest())) {
      seal = nextSeal();
      sealing = seal;
    }
    if (seal != null) {
      Step step = seal.step(budgetBytes);
      if (step instanceof Step.Done) {
        sealing = null;
        store.stalls.refresh();
        return Step.MORE;
      }
      // The thread need not be idle during the fsyncs of a seal.
      return step instanceof Step.Awaits && merge != null && merge.isCopyingUnpaced() ? merge.step(budgetBytes) : step;
    }
    HintTask hint = merge == null ? nextHint() : null;
    if (hint != null) {
      Step step = hint.step(budgetBytes);
      if (step instanceof Step.Done) {
        hinting = null;
        return Step.MORE;
      }
      return step;
    }
    if (merge == null) {
      refuseImpossibleFullMerge();
      merge = nextMerge();
      merging = merge;
      if (merge == null && store.stalls.isStalledByTombstones()) {
        store.stalls.refresh(); // A write that was under way may have made the merge needless.
      }
      return merge == null && endWhenIdle() ? Step.DONE : Step.MORE;
    }
    Step step = merge.step(budgetBytes);
    if (step instanceof Step.Done) {
      onMerged(merge.corruption());
      return Step.MORE;
    }
    return step;
  }

  private void onMerged(@Nullable CorruptionException corruption) {
    merging = null;
    Completion full = fullMergeRunning;
    fullMergeRunning = null;
    store.stalls.refresh();
    if (full != null && corruption != null) {
      full.fail(corruption);
    } else if (full != null) {
      full.complete();
    }
  }

  private @Nullable SealTask nextSeal() {
    synchronized (store.lock) {
      Segment waiting = toSeal.poll();
      return waiting == null ? null : new SealTask(store, waiting);
    }
  }

  /// The hint file that is being written, or the next one; no merge removes its segment meanwhile.
  private @Nullable HintTask nextHint() {
    HintTask present = hinting;
    if (present == null) {
      Segment waiting;
      synchronized (store.lock) {
        // A segment that stays without its hint file is loaded from its records.
        do {
          waiting = toHint.poll();
        } while (waiting != null && !MergeRoom.fitsHint(store, waiting));
      }
      present = waiting == null ? null : new HintTask(store, waiting);
      hinting = present;
    }
    return present;
  }

  private @Nullable MergeTask nextMerge() {
    synchronized (store.lock) {
      Completion full = fullMerge;
      if (full != null) {
        if (!toSeal.isEmpty()) {
          return null; // Rolled since this slice began; the merge must include it.
        }
        MergeTask merge = new MergeTask(store, sealedSegments(), false, "manual full merge").without(unwanted);
        fullMerge = null;
        fullMergeRunning = full;
        unwanted = KeyPredicate.NONE;
        return merge;
      }
      List<Segment> inputs = dueInputs();
      return inputs.isEmpty() ? null : new MergeTask(store, inputs, false, store.planMerge().reason(store.options));
    }
  }

  private void refuseImpossibleFullMerge() {
    Completion refused;
    RuntimeException obstacle;
    synchronized (store.lock) {
      refused = fullMerge;
      obstacle = refused == null || !toSeal.isEmpty() ? null : obstacleToMerging(sealedSegments());
      if (refused == null || obstacle == null) {
        return;
      }
      fullMerge = null;
      unwanted = KeyPredicate.NONE;
    }
    refused.fail(obstacle);
  }

  private @Nullable RuntimeException obstacleToMerging(List<Segment> inputs) {
    for (Segment input : inputs) {
      if (input.corruption != null) {
        return input.corruption;
      }
    }
    return MergeRoom.lackFor(store, inputs);
  }

  /// Ends the job unless more work has arrived meanwhile, and notifies those who waited for its end.
  private boolean endWhenIdle() {
    Completion finished;
    synchronized (store.lock) {
      if (hasWork()) {
        return false;
      }
      isRunning = false;
      finished = idle;
    }
    finished.complete();
    return true;
  }

  private List<Segment> sealedSegments() {
    List<Segment> sealed = new ArrayList<>();
    for (Segment segment : store.segments()) {
      if (segment.isSealed) {
        sealed.add(segment);
      }
    }
    return sealed;
  }

  private void fail(RuntimeException failure) {
    store.frame.fail(failure);
    MergeTask merge = merging;
    endAll(failure);
    if (failure instanceof StorageFullException && merge != null && merge.isBeforeManifest()) {
      merge.removeOutputs();
    }
  }

  private void endAll(RuntimeException failure) {
    SealTask seal = sealing;
    sealing = null;
    if (seal != null) {
      seal.abandon();
    }
    HintTask hint = hinting;
    hinting = null;
    if (hint != null) {
      hint.abandon();
    }
    MergeTask merge = merging;
    merging = null;
    if (merge != null) {
      merge.abandon();
    }
    List<Completion> waiting = new ArrayList<>();
    synchronized (store.lock) {
      if (isRunning) {
        waiting.add(idle);
      }
      isRunning = false;
      if (fullMerge != null) {
        waiting.add(fullMerge);
        fullMerge = null;
      }
      if (fullMergeRunning != null) {
        waiting.add(fullMergeRunning);
        fullMergeRunning = null;
      }
      for (Segment segment : store.segments()) {
        if (!segment.isSealed && segment.closedLengthBytes > 0 && !segment.sealed.isDone()) {
          waiting.add(segment.sealed);
        }
      }
      toSeal.clear();
      toHint.clear();
    }
    waiting.forEach(completion -> completion.fail(failure));
  }

  /// Abandons the unfinished tasks, after the frame has ended the job.
  void close() {
    endAll(new IllegalStateException("the engine was closed"));
  }

  /// Takes no lock.
  boolean isRunning() {
    return isRunning;
  }
}
