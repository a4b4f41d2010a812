package org.rumbench.harness.processes;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.ProcessUse;

/// What the processes of one node have used so far, by the kernel's count. NaN where the system does not report it.
///
/// @param cpuSeconds         of all threads
/// @param residentBytes      of the running process; NaN if there is none
/// @param deviceReadBytes    bytes read from storage
/// @param deviceWrittenBytes bytes sent towards storage, less those deleted before write-back
/// @param gcPauseMillis      stop-the-world pauses
/// @param unrecordedMillis   time between the last sample and SIGKILL, whose bytes are missing from the ledger
/// @param othersSeconds      of other processes, per CPU of its host; as the next two, 0 without a launcher
/// @param stolenSeconds      steal time per CPU
/// @param throttledSeconds   by a CPU quota
public record NodeUsage(
    double cpuSeconds, double residentBytes, double deviceReadBytes, double deviceWrittenBytes, double gcPauseMillis,
    double unrecordedMillis, double othersSeconds, double stolenSeconds, double throttledSeconds) {
  static final NodeUsage NONE = new NodeUsage(0, Double.NaN, 0, 0, 0, 0, 0, 0, 0);

  /// With the counters of a running process added, and its memory.
  NodeUsage plus(ProcessUse use) {
    return new NodeUsage(cpuSeconds + use.processorSeconds(), orNan(use.residentBytes()),
        deviceReadBytes + orNan(use.deviceReadBytes()), deviceWrittenBytes + orNan(use.deviceWrittenBytes()),
        gcPauseMillis, unrecordedMillis, othersSeconds + Objects.requireNonNullElse(use.otherProcessorSeconds(), 0.0),
        stolenSeconds + Objects.requireNonNullElse(use.stolenSeconds(), 0.0),
        throttledSeconds + Objects.requireNonNullElse(use.throttledSeconds(), 0.0));
  }

  NodeUsage plusMillis(double gcPause, double unrecorded) {
    return new NodeUsage(cpuSeconds, Double.NaN, deviceReadBytes, deviceWrittenBytes, gcPauseMillis + gcPause,
        unrecordedMillis + unrecorded, othersSeconds, stolenSeconds, throttledSeconds);
  }

  private static double orNan(@Nullable Long bytes) {
    return bytes == null ? Double.NaN : bytes.doubleValue();
  }
}
