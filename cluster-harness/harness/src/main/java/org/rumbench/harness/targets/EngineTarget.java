package org.rumbench.harness.targets;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.EngineTracing;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.system.ThreadLanes;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OwnAccount;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.ReplicaWrites;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.Storage;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationCompletion;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.Request;
import org.rumbench.workload.system.PreciseLoop;

/// One bare engine as a target: requests run on the driver's own loop, or reads on threads, without a cluster. Versions come
/// from a counter. The figures of a cluster with the same design, minus these, are the cost of replication.
public final class EngineTarget implements MeasuredTarget, KeyValueTarget {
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
  private final WriteBatch batch = new WriteBatch();
  private final Deque<Parked> parked = new ArrayDeque<>();
  private final @Nullable OperationPaths paths;
  private final @Nullable ThreadTimeline timeline;
  private @Nullable TraceEndpoint tracing;
  /// Null if reads run on the loop.
  private final @Nullable Lanes readers;
  /// By reader thread: the reads that it was given and that have not completed.
  private final int[] readsInFlight;
  private long version;
  /// The latest time up to which the engine was allowed to drop expired values; 0 without a TTL.
  private volatile long earliestReadMillis;
  private boolean isStalled;
  private final AtomicLong acceptedRecords = new AtomicLong();
  private final AtomicLong acceptedKeyBytes = new AtomicLong();
  private final AtomicLong acceptedValueBytes = new AtomicLong();
  private final LongAdder returnedBytes = new LongAdder();
  /// Held while the engine is reopened, so that a closed one is never sampled.
  private final Object life = new Object();
  private volatile Storage storage;
  private volatile StorageEngine engine;
  private volatile String lastFailure = "";
  private @Nullable EngineMetrics earlier;
  private @Nullable LedgerSnapshot earlierBytes;

  /// A write that the engine did not accept yet.
  private record Parked(Operation operation, OperationCompletion completion, long sinceNanos) {}

  /// What one of the driver's reusable operations needs.
  private final class Slot implements LaneTask, WriteCompletion {
    private final Operation operation;
    private final ReadResult result;
    private OperationCompletion completion = (_, _) -> {};
    private OperationOutcome outcome = OperationOutcome.FAILED;
    private int reader;

    Slot(Operation operation) {
      this.operation = operation;
      this.result = new ReadResult(operation.value());
    }

    @Override
    public boolean isWrite() {
      return false;
    }

    @Override
    public void run() {
      try {
        outcome = operation.request() == Request.GET ? get(operation) : scan(operation);
      } catch (RuntimeException e) {
        outcome = failed(e);
      }
    }

    @Override
    public void onThrown(RuntimeException cause) {
      outcome = failed(cause);
    }

    @Override
    public void onRan() {
      readsInFlight[reader]--;
      completion.onCompleted(operation, outcome);
    }

    @Override
    public void onWritten(@Nullable RuntimeException failure) {
      onWaited(operation, LatencyCause.FSYNC);
      completion.onCompleted(operation, failure == null ? OperationOutcome.OK : failed(failure));
    }
  }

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
    this.readsInFlight = new int[readThreads];
    // The lane for writes stays idle.
    this.readers = readThreads == 0 ? null : new ThreadLanes(NODE, 1 + readThreads, environment.scheduler());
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
    return this;
  }

  @Override
  public @Nullable OperationPaths paths() {
    return paths;
  }

  @Override
  public void submit(Operation operation, OperationCompletion completion) {
    Slot slot = slotOf(operation);
    slot.completion = completion;
    if (readers != null && (operation.request() == Request.GET || operation.request() == Request.SCAN)) {
      slot.reader = leastBusyReader();
      readsInFlight[slot.reader]++;
      readers.submit(slot.reader, slot);
    } else {
      execute(operation, completion, null);
    }
  }

  private int leastBusyReader() {
    int least = 0;
    for (int reader = 1; reader < readsInFlight.length; reader++) {
      least = readsInFlight[reader] < readsInFlight[least] ? reader : least;
    }
    return least;
  }

  /// Calls the engine, and completes the operation unless it has to wait. `retried` is null on the first attempt.
  private void execute(Operation operation, OperationCompletion completion, @Nullable Parked retried) {
    RequestPath path = paths == null ? null : paths.of(operation);
    TaskTrace trace = path == null || tracing == null ? TaskTrace.NONE : tracing.beginTask();
    trace.enterEngine();
    OperationOutcome outcome;
    try {
      outcome = switch (operation.request()) {
        case GET -> get(operation);
        case SCAN -> scan(operation);
        case PUT, DELETE -> write(
            operation, completion, retried == null ? environment.clock().nanos() : retried.sinceNanos(),
            retried != null);
      };
    } catch (RuntimeException e) {
      outcome = failed(e);
    }
    trace.leaveEngine();
    if (path != null) {
      trace.appendTo(path);
    }
    if (outcome != null) {
      completion.onCompleted(operation, outcome);
    }
  }

  private void onWaited(Operation operation, LatencyCause cause) {
    RequestPath path = paths == null ? null : paths.of(operation);
    if (path != null) {
      path.extend(cause, loop.nanos(), null);
    }
  }

  private OperationOutcome get(Operation operation) {
    ReadResult result = slotOf(operation).result;
    long nowMillis = readMillis();
    engine.get(operation.key(), 0, operation.keyLength(), IoPurpose.USER_READ, nowMillis, result);
    // The value may be lengthened or deleted between two reads.
    while (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      operation.ensureValueCapacity(result.valueLength());
      engine.get(operation.key(), 0, operation.keyLength(), IoPurpose.USER_READ, nowMillis, result);
    }
    if (result.outcome() != ReadOutcome.VALUE) {
      return OperationOutcome.NOT_FOUND;
    }
    operation.setValueLength(result.valueLength());
    returnedBytes.add(result.valueLength());
    return OperationOutcome.OK;
  }

  private Slot slotOf(Operation operation) {
    if (operation.attachment() instanceof Slot slot) {
      return slot;
    }
    Slot slot = new Slot(operation);
    operation.attach(slot);
    return slot;
  }

  private OperationOutcome scan(Operation operation) {
    if (!hasScan) {
      return OperationOutcome.UNSUPPORTED;
    }
    operation.clearRows();
    UnsafeBuffer from = new UnsafeBuffer(operation.key(), 0, operation.keyLength());
    int rows = 0;
    try (Cursor cursor = engine.scan(from, null, IoPurpose.SCAN, readMillis(), null)) {
      while (rows < operation.scanLimit() && cursor.next()) {
        if (cursor.outcome() == ReadOutcome.VALUE) {
          operation.addRow(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength(), cursor.valueBuffer(),
              cursor.valueOffset(), cursor.valueLength());
          rows++;
        }
      }
    }
    return OperationOutcome.OK;
  }

  /// Returns the outcome, or null if it comes later: the write waits for a sync, or is parked until a stall ends.
  private @Nullable OperationOutcome write(
      Operation operation, OperationCompletion completion, long sinceNanos, boolean isRetry) {
    if (!isRetry && !parked.isEmpty()) {
      parked.addLast(new Parked(operation, completion, sinceNanos));
      return null;
    }
    boolean isPut = operation.request() == Request.PUT;
    long next = version + 1;
    batch.clear();
    if (isPut) {
      batch.put(operation.key(), 0, operation.keyLength(), next, expiryMillis(operation.ttlMillis()),
          operation.value(), 0, operation.valueLength());
    } else {
      batch.delete(operation.key(), 0, operation.keyLength(), next);
    }
    WriteStatus status = engine.write(batch, durability, slotOf(operation));
    if (status == WriteStatus.STALLED) {
      parked.addFirst(new Parked(operation, completion, sinceNanos));
      isStalled = true;
      engine.onWritable(this::retry);
      return null;
    }
    if (isRetry) {
      operation.addStallNanos(environment.clock().nanos() - sinceNanos);
    }
    version = next;
    acceptedRecords.lazySet(acceptedRecords.getPlain() + 1);
    acceptedKeyBytes.lazySet(acceptedKeyBytes.getPlain() + batch.keyBytes());
    acceptedValueBytes.lazySet(acceptedValueBytes.getPlain() + batch.valueBytes());
    return status == WriteStatus.DONE ? OperationOutcome.OK : null;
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

  private long readMillis() {
    return Math.max(earliestReadMillis, environment.clock().wallMillis());
  }

  private OperationOutcome failed(RuntimeException failure) {
    lastFailure = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    return OperationOutcome.FAILED;
  }

  @Override
  public String lastFailure() {
    return lastFailure;
  }

  private void retry() {
    isStalled = false;
    while (!parked.isEmpty() && !isStalled) {
      Parked first = parked.removeFirst();
      onWaited(first.operation(), LatencyCause.WRITE_STALL);
      execute(first.operation(), first.completion(), first);
    }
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
