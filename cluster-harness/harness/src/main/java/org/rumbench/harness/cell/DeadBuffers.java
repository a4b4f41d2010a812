package org.rumbench.harness.cell;

import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.store.MemoryBudget;

/// Frees the memtables, caches and key directories that finished cells have left outside the heap. Only a full
/// collection does that, and a JVM whose heap has room starts none. Any thread.
final class DeadBuffers {
  /// With less, a collection after each of many small cells would cost more than it frees.
  private static final long MAX_DEAD_BYTES = 128L << 20;
  /// About what an engine without a budget takes.
  private static final long USUAL_BUDGET_BYTES = 16L << 20;

  private final Runnable collection;
  private long deadBytes;

  DeadBuffers(Runnable collection) {
    this.collection = collection;
  }

  /// Nothing may refer to the cell's stores any more.
  synchronized void onCellEnded(Configuration settings) {
    long budgetBytes = MemoryBudget.bytes(settings) > 0 ? MemoryBudget.bytes(settings) : USUAL_BUDGET_BYTES;
    deadBytes += budgetBytes * (settings.target().isBare() ? 1 : settings.intOf("cluster.nodes"));
    if (deadBytes >= MAX_DEAD_BYTES) {
      deadBytes = 0;
      collection.run();
    }
  }
}
