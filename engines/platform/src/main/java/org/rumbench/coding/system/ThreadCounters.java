package org.rumbench.coding.system;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;

/// An array of counters that many threads add to. Its memory follows the platform threads that are alive. Any thread.
///
/// A platform thread has a slab of its own, so a count is a load, an add and an opaque store: no locked instruction,
/// and no allocation after its first count. Virtual threads add atomically to one shared slab, which also takes over
/// the counts of ended threads when the next one arrives.
public final class ThreadCounters {
  private static final VarHandle LONGS = MethodHandles.arrayElementVarHandle(long[].class);

  private final long[] shared;
  private final Map<Thread, long[]> slabs = new HashMap<>();
  private final ThreadLocal<long[]> ownSlab = ThreadLocal.withInitial(this::findSlab);

  /// `count` counters at zero.
  public ThreadCounters(int count) {
    shared = new long[count];
  }

  /// The slab that this thread passes to [#add].
  public long[] slab() {
    return Thread.currentThread().isVirtual() ? shared : ownSlab.get();
  }

  /// A worker of the common pool loses its thread locals when it is idle, and so asks again.
  private synchronized long[] findSlab() {
    slabs.entrySet().removeIf(each -> retireIfEnded(each.getKey(), each.getValue()));
    return slabs.computeIfAbsent(Thread.currentThread(), _ -> new long[shared.length]);
  }

  /// A thread's last count happens before `isAlive` returns false.
  private boolean retireIfEnded(Thread thread, long[] slab) {
    if (thread.isAlive()) {
      return false;
    }
    for (int slot = 0; slot < shared.length; slot++) {
      add(shared, slot, slab[slot]);
    }
    return true;
  }

  /// Adds to one counter.
  @SuppressWarnings("ReferenceEquality") // Which slab it is, not what it holds.
  public void add(long[] slab, int slot, long delta) {
    if (slab == shared) {
      var _ = (long) LONGS.getAndAdd(slab, slot, delta);
    } else {
      LONGS.setOpaque(slab, slot, slab[slot] + delta);
    }
  }

  /// The totals of all threads.
  public synchronized long[] sums() {
    long[] sums = new long[shared.length];
    addTo(sums, shared);
    slabs.values().forEach(slab -> addTo(sums, slab));
    return sums;
  }

  private static void addTo(long[] sums, long[] slab) {
    for (int slot = 0; slot < sums.length; slot++) {
      sums[slot] += (long) LONGS.getOpaque(slab, slot);
    }
  }
}
