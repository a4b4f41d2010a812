package org.rumbench.result;

/// Reason why a cell must be read with care, or not at all.
public enum MarkKind {
  /// The measured window saw no flush, compaction, merge or collection: background cost is not in the figures.
  NO_BACKGROUND,
  /// Less than 99 % of the target rate was achieved: latencies are shown grey and never compared.
  OVERLOADED,
  /// The timings of a phase did not reach steady state. Older runs also use it for [#UNSETTLED] and [#TOO_SHORT].
  NOT_STEADY,
  /// Replicas did not do all the writes that were theirs: the design was spared that work.
  MISSED_WRITES,
  /// The engines accepted another number of copies than there are replicas, and nothing that was counted explains it.
  COPIES_DIFFER,
  /// The bytes are the engine's own counters, not those of the storage layer: an external engine.
  OWN_COUNTERS,
  /// Synced writes went to a file system in memory: they cost nothing and outlive nothing.
  NOT_DURABLE,
  /// Other processes, a CPU quota, steal time or a pause of the host affected its timings: no goal is judged on them.
  DISTURBED,
  /// A profiler recorded the cell, which slows it down: it is never compared.
  PROFILED,
  /// One of several drivers measured its share of the load: the parts are to be merged, and none of them is ever compared.
  SHARE,
  /// The cell was interrupted: what was measured until then is kept.
  PARTIAL,
  /// The design lacks a capability that the workload needs: nothing was run.
  NOT_APPLICABLE,
  /// The cell died or exceeded its error budget.
  FAILED,
  /// The design needed more memory than its budget, so its results are not at equal memory.
  OVER_BUDGET,
  /// The workload deleted most of the records, so a phase measured a nearly empty store.
  EMPTY_STORE,
  /// Amplification, or the metrics of a study, did not settle: too little was written, or compaction fell behind.
  UNSETTLED,
  /// A closed loop was too short to show whether its throughput drifts.
  TOO_SHORT,
  /// The count of an external engine or a plugin misses much of what it wrote.
  UNCOUNTED_WRITES,
  /// Direct reads were asked for, but the page cache or other memory served them.
  CACHED_READS,
  /// The JIT compiler took over a tenth of a phase's CPU time.
  COLD_JVM,
  /// The compaction backlog grew while background threads had idle priority.
  GROWING_BACKLOG,
  /// The driver of a bare engine waited for a CPU long enough to set the tail of the response time.
  LATE_DRIVER,
  /// Replicas that started as copies of one store merged or collected garbage together, which may lengthen the tail.
  LOCKSTEP,
  /// The engine failed some calls, but too few to fail the cell. The reason has its first exception.
  ENGINE_ERRORS,
  /// The engine's own cache can hold much of the data, so its reads do not stand for a larger database.
  CACHED_DATA,
  /// The driver, an event loop or the read lanes of a node bound the throughput of a closed loop, or the modelled CPU
  /// or a link that of a simulation.
  HARNESS_LIMIT,
  /// The cell ran beside others: its counts hold, but its times and its use of the machine are no results.
  SIDE_BY_SIDE,
  /// More than a tenth of the live bytes are in doubt, so space amplification may be too low.
  UNCERTAIN_LIVE_DATA,
  /// The engine may work in the background without reporting it, so write amplification may be too low, and space
  /// amplification too high.
  UNREPORTED_BACKLOG,
  /// Values expired, but nothing could free them, so the space grows with the length of the run in any design.
  EXPIRED_DATA_KEPT
}
