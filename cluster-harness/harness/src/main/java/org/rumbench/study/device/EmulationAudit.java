package org.rumbench.study.device;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.rumbench.harness.machine.EmulatedDisks.Counter;

/// Checks that the engines met the emulated disks, and that the host kept their time.
///
/// @param counters     sums over the disks
/// @param readBytes    by the engines' count, or the kernel's for an engine without one
/// @param writtenBytes likewise
record EmulationAudit(Map<Counter, Long> counters, long readBytes, long writtenBytes) {
  /// Manifests and text logs go through the page cache, and the kernel's count includes the harness's own files.
  private static final double MAX_UNSEEN_SHARE = 0.1;
  private static final long SLACK_BYTES = 1 << 20;
  /// Lock tables are mapped too, and are smaller.
  private static final long MAX_MAPPED_BYTES_PER_DISK = 256 << 10;
  /// A request to a cluster wakes about ten threads, so with more the host sets its p99.
  private static final double MAX_LATE_SHARE = 0.001;
  private static final double MAX_STALL_SHARE = 0.01;
  private static final double MAX_EXCESS_SHARE = 0.25;
  private static final long MIN_WAITS = 100;

  EmulationAudit since(EmulationAudit earlier) {
    Map<Counter, Long> growth = new HashMap<>(counters);
    growth.replaceAll((counter, value) -> value - earlier.get(counter));
    return new EmulationAudit(growth, readBytes - earlier.readBytes, writtenBytes - earlier.writtenBytes);
  }

  private long get(Counter counter) {
    return counters.getOrDefault(counter, 0L);
  }

  /// For the counts since the start of the process, because a mapping outlives the load.
  Optional<String> mapping(int disks) {
    return Optional.of("it maps its files").filter(_ -> get(Counter.MAPPED_BYTES) > disks * MAX_MAPPED_BYTES_PER_DISK);
  }

  /// How bytes escaped, if too many did.
  Optional<String> bypass() {
    long seenBytes = get(Counter.READ_BYTES) + get(Counter.DIRTY_READ_BYTES);
    long cachedBytes = get(Counter.CACHED_READ_BYTES);
    return unseen(seenBytes, seenBytes + cachedBytes, "read, and the page cache served the rest")
        .or(() -> unseen(seenBytes, readBytes, "read; it cannot see io_uring, AIO, stdio or raw system calls"))
        .or(() -> unseen(get(Counter.ACCEPTED_BYTES), writtenBytes,
            "written; it cannot see io_uring, AIO, stdio or raw system calls"));
  }

  private static Optional<String> unseen(long seenBytes, long countedBytes, String rest) {
    return countedBytes - seenBytes <= MAX_UNSEEN_SHARE * countedBytes + SLACK_BYTES
        ? Optional.empty()
        : Optional.of(
            String.format(Locale.ROOT, "the disk accounts for %,d of %,d bytes %s", seenBytes, countedBytes, rest));
  }

  /// `diskNanos` is the length of the phase, times the disks.
  Optional<String> slowHost(long diskNanos) {
    if (get(Counter.STALL_NANOS) > MAX_STALL_SHARE * diskNanos) {
      return Optional.of(String.format(Locale.ROOT,
          "the host stalled writes to the emulated disk for %,d ms; use more idle cores, or a data.dir in memory",
          get(Counter.STALL_NANOS) / 1_000_000));
    }
    double lateShare = (double) get(Counter.LATE_WAITS) / get(Counter.WAITS);
    double excessShare = (double) get(Counter.EXCESS_NANOS) / get(Counter.MODELLED_NANOS);
    if (get(Counter.WAITS) < MIN_WAITS || (lateShare <= MAX_LATE_SHARE && excessShare <= MAX_EXCESS_SHARE)) {
      return Optional.empty();
    }
    return Optional.of(String.format(Locale.ROOT,
        "the host is too slow for the emulated disk: it added %.0f %% to the disk's time, and %.1f %% of the calls "
            + "were over 1 ms late; use more idle cores, or fewer --nodes",
        100 * excessShare, 100 * lateShare));
  }
}
