package org.rumbench.memory;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.Bitcask;
import org.rumbench.bitcask.directory.KeyState;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.GuardedEngine;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.Spares;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.engine.frame.ForwardingEngine;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;

/// An open in-memory store: resident values are answered immediately, everything else by the Bitcask below.
///
/// Writes go through [ResidentWriter]. A read asks the shard of its key, and on a miss the Bitcask; what it finds there
/// becomes resident if it is still the key's newest record at that moment and the shard accepts it. Cost of a hit: one
/// look-up and one copy (or decompression) under the shard's monitor, no allocation.
final class MemoryEngine extends ForwardingEngine {
  private final MemoryOptions options;
  private final Bitcask bitcask;
  private final Residents residents;
  private final ResidentWriter writer;
  /// For this engine's own calls and jobs; failures, stalls and group commit are those of the Bitcask.
  private final EngineFrame frame;
  private final LongAdder pointReads = new LongAdder();
  private final Spares<KeyState> states = new Spares<>(KeyState::new);
  private final @Nullable DictionaryTraining training;

  /// A store with nothing resident over an open Bitcask, which it takes over.
  MemoryEngine(EngineContext context, MemoryOptions options, MemoryPlan plan, Bitcask bitcask) {
    super(bitcask.engine());
    this.frame = new EngineFrame(context);
    this.options = options;
    this.bitcask = bitcask;
    this.residents = new Residents(plan, options);
    this.training =
        options.hasDictionary() ? new DictionaryTraining(plan.dictionaryBytes(), residents::use) : null;
    this.writer = new ResidentWriter(bitcask, residents, plan, !options.isLogged(), this::sample);
  }

  StorageEngine guarded() {
    return new GuardedEngine(this, frame.calls());
  }

  // ---- writing

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    return writer.write(batch, durability, completion);
  }

  /// Offers a value as a sample for training a dictionary, if one is being trained.
  private void sample(DirectBuffer value, int offset, int length) {
    DictionaryTraining trained = training;
    if (trained != null && trained.isGathering() && trained.offer(value, offset, length)) {
      JobHandle ignored = frame.context().environment().scheduler().submit(trained, Priority.BACKGROUND);
    }
  }

  // ---- reading

  @Override
  public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    boolean isUserRead = purpose == IoPurpose.USER_READ;
    if (isUserRead) {
      pointReads.increment();
    }
    int hash = Bitcask.hash(key, offset, length);
    ResidentShard shard = residents.of(hash);
    synchronized (shard) {
      if (shard.get(hash, key, offset, length, nowMillis, isUserRead, result)) {
        result.trace("in-memory table: found");
        return;
      }
    }
    result.trace("in-memory table: not resident");
    KeyState read = states.take();
    KeyState now = states.take();
    try {
      bitcask.get(key, offset, length, purpose, nowMillis, result, read);
      boolean isValue = result.outcome() == ReadOutcome.VALUE && result.isCopied();
      if (isValue && purpose.kind() == IoPurpose.Kind.READ) {
        admit(shard, hash, key, offset, length, result, read, now);
      }
    } finally {
      states.giveBack(read);
      states.giveBack(now);
    }
  }

  /// Makes a value that was read from disk resident, unless the key has been written since or a write is in progress
  /// that may affect the key: the writer removes the key's resident value before the log takes the new one.
  private void admit(
      ResidentShard shard, int hash, DirectBuffer key, int offset, int length, ReadResult result, KeyState read,
      KeyState now) {
    sample(result.buffer(), 0, result.valueLength());
    synchronized (shard) {
      if (!writer.isLogging()
          && bitcask.find(key, offset, length, now)
          && now.sequence() == read.sequence()) {
        shard.admit(hash, key, offset, length, result);
      }
    }
  }

  /// The Bitcask's answer, after everything was written out to it.
  @Override
  public Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    writer.writeOutAll();
    return inner.entries(wanted, purpose);
  }

  // ---- versions

  @Override
  public void setPurgeVersion(long version) {
    writer.setPurgeVersion(version);
  }

  @Override
  public long highestVersion() {
    return Math.max(inner.highestVersion(), writer.highestKept());
  }

  // ---- background work

  /// Writes out what is dirty, then flushes the log.
  @Override
  public JobHandle flush() {
    return options.isLogged() ? inner.flush() : frame.jobs().submit(writeOutAndFlush(), Priority.FLUSH);
  }

  /// Writes out one shard per slice.
  private Job writeOutAndFlush() {
    AtomicInteger nextShard = new AtomicInteger();
    return WaitingJob.of("memory flush", () -> {
      if (nextShard.get() == residents.count()) {
        return inner.flush().completion();
      }
      if (writer.tryWriteOut(residents.shard(nextShard.get()))) {
        nextShard.incrementAndGet();
      }
      return null;
    });
  }

  /// Not forwarded: resident values would outlive the discard.
  @Override
  public boolean supportsDiscard() {
    return false;
  }

  @Override
  public JobHandle discard(KeyPredicate unwanted) {
    throw new UnsupportedOperationException("this design cannot discard keys");
  }

  // ---- figures and the end

  @Override
  public JobHandle awaitIdle() {
    return inner.awaitIdle();
  }

  @Override
  public EngineMetrics metrics() {
    EngineMetrics below = inner.metrics();
    EngineMetrics.Memory memory = below.memory();
    EngineMetrics.Reads reads = below.reads();
    long hits = residents.hits();
    return new EngineMetrics(
        new EngineMetrics.Memory(
            memory.memtableBytes(), memory.indexBytes(), memory.filterBytes(), residents.valueBytes(),
            memory.keyDirectoryBytes() + residents.otherBytes()),
        new EngineMetrics.Reads(
            pointReads.sum(), reads.sourcesConsulted() + hits, 0, 0, reads.blocksTouched() + hits, hits),
        below.work(),
        below.shape(),
        below.debtBytes(),
        below.stalls(),
        below.refusedWrites() + writer.refusedWrites(),
        residents.hasDirty() ? -1 : below.liveKeysEstimate());
  }

  /// Writes out dirty items; with a log there are none.
  @Override
  public void close() {
    frame.close(() -> {
      try {
        writer.close();
      } finally {
        inner.close();
        residents.close();
      }
    });
  }
}
