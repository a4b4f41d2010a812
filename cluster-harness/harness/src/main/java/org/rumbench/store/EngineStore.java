package org.rumbench.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.coding.system.ThreadScratch;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OwnAccount;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.RecordKind;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.harness.targets.LocalPurgeFence;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.Storage;
import org.rumbench.storage.system.OwnSync;

/// One bare engine, called on the threads of its users.
///
/// Reads and scans run concurrently. Writes hold a lock, as an engine demands, also while they stall. They wait for
/// their fsync outside it, so that one fsync serves all that wait, and the write that starts one runs it. Versions come
/// from a counter.
public final class EngineStore implements Store {
  private static final int USUAL_VALUE_BYTES = 4096;
  /// The time of every read: a store sets no TTL.
  private static final long NOW_MILLIS = 0;
  private static final byte[] LOWEST_KEY = {0};

  private final StoreSetup setup;
  private final SystemRuntime runtime;
  private final Environment environment;
  private final WriterLoop loop;
  private final Storage storage;
  private final StorageEngine engine;
  /// Null if the store is only inspected.
  private final @Nullable StoreDirectory directory;
  /// An external engine may wait for a sync within a write.
  private final boolean runsOwnSyncs;
  private final VirtualThreadLimit readers = new VirtualThreadLimit();
  /// Scans and the fsyncs of writers share it. Closing excludes them, because they keep files beyond the engine's close.
  private final ReadWriteLock usingFiles = new ReentrantReadWriteLock();
  private final ThreadScratch<ReadResult> results =
      new ThreadScratch<>(() -> new ReadResult(new UnsafeBuffer(new byte[USUAL_VALUE_BYTES])));
  /// Guards the fields below.
  private final Object writing = new Object();
  private final LocalPurgeFence fence = new LocalPurgeFence();
  private final WriteBatch batch = new WriteBatch();
  private final UnsafeBuffer writtenKey = new UnsafeBuffer();
  private final UnsafeBuffer writtenValue = new UnsafeBuffer();
  /// Reused until a write has to wait for it, so that buffered writes allocate nothing.
  private Sync nextSync = new Sync();
  private long version;
  private long clientBytes;
  private boolean isClosed;

  private static final class Sync implements WriteCompletion {
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();

    @Override
    public void onWritten(@Nullable RuntimeException failure) {
      if (failure == null) {
        done.complete(true);
      } else {
        done.completeExceptionally(failure);
      }
    }
  }

  private EngineStore(StoreSetup setup, SystemRuntime runtime, Environment environment, WriterLoop loop,
      Storage storage, @Nullable StoreDirectory directory) {
    this.directory = directory;
    this.setup = setup;
    this.runsOwnSyncs = setup.durability() == Durability.SYNCED && !setup.factory().isOutside();
    this.runtime = runtime;
    this.environment = environment;
    this.loop = loop;
    this.storage = storage;
    OpenJob opening = setup.factory()
        .open(new EngineContext(environment, storage.sub("engine"), setup.options(), EngineListener.NONE));
    join(environment.scheduler().submit(opening, Priority.OPEN));
    this.engine = opening.engine();
    this.version = Math.max(0, engine.highestVersion());
  }

  /// Opens the engine in `engine` below `directory`, or makes a new one there. It keeps all tombstones while it is
  /// only read, so the directory may also be a node's.
  public static EngineStore inspect(StoreSetup setup, Path directory) {
    return start(setup, directory, null);
  }

  private static EngineStore start(StoreSetup setup, Path data, @Nullable StoreDirectory directory) {
    SystemRuntime runtime = SystemRuntime.startWithFlushPool(setup.settings().intOf("cluster.backgroundThreads"));
    Storage storage = null;
    try {
      WriterLoop loop = new WriterLoop(runtime.environmentWithOwnLoop("engine", Entropy.of(1)).scheduler()::execute);
      Environment environment = runtime.environment("engine", loop, Entropy.of(1));
      storage = setup.storage(data, environment);
      return new EngineStore(setup, runtime, environment, loop, storage, directory);
    } catch (RuntimeException | Error e) {
      try (runtime; Storage _ = storage) {
        throw e;
      }
    }
  }

  static EngineStore open(StoreSetup setup, Path data, StoreDirectory directory) {
    EngineStore store = start(setup, data, directory);
    store.engine.setPurgeVersion(store.version);
    return store;
  }

  private void join(JobHandle job) {
    while (!environment.scheduler().runOrJoin(job)) {
      // Each round runs or awaits one slice.
    }
    job.completion().throwIfFailed();
  }

  /// The engine itself, for calls without a copy or a lock. Whoever writes to it must not write through the store.
  public StorageEngine engine() {
    return engine;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    if (directory != null) {
      directory.beforePut();
    }
    write(RecordKind.VALUE, key, value);
  }

  @Override
  public void delete(byte[] key) {
    Arguments.checkKey(key);
    if (directory != null) {
      directory.beforeDelete(this, key.length, false);
    }
    write(RecordKind.TOMBSTONE, key, key);
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    if (!setup.factory().capabilities().contains(Capability.RANGE_DELETE)) {
      throw new UnsupportedOperationException(setup.factory().name() + " has no range deletes; delete each key");
    }
    if (Arrays.compareUnsigned(from, to) > 0) {
      throw new IllegalArgumentException("the end of a range is below its start; swap them");
    }
    byte[] first = from.length == 0 ? LOWEST_KEY : from;
    if (Arrays.compareUnsigned(first, to) < 0) {
      Arguments.checkKey(to);
      if (directory != null) {
        directory.beforeDelete(this, first.length + to.length, true);
      }
      write(RecordKind.RANGE_TOMBSTONE, first, to);
    }
  }

  /// The value of a range tombstone is the end of its range.
  private void write(RecordKind kind, byte[] key, byte[] value) {
    Arguments.checkKey(key);
    // An fsync would block the carrier of a virtual thread.
    OwnSync own = runsOwnSyncs && !Thread.currentThread().isVirtual() ? OwnSync.ofThisThread() : null;
    Sync sync;
    synchronized (writing) {
      writtenKey.wrap(key);
      writtenValue.wrap(value);
      batch.clear();
      switch (kind) {
        case VALUE -> batch.put(writtenKey, 0, key.length, ++version, 0, writtenValue, 0, value.length);
        case TOMBSTONE -> batch.delete(writtenKey, 0, key.length, ++version);
        case RANGE_TOMBSTONE -> batch.deleteRange(writtenKey, 0, key.length, writtenValue, 0, value.length, ++version);
      }
      sync = nextSync;
      WriteStatus status = writeBatch(sync, kind != RecordKind.VALUE, own);
      while (status == WriteStatus.STALLED) {
        CompletableFuture<Boolean> writable = new CompletableFuture<>();
        engine.onWritable(() -> writable.complete(true));
        writable.join();
        status = writeBatch(sync, kind != RecordKind.VALUE, own);
      }
      if (status == WriteStatus.DONE) {
        return;
      }
      nextSync = new Sync();
      usingFiles.readLock().lock();
    }
    try {
      if (own != null) {
        loop.help(own);
      }
    } finally {
      usingFiles.readLock().unlock();
    }
    TcpLoop.await(sync.done);
  }

  /// If the write has to wait for an fsync that it starts, `own` keeps that.
  private WriteStatus writeBatch(Sync sync, boolean isDelete, @Nullable OwnSync own) {
    boolean isPending = false;
    if (own != null) {
      own.keepNext();
    }
    try {
      WriteStatus status = engine.write(batch, setup.durability(), sync);
      if (status != WriteStatus.STALLED) {
        clientBytes += batch.keyBytes() + batch.valueBytes();
        fence.onWritten(engine, version, isDelete);
      }
      isPending = status == WriteStatus.PENDING;
      return status;
    } finally {
      if (own != null && !isPending) {
        own.release();
      }
    }
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    Arguments.checkKey(key);
    readers.enter();
    try {
      ReadResult result = results.take();
      Optional<byte[]> value = read(key, result);
      if (result.buffer().capacity() <= ThreadScratch.MAX_POOLED_BYTES) {
        results.giveBack(result);
      }
      return value;
    } finally {
      readers.leave();
    }
  }

  private Optional<byte[]> read(byte[] key, ReadResult result) {
    UnsafeBuffer wanted = new UnsafeBuffer(key);
    engine.get(wanted, 0, key.length, IoPurpose.USER_READ, NOW_MILLIS, result);
    // The value may be lengthened or deleted between two reads.
    while (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      result.buffer().wrap(new byte[result.valueLength()]);
      engine.get(wanted, 0, key.length, IoPurpose.USER_READ, NOW_MILLIS, result);
    }
    return result.outcome() == ReadOutcome.VALUE
        ? Optional.of(copy(result.buffer(), 0, result.valueLength()))
        : Optional.empty();
  }

  @Override
  public List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit) {
    Arguments.checkLimit(limit);
    if (!setup.factory().capabilities().contains(Capability.ORDERED_SCAN)) {
      throw new UnsupportedOperationException(setup.factory().name() + " has no ordered scans");
    }
    List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
    readers.enter();
    usingFiles.readLock().lock();
    try (Cursor cursor = engine.scan(new UnsafeBuffer(from), null, IoPurpose.SCAN, NOW_MILLIS, null)) {
      while (entries.size() < limit && cursor.next()) {
        if (cursor.outcome() == ReadOutcome.VALUE) {
          entries.add(Map.entry(copy(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength()),
              copy(cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength())));
        }
      }
    } finally {
      usingFiles.readLock().unlock();
      readers.leave();
    }
    return entries;
  }

  private static byte[] copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }

  @Override
  public void settle() {
    synchronized (writing) {
      join(engine.flush());
      engine.setPurgeVersion(version);
      join(engine.settle());
    }
  }

  @Override
  public ByteCounts bytes() {
    synchronized (writing) {
      if (isClosed) {
        throw new IllegalStateException("the store is closed");
      }
      return ByteCounts.of(clientBytes, ledgers());
    }
  }

  List<LedgerSnapshot> ledgers() {
    OwnAccount account = engine.account();
    return List.of(account == null ? storage.ledger().snapshot() : account.ledger());
  }

  @Override
  public void close() {
    synchronized (writing) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      // An engine spins until its calls have ended, which could keep a virtual thread from the only carrier.
      readers.excluding(this::closeEngine);
    }
  }

  private void closeEngine() {
    usingFiles.writeLock().lock();
    try (directory; runtime; storage; engine) {
      if (setup.durability() == Durability.NONE) {
        join(engine.flush());
      }
    } finally {
      usingFiles.writeLock().unlock();
    }
  }
}
