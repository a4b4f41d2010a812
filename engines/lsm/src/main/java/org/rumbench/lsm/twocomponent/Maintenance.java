package org.rumbench.lsm.twocomponent;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.lsm.core.MergeScheduler;
import org.rumbench.lsm.core.TreeParts;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.runtime.Completion;

/// Decides which merge runs next.
///
/// B1: one merge at a time, of the oldest sealed memory tree unless a rewrite was requested; only the merge changes the
/// disk tree and writes the manifest.
final class Maintenance extends MergeScheduler<RollingMerge> {
  private final TreeParts<DiskTree> tree;
  private final TwoComponentOptions options;
  /// The outcome of the sweep that was requested and has not begun; null for none.
  private @Nullable Completion requested;
  /// What the next sweep discards.
  private KeyPredicate unwanted = KeyPredicate.NONE;

  Maintenance(TreeParts<DiskTree> tree, TwoComponentOptions options) {
    super(tree);
    this.tree = tree;
    this.options = options;
  }

  @Override
  protected @Nullable RollingMerge nextLocked() {
    if (mergeRunning() != null) {
      return null;
    }
    Completion outcome = requested;
    if (outcome == null) {
      MemtableSlot oldest = tree.states().peek().oldest();
      return oldest == null ? null : new RollingMerge(tree, options, oldest, KeyPredicate.NONE);
    }
    RollingMerge sweep = new RollingMerge(tree, options, null, unwanted);
    sweep.ended().onDone(failure -> {
      if (failure == null) {
        outcome.complete();
      } else {
        outcome.fail(failure);
      }
    });
    requested = null;
    unwanted = KeyPredicate.NONE;
    return sweep;
  }

  /// A flush also waits for a sweep (B1).
  @Override
  protected synchronized @Nullable Completion flushRunning() {
    return mergeRunning();
  }

  /// Requests that every subtree is rewritten by a merge that has not begun yet, and returns its outcome.
  synchronized Completion askForSweep(@Nullable KeyPredicate discarded) {
    requested = requested == null ? new Completion() : requested;
    unwanted = discarded == null || discarded.equals(KeyPredicate.NONE) ? unwanted : discarded;
    return requested;
  }
}
