package org.rumbench.harness.targets;

import java.util.Locale;
import java.util.Optional;
import org.rumbench.cluster.replica.ReplicaMetrics;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.store.MemoryBudget;

/// Compares the memory budget of a store or a node with what this process can have, and with what an engine takes.
/// Messages name the keys with `prefix`.
public final class BudgetLimits {
  private static final String MEMTABLE = "memtableBytes";
  private static final double MIB = 1 << 20;

  private BudgetLimits() {}

  /// Throws a [UserException] unless the budgets of `engineCount` engines fit in the machine's memory, and their
  /// memtables in the heap. Caches are outside the heap, where no flag of the JVM limits them.
  public static void check(StoreSetup setup, int engineCount, String prefix) {
    long totalMib = (MemoryBudget.bytes(setup.settings()) >> 20) * engineCount;
    if (totalMib == 0) {
      return;
    }
    String key = prefix + MemoryBudget.KEY;
    long machineMib = Machine.physicalMemoryBytes() >> 20;
    UserException.require(machineMib == 0 || totalMib <= machineMib, String.format(Locale.ROOT,
        "%s gives %s %,d MiB, but this machine has %,d MiB of memory; lower it",
        key, engineCount == 1 ? "the engine" : engineCount + " engines", totalMib, machineMib));
    long memtablesMib = (engineCount * memtablesBytes(setup)) >> 20;
    long heapMib = Runtime.getRuntime().maxMemory() >> 20;
    UserException.require(memtablesMib < heapMib, String.format(Locale.ROOT,
        "%s: the memtables need up to %,d MiB, but the heap of this JVM has %,d MiB; lower the budget or %s, "
            + "or raise -Xmx",
        key, memtablesMib, heapMib, prefix + KeyNames.ENGINE_PREFIX + setup.factory().name() + "." + MEMTABLE));
  }

  /// The active memtable, those that wait for their flush, and a flushed one that a reader still holds. An external
  /// engine has its memtables outside the heap.
  private static long memtablesBytes(StoreSetup setup) {
    long count = 2 + DiskReserve.option(setup.options(), "maxImmutableMemtables", 1);
    return setup.factory().isOutside() ? 0 : count * DiskReserve.option(setup.options(), MEMTABLE, 0);
  }

  /// The memory of a replica's engine; 0 while that is not open.
  public static long usedBytes(ReplicaMetrics replica) {
    EngineMetrics engine = replica.engine();
    return engine == null ? 0 : engine.memory().totalBytes();
  }

  /// The predicate of a sentence about an engine that holds `usedBytes`; empty if it keeps its budget, or has none.
  public static Optional<String> excess(StoreSetup setup, long usedBytes, String prefix) {
    long budgetBytes = MemoryBudget.bytes(setup.settings());
    return budgetBytes == 0 || usedBytes <= budgetBytes
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "needs %,.2f MiB of memory, but %s is %,d; it runs on with that "
            + "extra memory, so raise the budget", Math.ceil(100 * usedBytes / MIB) / 100, prefix + MemoryBudget.KEY,
            budgetBytes >> 20));
  }
}
