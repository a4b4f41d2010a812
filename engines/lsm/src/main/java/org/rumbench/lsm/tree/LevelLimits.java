package org.rumbench.lsm.tree;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.frame.WriteThrottle;
import org.rumbench.lsm.core.WriteGate;

/// The limits on the sorted runs of a level and on the compaction backlog. Level 0's triggers hold for every level: its
/// compactions go first, so under overload the runs pile up in a tiered level below it, if there is one.
///
/// A level stalls writes only while the policy owes a compaction: where none is due, as with tables of no similar size
/// under size-tiered compaction, nothing would end the stall. The backlog does only while a compaction runs, for the
/// same reason. [CoveredTables] and [RangePurge] do not count here: a large range delete must not stop writes.
///
/// @param tree       the tree that is judged
/// @param background its compactions
record LevelLimits(LsmParts tree, Maintenance background) implements WriteGate.Limits {
  @Override
  public WriteGate.@Nullable Stall stall() {
    LsmOptions options = tree.options();
    TableSet tables = tree.states().peek().disk();
    boolean isLevelFull = tables.fullestLevelRuns() >= options.stopTables();
    if (!isLevelFull && !background.isCompacting()) {
      return null;
    }
    long debtBytes = tree.policy().debtBytes(tables.shape(table -> false, Long.MIN_VALUE, Long.MIN_VALUE));
    if (isLevelFull && debtBytes > 0) {
      return new WriteGate.Stall(WriteGate.LEVEL_ZERO_STALL, tables.fullestLevelRuns() + " sorted runs in one level");
    }
    return debtBytes >= options.debtStopBytes() && background.isCompacting()
        ? new WriteGate.Stall(LsmParts.DEBT_STALL, "compaction backlog over " + options.debtStopBytes() + " bytes")
        : null;
  }

  @Override
  public double pressure() {
    LsmOptions options = tree.options();
    int runs = tree.states().peek().disk().fullestLevelRuns();
    // Both triggers lie on the slope: at the second, writers may still fill the active memtable.
    return background.isCompacting()
        ? WriteThrottle.pressure(runs, options.slowdownTables() - 1L, options.stopTables() + 1L)
        : 0;
  }
}
