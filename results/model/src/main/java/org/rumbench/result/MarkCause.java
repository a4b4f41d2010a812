package org.rumbench.result;

/// What brought a warning about, where its kind has several causes.
public enum MarkCause {
  /// A value changed significantly during the phase.
  DRIFT,
  /// The data, or a modelled drive, were overwritten too few times.
  TOO_FEW_WRITES,
  /// A phase ended by time, so that faster designs wrote more.
  UNEQUAL_WRITES,
  /// The harness forced most flushes before the write buffer was full.
  FORCED_FLUSHES,
  /// Compaction fell behind the writes.
  BACKLOG,
  /// The store's JVM was still compiling.
  JIT_COMPILATION,
  /// Other processes used the CPUs.
  OTHER_PROCESSES,
  /// The hypervisor gave the CPUs to others.
  STEAL_TIME,
  /// A container's CPU quota throttled the threads.
  CPU_QUOTA,
  /// The whole machine, container or JVM paused.
  HOST_PAUSE,
  /// The driver or an idle thread was scheduled late.
  SCHEDULING_DELAY,
  /// An external engine wrote in a way that is not counted at all, such as through a memory mapping.
  BYPASSED_COUNTER,
  /// A closed loop ended far below its drained throughput, and was still slowing down.
  FALLING_THROUGHPUT,
  /// An engine kept data in files that are not counted, so none of its byte counts holds.
  UNCOUNTED_FILES,
  /// The host could not keep the time of an emulated disk.
  SLOW_HOST,
  /// A design exceeded its memory budget only after the warm-up.
  AFTER_WARM_UP,
  /// A cell failed because the host ran out of disk space or open files, or killed its process.
  HOST_RESOURCES,
  /// The files of a user's engine kept all that was written to them, as those of a store without compaction do.
  UNRECLAIMED_SPACE,
  /// A simulated closed loop at the default concurrency neither kept a disk busy nor waited for its engines.
  IDLE_STORE
}
