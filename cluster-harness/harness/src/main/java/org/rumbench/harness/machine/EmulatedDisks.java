package org.rumbench.harness.machine;

import static java.lang.foreign.ValueLayout.JAVA_BOOLEAN;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.stream.LongStream;
import org.rumbench.storage.system.PreloadedLibrary;

/// The disks that the [DiskLibrary] emulates in this process, one for each node. Any thread.
public final class EmulatedDisks {
  private static final String COUNT = "rumbench_disk_count";
  private static final Optional<EmulatedDisks> PRESENT =
      PreloadedLibrary.symbols().find(COUNT).map(_ -> new EmulatedDisks());

  /// What a disk counts from the start of the process, in the library's order.
  public enum Counter {
    /// The time that its requests take at the IOPS limit; without a burst, its busy time.
    IOPS_NANOS,
    /// The time that they take at the bandwidth limit.
    BANDWIDTH_NANOS,
    READ_BYTES,
    WRITTEN_BYTES,
    /// The bytes of write calls, including those that are dirty or were deleted before their write-back.
    ACCEPTED_BYTES,
    /// Buffered reads of a file's latest writes, which need no disk.
    DIRTY_READ_BYTES,
    /// All other buffered reads, which bypass the disk.
    CACHED_READ_BYTES,
    /// The sum of the lengths of all mappings.
    MAPPED_BYTES,
    /// Direct reads, direct writes and fsyncs.
    WAITS,
    /// Those that took over twice their modelled time, and were over 1 ms late.
    LATE_WAITS,
    /// The modelled time of all waits.
    MODELLED_NANOS,
    /// The time that the host added to them.
    EXCESS_NANOS,
    /// The time of the buffered writes and opens that the host held up for over 20 ms.
    STALL_NANOS
  }

  private final MethodHandle setTimed = function("rumbench_disk_set_timed", FunctionDescriptor.ofVoid(JAVA_BOOLEAN));
  private final MethodHandle count = function(COUNT, FunctionDescriptor.of(JAVA_INT));
  private final MethodHandle read =
      function("rumbench_disk_counter", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_INT));

  private EmulatedDisks() {}

  /// Empty unless the process was started with the library.
  public static Optional<EmulatedDisks> present() {
    return PRESENT;
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, FunctionDescriptor descriptor) {
    return Linker.nativeLinker().downcallHandle(PreloadedLibrary.symbols().findOrThrow(name), descriptor);
  }

  /// Whether calls take their modelled time. They are counted either way.
  public void setTimed(boolean isTimed) {
    try {
      setTimed.invokeExact(isTimed);
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  /// A counter of each disk.
  public long[] values(Counter counter) {
    try {
      long[] values = new long[(int) count.invokeExact()];
      for (int disk = 0; disk < values.length; disk++) {
        values[disk] = (long) read.invokeExact(disk, counter.ordinal());
      }
      return values;
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  /// Its sum over the disks.
  public long total(Counter counter) {
    return LongStream.of(values(counter)).sum();
  }
}
