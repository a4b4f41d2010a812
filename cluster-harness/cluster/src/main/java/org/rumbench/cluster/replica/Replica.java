package org.rumbench.cluster.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.membership.NodeLife;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.ReplicaLatencyListener.RequestType;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OwnAccount;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.Storage;

/// One node's copy of its keys: executes reads, writes and scans on its engine and answers each exactly once.
///
/// Every call and answer is on the owner's loop. Until [#open] is done it answers STARTING. Reads, writes and scans
/// wait in one bounded queue for a lane; writes also wait there for an engine that has stalled. A request that finds
/// the queue full is refused, and one that has waited longer than its sender will is not executed.
///
/// A write whose version is too far ahead of this node's clock is refused: it would hide every later one.
///
/// After a write that its engine has shown and could not sync, it answers no read that has to last: the engine would
/// show what the next power cut takes. That ends with this life of the node.
///
/// Where keys can have siblings, each write is a [MergeTask].
public final class Replica {
  /// Tasks kept for reuse, each with its buffers.
  static final int MOST_POOLED = 256;

  private final ReplicaSpec spec;
  private final EngineOptions options;
  private final Environment environment;
  private final Storage storage;
  private final Lanes lanes;
  private final int maxQueued;
  private final VersionHorizon versions;
  private final WriteQueue writes;
  private final int nodeId;
  private final CorruptRanges corrupt;
  private final boolean supportsExpiry;
  private long life;
  /// The fence that the engine has.
  private volatile Fence purged = Fence.NONE;

  private final RequestCounts counts = new RequestCounts();
  private final ArrayDeque<ReadTask> freeReads = new ArrayDeque<>();
  private final ReplicaValue value = new ReplicaValue();
  private final List<RecordPass> passes = new ArrayList<>();
  private final ReplicaPage page = new ReplicaPage();
  private final UnsyncedWrites unsynced = new UnsyncedWrites(this);
  private @Nullable TraceEndpoint tracing;
  private @Nullable OpenJob opening;
  private @Nullable JobHandle openingHandle;
  private @Nullable JobHandle discarding;
  private volatile @Nullable StorageEngine engine;
  private volatile @Nullable OwnAccount lastAccount;
  private @Nullable Completion closed;
  /// Tasks that the engine has not completed yet; a write counts until it is durable.
  private int underWay;
  /// When the node's loop last reached its heartbeat.
  private long tickNanos;

  /// The replica on node `nodeId`, not open yet. The engine lives in `storage`'s part `engine`, and `versions` belongs to the node.
  public Replica(
      ReplicaSpec spec, Environment environment, Storage storage, Lanes lanes, ClusterConfig config,
      VersionHorizon versions, int nodeId) {
    this.spec = spec;
    this.options = new JitteredOptions(config.jitter(), spec.options()).ofNode(nodeId);
    this.environment = environment;
    this.storage = storage.sub("engine");
    this.corrupt = new CorruptRanges(storage.sub("node"), environment.scheduler());
    this.lanes = lanes;
    this.maxQueued = config.limits().maxQueuedRequests();
    this.versions = versions;
    this.writes = new WriteQueue(this, config, versions, counts, unsynced);
    this.nodeId = nodeId;
    this.supportsExpiry = spec.factory().capabilities().contains(Capability.EXPIRY);
    value.versionMode = config.versionMode().code();
    this.tickNanos = environment.clock().nanos();
  }

  /// Traces tasks and the engine; call it before [#open].
  public void trace(TraceEndpoint endpoint) {
    tracing = endpoint;
  }

  void traceStall(boolean isStalled) {
    if (tracing != null) {
      tracing.setStalled(isStalled);
    }
  }

  TaskTrace beginTrace() {
    return tracing == null ? TaskTrace.NONE : tracing.beginTask();
  }

  /// Opens the engine as a job; `nodeLife` is a number that no other life of this node has. `onOpened` is called on the
  /// loop, with null if the engine is open, else with the failure.
  public void open(long nodeLife, Consumer<@Nullable RuntimeException> onOpened) {
    life = nodeLife;
    corrupt.load();
    EngineContext context = new EngineContext(environment, storage, options, spec.listener(), corrupt);
    OpenJob job = spec.factory().open(EngineTracing.instrument(context, tracing));
    JobHandle handle = environment.scheduler().submit(job, Priority.OPEN);
    opening = job;
    openingHandle = handle;
    handle.completion().onDone(failure -> environment.scheduler().execute(() -> {
      if (closed == null) {
        if (failure == null) {
          engine = job.engine();
          versions.recovered(job.engine().highestVersion());
        }
        onOpened.accept(failure);
      }
    }));
  }

  /// Whether the engine is open.
  public boolean isOpen() {
    return engine != null && closed == null;
  }

  /// The keys that it refuses because its engine has skipped a corrupt block.
  public CorruptRanges corrupt() {
    return corrupt;
  }

  /// A repair has refilled these ranges.
  public void onRefilled(List<KeyRange> ranges) {
    renewActor();
    corrupt.refilled(ranges);
  }

  /// Notes a failure of a call of its engine. Any thread.
  public void onFailure(RuntimeException cause) {
    if (cause instanceof CorruptionException corruption) {
      corrupt.keepUnreadable(corruption);
    }
  }

  /// What has made its engine refuse all writes, or else the last corruption that it could not skip; null if neither.
  public @Nullable RuntimeException failure() {
    RuntimeException failure = isOpen() ? engine().failure() : null;
    return failure == null ? corrupt.unreadable() : failure;
  }

  /// The free space for its engine's files.
  public long usableBytes() {
    return storage.usableBytes();
  }

  /// Whether the design can scan in key order.
  public boolean canScan() {
    return spec.factory().capabilities().contains(Capability.ORDERED_SCAN);
  }

  /// Whether the design can store a value with a TTL.
  public boolean supportsExpiry() {
    return supportsExpiry;
  }

  /// Reads one key.
  public void read(ReplicaRead message, AnswerSink sink) {
    if (!isOpen()) {
      answerValue(sink, message.requestId, ReplicaStatus.STARTING, "");
      return;
    }
    ReadTask task = freeReads.pollLast();
    if (task == null) {
      task = new ReadTask(this);
    }
    task.arrivalNanos = nanos();
    task.fill(message, sink, deadline(task.arrivalNanos, message.budgetMillis));
    if (isFull()) {
      counts.overloaded++;
      freeReads.addLast(task);
      answerValue(sink, task.requestId(), ReplicaStatus.OVERLOADED, "");
    } else {
      task.trace = beginTrace();
      submit(task.keyHash(), task);
    }
  }

  void submit(long keyHash, LaneTask task) {
    underWay++;
    lanes.submit(keyHash, task);
  }

  /// Whether reads have several lanes of their own.
  boolean hasReadLanes() {
    return lanes.hasReadLanes();
  }

  /// The engine has completed a task or refused it.
  void onTaskLeft() {
    underWay--;
  }

  /// Whether there is no room for another request, after dropping parked writes whose time limit is over. Those are
  /// answered inside the call, and whoever gets the answers may use the message of the new request again: copy it first.
  boolean isFull() {
    return holdsAtLeast(maxQueued);
  }

  /// The same for a hint, which leaves a quarter of the queue to clients: all coordinators may replay at the same moment.
  boolean isFullForHints() {
    return holdsAtLeast(maxQueued - maxQueued / 4);
  }

  private boolean holdsAtLeast(int requests) {
    writes.dropExpiredHead();
    return underWay + writes.waitingCount() + unsynced.waitingReads() >= requests;
  }

  void onRead(ReadTask task, AnswerSink sink) {
    if (task.isDurable()) {
      unsynced.answerWhenSafe(task, sink);
    } else {
      answerRead(task, sink);
    }
  }

  void onReply(RequestType type, long arrivalNanos) {
    spec.latencies().onReply(type, nanos() - arrivalNanos);
  }

  void answerRead(ReadTask task, AnswerSink sink) {
    onReply(RequestType.READ, task.arrivalNanos);
    task.trace.deliver(sink.coordinatorId(), task.requestId());
    if (task.status() != ReplicaStatus.OK) {
      counts.notDone(task.status(), task.text());
      answerValue(sink, task.requestId(), task.status(), task.text());
    } else {
      counts.reads++;
      value.requestId = task.requestId();
      value.status = ReplicaStatus.OK;
      value.text.clear();
      value.state = task.state();
      value.version = task.result().version();
      value.expiryMillis = task.result().expiryMillis();
      if (purged.isPurged(value.state == RecordState.TOMBSTONE, value.version, value.expiryMillis)) {
        value.state = RecordState.ABSENT;
        value.version = 0;
        value.expiryMillis = 0;
      }
      if (value.state == RecordState.VALUE && !task.isVersionOnly()) {
        value.value.wrap(task.result().buffer(), 0, task.result().valueLength());
        counts.returnedBytes += task.result().valueLength();
      } else {
        value.value.clear();
      }
      sink.onValue(value);
    }
    if (freeReads.size() < MOST_POOLED) {
      freeReads.addLast(task);
    }
  }

  private void answerValue(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    value.requestId = requestId;
    value.status = status;
    value.state = RecordState.ABSENT;
    value.version = 0;
    value.expiryMillis = 0;
    value.text.wrapText(text);
    value.value.clear();
    sink.onValue(value);
  }

  /// Whether it refuses a version as too far ahead of its clock.
  public boolean isBeyond(long version) {
    return versions.isBeyond(version);
  }

  /// Applies one version of one key.
  public void write(ReplicaWrite message, AnswerSink sink) {
    writes.write(message, sink);
  }

  /// Fsyncs everything that the engine shows, whatever the configured durability. Queued and acknowledged like a write.
  public void sync(long requestId, int budgetMillis, AnswerSink sink) {
    writes.sync(requestId, budgetMillis, sink);
  }

  /// Reads one page of records in key order.
  public void scan(ReplicaScan message, AnswerSink sink) {
    if (!isOpen()) {
      answerPage(sink, message.requestId, ReplicaStatus.STARTING, "");
    } else if (!canScan()) {
      answerPage(sink, message.requestId, ReplicaStatus.UNSUPPORTED, spec.factory().name() + " has no ordered scan");
    } else {
      ScanTask task = new ScanTask(this, message, sink);
      if (isFull()) {
        counts.overloaded++;
        answerPage(sink, task.requestId(), ReplicaStatus.OVERLOADED, "");
      } else {
        task.trace = beginTrace();
        submit(Long.hashCode(task.requestId()), task); // A page has no key; any read lane will do.
      }
    }
  }

  void onScanned(ScanTask task) {
    onReply(RequestType.SCAN, task.arrivalNanos);
    task.trace.deliver(task.sink().coordinatorId(), task.requestId());
    if (task.status() != ReplicaStatus.OK) {
      counts.notDone(task.status(), task.text());
      answerPage(task.sink(), task.requestId(), task.status(), task.text());
      return;
    }
    counts.scans++;
    page.requestId = task.requestId();
    page.status = ReplicaStatus.OK;
    page.text.clear();
    page.isLast = task.isLast();
    page.recordCount = task.page().recordCount();
    page.records.wrap(task.page().buffer(), 0, task.page().lengthBytes());
    task.sink().onPage(page);
  }

  private void answerPage(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    page.requestId = requestId;
    page.status = status;
    page.text.wrapText(text);
    page.isLast = true;
    page.recordCount = 0;
    page.records.clear();
    sink.onPage(page);
  }

  /// The deadline of a request. If the whole node has paused, the pause is deducted, because the request has waited in
  /// its socket for as long. Only the part by which the heartbeat is overdue is known.
  long deadline(long now, int budgetMillis) {
    long pausedNanos = Math.max(0, now - tickNanos - FailureDetector.HEARTBEAT_NANOS);
    return now + budgetMillis * 1_000_000L - pausedNanos;
  }

  /// Called with each heartbeat.
  public void tick() {
    tickNanos = nanos();
  }

  /// Starts writing what is in memory to disk; the replica must be open.
  public JobHandle flush() {
    return engine().flush();
  }

  /// Starts a full reorganisation; the replica must be open.
  public JobHandle compactAll() {
    // A discard also rewrites a single run, and no concurrent value-log GC keeps its tombstones.
    return purged.purges() > 0 && supportsDiscard() && !isDiscarding()
        ? discard(_ -> false)
        : engine().compactAll();
  }

  /// Whether the engine is open and [StorageEngine#supportsDiscard].
  public boolean supportsDiscard() {
    return isOpen() && engine().supportsDiscard();
  }

  /// As [StorageEngine#discard]; not while it [#isDiscarding].
  public JobHandle discard(LongPredicate isUnwantedToken) {
    renewActor();
    discarding = engine().discard((key, offset, length) -> isUnwantedToken.test(KeyHash.of(key, offset, length)));
    return discarding;
  }

  /// Dot counters go with the keys, so events after a loss of keys need a new actor.
  private void renewActor() {
    life = NodeLife.of(NodeLife.incarnationOf(life), life + 1);
  }

  /// Whether a discard is running.
  public boolean isDiscarding() {
    return discarding != null && !discarding.isDone();
  }

  /// Takes the fence of a new view for the writes from now on, and begins a barrier behind the earlier ones.
  public void onView(Fence fence) {
    writes.fence = fence;
    writes.beginBarrier();
  }

  /// Whether all writes that were admitted before the latest [#onView] have ended, streamed ones included.
  public boolean hasPassedBarrier() {
    return writes.hasPassedBarrier();
  }

  /// Lets the engine drop what the fence has purged; reads show it as absent at once.
  public void purge(Fence fence) {
    purged = fence;
    if (supportsDiscard()) {
      engine().setPurgeVersion(fence.purgedVersion());
      engine().setEarliestReadMillis(fence.expiredMillis());
    }
  }

  /// Client writes that the fence has refused.
  public long tooOldWrites() {
    return writes.tooOldWrites;
  }

  /// Hints and repairs that the fence has dropped.
  public long droppedWrites() {
    return writes.droppedWrites;
  }

  /// A job that is done when no background work is owed; the replica must be open and receive no writes.
  public JobHandle settle() {
    return engine().settle();
  }

  /// See [StorageEngine#awaitIdle].
  public JobHandle awaitIdle() {
    return engine().awaitIdle();
  }

  /// Fills the caches of its engine in the background; the replica must be open.
  public JobHandle preload(Preload reads) {
    return environment.scheduler().submit(reads.on(engine()), Priority.BACKGROUND);
  }

  /// See [StorageEngine#setDeletionsLimited].
  public void setDeletionsLimited(boolean isLimited) {
    engine().setDeletionsLimited(isLimited);
  }

  /// Reads a key from its engine, outside the lanes, for inspection; the replica must be open.
  public void inspect(UnsafeBuffer key, ReadResult result) {
    engine().get(key, 0, key.capacity(), IoPurpose.HARNESS, expiredMillis(), result);
  }

  /// As [StorageEngine#describeFiles]; the replica must be open.
  public List<String> describeFiles() {
    return engine().describeFiles();
  }

  /// A cursor over its records, independent of all requests; the replica must be open.
  public Cursor entries(KeyPredicate wanted) {
    return engine().entries(wanted, IoPurpose.HARNESS);
  }

  /// A background pass over its records, with the reads counted under `purpose`; the replica must be open.
  public RecordPass pass(IoPurpose purpose, PassThrottle throttle) {
    // Visitors filter: with a predicate, one next() could walk the whole store.
    return newPass(() -> engine().entries(KeyPredicate.ALL, purpose), throttle);
  }

  /// The same for a visitor that asks for the values of the keys with these tokens.
  public RecordPass pass(IoPurpose purpose, PassThrottle throttle, LongPredicate isValueRead) {
    return newPass(() -> {
      Cursor cursor = engine().entries(KeyPredicate.ALL, purpose);
      cursor.willRead((key, offset, length) -> isValueRead.test(KeyHash.of(key, offset, length)));
      return cursor;
    }, throttle);
  }

  /// The same over records from elsewhere; the cursor is opened on a worker.
  public RecordPass pass(Supplier<EntryCursor> records, PassThrottle throttle) {
    return newPass(records::get, throttle);
  }

  private RecordPass newPass(Supplier<Cursor> records, PassThrottle throttle) {
    passes.removeIf(RecordPass::isClosed);
    passes.add(new RecordPass(records, throttle, environment.scheduler()));
    return passes.getLast();
  }

  /// Reads a record as a pass shows it into `record`, whose value is then in `value`, a buffer that grows as needed. Returns
  /// whether there is one. For the visitor of a pass.
  public boolean fetch(ByteRegion key, IoPurpose purpose, UnsafeBuffer value, ReplicaWrite record) {
    ReadResult result = new ReadResult(value);
    engine().get(key.buffer(), key.offset(), key.length(), purpose, 0, result);
    while (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      value.wrap(new byte[result.valueLength()]);
      engine().get(key.buffer(), key.offset(), key.length(), purpose, 0, result);
    }
    if (result.outcome() == ReadOutcome.ABSENT) {
      return false;
    }
    record.isDelete = result.outcome() == ReadOutcome.TOMBSTONE;
    record.version = result.version();
    record.expiryMillis = record.isDelete ? 0 : result.expiryMillis();
    record.value.wrap(value, 0, record.isDelete ? 0 : result.valueLength());
    return true;
  }

  /// The current counters.
  public ReplicaMetrics metrics() {
    StorageEngine opened = engine;
    return counts.metrics(opened == null || closed != null ? null : opened.metrics(), writes.parkedCount());
  }

  /// What an external engine says of its files, or last said before it was closed; null for our own. It lists a directory,
  /// so frequent callers should stay off the loop. Any thread.
  public @Nullable OwnAccount account() {
    StorageEngine opened = engine;
    try {
      lastAccount = opened == null || !spec.factory().isOutside() ? null : opened.account();
    } catch (IllegalStateException _) {
      // The engine is closed.
    }
    return lastAccount;
  }

  /// The node's ledger with the bytes of an external engine added. Any thread.
  public LedgerSnapshot withAccount(LedgerSnapshot node) {
    OwnAccount own = account();
    return own == null ? node : own.addedTo(node);
  }

  /// Takes no more requests, and has a background worker end the lanes and close the engine, so that the loop, which
  /// other nodes may share, goes on. Parked writes are dropped without an answer, and their senders time out. The
  /// completion is done when all this is over. Idempotent.
  public Completion close() {
    if (tracing != null) {
      tracing.close();
    }
    Completion begun = closed;
    if (begun == null) {
      CloseJob job = new CloseJob(lanes, opening, openingHandle, passes.stream().map(RecordPass::close).toList());
      begun = environment.scheduler().submit(job, Priority.OPEN).completion();
      closed = begun;
    }
    return begun;
  }

  StorageEngine engine() {
    StorageEngine opened = engine;
    if (opened == null) {
      throw new IllegalStateException("the engine is not open");
    }
    return opened;
  }

  WriteQueue writes() {
    return writes;
  }

  Actor actor() {
    return new Actor(nodeId, life);
  }

  Durability durability() {
    return spec.durability();
  }

  long nanos() {
    return environment.clock().nanos();
  }

  /// The time at which reads judge expiry: the fence's, because this node's clock may be fast. Any thread.
  long expiredMillis() {
    return purged.expiredMillis();
  }

  long wallMillis() {
    return environment.clock().wallMillis();
  }
}
