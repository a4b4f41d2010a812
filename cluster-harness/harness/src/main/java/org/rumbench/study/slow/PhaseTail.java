package org.rumbench.study.slow;

import java.util.Map;
import org.rumbench.cluster.trace.LatencyCause;

/// The slowest 1 % of a phase.
///
/// @param requests                 operations that succeeded
/// @param duringBackgroundWork     those that arrived while a flush or compaction was running
/// @param slowRequests             the slowest 1 % of the operations
/// @param slowDuringBackgroundWork those of them that arrived while a flush or compaction was running
/// @param meanNanos                the mean time of a slow request, by cause
record PhaseTail(
    long requests, long duringBackgroundWork, long slowRequests, long slowDuringBackgroundWork,
    Map<LatencyCause, Long> meanNanos) {}
