package org.rumbench.lsm.tree;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.lsm.compaction.TreeShape;
import org.rumbench.lsm.core.TreeEngine;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.lsm.state.TreePin;
import org.rumbench.lsm.state.TreeState;
import org.rumbench.lsm.table.Table;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;

/// An open LSM tree of SSTables under a compaction policy. Its additional methods are for designs that keep values
/// elsewhere.
///
/// Source: O'Neil, Cheng, Gawlick, O'Neil, *The Log-Structured Merge-Tree*, Acta Informatica 1996.
public final class LsmTree extends TreeEngine {
  private final LsmParts tree;
  private final Maintenance background;
  private final Turn fullTurn = new Turn();

  LsmTree(LsmParts tree, Maintenance background) {
    super(tree, background, new LevelLimits(tree, background));
    this.tree = tree;
    this.background = background;
  }

  LsmParts parts() {
    return tree;
  }

  /// The tree's lifecycle, which a design built on it shares.
  public EngineFrame frame() {
    return frame;
  }

  /// The rate limit of its compactions, which a design built on it shares.
  public CompactionRateLimit rateLimit() {
    return tree.rateLimit();
  }

  @Override
  protected JobHandle awaited(JobHandle job) {
    return rateLimit().liftedDuring(job);
  }

  /// Also starts what has become due, because a tree without writes has no other occasion.
  @Override
  public void setEarliestReadMillis(long millis) {
    super.setEarliestReadMillis(millis);
    background.schedule();
  }

  /// While the pin is held, merges that begin from now on purge no deletion of `minVersion` or above: for records
  /// outside the tree that a deletion still has to hide.
  public TreePin guardPurge(long minVersion) {
    return tree.guards().hold(minVersion);
  }

  /// Makes everything logged so far durable.
  public void syncLog(Completion completion) {
    tree.groupCommit().await(completion::settle);
  }

  /// Appends a separate manifest record with an attachment edit; the job is done when it is durable. `edit` is called
  /// once, when its record is the next to be appended: edits are created in the order in which they appear in the
  /// manifest, so whatever one edit relies on from an earlier one is already durable.
  public JobHandle attach(Supplier<byte[]> edit) {
    return frame.jobs().submit(TreeJobs.attachmentOf(tree, edit), Priority.FLUSH);
  }

  @Override
  protected Job fullCompaction(@Nullable MemtableSlot slot, @Nullable KeyPredicate unwanted) {
    return TreeJobs.compactionOfAll(frame, background, fullTurn, slot, unwanted);
  }

  @Override
  public List<String> describeFiles() {
    return background.shape().tables().stream()
        .map(table -> String.format(Locale.ROOT, "L%d table %d: %s to %s, %,d records%s, %,d B", table.level(),
            table.number(), table.smallest().text(), table.largest().text(), table.records(),
            table.tombstones() == 0 ? "" : " (tombstones: " + table.tombstones() + ")", table.bytes()))
        .toList();
  }

  @Override
  public EngineMetrics metrics() {
    TreeShape shape = background.shape();
    List<EngineMetrics.Level> levels = tree.policy().tiers(shape).stream()
        .map(tier -> new EngineMetrics.Level(tier.name(), tier.tables(), tier.bytes()))
        .toList();
    try (TreeState<TableSet> state = tree.states().acquire()) {
      long indexBytes = state.disk().rangeTombstones().memoryBytes();
      long filterBytes = 0;
      for (TableRun run : state.disk().runs()) {
        for (Table table : run.tables()) {
          indexBytes += table.indexBytes();
          filterBytes += table.filterBytes();
        }
      }
      long debtBytes = tree.policy().debtBytes(shape) + state.disk().covered().bytes(tree.snapshots())
          + RangePurge.debtBytes(tree, state.disk(), shape.purgeableVersion());
      return metricsWith(levels, indexBytes, filterBytes, debtBytes + state.immutableDataBytes());
    }
  }
}
