package org.rumbench.wisckey;

import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.lsm.tree.LsmTree;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Step;

/// Waits until the tree and the collector have no work left, after reorganising everything if requested. Does no work
/// itself: merging finds out which values are dead, and collecting gives the tree new pointers to merge, so it checks
/// both until neither has anything to do.
final class UpkeepJob extends WaitingJob {
  private enum Stage {
    REORGANISE,
    SETTLE,
    COLLECT
  }

  private final LsmTree tree;
  private final Maintenance collector;
  private final boolean isFull;
  private Stage stage;

  UpkeepJob(String name, LsmTree tree, Maintenance collector, boolean isFull) {
    super(name);
    this.tree = tree;
    this.collector = collector;
    this.isFull = isFull;
    this.stage = isFull ? Stage.REORGANISE : Stage.SETTLE;
  }

  /// The rest of a full reorganisation, for a tree that has just been compacted.
  static UpkeepJob afterFullCompaction(String name, LsmTree tree, Maintenance collector) {
    UpkeepJob job = new UpkeepJob(name, tree, collector, true);
    job.stage = Stage.SETTLE;
    return job;
  }

  @Override
  protected void onFailure(RuntimeException failure) {
    end();
  }

  @Override
  protected Step advance() {
    return switch (stage) {
      case REORGANISE -> {
        JobHandle compaction = tree.compactAll();
        stage = Stage.SETTLE;
        yield await(compaction.completion());
      }
      case SETTLE -> {
        JobHandle settling = tree.settle();
        stage = Stage.COLLECT;
        yield await(settling.completion());
      }
      case COLLECT -> {
        if (isFull) {
          collector.beginFull();
        }
        Completion collected = collector.owed();
        if (collected == null) {
          end();
          yield Step.DONE;
        }
        stage = Stage.SETTLE;
        yield await(collected);
      }
    };
  }

  private void end() {
    if (isFull) {
      collector.endFull();
    }
  }
}
