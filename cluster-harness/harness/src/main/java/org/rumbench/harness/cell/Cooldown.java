package org.rumbench.harness.cell;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.JvmMemory;

/// The time after the exit of large processes, in which nothing is measured. Any thread.
///
/// The kernel of a virtual machine may return freed memory to its hypervisor (virtio-balloon's free page reporting),
/// and the disk stalls meanwhile. Linux does that in passes 2 s apart, each for up to a sixteenth of the free memory.
public final class Cooldown {
  /// The most that it lasts: sixteen passes after the first delay.
  static final long MAX_MILLIS = 34_000;
  private static final long DELAY_MILLIS = 2_000;
  private static final long MILLIS_PER_GIB = 8_000;
  private static final long MIN_EXIT_MIB = 512;

  private final LongSupplier epochMillis;
  private final long maxMillis;
  private long endMillis;

  /// `epochMillis` is the wall clock, which the processes of a machine share. No exit costs more than `maxMillis`.
  public Cooldown(LongSupplier epochMillis, long maxMillis) {
    this.maxMillis = maxMillis;
    this.epochMillis = epochMillis;
  }

  /// The memory that the processes of these cells free when they exit.
  public static long freedMib(List<PlannedCell> cells) {
    return cells.stream().mapToLong(Cooldown::freedMib).sum();
  }

  /// Each server of an external store is taken to be as large as the cell's own JVM.
  private static long freedMib(PlannedCell cell) {
    long servers = cell.configuration().target().isExternal() ? cell.configuration().longOf("cluster.nodes") : 0;
    return (1 + servers) * JvmMemory.localMib(cell);
  }

  /// How long it lasts after an exit that frees this much.
  static long lengthMillis(long freedMib) {
    return freedMib < MIN_EXIT_MIB ? 0 : Math.min(MAX_MILLIS, DELAY_MILLIS + freedMib * MILLIS_PER_GIB / 1024);
  }

  /// Processes have just exited.
  public synchronized void onExit(long freedMib) {
    endMillis = Math.max(endMillis, epochMillis.getAsLong() + Math.min(maxMillis, lengthMillis(freedMib)));
  }

  /// When it ends, by the wall clock; in the past if it has ended.
  public synchronized long endMillis() {
    return endMillis;
  }

  /// What is left now of one that ends at `endMillis`. The bound holds even if the wall clock was set back.
  static long remainingNanos(long endMillis, long nowMillis) {
    return TimeUnit.MILLISECONDS.toNanos(Math.clamp(endMillis - nowMillis, 0, MAX_MILLIS));
  }

  /// What is left of it.
  public long remainingNanos() {
    return remainingNanos(endMillis(), epochMillis.getAsLong());
  }
}
