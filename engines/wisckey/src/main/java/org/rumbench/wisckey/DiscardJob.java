package org.rumbench.wisckey;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.lsm.tree.LsmTree;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;

/// Discards keys from the tree, then collects their values. Garbage collection pauses for the first part: it would
/// write pointers for these keys into the memtable, which the compaction does not include.
final class DiscardJob implements Job {
  private final LsmTree tree;
  private final Maintenance collector;
  private final KeyPredicate unwanted;
  private @Nullable Completion discarded;
  private @Nullable UpkeepJob collection;

  DiscardJob(LsmTree tree, Maintenance collector, KeyPredicate unwanted) {
    this.tree = tree;
    this.collector = collector;
    this.unwanted = unwanted;
  }

  @Override
  public String name() {
    return "discard";
  }

  @Override
  public Step step(long budgetBytes) {
    if (discarded == null) {
      Completion running = collector.pause();
      if (running != null) {
        return Step.awaits(running);
      }
      discarded = tree.discard(unwanted).completion();
      return Step.awaits(discarded);
    }
    if (collection == null) {
      collector.resume();
      discarded.throwIfFailed();
      collection = UpkeepJob.afterFullCompaction(name(), tree, collector);
    }
    return collection.step(budgetBytes);
  }
}
