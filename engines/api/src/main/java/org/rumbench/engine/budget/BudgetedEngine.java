package org.rumbench.engine.budget;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.Snapshot;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.JobHandle;
import org.rumbench.storage.IoPurpose;

/// An engine whose read cache gets what the engine leaves of a budget, and whose metrics include that cache.
///
/// The cache is resized whenever metrics are taken, and after writes of 1/64 of the budget. Any thread.
final class BudgetedEngine implements StorageEngine {
  private static final int RESIZES_PER_BUDGET = 64;

  private final StorageEngine engine;
  private final CachedStorage storage;
  private final LongUnaryOperator resize;
  private final long budgetBytes;
  private final AtomicLong bytesSinceResize = new AtomicLong();

  BudgetedEngine(StorageEngine engine, CachedStorage storage, LongUnaryOperator resize, long budgetBytes) {
    this.engine = engine;
    this.storage = storage;
    this.resize = resize;
    this.budgetBytes = budgetBytes;
    resizeCache(engine.metrics().memory());
  }

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    if (bytesSinceResize.addAndGet(batch.keyBytes() + batch.valueBytes()) > budgetBytes / RESIZES_PER_BUDGET) {
      resizeCache(engine.metrics().memory());
    }
    return engine.write(batch, durability, completion);
  }

  @Override
  public EngineMetrics metrics() {
    long hits = storage.userHits();
    EngineMetrics own = engine.metrics();
    EngineMetrics.Memory memory = own.memory();
    EngineMetrics.Reads reads = own.reads();
    return new EngineMetrics(
        new EngineMetrics.Memory(memory.memtableBytes(), memory.indexBytes(), memory.filterBytes(),
            memory.cacheBytes() + resizeCache(memory), memory.keyDirectoryBytes()),
        // An engine may count a block only when its get ends, or read one block in several calls.
        new EngineMetrics.Reads(reads.pointReads(), reads.sourcesConsulted(), reads.filtersProbed(),
            reads.filterFalsePositives(), reads.blocksTouched(),
            Math.min(reads.blocksTouched(), reads.cacheHits() + hits), reads.runsOutOfRange()),
        own.work(), own.shape(), own.debtBytes(), own.stalls(), own.refusedWrites(), own.liveKeysEstimate());
  }

  /// Returns the bytes that the cache holds afterwards.
  private long resizeCache(EngineMetrics.Memory own) {
    bytesSinceResize.set(0);
    return resize.applyAsLong(Math.max(0, budgetBytes - own.totalBytes()));
  }

  @Override
  public void close() {
    try {
      engine.close();
    } finally {
      storage.cache().resize(0);
    }
  }

  @Override
  public void onWritable(Runnable listener) {
    engine.onWritable(listener);
  }

  @Override
  public @Nullable String stallCause() {
    return engine.stallCause();
  }

  @Override
  public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    engine.get(key, offset, length, purpose, nowMillis, result);
  }

  @Override
  public void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, Snapshot snapshot,
      ReadResult result) {
    engine.get(key, offset, length, purpose, nowMillis, snapshot, result);
  }

  @Override
  public Cursor scan(
      @Nullable DirectBuffer from, @Nullable DirectBuffer to, IoPurpose purpose, long nowMillis,
      @Nullable Snapshot snapshot) {
    return engine.scan(from, to, purpose, nowMillis, snapshot);
  }

  @Override
  public Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    return engine.entries(wanted, purpose);
  }

  @Override
  public Snapshot snapshot() {
    return engine.snapshot();
  }

  @Override
  public void setPurgeVersion(long version) {
    engine.setPurgeVersion(version);
  }

  @Override
  public void setEarliestReadMillis(long millis) {
    engine.setEarliestReadMillis(millis);
  }

  @Override
  public long highestVersion() {
    return engine.highestVersion();
  }

  @Override
  public JobHandle flush() {
    return engine.flush();
  }

  @Override
  public JobHandle compactAll() {
    return engine.compactAll();
  }

  @Override
  public boolean supportsDiscard() {
    return engine.supportsDiscard();
  }

  @Override
  public JobHandle discard(KeyPredicate unwanted) {
    return engine.discard(unwanted);
  }

  @Override
  public JobHandle settle() {
    return engine.settle();
  }
}
