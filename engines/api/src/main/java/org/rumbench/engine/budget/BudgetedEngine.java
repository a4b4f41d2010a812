package org.rumbench.engine.budget;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.ForwardingEngine;
import org.rumbench.runtime.JobHandle;

/// An engine whose read cache gets what the engine leaves of a budget, and whose metrics include that cache.
///
/// The cache is resized whenever metrics are taken, and after writes of 1/64 of the budget. Any thread.
final class BudgetedEngine extends ForwardingEngine {
  private static final int RESIZES_PER_BUDGET = 64;

  private final CachedStorage storage;
  private final LongUnaryOperator resize;
  private final long budgetBytes;
  private final AtomicLong bytesSinceResize = new AtomicLong();

  BudgetedEngine(StorageEngine engine, CachedStorage storage, LongUnaryOperator resize, long budgetBytes) {
    super(engine);
    this.storage = storage;
    this.resize = resize;
    this.budgetBytes = budgetBytes;
    resizeCache(inner.metrics().memory());
  }

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    if (bytesSinceResize.addAndGet(batch.keyBytes() + batch.valueBytes()) > budgetBytes / RESIZES_PER_BUDGET) {
      resizeCache(inner.metrics().memory());
    }
    return inner.write(batch, durability, completion);
  }

  @Override
  public JobHandle awaitIdle() {
    return inner.awaitIdle();
  }

  @Override
  public EngineMetrics metrics() {
    long hits = storage.userHits();
    EngineMetrics own = inner.metrics();
    EngineMetrics.Memory memory = own.memory();
    EngineMetrics.Reads reads = own.reads();
    return new EngineMetrics(
        new EngineMetrics.Memory(memory.memtableBytes(), memory.indexBytes(), memory.filterBytes(),
            memory.cacheBytes() + resizeCache(memory), memory.keyDirectoryBytes()),
        // An engine may count a block only when its get ends, or read one block in several calls.
        new EngineMetrics.Reads(reads.pointReads(), reads.sourcesConsulted(), reads.filtersProbed(),
            reads.filterFalsePositives(), reads.blocksTouched(),
            Math.min(reads.blocksTouched(), reads.cacheHits() + hits), reads.runsOutOfRange()),
        own.work(), own.shape(), own.debtBytes(), own.stalls(), own.refusedWrites(), own.liveKeysEstimate(),
        own.obsoleteBytes());
  }

  /// Returns the bytes that the cache holds afterwards.
  private long resizeCache(EngineMetrics.Memory own) {
    bytesSinceResize.set(0);
    return resize.applyAsLong(Math.max(0, budgetBytes - own.totalBytes()));
  }

  @Override
  public void close() {
    try {
      inner.close();
    } finally {
      storage.cache().resize(0);
    }
  }
}
