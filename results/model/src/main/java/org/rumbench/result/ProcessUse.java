package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// What the measured process used in the window of a phase, by the kernel's own count: driver, client and all nodes,
/// which share it, and the servers that it started.
///
/// @param processorSeconds processor time of all threads.
/// @param otherProcessorSeconds CPU time that others used meanwhile: other processes and the kernel's own threads; in runs
///     without stolenSeconds also interrupts and steal time. Absent where the system does not say, or where they cannot be
///     told from the servers of the store.
/// @param residentBytes memory resident at the end, the whole heap included; absent where the system does not say.
/// @param deviceReadBytes bytes that storage had to deliver; absent where the system does not say.
/// @param deviceWrittenBytes bytes sent towards storage, without what was dropped before; absent likewise.
/// @param stolenSeconds steal time of all CPUs, in which the hypervisor ran something else; absent likewise, and in older runs.
/// @param throttledSeconds time for which the control group's CPU quota held back its threads, summed over the CPUs; absent
///     without a quota.
/// @param pausedSeconds sum of the pauses of 50 ms or more in which neither GC nor other threads kept an idle thread from waking:
///     the whole machine or container stood still. Absent where the system does not say, and in older runs.
/// @param compilerSeconds CPU time of the JIT compiler's threads, a part of processorSeconds. Outside Linux, their
///     elapsed time. Absent with nodes on other hosts, and in older runs.
/// @param driverWaitSeconds time for which the driver's thread was runnable but had no CPU. Absent likewise, and
///     outside Linux.
/// @param idlePriorityThreads background and JIT compiler threads that had idle priority. Absent if none had.
public record ProcessUse(
    double processorSeconds, @Nullable Double otherProcessorSeconds, @Nullable Long residentBytes,
    @Nullable Long deviceReadBytes, @Nullable Long deviceWrittenBytes, @Nullable Double stolenSeconds,
    @Nullable Double throttledSeconds, @Nullable Double pausedSeconds, @Nullable Double compilerSeconds,
    @Nullable Double driverWaitSeconds, @Nullable Integer idlePriorityThreads) {
  /// Without what concerns single threads.
  public ProcessUse(
      double processorSeconds, @Nullable Double otherProcessorSeconds, @Nullable Long residentBytes,
      @Nullable Long deviceReadBytes, @Nullable Long deviceWrittenBytes, @Nullable Double stolenSeconds,
      @Nullable Double throttledSeconds, @Nullable Double pausedSeconds, @Nullable Double compilerSeconds) {
    this(processorSeconds, otherProcessorSeconds, residentBytes, deviceReadBytes, deviceWrittenBytes, stolenSeconds,
        throttledSeconds, pausedSeconds, compilerSeconds, null, null);
  }

  /// Without the JIT compiler's CPU time.
  public ProcessUse(
      double processorSeconds, @Nullable Double otherProcessorSeconds, @Nullable Long residentBytes,
      @Nullable Long deviceReadBytes, @Nullable Long deviceWrittenBytes, @Nullable Double stolenSeconds,
      @Nullable Double throttledSeconds, @Nullable Double pausedSeconds) {
    this(processorSeconds, otherProcessorSeconds, residentBytes, deviceReadBytes, deviceWrittenBytes, stolenSeconds,
        throttledSeconds, pausedSeconds, null);
  }

  /// Without the faults of the machine.
  public ProcessUse(
      double processorSeconds, @Nullable Double otherProcessorSeconds, @Nullable Long residentBytes,
      @Nullable Long deviceReadBytes, @Nullable Long deviceWrittenBytes) {
    this(processorSeconds, otherProcessorSeconds, residentBytes, deviceReadBytes, deviceWrittenBytes, null, null, null);
  }

  /// The same in a time that passes `factor` times slower than the machine's. Pauses are measured in that already.
  public ProcessUse dividedBy(int factor) {
    return new ProcessUse(processorSeconds / factor, divided(otherProcessorSeconds, factor), residentBytes,
        deviceReadBytes, deviceWrittenBytes, divided(stolenSeconds, factor), divided(throttledSeconds, factor),
        pausedSeconds, divided(compilerSeconds, factor), divided(driverWaitSeconds, factor), idlePriorityThreads);
  }

  private static @Nullable Double divided(@Nullable Double seconds, int factor) {
    return seconds == null ? null : Double.valueOf(seconds / factor);
  }
}
