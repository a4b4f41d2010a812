package org.rumbench.harness.targets;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.EngineTracing;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.cluster.replica.system.ThreadLanes;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.FailureText;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OwnAccount;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.ReplicaWrites;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.Storage;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.Operation;
import org.rumbench.workload.Request;
import org.rumbench.workload.system.PreciseLoop;

/// One bare engine as a target: requests run on the driver's own loop, or reads on threads, without a cluster.
/// Versions come from a counter. The figures of a cluster with the same design, minus these, are the cost of
/// replication.
public final class EngineTarget implements MeasuredTarget {
  private static final String NODE = "engine";
  private static final long EXPIRY_INTERVAL_MILLIS = 100;

  private final PreciseLoop loop;
  private final Environment environment;
  private final Supplier<Storage> storages;
  private final EngineFactory factory;
  private final EngineOptions options;
  private final Durability durability;
  private final boolean hasScan;
  private final EventLog events;
  private final @Nullable OperationPaths paths;
  private final @Nullable ThreadTimeline timeline;
  private @Nullable TraceEndpoint tracing;
  /// Null if reads run on the loop.
  private final @Nullable Lanes readers;
  private final EnginePort port;
  /// An engine takes writes from one thread at a time, in the order of their versions.
  private final ReentrantLock writing = new ReentrantLock();
  private final WriteBatch batch = new WriteBatch();
  private final LocalPurgeFence fence = new LocalPurgeFence();
  private @Nullable ReplicaFormat replicaFormat;
  private long version;
  /// The latest time up to which the engine was allowed to drop expired values; 0 without a TTL.
  private volatile long earliestReadMillis;
  private final AtomicLong acceptedRecords = new AtomicLong();
  private final AtomicLong acceptedKeyBytes = new AtomicLong();
  private final AtomicLong acceptedValueBytes = new AtomicLong();
  private final LongAdder returnedBytes = new LongAdder();
  /// Held while the engine is reopened, so that a closed one is never sampled.
  private final Object life = new Object();
  private volatile Storage storage;
  private volatile StorageEngine engine;
  private volatile String firstFailure = "";
  private @Nullable EngineMetrics earlier;
  private @Nullable LedgerSnapshot earlierBytes;

  /// Opens the engine in a storage of `storages`, which opens the same directory for each life; `loop` is the driver's,
  /// and also the loop of `environment`.
  public EngineTarget(
      EngineFactory factory, EngineOptions options, PreciseLoop loop, Environment environment,
      Supplier<Storage> storages, Durability durability, boolean isTraced, int readThreads) {
    this.factory = factory;
    this.options = options;
    this.loop = loop;
    this.environment = environment;
    this.storages = storages;
    this.storage = storages.get();
    this.durability = durability;
    this.hasScan = factory.capabilities().contains(Capability.ORDERED_SCAN);
    this.events = new EventLog();
    Tracer tracer = isTraced && readThreads == 0 ? OperationPaths.systemTracer(loop) : null;
    this.timeline = tracer == null ? null : tracer.newTimeline();
    this.paths = tracer == null ? null : new OperationPaths(tracer, timeline);
    this.engine = opened();
    this.version = Math.max(0, engine.highestVersion());
    // The lane for writes stays idle.
    this.readers = readThreads == 0 ? null : new ThreadLanes(NODE, 1 + readThreads, environment.scheduler());
    this.port = new EnginePort(this, loop, Runnable::run, paths, readers);
  }

  private StorageEngine opened() {
    tracing = paths == null || timeline == null ? null : paths.tracer().addNode(0, timeline);
    EngineContext context = new EngineContext(environment, storage.sub("engine"), options, events.listener(NODE));
    OpenJob opening = factory.open(EngineTracing.instrument(context, tracing));
    Jobs.join(loop, environment.scheduler().submit(opening, Priority.OPEN));
    return opening.engine();
  }

  @Override
  public long reopen(boolean isCold) {
    synchronized (life) {
      if (engine.account() != null) {
        throw new UnsupportedOperationException("the counters of an external engine restart when it is reopened");
      }
      earlier = metrics();
      earlierBytes = ledger();
      engine.close();
      storage.close();
      storage = storages.get();
      if (isCold) {
        dropCache();
      }
      long beginNanos = environment.clock().nanos();
      engine = opened();
      return environment.clock().nanos() - beginNanos;
    }
  }

  private LedgerSnapshot ledger() {
    LedgerSnapshot present = storage.ledger().snapshot();
    LedgerSnapshot before = earlierBytes;
    return before == null ? present : present.after(before);
  }

  private EngineMetrics metrics() {
    EngineMetrics present = engine.metrics();
    EngineMetrics before = earlier;
    return before == null ? present : present.after(before);
  }

  @Override
  public KeyValueTarget port() {
    return port;
  }

  /// A port for one more client, whose thread runs `ownLoop`. The engine reports the end of an fsync or a stall on the
  /// target's loop, which must run meanwhile.
  public KeyValueTarget portOn(PreciseLoop ownLoop) {
    return new EnginePort(this, ownLoop, ownLoop, null, null);
  }

  /// The directory above the engine's; it must have one.
  public String directory() {
    return Objects.requireNonNull(storage.directory(), "the storage is in memory");
  }

  /// From now on it takes only puts and scans, and leaves files from which a replica can start.
  public void writeAsReplica() {
    replicaFormat = new ReplicaFormat();
  }

  /// The bytes that precede the client's own in each stored value.
  int valueHeaderBytes() {
    return replicaFormat == null ? 0 : StoredValue.HEADER_BYTES;
  }

  StorageEngine engine() {
    return engine;
  }

  boolean hasScan() {
    return hasScan;
  }

  @Nullable TraceEndpoint tracing() {
    return tracing;
  }

  void onReturned(int valueBytes) {
    returnedBytes.add(valueBytes);
  }

  void onFailure(RuntimeException failure) {
    if (firstFailure.isEmpty()) {
      firstFailure = FailureText.of(failure);
    }
  }

  /// Writes a put or a delete under the next version. Any thread.
  WriteStatus write(Operation operation, WriteCompletion completion) {
    writing.lock();
    try {
      long next = version + 1;
      batch.clear();
      if (replicaFormat != null) {
        next = replicaFormat.put(batch, operation, version, readMillis());
      } else if (operation.request() == Request.PUT) {
        batch.put(operation.key(), 0, operation.keyLength(), next, expiryMillis(operation.ttlMillis()),
            operation.value(), 0, operation.valueLength());
      } else if (operation.request() == Request.DELETE_RANGE) {
        batch.deleteRange(operation.key(), 0, operation.keyLength(), operation.endKey(), 0, operation.endKeyLength(),
            next);
      } else {
        batch.delete(operation.key(), 0, operation.keyLength(), next);
      }
      WriteStatus status = engine.write(batch, durability, completion);
      if (status != WriteStatus.STALLED) {
        version = next;
        fence.onWritten(engine, next, operation.request() != Request.PUT);
        acceptedRecords.lazySet(acceptedRecords.getPlain() + 1);
        acceptedKeyBytes.lazySet(acceptedKeyBytes.getPlain() + batch.keyBytes());
        int headerBytes = replicaFormat == null ? 0 : StoredValue.HEADER_BYTES;
        acceptedValueBytes.lazySet(acceptedValueBytes.getPlain() + batch.valueBytes() - headerBytes);
      }
      return status;
    } finally {
      writing.unlock();
    }
  }

  @Override
  public @Nullable OperationPaths paths() {
    return paths;
  }

  private long expiryMillis(long ttlMillis) {
    if (ttlMillis == 0) {
      return 0;
    }
    long nowMillis = readMillis();
    if (nowMillis - earliestReadMillis >= EXPIRY_INTERVAL_MILLIS) {
      releaseExpired();
    }
    return nowMillis + ttlMillis;
  }

  /// A single engine has no replica to wait for, so it may drop a value as soon as that has expired.
  private void releaseExpired() {
    earliestReadMillis = readMillis();
    engine.setPurgeVersion(version);
    engine.setEarliestReadMillis(earliestReadMillis);
  }

  long readMillis() {
    return Math.max(earliestReadMillis, environment.clock().wallMillis());
  }

  @Override
  public String lastFailure() {
    return firstFailure;
  }

  @Override
  public List<NodeSample> sample() {
    synchronized (life) {
      OwnAccount account = engine.account();
      LedgerSnapshot ledger = account == null ? ledger() : account.ledger();
      AcceptedRow accepted =
          new AcceptedRow(AcceptedOrigin.CLIENT, acceptedRecords.get(), acceptedKeyBytes.get(),
              acceptedValueBytes.get(), 0);
      return List.of(
          new NodeSample(NODE, 0, ledger, metrics(), List.of(accepted), returnedBytes.sum(), ReplicaWrites.none(1), 0));
    }
  }

  @Override
  public @Nullable OwnAccount account() {
    return engine.account();
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public void settle() {
    Jobs.join(loop, engine.flush());
    engine.setPurgeVersion(version);
    if (earliestReadMillis > 0) {
      releaseExpired();
    }
    Jobs.join(loop, engine.settle());
  }

  @Override
  public void awaitCompaction() {
    Jobs.join(loop, engine.awaitIdle());
  }

  @Override
  public void preload(Preload reads) {
    Jobs.join(loop, environment.scheduler().submit(reads.on(engine), Priority.BACKGROUND));
  }

  @Override
  public void setDeletionsLimited(boolean isLimited) {
    engine.setDeletionsLimited(isLimited);
  }

  @Override
  public double dropCache() {
    return Jobs.dropCache(storage.sub("engine"));
  }

  @Override
  public void close() {
    if (readers != null) {
      readers.close();
    }
    engine.close();
    storage.close();
  }
}
