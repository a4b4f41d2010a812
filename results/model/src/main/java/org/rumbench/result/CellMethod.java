package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// How a cell was measured. Settings ask for a method, but workload, target and machine may rule out parts of it.
///
/// @param store where its store came from.
/// @param ageingOverwrites overwrites that ended the load, or all those of its prepared store, per loaded record.
/// @param preconditioningOverwrites uncounted overwrites that began the warm-up, per loaded record.
/// @param countedOverwrites writes that the warm-up was to count, per loaded record.
/// @param hasForcedFlushes whether each slice ended with a flush, instead of pauses for compaction.
/// @param jitWarmUpSeconds the limit of the phase jitWarmUp; 0 without it.
/// @param hasIdlePriority whether background threads had idle priority in open loops.
/// @param variedSettings the settings of the method that its point or sweep set.
/// @param countedGrowth records that the counted writes were to add, per loaded record; only for a workload that hardly
///     writes and only inserts, and absent in older runs.
/// @param hasLoadPauses whether the load paused for compaction; absent in older runs, whose loads did not.
/// @param hasMeanMemory true for an ageing whose memory is a mean over its counted overwrites; otherwise absent.
/// @param isStaggered true if the replicas started as clones with different sizes of their files; otherwise absent.
public record CellMethod(
    StoreRole store, double ageingOverwrites, double preconditioningOverwrites, double countedOverwrites,
    boolean hasForcedFlushes, long jitWarmUpSeconds, boolean hasIdlePriority, List<String> variedSettings,
    @Nullable Double countedGrowth, @Nullable Boolean hasLoadPauses, @Nullable Boolean hasMeanMemory,
    @Nullable Boolean isStaggered) {
  /// Copies the list.
  public CellMethod {
    variedSettings = List.copyOf(variedSettings);
  }
}
